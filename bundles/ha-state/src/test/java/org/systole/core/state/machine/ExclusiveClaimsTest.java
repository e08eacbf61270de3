package org.systole.core.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.replay.RuleChange;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.LogLevel;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord;

class ExclusiveClaimsTest {
    private final StateBuilder cluster = StateBuilder.cluster("n1", "n2", "n3")
            .joined("n1")
            .joined("n2")
            .joined("n3")
            .knowing(LogLevel.NEWEST)
            .absent("web", "n1", "n2", "n3")
            .absent("every", "n1", "n2", "n3");

    private Entry.Claim entry(String resource, String node, String identity) {
        ResourceId id = new ResourceId(resource);
        IntentId intent =
                ExclusiveClaims.currentIntent(cluster.node(node).resources().get(id));
        return new Entry.Claim(new NodeId(node), StateBuilder.life(node, 1, 1), id, intent, identity, 100);
    }

    private Verdict claim(String resource, String node, String identity) {
        cluster.intent("start", resource, node);
        return cluster.apply(entry(resource, node, identity)).last();
    }

    private void runWebOnN1() {
        assertThat(claim("web", "n1", "disk A").accepted()).isTrue();
        cluster.result("web", "n1", 0);
    }

    private boolean isHeld() {
        return ExclusiveClaims.conflict(cluster.state(), new NodeId("n2"), new ResourceId("every"), "disk A")
                .isPresent();
    }

    private void deferEveryOnN2() {
        assertThat(claim("every", "n2", "disk A").accepted()).isFalse();
        Entry.Claim claim = entry("every", "n2", "");
        Entry.Result notRun = new Entry.Result(
                claim.resource(), "start", 0, claim.intent(), true, OperationRecord.Ended.CANCELLED, 1, "", "", 0);
        cluster.apply(new Entry.Results(claim.node(), claim.incarnation(), List.of(notRun), 100));
    }

    @Test
    void grantsOnlyTheFirstOfTwoConcurrentStarts() {
        assertThat(claim("web", "n1", "disk A").accepted()).isTrue();
        Verdict second = claim("every", "n2", "disk A");
        assertThat(second.accepted()).isFalse();
        assertThat(second.text()).startsWith("web on n1 is using disk A");
    }

    @Test
    void grantsTheSameNodeOtherDisksAndInstancesOfOneClone() {
        runWebOnN1();
        assertThat(claim("every", "n1", "disk A").accepted()).isTrue();
        assertThat(claim("every", "n2", "disk B").accepted()).isTrue();
        assertThat(claim("every", "n3", "disk B").accepted()).isTrue();
    }

    @Test
    void delaysTheNextAttemptUntilTheHolderHasStopped() {
        runWebOnN1();
        deferEveryOnN2();
        assertThat(cluster.intent("start", "every", "n2").last().text()).matches(ExclusiveClaims::isConflict);
        assertThat(cluster.node("n2").attributes()).isEmpty();

        cluster.intent("stop", "web", "n1").result("web", "n1", 0);

        assertThat(claim("every", "n2", "disk A").accepted()).isTrue();
    }

    @Test
    void retriesWithChangedParameters() {
        runWebOnN1();
        deferEveryOnN2();
        Intent changed = new Intent(
                "start",
                new ResourceId("every"),
                new NodeId("n2"),
                StateBuilder.life("n2", 1, 1),
                1000,
                0,
                "other digest",
                100);
        assertThat(Admission.refusal(cluster.state(), changed)).isEmpty();
    }

    @Test
    void survivesAFailedStopACleanupARestartAndALossUntilFencing() {
        runWebOnN1();
        cluster.intent("stop", "web", "n1").result("web", "n1", 1);
        assertThat(isHeld()).isTrue();
        cluster.apply(new Entry.CleanUp(new ResourceId("web"), Optional.empty(), 100));
        assertThat(isHeld()).isTrue();
        cluster.joined("n1", StateBuilder.life("n1", 1, 2));
        assertThat(isHeld()).isTrue();
        cluster.lost("n1");
        assertThat(isHeld()).isTrue();
        cluster.fencing("n1", "n2").fenced("n1", Fencing.Outcome.CONFIRMED);
        assertThat(isHeld()).isFalse();
    }

    @Test
    void ignoresADelayedClaimOfAnEarlierStart() {
        cluster.intent("start", "web", "n1");
        Entry delayed = entry("web", "n1", "disk B");
        cluster.result("web", "n1", 1).intent("stop", "web", "n1").result("web", "n1", 0);
        runWebOnN1();
        assertThat(cluster.apply(delayed).last().accepted()).isFalse();
        assertThat(isHeld()).isTrue();
    }

    @Test
    void reportsTwoResourcesThatAlreadyRun() {
        runWebOnN1();
        assertThat(ExclusiveClaims.problems(cluster.state())).isEmpty();
        cluster.started("every", "n2").apply(entry("every", "n2", "disk A"));
        assertThat(ExclusiveClaims.problems(cluster.state()))
                .singleElement()
                .asString()
                .startsWith("web on n1 and every on n2 are both using disk A");
    }

    @Test
    void isInSnapshotsUntilAnEarlierVersionJoins() {
        runWebOnN1();
        assertThat(StateCodec.decode(StateCodec.encode(cluster.state())).nodes())
                .isEqualTo(cluster.state().nodes());
        cluster.knowing(RuleChange.EXCLUSIVE_CLAIMS.level() - 1);
        assertThat(isHeld()).isFalse();
    }
}
