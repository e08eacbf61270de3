package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReferencesTest {
    private final EditedCluster cluster = new EditedCluster().withUnits("a", "b", "c");

    @Test
    void theLastMemberTakesItsContainersAndTheirConstraints() {
        cluster.run(
                "group create g a",
                "clone create g",
                "constraint order g-clone then b",
                "constraint order b then c",
                "resource delete a");
        assertThat(cluster.run("resource list")).hasLineCount(2);
        assertThat(cluster.run("constraint list")).hasLineCount(1).contains("order-b-c");
    }

    @Test
    void setsAndTagsShrinkButAFencingLevelDoesNot() {
        EditedCluster other = new EditedCluster("""
        <resources><primitive id='a' class='systemd' type='a'/><primitive id='b' class='systemd' type='b'/>
        <primitive id='pdu' class='stonith' type='fence_x'/></resources><constraints>
        <rsc_location id='l' rsc='t' node='node1' score='1'/><rsc_order id='o'><resource_set id='s'>
        <resource_ref id='a'/><resource_ref id='b'/></resource_set></rsc_order></constraints>
        <fencing-topology><fencing-level id='f' target='node1' index='1' devices='pdu'/></fencing-topology>
        <tags><tag id='t'><obj_ref id='a'/></tag></tags>""");
        assertThat(other.run("resource delete a", "constraint list")).isEqualTo("order o: b\n");
        assertThat(other.run("resource delete b", "constraint list")).isEmpty();
        assertThat(other.refusal("stonith delete pdu --force")).contains("refers to the fence device 'pdu'");
    }
}
