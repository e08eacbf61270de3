package org.systole.core.command.configuration;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.SetAsideLogs;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.Applier;

/** A set-aside log with this CIB and these later entries, which reports when it is resolved. */
public record FakeSetAsideLog(Element cib, List<Entry> later, Consumer<Object> effects) implements SetAsideLogs.Log {
    public FakeSetAsideLog(Element cib, Consumer<Object> effects) {
        this(cib, List.of(), effects);
    }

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
        ClusterState state =
                Applier.apply(ClusterState.empty(), new Position(0, 1), seed).state();
        for (int i = 0; i < later.size(); i++) {
            state = Applier.apply(state, new Position(0, i + 2), later.get(i)).state();
        }
        return Optional.of(state);
    }

    @Override
    public void resolve() {
        effects.accept("resolved");
    }
}
