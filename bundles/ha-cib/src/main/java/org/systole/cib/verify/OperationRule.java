package org.systole.cib.verify;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.cib.Element;
import org.systole.cib.settings.Literals;
import org.systole.support.Booleans;
import org.systole.support.Nearest;

/** Operations: known names, one of each name and interval, valid intervals, and an enabled monitor. */
final class OperationRule implements Rule {
    private static final List<String> NAMES = List.of(
            ("demote meta-data methods migrate_from migrate_to monitor notify promote reload reload-agent start status"
                            + " stop validate-all")
                    .split(" "));

    @Override
    public void check(Document document, Report report) {
        document.all("operations").forEach(o -> distinct(o, report));
        document.all("op").forEach(o -> interval(o, report));
        document.all("op").forEach(o -> name(o, report));
        document.all("primitive")
                .filter(p -> !document.agent(p).startsWith("stonith:") && !MembersRule.connects(document, p))
                .filter(p -> hasOnlyDisabledMonitors(document, p))
                .forEach(p -> report.warning(
                        "no-monitor",
                        p,
                        p.text() + " (" + document.agent(p)
                                + ") has only disabled monitors, so its failure is not detected unless its node fails",
                        "enable one, or remove them to use the agent's recommended monitor"));
    }

    /** Without any recurring monitor, the agent's recommended one runs. */
    private static boolean hasOnlyDisabledMonitors(Document document, Occurrence primitive) {
        List<Element> monitors = document.operations(primitive).stream()
                .filter(o -> o.attribute("name", "").equals("monitor"))
                .filter(o -> Literals.duration(o.attribute("interval", "0"))
                        .filter(i -> !i.isZero())
                        .isPresent())
                .toList();
        return !monitors.isEmpty()
                && monitors.stream().noneMatch(o -> Booleans.parse(o.attribute("enabled", ""), true));
    }

    private static void distinct(Occurrence operations, Report report) {
        Map<String, Occurrence> seen = new TreeMap<>();
        operations.children("op").forEach(op -> {
            Optional<Duration> interval = Literals.duration(op.element().attribute("interval", ""));
            String name = op.element().attribute("name", "");
            Occurrence first =
                    interval.map(i -> seen.putIfAbsent(name + " " + i, op)).orElse(null);
            if (first != null) {
                report.error(
                        "duplicate-operation",
                        op,
                        op.text() + " is a second " + name + " with the interval "
                                + op.element().attribute("interval", "") + ", in addition to " + first.text(),
                        "change one of the intervals by a second, because results are stored by name and interval");
            }
        });
    }

    private static void name(Occurrence op, Report report) {
        op.element()
                .attribute("name")
                .filter(name -> !NAMES.contains(name))
                .ifPresent(name -> report.mistake(
                        "unknown-operation",
                        op,
                        op.text() + " is the operation " + name + ", which Systole never runs",
                        Nearest.hint(name, NAMES, "use one of " + String.join(", ", NAMES)),
                        Finding.Mistake.ofName(name, NAMES)));
    }

    private static void interval(Occurrence op, Report report) {
        String interval = op.element().attribute("interval", "0");
        String name = op.element().attribute("name", "");
        Optional<Duration> time = Literals.duration(interval);
        if (time.isEmpty()) {
            report.error(
                    "bad-time",
                    op,
                    "interval",
                    op.text() + " has interval=\"" + interval + "\"",
                    "use a number with a unit, such as 10s, 500ms or 2min");
        } else if (!time.get().isZero() && !name.equals("monitor")) {
            report.warning(
                    "recurring-action",
                    op,
                    op.text() + " repeats " + name + " every " + interval + "; only monitors repeat",
                    "set interval=\"0\"");
        }
    }
}
