package org.systole.core.command.edit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.settings.Literals;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.words.UsageError;
import org.systole.support.OcfMetadata;

/** Edits the operations of one primitive. */
final class OperationEditor {
    private static final String CHECK_LEVEL = "OCF_CHECK_LEVEL";
    private static final Set<String> RECOMMENDED =
            Set.of("start", "stop", "monitor", "promote", "demote", "notify", "migrate_to", "migrate_from");

    private final Draft draft;
    private final Element primitive;
    private final List<Element> operations;

    /** The ids of the operations that this command has set, so that a second {@code op monitor} adds another. */
    private final Set<String> assigned = new TreeSet<>();

    private final Set<String> recommended = new TreeSet<>();

    OperationEditor(Draft draft, Element primitive) {
        this.draft = draft;
        this.primitive = primitive;
        this.operations = new ArrayList<>(primitive.childOrEmpty("operations").children());
    }

    /** Adds the agent's recommended operations, except deep monitors, which can be expensive. */
    void addRecommended(OcfMetadata agent) {
        for (OcfMetadata.Action action : agent.actions()) {
            String name = action.name();
            Map<String, String> values = new LinkedHashMap<>();
            if (!action.role().isEmpty()) {
                values.put("role", role(action.role()));
            }
            if (millis(action.timeout()) > 0) {
                values.put("timeout", action.timeout());
            }
            if (name.equals("monitor")) {
                values.put("interval", unusedInterval(action.interval()));
            }
            if (RECOMMENDED.contains(name)
                    && !action.deep()
                    && matching(name, values).isEmpty()) {
                recommended.add(add(name, values).id());
            }
        }
    }

    /** A monitor for a role runs only in a promotable clone. */
    void ensureMonitor(boolean promotable) {
        if (monitors()
                .noneMatch(op -> millis(op.attribute("interval", "")) > 0
                        && (promotable || role(op.attribute("role", "")).isEmpty()))) {
            add("monitor", Map.of());
        }
    }

    private Stream<Element> monitors() {
        return operations.stream().filter(op -> op.attribute("name", "").equals("monitor"));
    }

    /** Results are stored by interval, so each monitor needs its own. */
    private String unusedInterval(String wanted) {
        List<Long> used =
                monitors().map(op -> millis(op.attribute("interval", ""))).toList();
        long seconds = millis(wanted) < 1000 ? 60 : millis(wanted) / 1000;
        while (used.contains(seconds * 1000)) {
            seconds++;
        }
        return seconds + "s";
    }

    private static long millis(String time) {
        return Literals.duration(time).map(Duration::toMillis).orElse(-1L);
    }

    /** The current spelling of a role; empty for the default role. */
    static String role(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "master", "promoted" -> "Promoted";
            case "slave", "unpromoted" -> "Unpromoted";
            case "stopped" -> "Stopped";
            case "started" -> "";
            default -> name;
        };
    }

    private Element add(String name, Map<String, String> values) {
        Element op = NameValueSets.writeAttributes(
                Element.of(
                        "op",
                        "id",
                        draft.generateId(primitive.id() + "-" + name),
                        "name",
                        name,
                        "interval",
                        name.equals("monitor") ? unusedInterval("") : "0s"),
                values);
        operations.add(op);
        return op;
    }

    /** The operations of that name and role, narrowed by the interval if one of them has it. */
    private List<Element> matching(String name, Map<String, String> values) {
        List<Element> found = operations.stream()
                .filter(op -> op.attribute("name", "").equals(name) && !assigned.contains(op.id()))
                .filter(op -> role(op.attribute("role", "")).equals(role(values.getOrDefault("role", ""))))
                .toList();
        List<Element> exact =
                found.stream().filter(op -> hasInterval(op, values)).toList();
        // A probe is a monitor with the interval 0, and never replaces the recurring one.
        return exact.isEmpty() && millis(values.getOrDefault("interval", "")) != 0
                ? found.stream()
                        .filter(op -> millis(op.attribute("interval", "")) != 0)
                        .toList()
                : exact;
    }

    private static boolean hasInterval(Element op, Map<String, String> values) {
        return !values.containsKey("interval")
                || millis(values.get("interval")) == millis(op.attribute("interval", ""));
    }

    /** Reads {@code ACTION [NAME=VALUE...]}, and updates that operation or adds it. */
    void set(Arguments arguments) throws Refusal, UsageError {
        String name = arguments.next("the operation after 'op'");
        Map<String, String> values = arguments.assignments();
        values.computeIfPresent("role", (key, role) -> role(role));
        String level = values.remove(CHECK_LEVEL);
        Element op = single(matching(name, values)).orElseGet(() -> add(name, Map.of()));
        Element changed = NameValueSets.PARAMETERS.write(
                draft,
                NameValueSets.writeAttributes(op, values),
                level == null ? Map.of() : Map.of(CHECK_LEVEL, level));
        operations.set(operations.indexOf(op), changed);
        assigned.add(changed.id());
        recommended.remove(changed.id());
        if (name.equals("monitor")) {
            // A recommended monitor for another role gives up its interval.
            String interval = changed.attribute("interval", "");
            monitors()
                    .filter(other ->
                            recommended.contains(other.id()) && hasInterval(other, Map.of("interval", interval)))
                    .findFirst()
                    .ifPresent(other -> operations.set(
                            operations.indexOf(other), other.with("interval", unusedInterval(interval))));
        }
    }

    /** Reads {@code ACTION [interval=TIME] [role=ROLE]}, and removes that operation. */
    void remove(Arguments arguments) throws Refusal, UsageError {
        String name = arguments.next("the operation");
        Map<String, String> values = arguments.assignments();
        if (!Set.of("interval", "role").containsAll(values.keySet())) {
            throw new UsageError("only interval and role select an operation");
        }
        operations.remove(single(matching(name, values).stream()
                        .filter(op -> hasInterval(op, values))
                        .toList())
                .orElseThrow(() -> new Refusal(
                        ExitCode.NO_SUCH_OBJECT,
                        primitive.id() + " has no such " + name + " operation; see systole resource show "
                                + primitive.id() + ".")));
    }

    private Optional<Element> single(List<Element> found) throws Refusal {
        if (found.size() > 1) {
            throw new Refusal(
                    ExitCode.MULTIPLE,
                    primitive.id() + " has several such operations; select one with "
                            + found.stream()
                                    .map(op -> "interval=" + op.attribute("interval", ""))
                                    .collect(Collectors.joining(" or "))
                            + ".");
        }
        return found.stream().findFirst();
    }

    /** A later version of the primitive, with the edited operations. */
    Element applyTo(Element target) throws Refusal {
        Element before = primitive.childOrEmpty("operations");
        if (before.children().equals(operations)) {
            return target;
        }
        draft.requireUnshared(before);
        return target.replacing(before.withChildren(operations));
    }
}
