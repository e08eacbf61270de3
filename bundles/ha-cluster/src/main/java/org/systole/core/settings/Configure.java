package org.systole.core.settings;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.text.FileText;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.words.LocalSubcommands;
import org.systole.core.model.Times;
import org.systole.core.settings.HaCf.Medium;
import org.systole.support.Booleans;
import org.systole.support.CommandLines;
import org.systole.support.InputLimit;

/**
 * {@code systole configure}: prepares a node's directory. Works without a running node and needs no OSGi. The argument
 * order is that of the configure script PVFS2 clusters were set up with.
 */
public final class Configure {
    private static final int USAGE = 64;
    private static final int CANNOT_READ = 66;
    private static final int CANNOT_WRITE = 73;
    private static final int BAD_SETTINGS = 78;

    private final LocalNetwork network;
    private final InputStream in;
    private final PrintStream out;
    private final PrintStream err;

    /** @param in where a key {@code -} is read from */
    public Configure(LocalNetwork network, InputStream in, PrintStream out, PrintStream err) {
        this.network = network;
        this.in = in;
        this.out = out;
        this.err = err;
    }

    /** How it ended before its end. */
    private static final class Stop extends Exception {
        private static final long serialVersionUID = 1L;
        private final int code;

        Stop(int code, String message) {
            super(message);
            this.code = code;
        }
    }

    /**
     * Does it.
     *
     * @param words what stands behind {@code systole configure}
     * @return the exit code; see {@code systole configure --help}
     */
    public int run(List<String> words) {
        if (words.contains("--help") || words.contains("-h")) {
            out.print(LocalSubcommands.CONFIGURE.help());
            return 0;
        }
        try {
            ConfigureWords asked = ConfigureWords.parse(words);
            refuseToOverwrite(asked);
            if (asked.from().filter(Configure::isCorosync).isPresent()) {
                importCorosync(asked, asked.from().get());
            } else if (asked.from().isPresent()) {
                importFrom(asked, asked.from().get());
            } else {
                makeNew(asked);
            }
            return 0;
        } catch (ConfigureWords.Wrong e) {
            return stop(USAGE, e.getMessage());
        } catch (Stop e) {
            return stop(e.code, e.getMessage());
        }
    }

    private int stop(int code, String message) {
        err.println("systole configure: " + message);
        return code;
    }

    private static void refuseToOverwrite(ConfigureWords asked) throws Stop {
        for (String name : List.of("ha.cf", "authkeys")) {
            Path file = asked.directory().resolve(name);
            if (Files.exists(file) && !asked.force()) {
                throw new Stop(CANNOT_WRITE, file + " already exists; add --force to replace it");
            }
        }
    }

    private void makeNew(ConfigureWords asked) throws Stop {
        String key = key(asked.key());
        List<String> names = List.copyOf(asked.nodes().keySet());
        String medium;
        if (asked.group().isPresent()) {
            StringBuilder lines = new StringBuilder();
            for (String device : asked.devices().isEmpty()
                    ? List.of(device(names, asked.group().get()))
                    : asked.devices()) {
                lines.append("mcast " + known(device) + " " + asked.group().get() + " " + asked.port() + " 1 0\n");
            }
            medium = lines.toString();
        } else {
            String device = asked.devices().isEmpty()
                    ? ownDevice(asked.nodes())
                    : known(asked.devices().get(0));
            medium = "udpport " + asked.port() + "\n"
                    + asked.nodes().values().stream()
                            .map(address -> "ucast " + device + " " + address + "\n")
                            .collect(Collectors.joining());
        }
        write(
                asked,
                haCf(
                        "systole configure",
                        medium + (asked.physical() ? "physical\n" : ""),
                        names,
                        List.of("500ms", "3", "30")),
                "auth 1\n1 sha1 " + key + "\n");
        if (!asked.key().equals("-") && !asked.key().startsWith("@")) {
            note("the key was passed as an argument, which all users of this machine can read; use @FILE or - instead");
        }
        report(asked.directory(), names);
    }

