package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Household.primitive;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.Entry;

/** What has to stop for a while starts again where it was, or belongs, however late its nodes answer. */
class RestartPlaceTest {
    private final Household household =
            new Household("""
            <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/>
            </cluster_property_set></crm_config><nodes/><resources><group id="g">
            """ + primitive("a", "Y", "1") + primitive("b", "Y", "2") + primitive("c", "Y", "3") + """
            </group></resources><constraints><rsc_location id="l" rsc="g" node="node1" score="100"/></constraints>
            <rsc_defaults><meta_attributes id="d"><nvpair id="s" name="resource-stickiness" value="200"/></meta_attributes>
            </rsc_defaults>
            """);

    /** It stays where it is although it would rather be elsewhere, and so it does when it has to be restarted. */
    @ParameterizedTest
    @MethodSource("slow")
    void aRestartedGroupStartsWhereItWas(NodeId slow) {
        household
                .section("<constraints><rsc_location id='l' rsc='g' node='node2' score='100'/></constraints>")
                .calm();
        assertThat(household.running()).hasSize(3).allMatch(r -> r.startsWith("node1"));
        household.story.clear();

        household.fails("a", Members.NODE1).calmWithSlow(slow);

        assertThat(household.running()).hasSize(3).allMatch(r -> r.startsWith("node1"));
        assertThat(household.story).hasSize(6);
    }

    /** By then nothing is left to tell where it was but what the plan before said. */
    @Test
    void aRestartedGroupStartsWhereItWasAlsoByANewPlan() {
        household.prompt = true;
        aRestartedGroupStartsWhereItWas(Members.SELF);
    }

    static List<NodeId> slow() {
        return Members.NODES;
    }

    @ParameterizedTest
    @MethodSource("slow")
    void theGroupStartsWhereItBelongs(NodeId slow) {
        assertThat(household.running()).hasSize(3).allMatch(r -> r.startsWith("node1"));
        household.alsoOn(Members.SELF, "a");
        household.members.apply(new Entry.CleanUp(new ResourceId("a"), Optional.empty(), 100));

        household.calmWithSlow(slow);

        assertThat(household.running()).hasSize(3).allMatch(r -> r.startsWith("node1"));
    }
}
