package org.systole.core.controller.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.SELF;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.core.controller.Members;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.model.Problem;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord.Ended;

class InconclusiveProbesTest {
    private final Members members = new Members("<crm_config/><nodes/><resources/><constraints/>");
    private final LocalActivity activity = new LocalActivity(members.known);
    private final InconclusiveProbes probes = new InconclusiveProbes(members.known, activity);

    private Event.OperationEnded run(String operation, int rc) {
        Intent intent = new Intent(operation, new ResourceId("web"), SELF, Members.life(SELF), 1000, 0, "", 100);
        return run(
                new Effect.Operate(new IntentId(9, 0), intent, Optional.of(new Definition("ocf:x:Y", new TreeMap<>()))),
                rc);
    }

    private Event.OperationEnded run(Effect.Operate operation, int rc) {
        activity.withRecords(List.of(operation));
        Event.OperationEnded judged = probes.judge(new Event.OperationEnded(
                operation.id(), new Event.Execution(false, Ended.DONE, rc, "nginx is missing", 1)));
        activity.ended(judged);
        return judged;
    }

    private List<Effect.Operate> probesAfter(long millis) {
        members.known.nowMillis += millis;
        probes.decide();
        return members.known.takeEffects().stream()
                .filter(Effect.Operate.class::isInstance)
                .map(Effect.Operate.class::cast)
                .toList();
    }

    @Test
    void notInstalledIsAnAnswerWhereTheResourceNeverRanOrHasStopped() {
        assertThat(run("monitor", 5).execution().notRun()).isFalse();
        run("start", 0);
        run("stop", 0);

        assertThat(run("monitor", 5).execution().notRun()).isFalse();
        assertThat(probes.problems()).isEmpty();
    }

    @Test
    void itIsNoneWhereTheResourceWasStarted() {
        run("start", 0);

        assertThat(run("monitor", 5).execution().notRun()).isTrue();
        assertThat(probes.words()).containsExactly("systole:inconclusive:web");
        assertThat(Problem.causes(probes.problems()))
                .singleElement()
                .asString()
                .contains("web may still be running on node3", "nginx is missing");
    }

    @Test
    void theNodeRepeatsTheProbeUntilTheAgentCanTell() {
        run("start", 0);
        run("monitor", 5);

        assertThat(probesAfter(9000)).isEmpty();
        assertThat(probes.ended(run(probesAfter(1000).get(0), 5))).isTrue();
        assertThat(probes.words()).hasSize(1);
        run(probesAfter(10_000).get(0), 0);

        assertThat(probes.words()).isEmpty();
        assertThat(probesAfter(60_000)).isEmpty();
    }
}
