package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CloneTypeTest {
    private final EditedCluster cluster = new EditedCluster().withUnits("a", "b", "c");

    @Test
    void constraintsFollowTheCloneAndReturn() {
        assertThat(cluster.run("constraint order a then b", "clone create a promotable clone-max=2", "constraint list"))
                .contains("first=a-clone ");
        assertThat(cluster.run("clone update a-clone is-managed=false", "clone show"))
                .contains("promotable=true clone-max=2 is-managed=false");
        assertThat(cluster.refusal("clone create a")).contains("part of the clone");
        assertThat(cluster.run("clone delete a-clone", "constraint list")).contains("first=a ");
        assertThat(cluster.run("resource show a")).contains("meta is-managed=false\n");
    }
}
