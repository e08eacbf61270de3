package org.systole.core.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.model.Leadership;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.node.service.NodeServices;
import org.systole.core.state.ClusterState;

class ChangeSignalTest {
    private static final NodeId SELF = new NodeId("n1");

    private final ClusterState state = ClusterState.empty();
    private final NodeServices services = new NodeServices(SELF);
    private final AtomicInteger signals = new AtomicInteger();
    private boolean quorate = true;
    private long time = 100;
    private List<String> problems = List.of();
    private final ChangeSignal signal =
            services.add(new ChangeSignal(this::now, _ -> ProblemCode.DISK.each("", problems), NodeSnapshot::waits));
    private final AutoCloseable subscription = signal.listen(signals::incrementAndGet);

    private NodeSnapshot now() {
        View view = new View(1, new TreeMap<>());
        return new NodeSnapshot(
                SELF, state, view, Leadership.NONE, quorate, Optional.empty(), List.of(), time, new Votes(1, 1));
    }

    @BeforeEach
    void start() {
        services.stepped();
        signal.check();
        signals.set(0);
    }

    @Test
    void anIdleNodeSignalsNothing() {
        time++;
        services.stepped();
        signal.check();

        assertThat(signals).hasValue(0);
    }

    @Test
    void aStepThatChangesTheStatusSignalsAtOnceUntilTheListenerIsRemoved() throws Exception {
        quorate = false;
        services.stepped();
        assertThat(signals).hasValue(1);

        subscription.close();
        quorate = true;
        services.stepped();
        assertThat(signals).hasValue(1);
    }

    @Test
    void aProblemIsSignaledAlsoIfOnlyAReaderHasSeenIt() {
        problems = List.of("the disk hangs");
        signal.problems(now());
        problems = List.of();
        signal.check();
        signal.check();

        assertThat(signals).hasValue(1);
    }

    @Test
    void aListenerThatThrowsHarmsNeitherTheControllerNorOtherListeners() {
        signal.listen(() -> {
            throw new IllegalStateException("closed");
        });
        signal.listen(signals::incrementAndGet);
        quorate = false;
        services.stepped();

        assertThat(signals).hasValue(2);
    }
}
