package org.systole.cli.migrate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.cli.migrate.SavedInput.Position;
import org.systole.core.command.ExitCode;
import org.systole.support.Json;

/** The results of a replay, with equal ones grouped, as text and as JSON data. */
final class ReplayReport {
    private static final String SAME = "same";
    private static final String INTENTIONAL = "intentional";
    private static final String UNEXPLAINED = "unexplained";
    private static final int LINES_PER_LIST = 12;

    private final SortedMap<Position, String> results = new TreeMap<>();
    private final Map<List<Object>, Group> groups = new LinkedHashMap<>();
    private final Map<String, List<String>> notes = new LinkedHashMap<>();
    private final Map<String, List<String>> unsupported = new LinkedHashMap<>();
    private final Map<String, List<String>> skipped = new LinkedHashMap<>();

    /** Inputs with the same difference. The reasons are those of the earliest. */
    private static final class Group {
        private final List<Position> inputs = new ArrayList<>();
        private Position first;
        private PlanDifference difference;

        void add(Position input, PlanDifference its) {
            inputs.add(input);
            if (first == null || input.compareTo(first) < 0) {
                first = input;
                difference = its;
            }
        }

        List<Position> ordered() {
            return inputs.stream().sorted().toList();
        }
    }

    void compared(Position input, Optional<PlanDifference> difference) {
        results.put(input, difference.map(ReplayReport::verdict).orElse(SAME));
        difference.ifPresent(
                found -> groups.computeIfAbsent(found.key(), key -> new Group()).add(input, found));
    }

    void note(String input, String message) {
        notes.computeIfAbsent(message, key -> new ArrayList<>()).add(input);
    }

    void unsupported(String input, String message) {
        unsupported.computeIfAbsent(message, key -> new ArrayList<>()).add(input);
    }

    void skipped(String input, String reason) {
        skipped.computeIfAbsent(reason, key -> new ArrayList<>()).add(input);
    }

    ExitCode exitCode(boolean strict) {
        if (count(UNEXPLAINED) > 0 || (strict && count(INTENTIONAL) > 0)) {
            return ExitCode.ERROR;
        }
        if (!unsupported.isEmpty()) {
            return ExitCode.UNIMPLEMENTED;
        }
        return skipped.isEmpty() ? ExitCode.OK : ExitCode.DATA;
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        addMessages(lines, "NOTE", notes);
        addMessages(lines, "UNSUPPORTED", unsupported);
        addMessages(lines, "SKIPPED", skipped);
        orderedGroups().forEach(group -> addGroup(lines, group));
        lines.add("");
        lines.add("%s: %d with the same actions, %d with an intentional difference, %d unexplained, %d skipped"
                .formatted(
                        inputs(results.size() + skippedCount()),
                        count(SAME),
                        count(INTENTIONAL),
                        count(UNEXPLAINED),
                        skippedCount()));
        if (count(UNEXPLAINED) > 0) {
            lines.add("To examine an input, run: systole simulate -f FILE");
        }
        return lines;
    }

    private static void addMessages(List<String> lines, String label, Map<String, List<String>> messages) {
        messages.forEach((message, names) -> lines.add("%-12s %s%s: %s"
                .formatted(
                        label, names.get(0), names.size() > 1 ? " and " + (names.size() - 1) + " more" : "", message)));
    }

    private static void addGroup(List<String> lines, Group group) {
        List<Position> inputs = group.ordered();
        Position last = inputs.get(inputs.size() - 1);
        lines.add("");
        lines.add("%-12s %s: %s%s"
                .formatted(
                        group.difference.intentional() ? "INTENTIONAL" : "UNEXPLAINED",
                        inputs(inputs.size()),
                        describe(group.first),
                        inputs.size() > 1 ? " to " + describe(last) : ""));
        for (String scheduler : List.of("Systole", "Pacemaker")) {
            addList(
                    lines,
                    "only " + scheduler,
                    group.difference.actions().stream()
                            .filter(action -> action.scheduler().equals(scheduler))
                            .map(action -> action.action() + (action.reason().isEmpty() ? "" : ": " + action.reason()))
                            .toList());
        }
        addList(
                lines,
                "rule",
                group.difference.rules().stream()
                        .map(rule -> rule.description() + " [" + rule.id() + "]")
                        .toList());
        addList(lines, "Systole's reason", group.difference.reasons());
    }

    private static void addList(List<String> lines, String label, List<String> items) {
        items.stream().limit(LINES_PER_LIST).forEach(item -> lines.add("  %-17s %s".formatted(label + ":", item)));
        if (items.size() > LINES_PER_LIST) {
            lines.add("  %-17s %d more, see --output-as=json".formatted(label + ":", items.size() - LINES_PER_LIST));
        }
    }

    Map<String, Object> data() {
        return Json.object(
                "counts",
                Json.object(
                        "inputs",
                        results.size() + skippedCount(),
                        SAME,
                        count(SAME),
                        INTENTIONAL,
                        count(INTENTIONAL),
                        UNEXPLAINED,
                        count(UNEXPLAINED),
                        "skipped",
                        skippedCount()),
                "differences",
                orderedGroups().stream().map(ReplayReport::data).toList(),
                "notes",
                data(notes),
                "unsupported",
                data(unsupported),
                "skipped",
                data(skipped),
                "inputs",
                results.entrySet().stream()
                        .map(input -> Json.object(
                                "file",
                                input.getKey().name(),
                                "time",
                                input.getKey().time(),
                                "result",
                                input.getValue()))
                        .toList());
    }

    private static Map<String, Object> data(Group group) {
        PlanDifference difference = group.difference;
        return Json.object(
                "result",
                verdict(difference),
                "actions",
                difference.actions().stream()
                        .map(a -> Json.object("scheduler", a.scheduler(), "action", a.action(), "reason", a.reason()))
                        .toList(),
                "rules",
                difference.rules().stream()
                        .map(rule -> Json.object("id", rule.id(), "description", rule.description()))
                        .toList(),
                "reasons",
                difference.reasons(),
                "files",
                group.ordered().stream().map(Position::name).toList());
    }

    private static List<Map<String, Object>> data(Map<String, List<String>> messages) {
        return messages.entrySet().stream()
                .map(message -> Json.object("message", message.getKey(), "files", message.getValue()))
                .toList();
    }

    /** The unexplained ones come last, next to the summary. */
    private List<Group> orderedGroups() {
        return groups.values().stream()
                .sorted(Comparator.comparing((Group group) -> !group.difference.intentional())
                        .thenComparing(group -> group.first))
                .toList();
    }

    private long count(String result) {
        return results.values().stream().filter(result::equals).count();
    }

    private int skippedCount() {
        return skipped.values().stream().mapToInt(List::size).sum();
    }

    private static String verdict(PlanDifference difference) {
        return difference.intentional() ? INTENTIONAL : UNEXPLAINED;
    }

    private static String inputs(int count) {
        return count + (count == 1 ? " input" : " inputs");
    }

    private static String describe(Position input) {
        return input.name() + " (" + input.time() + ")";
    }
}
