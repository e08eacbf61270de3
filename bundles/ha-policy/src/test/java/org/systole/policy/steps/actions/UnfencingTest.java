package org.systole.policy.steps.actions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Digest;
import org.systole.cib.view.resource.Primitive;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Snapshots;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatuses;

class UnfencingTest {
    private static final String DEVICE = "primitive scsi agent=stonith:fence_test provides=unfencing param.disk=a\n";
    private static final String DONE = "attribute n1 #node-unfenced=1700000000\n";

    private ClusterSnapshot snapshot;
    private NodeStatuses health;

    private Unfencing unfencing(String scenario) {
        snapshot = Snapshots.of("online n1\n" + scenario);
        Instances instances = Instances.of(snapshot);
        health = NodeStatuses.of(snapshot, instances);
        return Unfencing.of(snapshot, instances, health);
    }

    private Primitive primitive(String id) {
        return snapshot.configuration().primitive(new ResourceId(id)).orElseThrow();
    }

    @Test
    void aClusterOfOursNamesWhomToSwitchOnAndWhateverStartsThereWaits() {
        assertThat(unfencing(DEVICE).lacking()).isEmpty();
        Unfencing unfencing = unfencing("switching-on n1\n" + DEVICE + "primitive web requires=nothing\n");
        assertThat(unfencing.lacking()).containsOnlyKeys(new NodeId("n1"));
        assertThat(unfencing.anyway(new NodeId("n1"))).isTrue();
        assertThat(unfencing.needs(primitive("web"))).isTrue();
        assertThat(unfencing.renews(primitive("web"), health.node(new NodeId("n1"))))
                .as("what runs goes on")
                .isFalse();
    }

    private static String digests(String parameter) {
        String digest = Digest.ofParameters(new java.util.TreeMap<>(Map.of("disk", parameter)));
        return DONE + "attribute n1 #digests-all=scsi:fence_test:" + digest + ",\n";
    }

    @Test
    void aNodeNeverSwitchedOnLacksItUntilSomebodyNeedsIt() {
        Unfencing unfencing = unfencing("of-pacemaker\n" + DEVICE);
        assertThat(unfencing.lacking()).containsExactly(Map.entry(new NodeId("n1"), ""));
        assertThat(unfencing.anyway(new NodeId("n1"))).isFalse();
    }

    @Test
    void zeroIsNever() {
        assertThat(unfencing("of-pacemaker\nattribute n1 #node-unfenced=0\n" + DEVICE)
                        .lacking())
                .containsKey(new NodeId("n1"));
        assertThat(unfencing("of-pacemaker\n" + DONE + DEVICE).lacking()).isEmpty();
    }

    @Test
    void nobodyWantsItUnlessADeviceGivesItOrAResourceAsks() {
        assertThat(unfencing("of-pacemaker\nprimitive scsi agent=stonith:fence_test\nprimitive web\n")
                        .lacking())
                .isEmpty();
        assertThat(unfencing(
                                "of-pacemaker\nprimitive scsi agent=stonith:fence_test\nprimitive web requires=unfencing\n")
                        .lacking())
                .hasSize(1);
        assertThat(unfencing("of-pacemaker\nprimitive web provides=unfencing\n").lacking())
                .as("what is no fence device provides nothing")
                .isEmpty();
    }

    @Test
    void inAClusterAndWithoutFencingThereIsNone() {
        assertThat(unfencing(DEVICE).lacking()).isEmpty();
        Unfencing off = unfencing("of-pacemaker\noption stonith-enabled=false\n" + DEVICE);
        assertThat(off.lacking()).isEmpty();
        assertThat(off.needs(primitive("scsi"))).isFalse();
    }

    @Test
    void whatRequiresLessDoesNotNeedItButForDevices() {
        Unfencing unfencing = unfencing("of-pacemaker\n" + DEVICE
                + "primitive web\nprimitive log requires=quorum\nprimitive old requires=fencing\n"
                + "primitive ipmi agent=stonith:fence_test requires=nothing\n");
        assertThat(unfencing.needs(primitive("web"))).isTrue();
        assertThat(unfencing.needs(primitive("log"))).isFalse();
        assertThat(unfencing.needs(primitive("old"))).isFalse();
        assertThat(unfencing.needs(primitive("ipmi"))).isTrue();
        assertThat(unfencing.renews(primitive("web"), health.node(new NodeId("n1"))))
                .isTrue();
        assertThat(unfencing.renews(primitive("log"), health.node(new NodeId("n1"))))
                .isFalse();
    }

    @Test
    void aDeviceWithTheParametersOfThenHasDoneItsPart() {
        assertThat(unfencing("of-pacemaker\n" + digests("a") + DEVICE).lacking())
                .isEmpty();
        Unfencing changed = unfencing("of-pacemaker\n" + digests("b") + DEVICE);
        assertThat(changed.lacking()).hasSize(1);
        assertThat(changed.anyway(new NodeId("n1"))).isTrue();
    }

    @Test
    void aDeviceThatRunsWithOtherParametersHasToDoItAgain() {
        Unfencing unfencing = unfencing("of-pacemaker\n" + DONE + DEVICE + "running scsi n1\nchanged scsi n1\n");
        assertThat(unfencing.lacking()).containsExactly(Map.entry(new NodeId("n1"), "Device parameters changed"));
        assertThat(unfencing.anyway(new NodeId("n1"))).isTrue();
    }

    @Test
    void aLostNodeIsFencedAndNotSwitchedOn() {
        assertThat(unfencing("of-pacemaker\nunclean n2\n" + DEVICE).lacking()).containsOnlyKeys(new NodeId("n1"));
    }
}
