package org.systole.core.node.report;

import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.report.Machine;
import org.systole.core.report.NodeFolder;
import org.systole.core.settings.NodeSettings;

/** What a running node adds to its files for a report: the cluster as it sees it, and what its threads do. */
public final class LiveFacts {
    private LiveFacts() {}

    /** @param shown the newest snapshot for commands */
    public static NodeFolder folder(NodeSettings settings, Supplier<NodeSnapshot> now, Supplier<Snapshot> shown) {
        return NodeFolder.running(settings.base(), () -> of(now.get(), shown.get()));
    }

    private static NodeFolder.Live of(NodeSnapshot now, Snapshot shown) {
        List<String> secrets = now.state().secrets().all().values().stream()
                .flatMap(values -> values.values().stream())
                .toList();
        TreeMap<String, String> texts = new TreeMap<>();
        texts.put("state.txt", state(now, shown));
        texts.put("threads.txt", Machine.threads());
        return new NodeFolder.Live(secrets, shown.cib(), texts);
    }

    private static String state(NodeSnapshot now, Snapshot shown) {
        StringBuilder text = new StringBuilder();
        line(text, "node", now.self());
        line(text, "sees", now.view().members());
        line(text, "quorum", now.quorate() + ", votes " + now.votes());
        line(text, "leader", now.leadership());
        line(text, "log level", now.state().level());
        line(text, "cluster time", java.time.Instant.ofEpochSecond(now.time()));
        line(text, "own clock", java.time.Instant.now());
        shown.problems().forEach(problem -> line(text, "problem", problem.cause()));
        return text.toString();
    }

    private static void line(StringBuilder text, String what, Object is) {
        text.append("%-14s%s%n".formatted(what, is));
    }
}
