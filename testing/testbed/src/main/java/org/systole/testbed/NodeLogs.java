package org.systole.testbed;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Knows where the node logs of this JVM's test beds are, so that a failed test can print them. A test usually removes
 * its bed before its failure is reported; the logs are then read from the copy that the bed left.
 */
public final class NodeLogs {
    private static final Map<Bed, Location> BEDS = new LinkedHashMap<>();

    private record Location(String name, Path directory, boolean removed) {}

    private NodeLogs() {}

    static synchronized void created(Bed bed, Path copy) {
        BEDS.put(bed, new Location(copy.getFileName().toString(), bed.directory(), false));
    }

    static synchronized void copied(Bed bed, Path copy) {
        BEDS.put(bed, new Location(copy.getFileName().toString(), copy, true));
    }

    /** Forgets the beds that are removed, which belong to earlier tests. */
    public static synchronized void forgetRemovedBeds() {
        BEDS.values().removeIf(Location::removed);
    }

    /** Returns the last lines of the log of each node that was started, or an empty string if there is none. */
    public static synchronized String tails(int lines) {
        StringBuilder text = new StringBuilder();
        BEDS.forEach((bed, location) -> {
            for (String node : bed.nodes()) {
                if (bed.nodeProcess(node).isPresent()) {
                    Path log = location.directory().resolve(node + NodeProcess.CONSOLE);
                    text.append("--- " + location.name() + ", " + node + ": " + log + "\n");
                    text.append(tail(log, lines));
                }
            }
        });
        return text.toString();
    }

    static String tail(Path log, int lines) {
        try {
            // A power cut can end the file in the middle of a character, which Files.readAllLines rejects.
            List<String> all = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            return String.join("\n", all.subList(Math.max(0, all.size() - lines), all.size())) + "\n";
        } catch (IOException e) {
            return "cannot read the log: " + e + "\n";
        }
    }
}
