package org.systole.core.command.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.state.ClusterState;
import org.systole.core.state.codec.CibRendering;

/** Commands on a node that has not yet applied the initial configuration. */
class NewClusterTest {
    private final FakeTerminal terminal = new FakeTerminal();
    private final FakeCluster unformed = FakeCluster.of(CibRendering.cib(ClusterState.empty(), false));

    @Test
    void aChangeBuildsOnTheInitialConfiguration() {
        FakeCluster formed = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));
        AtomicInteger reads = new AtomicInteger();
        ClusterAccess forming = (ClusterAccess) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ClusterAccess.class},
                (_, method, arguments) -> method.invoke(
                        method.getName().equals("snapshot") && reads.incrementAndGet() <= 3 ? unformed : formed,
                        arguments));

        assertThat(Typed.on(forming, terminal, "systole", "property", "set", "cluster-delay=61s"))
                .as(terminal::err)
                .isEqualTo(ExitCode.OK);

        assertThat(formed.snapshot().cib().toString()).contains("61s");
    }

    @Test
    void aChangeIsRefusedIfTheClusterDoesNotForm() {
        assertThat(Typed.on(unformed, terminal, "systole", "property", "set", "cluster-delay=61s", "--timeout=1"))
                .isEqualTo(ExitCode.NO_QUORUM);

        assertThat(terminal.err()).contains("the cluster has not formed yet");
        assertThat(unformed.asked()).isEmpty();
    }

    @Test
    void aQueryDoesNotWait() {
        assertThat(Typed.on(unformed, terminal, "systole", "resource", "list")).isEqualTo(ExitCode.OK);
    }
}
