package org.systole.core.controller.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.SteppedCluster.meta;
import static org.systole.core.controller.SteppedCluster.primitive;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.core.controller.Members;
import org.systole.core.controller.SteppedCluster;
import org.systole.core.state.Entry;
import org.systole.core.state.operation.Notice;

class NotificationListsTest {
    private final SteppedCluster cluster = new SteppedCluster(
            "<clone id='c'>" + meta("n", "notify", "true") + meta("p", "promotable", "true") + primitive("a", "")
                    + "</clone>",
            "");

    @BeforeEach
    void promoteOnNode1() {
        cluster.set(NODE1, "master-a", "20");
        cluster.set(NODE2, "master-a", "10");
        assertThat(cluster.settle()).contains("promote a node1");
        cluster.proposed.clear();
    }

    private List<String> distinctValues(String list) {
        return cluster.proposed.stream()
                .filter(intent -> intent.resource().value().equals("a"))
                .map(intent ->
                        intent.notice().map(Notice::words).orElse(intent.meta()).get("notify_" + list + "_uname"))
                .distinct()
                .toList();
    }

    @Test
    void everyCallOfASwitchoverHasTheSameLists() {
        cluster.set(NODE2, "master-a", "100");

        assertThat(cluster.settle()).containsSubsequence("demote a node1", "promote a node2", "post-promote a node2");
        assertThat(distinctValues("demote")).containsExactly("node1");
        assertThat(distinctValues("promoted")).containsExactly("node1");
        assertThat(distinctValues("promote")).containsExactly("node2");
    }

    @Test
    void aChangedDecisionReplacesThem() {
        cluster.set(NODE2, "master-a", "100");
        cluster.step();
        Members.NODES.forEach(node -> cluster.members.end(node, 0));
        assertThat(cluster.step()).containsExactly("demote a node1");

        cluster.set(Members.SELF, "master-a", "500");

        assertThat(cluster.settle()).contains("promote a node3");
        assertThat(distinctValues("promote")).containsExactly("node2", "node3");
    }

    @Test
    void survivorsAreNotifiedOfAFencedInstanceBeforeThePromotion() {
        cluster.members.lost(NODE1);
        List<String> calls = cluster.settle();
        assertThat(calls).noneMatch(call -> call.startsWith("post-"));

        cluster.members.apply(new Entry.ConfirmDown(NODE1, "root", 100));
        calls.addAll(cluster.settle());

        assertThat(calls.stream().filter(call -> call.endsWith("node2")).map(call -> call.split(" ", 2)[0]))
                .containsExactly(
                        "pre-demote", "post-demote", "pre-stop", "post-stop", "pre-promote", "promote", "post-promote");
        assertThat(distinctValues("stop")).containsExactly("node1");
    }
}
