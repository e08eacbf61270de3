package org.systole.core.replication;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.EmptyMessage;
import org.jgroups.Message;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.transport.protocol.MemberAddress;

/**
 * Keeps a member whose disk went back in time from completing a majority: it may have forgotten entries that it
 * acknowledged. Such a member shows an incarnation that the log has already passed. It cannot know that itself, so
 * every voter names the ones it recognises in the payload of its vote. Thread-safe.
 */
final class RestoredVoters {
    private final Map<Address, List<String>> namedByVoters = new ConcurrentHashMap<>();
    private volatile Function<NodeId, Optional<Incarnation>> recorded = node -> Optional.empty();

    /** Looks up what this node's log has recorded here from now on. */
    void use(Function<NodeId, Optional<Incarnation>> incarnations) {
        recorded = incarnations;
    }

    /** The names of the members that this node knows to be restored. */
    List<String> among(Collection<Address> members) {
        return members.stream()
                .flatMap(address -> MemberAddress.of(address).stream())
                .filter(member -> recorded.apply(member.node())
                        .filter(member.incarnation()::isPassedBy)
                        .isPresent())
                .map(member -> member.node().value())
                .sorted()
                .toList();
    }

    /** The message for this node's vote, without its header. */
    Message voteMessage(Address to, Collection<Address> members) {
        List<String> names = among(members);
        return names.isEmpty()
                ? new EmptyMessage(to)
                : new BytesMessage(to, String.join("\n", names).getBytes(StandardCharsets.UTF_8));
    }

    void voteReceived(Message vote) {
        String names = vote.hasArray() && vote.getLength() > 0
                ? new String(vote.getArray(), vote.getOffset(), vote.getLength(), StandardCharsets.UTF_8)
                : "";
        namedByVoters.put(vote.getSrc(), names.lines().toList());
    }

    void retainAll(Collection<Address> members) {
        namedByVoters.keySet().retainAll(members);
    }

    /** The answers that count. If every voter has answered, no better log can turn up, so all of them do. */
    <T> Map<Address, T> counting(Map<Address, T> answers, Collection<String> voters) {
        Map<Address, T> counting = new HashMap<>(answers);
        counting.values().removeIf(answer -> answer == null);
        Set<String> answered =
                counting.keySet().stream().map(MemberAddress::nameOf).collect(Collectors.toSet());
        if (!answered.containsAll(voters)) {
            Set<String> restored = new TreeSet<>(among(counting.keySet()));
            counting.keySet().forEach(voter -> restored.addAll(namedByVoters.getOrDefault(voter, List.of())));
            counting.keySet().removeIf(voter -> restored.contains(MemberAddress.nameOf(voter)));
        }
        return counting;
    }
}
