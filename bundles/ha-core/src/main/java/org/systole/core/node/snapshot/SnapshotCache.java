package org.systole.core.node.snapshot;

import java.util.List;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.node.plugin.view.PluginViews;
import org.systole.core.state.RenderedCib;

/** Keeps the newest snapshot for commands, because many readers ask for it while nothing changes. Thread-safe. */
public final class SnapshotCache {
    private final RenderedCib rendered = new RenderedCib();
    private final PluginViews plugins = new PluginViews();
    private volatile Cached cached;

    private record Cached(NodeSnapshot source, List<String> problems, Snapshot snapshot) {}

    /** Returns the snapshot, with the given problems added to those that the controller knows of. */
    public Snapshot get(NodeSnapshot source, List<String> problems) {
        Cached last = cached;
        if (last == null || !last.source().shows(source) || !last.problems().equals(problems)) {
            synchronized (rendered) {
                Snapshot snapshot = source.forCommands(problems, rendered)
                        .withPlugins(plugins.of(
                                source.state(), source.view().members().keySet()));
                last = new Cached(source, problems, snapshot);
            }
            cached = last;
        }
        return last.snapshot();
    }
}
