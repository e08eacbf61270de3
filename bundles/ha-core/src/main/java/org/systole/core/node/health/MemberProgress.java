package org.systole.core.node.health;

import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;

/**
 * The leader's record of which members keep up with the log. Time is counted in rounds, so a pause of the leader does
 * not count against a member. Not thread-safe.
 */
final class MemberProgress {
    /** A member is behind after this many rounds without progress. */
    static final int MAX_ROUNDS = 5;

    private final SortedMap<NodeId, Member> members = new TreeMap<>();

    private static final class Member {
        private final Incarnation incarnation;
        private long reported = -1;
        private long target;
        private int rounds;

        Member(Incarnation incarnation) {
            this.incarnation = incarnation;
        }
    }

    /** A member makes progress if it has advanced, or has reached what the leader had at its previous progress. */
    void reported(NodeId node, long appliedIndex, long leaderIndex) {
        Member member = members.get(node);
        if (member != null && (appliedIndex > member.reported || appliedIndex >= member.target)) {
            member.reported = appliedIndex;
            member.target = leaderIndex;
            member.rounds = 0;
        }
    }

    /** Counts one round for the members that are expected to report, and returns those that are behind. */
    SortedSet<NodeId> nextRound(Map<NodeId, Incarnation> expected) {
        members.entrySet().removeIf(member -> !member.getValue().incarnation.equals(expected.get(member.getKey())));
        SortedSet<NodeId> behind = new TreeSet<>();
        expected.forEach((node, incarnation) -> {
            Member member = members.computeIfAbsent(node, name -> new Member(incarnation));
            if (++member.rounds >= MAX_ROUNDS) {
                behind.add(node);
            }
        });
        return behind;
    }
}
