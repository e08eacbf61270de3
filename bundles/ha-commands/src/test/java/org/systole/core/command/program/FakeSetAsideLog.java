package org.systole.core.command.program;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.SetAsideLogs;
import org.systole.core.model.Position;
import org.systole.core.state.Applier;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;

/** A set-aside log with this CIB, which reports when it is resolved. */
record FakeSetAsideLog(Element cib, Consumer<Object> effects) implements SetAsideLogs.Log {
    @Override
    public String directory() {
        return "/var/lib/systole/var/raft.outdated-1";
    }

    @Override
    public List<String> changes() {
        return List.of("+ primitive web");
    }

    @Override
    public Optional<ClusterState> state() {
        Entry seed = new Entry.Seed("cluster", cib, List.of(new NodeId("node1")), 0);
        return Optional.of(
                Applier.apply(ClusterState.empty(), new Position(0, 1), seed).state());
    }

    @Override
    public void resolve() {
        effects.accept("resolved");
    }
}
