package org.systole.agent.ocf;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.api.linux.ProcessTable;

/**
 * What systemd reports about a unit.
 *
 * @param hasJob whether a job is queued or running; a unit whose start waits for other units is inactive and has one
 * @param leftovers processes that a unit which is inactive or failed should have ended and did not
 * @param triggers the units that this socket, timer or path unit starts
 * @param triggeredBy the units that start this one
 * @param values all properties that were asked for
 */
record UnitState(
        String load,
        String active,
        String sub,
        String result,
        boolean hasJob,
        List<Long> leftovers,
        List<String> triggers,
        List<String> triggeredBy,
        Map<String, String> values) {
    /** The properties to ask {@code systemctl show} for. */
    static final String PROPERTIES =
            "LoadState,ActiveState,SubState,Result,Job,ControlGroup,KillMode,Triggers,TriggeredBy,ConsistsOf,"
                    + "PropagatesStopTo,Wants,Requires,Type,ConditionResult,ActiveEnterTimestampMonotonic,"
                    + "InactiveExitTimestampMonotonic";

    private static final List<String> DOWN = List.of("inactive", "failed");

    /** Reads the output of {@code systemctl show}; empty if it names no state. */
    static Optional<UnitState> parse(String shown, ProcessTable processes) {
        Map<String, String> values = properties(shown);
        String active = values.getOrDefault("ActiveState", "");
        if (active.isEmpty()) {
            return Optional.empty();
        }
        String result = values.getOrDefault("Result", "");
        // KillMode=process leaves children on purpose. After a timeout, the main process may be among those left.
        boolean mayLeaveChildren = values.getOrDefault("KillMode", "").equals("process") && !result.equals("timeout");
        String group = values.getOrDefault("ControlGroup", "");
        return Optional.of(new UnitState(
                values.getOrDefault("LoadState", ""),
                active,
                values.getOrDefault("SubState", ""),
                result,
                !List.of("", "0").contains(values.getOrDefault("Job", "")),
                DOWN.contains(active) && !mayLeaveChildren && !group.isEmpty() ? members(group, processes) : List.of(),
                names(values.getOrDefault("Triggers", "")),
                names(values.getOrDefault("TriggeredBy", "")),
                values));
    }

    /** The output of {@code systemctl show} by property name. */
    static Map<String, String> properties(String shown) {
        Map<String, String> values = new TreeMap<>();
        shown.lines().filter(line -> line.contains("=")).forEach(line -> {
            int equals = line.indexOf('=');
            values.put(line.substring(0, equals), line.substring(equals + 1).strip());
        });
        return values;
    }

    private static List<Long> members(String group, ProcessTable processes) {
        return processes.pids().stream()
                .filter(pid -> processes
                        .text(pid, "cgroup")
                        .orElse("")
                        .lines()
                        .map(line -> line.split(":", 3))
                        .anyMatch(fields -> fields.length == 3 && (fields[2] + "/").startsWith(group + "/")))
                .toList();
    }

    /** systemctl quotes a name that contains a backslash, and doubles the backslash. */
    static List<String> names(String list) {
        return Arrays.stream(list.split(" "))
                .filter(name -> !name.isEmpty())
                .map(name -> name.startsWith("\"") ? name.replace("\"", "").replace("\\\\", "\\") : name)
                .toList();
    }

    private String value(String property) {
        return values.getOrDefault(property, "");
    }

    /** The units to which systemd passes on a stop of this one. */
    List<String> parts() {
        return names(value("ConsistsOf") + " " + value("PropagatesStopTo"));
    }

    /** Whether a start of this unit also starts that one. */
    boolean starts(String unit) {
        return names(value("Wants") + " " + value("Requires")).contains(unit);
    }

    boolean isOneshot() {
        return value("Type").equals("oneshot");
    }

    /** Whether its latest start succeeded. */
    boolean cameUp() {
        long activated = Long.parseLong("0" + value("ActiveEnterTimestampMonotonic"));
        return activated > 0 && activated >= Long.parseLong("0" + value("InactiveExitTimestampMonotonic"));
    }

    /** Whether it is a daemon that has ended without a failure, and that nothing starts on demand. */
    boolean hasExited() {
        return active.equals("inactive")
                && cameUp()
                && !isOneshot()
                && triggeredBy.isEmpty()
                && !value("ConditionResult").equals("no");
    }

    boolean exists() {
        return !load.equals("not-found");
    }

    boolean runs() {
        return List.of("active", "reloading", "refreshing").contains(active);
    }

    /** Whether it does not run now, but has a queued job or is waiting for an automatic restart. */
    boolean isWaiting() {
        return (DOWN.contains(active) && hasJob) || sub.contains("auto-restart");
    }

    /** Whether systemd will change its state without being asked. */
    boolean isChanging() {
        return isWaiting() || !(DOWN.contains(active) || active.equals("active"));
    }

    /** Whether nothing of it runs, and systemd has no plan to start it. */
    boolean isStopped() {
        return DOWN.contains(active) && !isWaiting() && leftovers.isEmpty();
    }

    @Override
    public String toString() {
        return active + " (" + sub + (result.isEmpty() || result.equals("success") ? "" : ", " + result) + ")"
                + (hasJob ? " with a queued job" : "")
                + (leftovers.isEmpty() ? "" : " with processes " + leftovers + " still running");
    }
}
