package org.systole.core.command.procedure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.request.Verb;

/** The group server1 on node2 is a part of server2 on node3, whose members therefore count as checks. */
class CompositeCommandsTest {
    private final FakeCluster cluster =
            FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).planning();
    private final FakeTerminal terminal = new FakeTerminal();

    private ExitCode run(String line) {
        terminal.clear();
        return Typed.on(cluster, terminal, ("systole " + line).split(" "));
    }

    private String require(String line) {
        assertThat(run(line)).as(terminal::err).isEqualTo(ExitCode.OK);
        return terminal.out();
    }

    @BeforeEach
    void declareThePart() {
        require("resource meta server1 part-of=server2");
    }

    @Test
    void safeRefusesToStopAPartUntilTheWholeIsDisabled() {
        assertThat(run("resource disable server1 --safe")).isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.err()).contains("server2 is down without its part server1_");

        require("resource disable server2 --safe");
        require("resource disable server1 --safe");
    }

    @Test
    void safePermitsTheMoveOfAPartAndTheStopOfACheck() {
        require("standby node2 --safe --dry-run");
        require("constraint location server2 avoids node1 node2 node4 node5");
        require("standby node3 --safe --dry-run");
    }

    @Test
    void verifyReportsANameWithoutAService() {
        run("verify");
        assertThat(terminal.out() + terminal.err()).doesNotContain("part-of");

        require("resource meta server1 part-of=server2,sever3");
        run("verify");
        assertThat(terminal.out() + terminal.err()).contains("is part-of 'sever3'");
    }

    /** Every monitor of server2 has a newer result. */
    private static Snapshot afterMonitors(Snapshot before, int exitCode) {
        return FakeCluster.of(withResult(before.cib(), exitCode)).snapshot();
    }

    private static Element withResult(Element element, int exitCode) {
        if (!element.id().startsWith("server2_")
                || element.children("lrm_rsc_op")
                        .noneMatch(line -> line.attribute("operation", "").equals("start"))) {
            return element.mapChildren(child -> withResult(child, exitCode));
        }
        String id = element.id() + "_monitor_7000";
        return element.mapChildren(line -> line.id().equals(id) ? null : line)
                .and(Element.of("lrm_rsc_op", "id", id, "operation", "monitor", "interval", "7000")
                        .with("call-id", "9000")
                        .with("op-status", "0")
                        .with("rc-code", String.valueOf(exitCode))
                        .with("transition-key", "1:1:0:x")
                        .with("exit-reason", "no reply"));
    }

    @Test
    void aDrillAcceptsOnlyANewAndCleanResult() {
        Snapshot before = cluster.snapshot();
        List<DrillComposite> needing = DrillComposite.needing(before, "server1");
        assertThat(needing).extracting(DrillComposite::id).containsExactly("server2");
        DrillComposite whole = needing.getFirst();
        Snapshot passed = afterMonitors(before, 0);

        assertThat(whole.repetition(before, "ana"))
                .extracting(request -> ((Verb.CleanUp) request).resource())
                .contains(new ResourceId("server2_fs"));
        assertThat(whole.hasVerdict(passed, passed)).isFalse();
        assertThat(whole.hasVerdict(before, passed)).isTrue();
        assertThat(whole.failure(before, passed)).isEmpty();
        for (int exitCode : List.of(1, 190)) {
            assertThat(whole.hasVerdict(before, afterMonitors(before, exitCode)))
                    .isTrue();
            assertThat(whole.failure(before, afterMonitors(before, exitCode))).contains("on node3: no reply");
        }
    }
}
