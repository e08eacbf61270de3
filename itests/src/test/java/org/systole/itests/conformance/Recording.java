package org.systole.itests.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the calls of one scenario from a directory. Its file {@code journal} has the lines {@code step TIME}, {@code
 * observe TIME}, {@code begin ID TIME KIND SUBJECT ACTION NODE} and {@code end ID RESULT}. Each call also has the files
 * {@code ID.environment} and {@code ID.input}.
 */
final class Recording {
    private final Path directory;
    private final Map<String, Map<String, String>> valuesById = new TreeMap<>();

    Recording(Path directory) {
        this.directory = directory;
    }

    /**
     * The calls of each step so far. A recurring monitor counts only if it differs from its previous run, or is the
     * first one after a change of the resource's role or after {@code observe}.
     */
    List<List<Call>> steps() throws IOException {
        String journal = Files.readString(directory.resolve("journal"));
        List<String> lines =
                journal.substring(0, journal.lastIndexOf('\n') + 1).lines().toList();
        List<List<Call>> steps = new ArrayList<>();
        Map<String, Call> monitors = new TreeMap<>();
        double stepTime = 0;
        for (int number = 0; number < lines.size(); number++) {
            String[] words = lines.get(number).split(" ", -1);
            if (words[0].equals("step")) {
                steps.add(new ArrayList<>());
                stepTime = Double.parseDouble(words[1]);
            } else if (words[0].equals("observe")) {
                monitors.clear();
            } else if (words[0].equals("begin") && !steps.isEmpty()) {
                Call call = call(lines, number, stepTime);
                if (counts(call, monitors)) {
                    steps.get(steps.size() - 1).add(call);
                }
            }
        }
        return steps;
    }

    private static boolean counts(Call call, Map<String, Call> monitors) {
        if (call.action().matches("start|stop|promote|demote|migrate_from")) {
            monitors.keySet().removeIf(name -> name.startsWith(call.sequenceName() + " "));
        }
        if (!call.isRecurring() || call.result().isEmpty()) {
            return !call.isRecurring();
        }
        Call previous = monitors.put(call.sequenceName(), call);
        return previous == null
                || !previous.result().equals(call.result())
                || !previous.values().equals(call.values());
    }

    private Call call(List<String> lines, int begin, double stepTime) throws IOException {
        String[] words = lines.get(begin).split(" ", -1);
        String prefix = "end " + words[1] + " ";
        int end = IntStream.range(begin, lines.size())
                .filter(number -> lines.get(number).startsWith(prefix))
                .findFirst()
                .orElse(lines.size());
        String result = end < lines.size() ? lines.get(end).substring(prefix.length()) : "";
        Call.Span span = new Call.Span(begin, end, Double.parseDouble(words[2]) - stepTime);
        // Which node runs an alert about the cluster depends on elections.
        String node = words[5].matches("(node|fencing|attribute)/.*") ? "any" : words[6];
        return new Call(words[3], words[4], words[5], node, result, values(words[1]), span);
    }

    private Map<String, String> values(String id) throws IOException {
        if (!valuesById.containsKey(id)) {
            Map<String, String> values = new TreeMap<>();
            addPairs(
                    values,
                    "",
                    Files.readString(directory.resolve(id + ".environment")).split("\0", -1));
            addPairs(
                    values,
                    "stdin:",
                    Files.readString(directory.resolve(id + ".input")).split("\n", -1));
            // It identifies the single call, so no two monitors would be equal.
            values.computeIfPresent("SYSTOLE_OPERATION", (name, value) -> "ID");
            sortNotificationLists(values);
            valuesById.put(id, values);
        }
        return valuesById.get(id);
    }

    /** The numbers of anonymous instances are arbitrary, and so is their order. Each keeps its node. */
    private static void sortNotificationLists(Map<String, String> values) {
        if (!"false".equals(values.get("OCF_RESKEY_CRM_meta_globally_unique"))) {
            return;
        }
        Map<String, String> original = Map.copyOf(values);
        original.forEach((name, value) -> {
            if (name.matches("OCF_RESKEY_CRM_meta_notify_.*_(resource|uname)") && !value.isBlank()) {
                String[] items = value.replaceAll(":[0-9]+", ":N").split(" ", -1);
                String[] nodes = original.getOrDefault(name.replace("_resource", "_uname"), "")
                        .split(" ", -1);
                values.put(
                        name,
                        IntStream.range(0, items.length)
                                .boxed()
                                .sorted(Comparator.comparing(i -> (i < nodes.length ? nodes[i] : "") + items[i]))
                                .map(i -> items[i])
                                .collect(Collectors.joining(" ")));
            }
        });
    }

    private static void addPairs(Map<String, String> values, String prefix, String[] pairs) {
        Stream.of(pairs)
                .filter(pair -> !pair.isEmpty())
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> values.merge(
                        prefix + pair[0], pair.length > 1 ? pair[1] : "", (first, second) -> first + "\n" + second));
    }
}
