package org.systole.core.command.monitoring;

import java.util.ArrayList;
import java.util.List;
import org.systole.cib.report.Show;
import org.systole.core.command.AuditTrail.Change;
import org.systole.core.command.AuditTrail.Kept;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Columns;
import org.systole.core.command.session.Session;

/** {@code systole history audit}: who asked for which change, at whichever node, and what came of it. */
public final class AuditHistory {
    private static final int SHOWN = 60;

    private AuditHistory() {}

    public static ExitCode list(Session session) {
        List<Kept> all = session.cluster().audit().all();
        int first = session.words().has("all") ? 0 : Math.max(0, all.size() - SHOWN);
        Show show = session.show();
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("WHEN", "NODE", "WHO", "WAY", "FROM", "WHAT", "OUTCOME"));
        all.subList(first, all.size()).forEach(kept -> rows.add(row(kept, show)));
        session.data(
                "changes",
                all.subList(first, all.size()),
                "time node user interface from command outcome",
                k -> List.of(
                        k.change().at().getEpochSecond(),
                        k.node(),
                        k.change().user(),
                        k.change().way(),
                        k.change().from(),
                        k.change().what(),
                        k.change().outcome()));
        session.print(Columns.of(rows));
        return ExitCode.OK;
    }

    private static List<String> row(Kept kept, Show show) {
        Change c = kept.change();
        return List.of(
                show.time(c.at().getEpochSecond()),
                kept.node().value(),
                c.user(),
                c.way(),
                c.from().isEmpty() ? "-" : c.from(),
                c.what(),
                c.outcome());
    }
}
