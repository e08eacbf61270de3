package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Household.primitive;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.ResourceId;
import org.systole.core.state.Entry;

/** A service that cannot be promoted says that it is: it is stopped and started once, and has nothing to demote. */
class SaysPromotedTest {
    private final Household household = new Household("""
            <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/>
            </cluster_property_set></crm_config><nodes/><resources><group id="g">
            """ + primitive("a", "Y", "1") + primitive("b", "Y", "2") + """
            </group></resources><constraints><rsc_location id="l" rsc="g" node="node1" score="100"/></constraints>
            """);

    @ParameterizedTest
    @CsvSource({"8, a", "9, a", "8, b", "9, b"})
    void itIsRestartedOnce(int rc, String then) {
        household.members.monitor("b", Members.NODE1, rc);
        household.calm();
        household.story.clear();

        household.fails(then, Members.NODE1).calm();

        assertThat(household.story).doesNotHaveDuplicates().noneMatch(s -> s.startsWith("demote"));
        assertThat(household.running()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"8, a", "9, a", "8, b", "9, b"})
    void whatAProbeSaidIsOverWithTheNextStart(int rc, String then) {
        household.story.clear();
        household.probed.put("b", rc);
        household.members.apply(new Entry.CleanUp(new ResourceId("b"), Optional.empty(), 100));
        household.calm();
        assertThat(household.story).contains("start b on node1").doesNotHaveDuplicates();
        household.story.clear();

        household.fails(then, Members.NODE1).calmWithSlow(Members.NODE1);

        assertThat(household.story).doesNotHaveDuplicates().noneMatch(s -> s.startsWith("demote"));
        assertThat(household.running()).hasSize(2);
    }
}
