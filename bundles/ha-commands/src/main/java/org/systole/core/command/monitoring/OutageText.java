package org.systole.core.command.monitoring;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.systole.cib.report.Show;
import org.systole.core.state.OutageRecord;

/** Recorded outages as text. */
public final class OutageText {
    private static final long MINUTE = 60;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;

    private OutageText() {}

    /** A line with the time, the service and the cause, and then an indented line for each phase. */
    public static List<String> lines(OutageRecord outage, Show show) {
        long now = show.now().toEpochMilli();
        List<String> lines = new ArrayList<>();
        lines.add(show.time(outage.began() / 1000) + "  " + outage.service()
                + (outage.isOpen() ? " has been down for " : " was down for ") + duration(outage.millis(now)) + ", "
                + (outage.planned() ? "planned" : "unplanned") + (outage.drill() ? " (drill)" : "") + ": "
                + cause(outage));
        outage.phasesInOrder().forEach(phase -> lines.add(step(outage, phase.getValue(), phase(phase.getKey()))));
        if (!outage.isOpen()) {
            lines.add(step(outage, outage.ended(), outcome(outage)));
        }
        return lines;
    }

    private static String step(OutageRecord outage, long at, String text) {
        return String.format(Locale.ROOT, "%14s  %s", "+" + duration(at - outage.began()), text);
    }

    private static String cause(OutageRecord outage) {
        String node = outage.node().isEmpty() ? "its node" : outage.node();
        return switch (outage.cause()) {
            case NODE_LOST, FENCED, FAILURE -> outage.detail();
            case NO_QUORUM -> node + " had no quorum";
            case INDIRECT -> "stopped on " + node + " after a failure or a changed node attribute";
            case MOVE -> (outage.isPlannedStop() ? "stop on " : "move from ") + node;
            case RESTART -> "restart on " + node;
            case STANDBY -> "standby of " + node;
            case SHUTDOWN -> "shutdown of " + node;
            case REBOOT -> "reboot of " + node;
            case ENABLED -> "start after it was enabled";
            case DISABLED -> "disabled";
        };
    }

    private static String phase(OutageRecord.Phase phase) {
        return switch (phase) {
            case DETECTED -> "detected";
            case FENCING -> "fencing started";
            case FENCED -> "node confirmed down";
            case STOPPED -> "stopped";
            case STARTING -> "starting";
        };
    }

    private static String outcome(OutageRecord outage) {
        return switch (outage.outcome()) {
            case OPEN -> "still down";
            case RECOVERED -> "running on " + outage.target();
            case CONTINUED -> "continued as an unplanned outage";
            case DISABLED -> "disabled";
            case DELETED -> "deleted";
        };
    }

    /** Such as {@code 7.2 s}, {@code 3 min 20 s} or {@code 2 d 4 h}. */
    public static String duration(long millis) {
        long seconds = millis / 1000;
        if (seconds < 2 * MINUTE) {
            return String.format(Locale.ROOT, millis < 1000 ? "%.2f s" : "%.1f s", millis / 1000.0);
        }
        if (seconds < HOUR) {
            return seconds / MINUTE + " min " + seconds % MINUTE + " s";
        }
        return seconds < DAY
                ? seconds / HOUR + " h " + seconds % HOUR / MINUTE + " min"
                : seconds / DAY + " d " + seconds % DAY / HOUR + " h";
    }
}