    private static String haCf(String origin, String medium, List<String> nodes, List<String> times) {
        return "# Written by " + origin + ". Keep this file identical on all nodes.\n"
                + "# Times: '2' is seconds, '500ms' is milliseconds. A node that is silent for deadtime is"
                + " considered lost and is fenced.\n"
                + medium
                + "keepalive " + times.get(0) + "\n"
                + "deadtime " + times.get(1) + "\n"
                + "initdead " + times.get(2) + "\n"
                + nodes.stream().map(name -> "node " + name + "\n").collect(Collectors.joining());
    }

    private String key(String word) throws Stop {
        String key;
        if (word.equals("-")) {
            key = typed();
        } else if (word.startsWith("@")) {
            Path file = Path.of(word.substring(1));
            try {
                key = FileText.lines(InputLimit.SECRET.read(file)).stream()
                        .findFirst()
                        .orElse("")
                        .strip();
            } catch (IOException e) {
                throw new Stop(CANNOT_READ, "the key file " + file + " cannot be read: " + why(e));
            }
        } else {
            key = word.strip();
        }
        if (key.isEmpty()) {
            throw new Stop(USAGE, "the key is empty; generate one with: openssl rand -hex 20");
        }
        if (!key.matches("[\\x21-\\x7e]+")) {
            throw new Stop(
                    USAGE,
                    "the key contains whitespace or non-ASCII characters; generate one with: openssl rand -hex 20");
        }
        if (key.length() < KeyRing.MIN_KEY_LENGTH) {
            throw new Stop(
                    USAGE,
                    "the key has fewer than " + KeyRing.MIN_KEY_LENGTH
                            + " characters and could be guessed; generate one with: openssl rand -hex 20."
                            + " For a node of an existing cluster, copy ha.cf and authkeys instead");
        }
        return key;
    }

