package org.systole.testbed.operator;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/** Asks the nodes' kernels which addresses, mounts and servers there are; nothing of it comes from the cluster. */
final class Kernel {
    private static final Pattern ADDRESS = Pattern.compile("inet (\\S+)/(\\d+) .* (\\S+)\\\\");

    private final Bed bed;
    private final Map<String, String> labelOfDevice = new TreeMap<>();

    Kernel(Bed bed) {
        this.bed = bed;
        bed.disks().forEach((label, device) -> labelOfDevice.put(device, label));
    }

    /** Node to what it has now, one as often as it is there; a node without power has nothing. */
    SortedMap<String, List<String>> look() {
        SortedMap<String, List<String>> there = new TreeMap<>();
        for (String node : bed.nodes()) {
            there.put(node, of(node));
        }
        return there;
    }

    private List<String> of(String node) {
        OptionalLong pid = bed.pid1(node);
        if (pid.isEmpty()) {
            return List.of();
        }
        String own = bed.addresses().node(bed.number(node));
        String addresses = Programs.run(List.of(
                        "nsenter",
                        "-t",
                        Long.toString(pid.getAsLong()),
                        "-n",
                        "ip",
                        "-4",
                        "-o",
                        "addr",
                        "show",
                        "eth0"))
                .output();
        List<String> things = new ArrayList<>(addresses(addresses, own));
        things.addAll(mounts(read(Path.of("/proc", Long.toString(pid.getAsLong()), "mountinfo")), labelOfDevice));
        for (ProcessHandle process : bed.processesOf(node)) {
            serverOf(process).ifPresent(things::add);
        }
        return things;
    }

    /** The server that a process is, and whether it was stopped by a signal; empty if it is none. */
    static Optional<String> serverOf(ProcessHandle process) {
        Path directory = Path.of("/proc", Long.toString(process.pid()));
        boolean hangs = read(directory.resolve("stat")).contains(") T ");
        return server(read(directory.resolve("cmdline"))).map(server -> hangs ? server + " (stopped)" : server);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            // The process ended since it was listed.
            return "";
        }
    }

    /** Reads {@code ip -o addr}, a line for each address, without the node's own. */
    static List<String> addresses(String lines, String own) {
        List<String> things = new ArrayList<>();
        for (String line : lines.split("\n")) {
            Matcher matcher = ADDRESS.matcher(line);
            if (matcher.find() && !matcher.group(1).equals(own)) {
                things.add(Things.address(matcher.group(1), matcher.group(2), matcher.group(3)));
            }
        }
        return things;
    }

    /** Reads mountinfo: {@code 52 30 7:4 / /san/4 rw,noatime - ext4 /dev/loop4 rw}. */
    static List<String> mounts(String lines, Map<String, String> labelOfDevice) {
        List<String> things = new ArrayList<>();
        for (String line : lines.split("\n")) {
            String[] words = line.split(" ");
            String label = words.length > 5 ? labelOfDevice.get(words[2]) : null;
            if (label != null) {
                things.add(Things.mount(label, words[4], Stream.of(words[5].split(","))));
            }
        }
        return things;
    }

    /** Reads a command line, its words ended by zeros; empty if it is no server of ours. */
    static Optional<String> server(String commandLine) {
        List<String> words = Arrays.asList(commandLine.split("\0"));
        if (words.stream().noneMatch(word -> word.endsWith("/pvfs2-server"))) {
            return Optional.empty();
        }
        return Optional.of(Things.server(after(words, "-a"), after(words, "-p")));
    }

    private static String after(List<String> words, String option) {
        int at = words.indexOf(option);
        return at < 0 || at + 1 >= words.size() ? "?" : words.get(at + 1);
    }
}
