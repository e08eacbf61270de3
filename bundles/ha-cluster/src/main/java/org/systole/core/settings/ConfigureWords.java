package org.systole.core.settings;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.core.command.words.LocalSubcommands;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;

/**
 * What {@code systole configure} was told.
 *
 * @param group the multicast group; empty for unicast and for an import
 * @param key the key as written: itself, {@code -} or {@code @FILE}; empty for an import from Heartbeat
 * @param nodes node names in order; with unicast their addresses, else empty strings
 * @param devices the network devices, the cluster's own first; empty to find it
 * @param physical whether all nodes are machines of their own
 * @param from a directory with {@code ha.cf} and {@code authkeys} to take over
 * @param force whether existing files are replaced
 */
record ConfigureWords(
        Path directory,
        Optional<String> group,
        String key,
        Map<String, String> nodes,
        int port,
        List<String> devices,
        boolean physical,
        Optional<Path> from,
        boolean force) {
    /** The port the founding document of PVFS2 clusters chose. */
    static final int DEFAULT_PORT = 3335;

    /** Words that make no sense; the message is one sentence. */
    static final class Wrong extends Exception {
        private static final long serialVersionUID = 1L;

        Wrong(String message) {
            super(message + "; see: systole configure --help");
        }
    }

    static ConfigureWords parse(List<String> words) throws Wrong {
        try {
            return new Parser(LocalSubcommands.CONFIGURE.parse(words)).words();
        } catch (UsageError e) {
            throw new Wrong(e.withoutHelpHint());
        }
    }

    private static final class Parser {
        private final Deque<String> positional;
        private final boolean unicast;
        private final boolean force;
        private final int port;
        private final List<String> devices;
        private final boolean physical;
        private final String importKey;
        private final Optional<Path> from;

        Parser(Parsed parsed) throws Wrong {
            positional = new ArrayDeque<>(parsed.operands());
            unicast = parsed.has("unicast");
            force = parsed.has("force");
            port = port(parsed.value("port").orElse(String.valueOf(DEFAULT_PORT)));
            devices = parsed.values("interface");
            physical = parsed.has("physical");
            importKey = parsed.value("key").orElse("");
            from = parsed.value("import").map(Path::of);
        }

        private static int port(String text) throws Wrong {
            if (!text.matches("\\d{1,5}") || Integer.parseInt(text) < 1 || Integer.parseInt(text) > 65535) {
                throw new Wrong("--port " + text + " is not a number from 1 to 65535");
            }
            return Integer.parseInt(text);
        }

        ConfigureWords words() throws Wrong {
            Path directory = Path.of(next("DIR")).toAbsolutePath().normalize();
            if (from.isPresent()) {
                if (!positional.stream().allMatch(word -> word.contains("=")) || unicast) {
                    throw new Wrong("--import takes all settings from the old files; '"
                            + (unicast ? "--unicast" : positional.peek()) + "' cannot be combined with it");
                }
                return new ConfigureWords(
                        directory,
                        Optional.empty(),
                        importKey,
                        positional.isEmpty() ? Map.of() : nodes(true),
                        port,
                        devices,
                        physical,
                        from,
                        force);
            }
            if (!importKey.isEmpty()) {
                throw new Wrong("--key applies only to --import");
            }
            if (unicast && devices.size() > 1) {
                throw new Wrong(
                        "with --unicast, specify --interface only once; add ucast lines to ha.cf for additional networks");
            }
            Optional<String> group = unicast ? Optional.empty() : Optional.of(group(next("MCAST-ADDRESS")));
            String key = next("KEY");
            return new ConfigureWords(directory, group, key, nodes(unicast), port, devices, physical, from, force);
        }

        private String next(String name) throws Wrong {
            if (positional.isEmpty()) {
                throw new Wrong(name + " is missing");
            }
            return positional.pop();
        }

        private static String group(String text) throws Wrong {
            Optional<String> problem = Addresses.multicastProblem(text);
            if (problem.isPresent()) {
                throw new Wrong(problem.get());
            }
            return Addresses.plain(text, "");
        }

        private Map<String, String> nodes(boolean unicast) throws Wrong {
            Map<String, String> nodes = new LinkedHashMap<>();
            if (positional.isEmpty()) {
                throw new Wrong("no node is specified");
            }
            List<String> addresses = new ArrayList<>();
            for (String word : positional) {
                String name = unicast ? word.replaceFirst("=.*", "") : word;
                String address = unicast ? address(word) : "";
                if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}")) {
                    throw new Wrong("'" + name + "' is not a valid host name");
                }
                if (nodes.putIfAbsent(name, address) != null) {
                    throw new Wrong("node " + name + " is listed twice");
                }
                if (nodes.keySet().stream().filter(name::equalsIgnoreCase).count() > 1) {
                    throw new Wrong(name + " differs from another node only in letter case, which constraints and"
                            + " fence devices ignore; give it another name");
                }
                if (unicast && addresses.contains(address)) {
                    throw new Wrong("address " + address + " is assigned to two nodes");
                }
                addresses.add(address);
            }
            return nodes;
        }

        private static String address(String word) throws Wrong {
            int equals = word.indexOf('=');
            if (equals < 0) {
                throw new Wrong(
                        "with --unicast, every node needs an address: '" + word + "' should be " + word + "=ADDRESS");
            }
            String address = word.substring(equals + 1);
            Optional<String> problem = Addresses.unicastProblem(address);
            if (problem.isPresent()) {
                throw new Wrong(problem.get());
            }
            return Addresses.plain(address, "");
        }
    }
}
