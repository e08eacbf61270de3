package org.systole.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.model.View;

class JGroupsMembershipTest {
    private static final NodeId SELF = new NodeId("node1");
    private static final NodeId OTHER = new NodeId("node2");
    private static final Incarnation LIFE = new Incarnation("uuid", "boot", 1);

    @Test
    void theSameMembersOnceMoreAreNoViewButADoubt() {
        JGroupsMembership membership = new JGroupsMembership(SELF, LIFE);
        List<Set<NodeId>> doubts = new ArrayList<>();
        membership.onDoubt(doubts::add);
        membership.take(new TreeMap<>(Map.of(SELF, LIFE, OTHER, LIFE)));
        View first = membership.view();
        assertThat(doubts).isEmpty();

        membership.take(new TreeMap<>(Map.of(SELF, LIFE, OTHER, LIFE)));

        assertThat(membership.view()).isSameAs(first);
        assertThat(doubts).containsExactly(Set.of(OTHER));
    }

    @Test
    void listenersCanTellThatTheNodeItselfHasLeft() {
        Incarnation incarnation = new Incarnation("uuid", "boot", 1);
        JGroupsMembership own = new JGroupsMembership(new NodeId("node1"), incarnation);
        List<Boolean> left = new ArrayList<>();
        own.listen(view -> left.add(own.hasLeft()));

        own.detached(incarnation);

        assertThat(left).containsExactly(false, true);
    }
}
