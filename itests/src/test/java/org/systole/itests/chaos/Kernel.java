package org.systole.itests.chaos;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.simulator.check.Resource;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/** Reads which addresses, mounts, daemons and containers a machine has. Nothing comes from the cluster. */
final class Kernel {
    private static final Pattern ADDRESS = Pattern.compile("inet (\\S+\\.1\\d\\d)/(\\d+) .* eth0:?(\\S*)\\\\");

    private final Bed bed;

    /** For each machine, its routing table and the addresses that it had with that table. */
    private final Map<String, Map.Entry<String, List<Item>>> addresses = new TreeMap<>();

    /**
     * What a primitive is while it runs.
     *
     * @param name as {@link #nameOf} gives it
     * @param parameters those that the kernel shows; an empty value stands for none
     * @param pid of a daemon, on its machine
     */
    record Item(String name, Map<String, String> parameters, String pid) {}

    Kernel(Bed bed) {
        this.bed = bed;
    }

    static String nameOf(Resource primitive) {
        Map<String, String> values = Resource.pairs(primitive.element(), "instance_attributes");
        String type = primitive.element().attribute("type", "");
        return switch (type) {
            case "IPaddr", "IPaddr2" -> "address " + values.get("ip").replaceFirst(".*\\.", "");
            case "Filesystem" -> "mount " + values.get("directory");
            case "PVFS2" -> "server " + values.get("alias");
            case "podman" -> "container " + values.get("run_cmd").replaceFirst(".* ", "");
            default -> type;
        };
    }

    /** A machine without power has nothing. */
    Map<String, Item> read(String node) {
        Map<String, Item> items = new TreeMap<>();
        bed.pid1(node).ifPresent(pid -> {
            Path process = Path.of("/proc/" + pid);
            Stream.of(addresses(node, pid), mounts(process), daemons(process.resolve("root/proc")))
                    .flatMap(List::stream)
                    .forEach(item -> items.put(item.name(), item));
            Path flag = process.resolve("root/run/flag");
            if (text(flag).equals(Optional.of(""))) {
                items.put("Flag", new Item("Flag", Map.of(), ""));
            }
        });
        return items;
    }

    /** A changed label shows only after this, because the routing table lacks it. */
    void forgetAddresses() {
        addresses.clear();
    }

    private List<Item> addresses(String node, long pid) {
        String table = text(Path.of("/proc/" + pid + "/net/fib_trie")).orElse("");
        if (!addresses.containsKey(node) || !addresses.get(node).getKey().equals(table)) {
            String lines = Programs.run(List.of(("nsenter -t " + pid + " -n ip -4 -o addr show eth0").split(" ")))
                    .output();
            List<Item> found = ADDRESS.matcher(lines)
                    .results()
                    .map(match -> new Item(
                            "address " + match.group(1).replaceFirst(".*\\.", ""),
                            Map.of("cidr_netmask", match.group(2), "iflabel", match.group(3)),
                            ""))
                    .toList();
            addresses.put(node, Map.entry(table, found));
        }
        return addresses.get(node).getValue();
    }

    /** Reads lines such as {@code 52 30 7:4 / /san/4 rw,noatime - ext4 /dev/loop4 rw}. */
    private static List<Item> mounts(Path process) {
        return text(process.resolve("mountinfo")).stream()
                .flatMap(String::lines)
                .map(line -> line.split(" ", -1))
                .filter(words -> words.length > 5 && words[4].matches("/san/\\d|/run/mount-.*"))
                .map(words -> new Item(
                        "mount " + words[4], Map.of("options", words[5].replaceAll("^r[wo],?|,?relatime", "")), ""))
                .toList();
    }

    /** A process that a signal has stopped does not count. */
    private static List<Item> daemons(Path table) {
        List<Item> found = new ArrayList<>();
        File[] processes = table.toFile().listFiles((_, name) -> Character.isDigit(name.charAt(0)));
        for (File process : processes == null ? new File[0] : processes) {
            daemon(text(process.toPath().resolve("cmdline")).orElse(""), process.getName())
                    .filter(_ ->
                            !text(process.toPath().resolve("stat")).orElse("").contains(") T "))
                    .ifPresent(found::add);
        }
        return found;
    }

    private static Optional<Item> daemon(String commandLine, String pid) {
        List<String> words = List.of(commandLine.split("\0"));
        if (commandLine.startsWith("tail\0-F\0/run/daemon@")) {
            return Optional.of(new Item(words.get(2).substring("/run/".length()), Map.of(), pid));
        }
        if (commandLine.startsWith("/bin/busybox\0sleep\0")) {
            return Optional.of(new Item("container " + words.get(2), Map.of(), pid));
        }
        if (!commandLine.contains("/pvfs2-server\0") || !words.containsAll(List.of("-a", "-p"))) {
            return Optional.empty();
        }
        return Optional.of(new Item(
                "server " + words.get(words.indexOf("-a") + 1),
                Map.of("pidfile", words.get(words.indexOf("-p") + 1)),
                pid));
    }

    /** Empty if the file, its process or its machine is gone. */
    private static Optional<String> text(Path file) {
        try {
            return Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
