package org.systole.core.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.model.Leadership;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.model.Wait;
import org.systole.core.state.ClusterState;

class SnapshotCacheTest {
    private static final ClusterState STATE = ClusterState.empty();

    private List<String> problems = List.of();
    private List<Wait> waits = List.of();
    private final SnapshotCache cache =
            new SnapshotCache(source -> ProblemCode.DISK.each("", problems), source -> waits);

    private static NodeSnapshot source(boolean quorate) {
        return new NodeSnapshot(
                new NodeId("n1"),
                STATE,
                new View(1, new TreeMap<>()),
                Leadership.NONE,
                quorate,
                Optional.empty(),
                List.of(),
                100,
                new Votes(1, 1));
    }

    @Test
    void commandsSeeANewProblemAtOnce() {
        Snapshot first = cache.current(source(true));
        assertThat(cache.current(source(true))).isSameAs(first);

        problems = List.of("the disk hangs");

        assertThat(cache.current(source(true)).problems())
                .extracting(Problem::cause)
                .containsExactly("the disk hangs");
    }

    @Test
    void commandsSeeANewWaitAtOnce() {
        cache.current(source(true));

        waits = List.of(new Wait(Wait.Kind.UNFENCING, List.of("n1"), "reason", Optional.empty(), "remedy"));

        assertThat(cache.current(source(true)).waits()).isEqualTo(waits);
    }
}
