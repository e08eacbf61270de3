package org.systole.core.command.monitoring;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.systole.api.model.NodeId;
import org.systole.cib.report.Show;
import org.systole.core.command.ExitCode;
import org.systole.core.command.PlanRecords.Made;
import org.systole.core.command.session.Columns;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.UsageError;
import org.systole.core.host.Packed;

/** {@code systole history plans}: what the cluster has decided to do, when and why; and what a plan was made of. */
public final class PlanHistory {
    private static final int SHOWN = 60;
    private static final int ACTIONS = 4;

    private PlanHistory() {}

    public static ExitCode list(Session session) {
        List<Made> all = session.cluster().plans().all();
        int first = session.words().has("all") ? 0 : Math.max(0, all.size() - SHOWN);
        Show show = session.show();
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("PLAN", "WHEN", "TOOK", "WHY", "WHAT"));
        all.subList(first, all.size())
                .forEach(p -> rows.add(List.of(
                        name(p),
                        show.time(p.at()),
                        p.ended() == 0 ? "-" : p.ended() - p.at() + "s",
                        p.cause(),
                        actions(p.actions()))));
        session.data(
                "plans",
                all.subList(first, all.size()),
                "name time ended cause steps",
                p -> List.of(name(p), p.at(), p.ended(), p.cause(), p.actions()));
        session.print(Columns.of(rows));
        return ExitCode.OK;
    }

    private static String name(Made plan) {
        return plan.node() + "/" + plan.input().replaceFirst("\\.bz2$", "");
    }

    private static String actions(List<String> all) {
        int more = all.size() - ACTIONS;
        return String.join(", ", all.subList(0, Math.min(ACTIONS, all.size())))
                + (more > 0 ? ", and " + more + " more" : "");
    }

    /** The document that {@code crm_simulate -x} makes the same plan of. */
    public static ExitCode show(Session session) throws Refusal, UsageError {
        String asked = session.words().operand(2, "the plan name (see systole history plans)");
        List<Made> all = session.cluster().plans().all();
        Made plan = all.stream()
                .filter(p -> name(p).equals(asked.replaceFirst("\\.bz2$", "")))
                .findFirst()
                .orElseThrow(() -> new Refusal(
                        ExitCode.NO_SUCH_OBJECT,
                        "No reachable node has a plan '" + asked + "'."
                                + DidYouMean.hint(
                                        asked,
                                        all.stream().map(PlanHistory::name).toList())));
        String xml = text(session, plan.node(), plan.input());
        session.print(xml);
        session.data("xml", xml);
        return ExitCode.OK;
    }

    private static String text(Session session, NodeId node, String file) throws Refusal {
        byte[] content = session.cluster()
                .plans()
                .file(node, file)
                .orElseThrow(() -> new Refusal(
                        ExitCode.NO_SUCH_OBJECT, node + " no longer has " + file + ", or does not respond."));
        try {
            return new String(Packed.plain(file, content), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new Refusal(ExitCode.DATA, e.getMessage());
        }
    }
}
