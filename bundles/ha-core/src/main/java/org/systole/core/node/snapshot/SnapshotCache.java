package org.systole.core.node.snapshot;

import java.util.List;
import java.util.function.Function;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.model.Problem;
import org.systole.core.model.Wait;
import org.systole.core.node.plugin.view.PluginViews;
import org.systole.core.state.codec.RenderedCib;

/** Keeps the newest snapshot for commands, because many readers ask for it while nothing changes. Thread-safe. */
public final class SnapshotCache {
    private final RenderedCib rendered = new RenderedCib();
    private final PluginViews plugins = new PluginViews();
    private final Function<NodeSnapshot, List<Problem>> localProblems;
    private final Function<NodeSnapshot, List<Wait>> coordinatorWaits;
    private volatile Cached cached;

    private record Cached(NodeSnapshot source, List<Problem> problems, Snapshot snapshot) {}

    /** @param localProblems collects the problems that the controller does not know of */
    public SnapshotCache(
            Function<NodeSnapshot, List<Problem>> localProblems, Function<NodeSnapshot, List<Wait>> coordinatorWaits) {
        this.coordinatorWaits = coordinatorWaits;
        this.localProblems = localProblems;
    }

    /** Returns the snapshot with the problems of this moment. */
    public Snapshot current(NodeSnapshot source) {
        List<Problem> problems = localProblems.apply(source);
        List<Wait> waits = coordinatorWaits.apply(source);
        Cached last = cached;
        boolean same = last != null
                && last.source().shows(source)
                && last.problems().equals(problems)
                && last.snapshot().waits().equals(waits);
        Snapshot snapshot = same ? last.snapshot() : render(source, problems, waits);
        cached = new Cached(source, problems, snapshot);
        return snapshot;
    }

    private Snapshot render(NodeSnapshot source, List<Problem> problems, List<Wait> waits) {
        synchronized (rendered) {
            return source.forCommands(
                    problems,
                    waits,
                    rendered,
                    plugins.of(source.state(), source.view().members().keySet()));
        }
    }
}