    private String typed() throws Stop {
        try {
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
                line.write(next); // whoever types the key ends it with Enter, and not the stream
            }
            return FileText.lines(line.toByteArray()).stream()
                    .findFirst()
                    .orElse("")
                    .strip();
        } catch (IOException e) {
            throw new Stop(CANNOT_READ, "cannot read the key from standard input: " + why(e));
        }
    }

    private String known(String device) throws Stop {
        if (!network.addresses().containsKey(device)) {
            throw new Stop(
                    USAGE,
                    "network device " + device + " does not exist or is down; available devices: "
                            + String.join(", ", network.addresses().keySet()));
        }
        return device;
    }

    /** The device with the address of this node's name; else the only one that has an address. */
    private String device(List<String> names, String group) throws Stop {
        Optional<String> self = self().filter(names::contains);
        Optional<String> named =
                self.flatMap(network::resolve).flatMap(network::deviceOf).filter(device -> !device.equals("lo"));
        SortedMap<String, List<String>> addresses = network.addressesLike(group);
        List<String> usable = addresses.entrySet().stream()
                .filter(device ->
                        !device.getKey().equals("lo") && !device.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
        if (named.isEmpty() && usable.size() != 1) {
            throw new Stop(
                    USAGE,
                    usable.isEmpty()
                            ? "no network device has an address of the same family as " + group
                            : "there are several network devices; select the cluster's device with --interface, one of "
                                    + usable.stream()
                                            .map(d -> d + " " + addresses.get(d))
                                            .collect(Collectors.joining(", ")));
        }
        return named.orElseGet(() -> usable.get(0));
    }

    private String ownDevice(Map<String, String> nodes) throws Stop {
        return nodes.values().stream()
                .flatMap(address -> network.deviceOf(address).stream())
                .findFirst()
                .orElseThrow(() -> new Stop(
                        USAGE,
                        "none of the addresses belongs to this machine, whose addresses are "
                                + Stream.of(network.addresses(), network.addresses6())
                                        .flatMap(all -> all.values().stream())
                                        .flatMap(List::stream)
                                        .collect(Collectors.joining(", "))));
    }

    private static Optional<String> self() {
        try {
            return Optional.of(SettingsFiles.hostName());
        } catch (BadSettings e) {
            return Optional.empty();
        }
    }

    private static boolean isCorosync(Path old) {
        return !Files.exists(old.resolve("ha.cf")) && Files.exists(old.resolve("corosync.conf"));
    }

    private void importCorosync(ConfigureWords asked, Path old) throws Stop {
        Path file = old.resolve("corosync.conf");
        if (asked.key().isEmpty()) {
            throw new Stop(
                    USAGE, file + " has no usable cluster key; add --key @FILE, with the same key on every node");
        }
        try {
            CorosyncNames naming = new CorosyncNames(network, this::note);
            Element conf = naming.complete(
                    CorosyncConf.parse(file.toString(), SettingsFiles.lines(file)), asked.nodes(), oldCib(old));
            List<String> names = CorosyncConf.nodeNames(conf);
            CorosyncImport converted = new CorosyncImport(conf, network);
            String media = converted.media(asked.port()) + (asked.physical() ? "physical\n" : "");
            String text =
                    haCf("systole configure --import " + CommandLines.quote(old), media, names, converted.times());
            HaCf.parse("the converted " + file, text.lines().toList());
            write(asked, text, "auth 1\n1 sha1 " + key(asked.key()) + "\n");
            converted.notes().forEach(this::note);
            Optional<String> local = naming.local(conf, self().orElse(""));
            if (local.isPresent() && !local.equals(self())) {
                Files.writeString(asked.directory().resolve(SettingsFiles.NODE_NAME), local.get() + "\n");
                note("this machine is the node " + local.get() + ", although 'uname -n' differs; the file "
                        + SettingsFiles.NODE_NAME + " records that");
            }
            report(asked.directory(), names);
        } catch (BadSettings e) {
            throw new Stop(BAD_SETTINGS, e.getMessage());
        } catch (IOException e) {
            throw new Stop(CANNOT_WRITE, why(e));
        }
    }

    /** Beside the file, or else, for this machine's own corosync.conf, where Pacemaker keeps it. */
    private static String oldCib(Path old) throws IOException {
        Path file = old.toAbsolutePath().normalize().equals(Path.of("/etc/corosync"))
                ? Path.of(CorosyncNames.PACEMAKER_CIB)
                : old.resolve("cib.xml");
        return Files.isReadable(file) ? Xml.text(InputLimit.CONFIGURATION.read(file)) : "";
    }

    private Optional<Element> importResources(Path directory, Path old, List<String> names) throws BadSettings {
        Path file = old.resolve("haresources");
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        String haCf = String.join("\n", SettingsFiles.lines(old.resolve("ha.cf")));
        if (values(haCf, "crm|pacemaker").anyMatch(value -> Booleans.isTrue(value) || value.equalsIgnoreCase("respawn"))
                || Files.exists(directory.resolve("cib.xml"))) {
            note(file + " was not imported, because ha.cf enables the CRM or " + directory + " has a cib.xml");
            return Optional.empty();
        }
        boolean failback = values(haCf, "auto_failback").allMatch(value -> Booleans.parse(value, true))
                && values(haCf, "nice_failback").noneMatch(Booleans::isTrue);
        HaResourcesImport resources = new HaResourcesImport(
                names, name -> Files.exists(old.resolve("resource.d").resolve(name)));
        Optional<Element> cib = resources.convert(file.toString(), SettingsFiles.lines(file), failback);
        resources.notes().forEach(this::note);
        return cib;
    }

    private void importFrom(ConfigureWords asked, Path old) throws Stop {
        if (!asked.key().isEmpty() || !asked.nodes().isEmpty()) {
            throw new Stop(
                    USAGE,
                    (asked.key().isEmpty() ? "NODE=ADDRESS" : "--key")
                            + " applies only to a directory that has a corosync.conf and no ha.cf");
        }
        try {
            HaCf haCf = HaCf.parse(old.resolve("ha.cf").toString(), SettingsFiles.lines(old.resolve("ha.cf")));
            AuthKeys.read(old.resolve("authkeys")).shortKeyWarning().ifPresent(this::note);
            String keys = AuthKeys.text(old.resolve("authkeys"));
            List<String> names = haCf.nodes().stream().map(Object::toString).toList();
            List<String> times = Stream.of(haCf.keepalive(), haCf.deadtime(), haCf.initdead())
                    .map(Times::format)
                    .toList();
            Optional<Element> cib = importResources(asked.directory(), old, names);
            write(
                    asked,
                    haCf("systole configure --import " + CommandLines.quote(old), media(haCf), names, times),
                    keys,
                    cib);
            haCf.notes().stream()
                    .filter(note -> cib.isEmpty() || !note.contains("_failback"))
                    .forEach(this::note);
            report(asked.directory(), names);
        } catch (BadSettings e) {
            throw new Stop(BAD_SETTINGS, e.getMessage());
        } catch (IOException e) {
            throw new Stop(CANNOT_READ, old + " cannot be read: " + why(e));
        }
    }

    private static String media(HaCf haCf) {
        return haCf.media().stream().map(Configure::medium).collect(Collectors.joining())
                + (haCf.physical().isEmpty()
                        ? ""
                        : "physical "
                                + haCf.physical().stream()
                                        .map(Object::toString)
                                        .sorted()
                                        .collect(Collectors.joining(" "))
                                + "\n");
    }

    private static String medium(Medium medium) {
        if (medium instanceof Medium.Multicast m) {
            return "mcast " + m.device() + " " + m.group() + " " + m.port() + " " + m.ttl() + " 0\n";
        }
        Medium.Unicast u = (Medium.Unicast) medium;
        return "udpport " + u.port() + "\n"
                + u.addresses().stream()
                        .map(a -> "ucast " + u.device() + " " + a + "\n")
                        .collect(Collectors.joining());
    }

    private void write(ConfigureWords asked, String haCf, String authKeys) throws Stop {
        write(asked, haCf, authKeys, Optional.empty());
    }

    private void write(ConfigureWords asked, String haCf, String authKeys, Optional<Element> cib) throws Stop {
        try {
            new NodeDirectory(asked.directory()).write(haCf, authKeys, cib.map(Xml::print));
        } catch (IOException e) {
            throw new Stop(
                    CANNOT_WRITE, asked.directory() + " cannot be prepared: " + why(e) + "; nothing was changed");
        }
    }

    private static String why(IOException e) {
        if (e instanceof AccessDeniedException denied) {
            return "permission denied for " + denied.getFile() + " (are you root?)";
        }
        if (e instanceof NoSuchFileException missing) {
            return missing.getFile() + " does not exist";
        }
        if (e instanceof FileSystemException system && system.getReason() != null) {
            return system.getFile() + ": " + system.getReason();
        }
        return String.valueOf(e.getMessage());
    }

    private void note(String sentence) {
        err.println("note: " + sentence);
    }

    private void report(Path directory, List<String> names) {
        self().filter(self -> !names.contains(self) && Files.notExists(directory.resolve(SettingsFiles.NODE_NAME)))
                .ifPresent(self -> note("this machine's name is " + self
                        + ", which is not one of the nodes; start the node on this machine with --node NAME"));
        if (names.size() == 2) {
            out.println(
                    "A new cluster of two nodes uses two-node mode. It survives a failure only with power fencing or SBD.");
        }
        out.println(directory + " is ready for one of " + names.size() + " nodes: " + String.join(" ", names));
        out.println((Files.exists(directory.resolve("cib.xml"))
                        ? "Next: review cib.xml"
                        : "Next: if you have a configuration, save it there as cib.xml")
                + " (check it with: systole verify -f " + CommandLines.quote(directory.resolve("cib.xml")) + "),");
        boolean usedByUnit = directory.toString().equals("/var/lib/systole");
        out.println("then start the node: "
                + (usedByUnit
                        ? "systemctl enable --now systole"
                        : "systole node --base " + CommandLines.quote(directory)));
    }

    /** The first word after each of these directives in the text of a Heartbeat {@code ha.cf}. */
    private static Stream<String> values(String haCf, String directives) {
        return Pattern.compile("(?im)^\\h*(?:" + directives + ")\\h+(\\w+)")
                .matcher(haCf)
                .results()
                .map(match -> match.group(1));
    }
}
