package org.systole.core.node.history;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.report.OperationLine;
import org.systole.core.state.operation.OperationRecord;

/** Lines of a log as Pacemaker's daemons write them, in which {@code crm history} looks for what happened. */
final class PacemakerWords {
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("MMM dd HH:mm:ss", Locale.ROOT);

    /** Where {@code systole clients} shows the plans. */
    private static final String FOLDER = "/var/lib/pacemaker/pengine/";

    private final NodeId self;
    private final ZoneId zone;
    private final long process;

    PacemakerWords(NodeId self, ZoneId zone, long process) {
        this.self = self;
        this.zone = zone;
        this.process = process;
    }

    private String line(long at, String daemon, String text) {
        return STAMP.format(Instant.ofEpochSecond(at).atZone(zone)) + " " + self + " " + daemon + "[" + process + "]: "
                + text + "\n";
    }

    String begun(long at, long number, String input, String cause, List<String> actions) {
        // crmsh 5 finds a transition by the first line, crmsh 4 by the second.
        StringBuilder lines = new StringBuilder(line(
                at,
                "pacemaker-schedulerd",
                "notice: Calculated transition " + number + ", saving inputs in " + FOLDER + input));
        lines.append(line(
                at,
                "crmd",
                "info: Processing graph " + number + " (ref=pe_calc-dc-" + at + "-" + number + ") derived from "
                        + FOLDER + input));
        actions.stream()
                .filter(a -> a.startsWith("fence "))
                .forEach(a -> lines.append(line(
                        at,
                        "pengine",
                        "warning: pe_fence_node: Node " + a.split(" ")[1] + " will be fenced because " + cause)));
        return lines.toString();
    }

    String ended(long at, long number, String input, int actions, boolean complete) {
        String text = "notice: Transition " + number + " (Complete=" + (complete ? actions : 0)
                + ", Pending=0, Fired=0, Skipped=0, Incomplete=" + (complete ? 0 : actions) + ", Source="
                + FOLDER
                + input + "): " + (complete ? "Complete" : "Stopped");
        return line(at, "pacemaker-controld", text) + line(at, "crmd", text);
    }

    String operation(ResourceId resource, OperationRecord o) {
        return line(
                o.at(),
                "crmd",
                (o.rc() == o.targetRc() ? "notice" : "warning") + ": process_lrm_event: LRM operation " + resource + "_"
                        + o.operation() + "_" + o.intervalMillis() + " (call=" + o.call() + ", rc=" + o.rc()
                        + ", cib-update=" + o.call() + ", confirmed=true) " + OperationLine.rcText(o.rc())
                        + (o.reason().isEmpty() ? "" : ": " + o.reason().replace('\n', ' ')));
    }
}
