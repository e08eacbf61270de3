package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Household.primitive;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.state.ClusterState;
import org.systole.core.state.machine.RequestedRestarts;
import org.systole.policy.Plan;

class RequestedRestartTest {
    private static final String GROUP =
            "<group id='g'>" + primitive("a", "Y", "1") + primitive("b", "Y", "2") + "</group>";

    /** The resource runs on node1, and only its stickiness keeps it from node2. */
    private static Household cluster(String resource, String id) {
        Household household = new Household("""
                <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/>
                </cluster_property_set></crm_config><nodes/><resources>%s</resources>
                <constraints><rsc_location id="l" rsc="%s" node="node1" score="100"/></constraints>
                <rsc_defaults><meta_attributes id="d"><nvpair id="s" name="resource-stickiness" value="200"/>
                </meta_attributes></rsc_defaults>
                """.formatted(resource, id));
        household
                .section("<constraints><rsc_location id='l' rsc='" + id + "' node='node2' score='100'/></constraints>")
                .calm()
                .story
                .clear();
        return household;
    }

    private static String clone(int max) {
        return "<clone id='c'><meta_attributes id='m'><nvpair id='x' name='clone-max' value='" + max
                + "'/></meta_attributes>" + primitive("a", "Y", "1") + "</clone>";
    }

    private static Household restart(Household household, String id, Optional<NodeId> node) {
        household.members.apply(RequestedRestarts.entry(household.members.known.state, new ResourceId(id), node, 100)
                .orElseThrow());
        return household;
    }

    private static List<String> attributes(Household household) {
        return household.members.known.state.nodes().values().stream()
                .flatMap(node -> node.attributes().keySet().stream())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"g", "a"})
    void aGroupRestartsInItsPlaceAndOrderAndLeavesNoTrace(String id) {
        Household household = restart(cluster(GROUP, "g"), id, Optional.empty()).calm();

        assertThat(household.story)
                .containsExactly("stop b on node1", "stop a on node1", "start a on node1", "start b on node1");
        assertThat(attributes(household)).isEmpty();
    }

    @Test
    void theLastMemberRestartsAlone() {
        assertThat(restart(cluster(GROUP, "g"), "b", Optional.empty()).calm().story)
                .containsExactly("stop b on node1", "start b on node1");
    }

    @Test
    void aCloneRestartsOnOneNode() {
        assertThat(restart(cluster(clone(3), "c"), "c", Optional.of(Members.NODE2))
                        .calm()
                        .story)
                .containsExactly("stop a on node2", "start a on node2");
    }

    @Test
    void theInstanceOfACloneReturnsToItsNode() {
        Household household = cluster(clone(1), "c");
        household.prompt = true;

        assertThat(restart(household, "c", Optional.empty()).calm().story)
                .containsExactly("stop a on node1", "start a on node1");
    }

    @Test
    void theStateAloneTellsANewCoordinatorWhereToStart() {
        Household household = restart(cluster(primitive("a", "Y", "1"), "a"), "a", Optional.empty());
        ClusterState requested = household.members.known.state;
        ResourceId a = new ResourceId("a");
        ClusterState stopped = requested.withNode(requested
                .node(Members.NODE1)
                .with(a, requested.node(Members.NODE2).resources().get(a))
                .withAttribute("#restart-a", Optional.of("START")));

        Plan plan = new PlanMaker(new PolicyBrain())
                .make(new PlanRequest(1, PlanRequest.Manner.TOGETHER, stopped, new TreeSet<>(Members.NODES), 100));

        assertThat(plan.placement().get(a)).containsExactly(Members.NODE1);
    }

    @Test
    void aFailedStopEndsTheRequest() {
        Household household = cluster(GROUP, "g");
        household.failing.add("stop");

        restart(household, "b", Optional.empty()).calm();

        assertThat(household.story).containsExactly("stop b on node1");
        assertThat(attributes(household)).doesNotContain("#restart-b");
    }

    @Test
    void thereIsNoEntryWhereNothingIsActive() {
        ClusterState state = cluster(GROUP, "g").members.known.state;

        assertThat(RequestedRestarts.entry(state, new ResourceId("g"), Optional.of(Members.NODE2), 100))
                .isEmpty();
        assertThat(RequestedRestarts.entry(state, new ResourceId("unknown"), Optional.empty(), 100))
                .isEmpty();
    }
}
