package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GroupTypeTest {
    private final EditedCluster cluster = new EditedCluster().withUnits("a", "b", "c");

    @Test
    void membersAreInsertedReorderedAndReleased() {
        assertThat(cluster.run("group create g b a", "resource create d unit --group g --before a", "group list"))
                .isEqualTo("group g: b d a\n");
        assertThat(cluster.run("group update g a c b --force", "group list")).isEqualTo("group g: a c b\n");
        assertThat(cluster.run("group delete g", "resource list")).hasLineCount(4);
    }

    @Test
    void aMemberOfADisabledGroupStaysDisabled() {
        assertThat(cluster.run(
                        "group create g a b meta target-role=Stopped", "group update g a --force", "resource show b"))
                .contains("target-role=Stopped");
        assertThat(cluster.run("group delete g", "resource show a")).contains("target-role=Stopped");
    }

    @Test
    void constraintsAreNotDroppedSilently() {
        cluster.run("group create g a", "constraint location g avoids node1");
        assertThat(cluster.refusal("group delete g")).contains("would lose its constraints");
    }

    @Test
    void invalidMembersAreRefused() {
        cluster.run("group create g a");
        assertThat(cluster.refusal("group create h a")).contains("part of the group g");
        assertThat(cluster.refusal("group create h g")).contains("cannot contain");
        assertThat(cluster.refusal("group create h b b")).contains("twice");
        assertThat(cluster.refusal("group create h")).contains("at least one");
        assertThat(cluster.refusal("resource create d unit --group g --after b"))
                .contains("no member 'b'");
    }

    @Test
    void anIncompleteListDoesNotReleaseMembers() {
        cluster.run("group create g a b");
        assertThat(cluster.refusal("group update g c")).contains("omits a");
    }
}
