package org.systole.core.replication;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.protocols.raft.RaftHeader;
import org.jgroups.protocols.raft.election.LeaderElected;
import org.jgroups.protocols.raft.election.VoteRequest;
import org.jgroups.protocols.raft.election.VoteResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.replication.storage.Electorate;
import org.systole.core.transport.protocol.MemberAddress;

/**
 * The voter lists that travel with election messages. The node that counts the votes must know the list of the winner,
 * even if its own log lags behind. Thread-safe.
 */
final class VoterListExchange {
    private static final Logger LOG = LoggerFactory.getLogger(VoterListExchange.class);
    private static final short HEADER_ID = 2404;

    private final GuardedRaft engine;
    private final Map<Address, Electorate> lists = new ConcurrentHashMap<>();
    private final Map<Address, ListAtVote> listsAtVote = new ConcurrentHashMap<>();

    /** The list in a node's log when it voted. After the vote, only a leader of that or a later term changes it. */
    private record ListAtVote(long term, Electorate list) {}

    VoterListExchange(GuardedRaft engine) {
        this.engine = engine;
    }

    /** Forgets the lists of nodes that left the view. */
    void retainAll(Collection<Address> members) {
        lists.keySet().retainAll(members);
        listsAtVote.keySet().retainAll(members);
    }

    /** The last known list of a node. */
    Electorate of(Address node) {
        return node.equals(engine.getAddress()) ? engine.electorate() : lists.getOrDefault(node, engine.founders());
    }

    /** Adds the list of the given node to an outgoing message. */
    Message attach(Message message, Address owner) {
        Electorate list = of(owner);
        return list.logged() ? message.putHeader(HEADER_ID, new VoterList(list)) : message;
    }

    /** Records the list in an incoming message, which may be newer than this node's. */
    void receive(Message message, RaftHeader header) {
        if (header instanceof VoteRequest) {
            return; // carries no list
        }
        VoterList attached = message.getHeader(HEADER_ID);
        Electorate list = attached == null ? engine.founders() : attached.electorate();
        if (header instanceof VoteResponse) {
            listsAtVote.merge(
                    message.getSrc(), new ListAtVote(header.currTerm(), list), (a, b) -> a.term() > b.term() ? a : b);
        }
        if (!(header instanceof LeaderElected elected)) {
            lists.put(message.getSrc(), list);
            engine.hear(list, false);
        } else if (elected.currTerm() >= engine.currentTerm()) {
            lists.put(elected.leader(), list);
            engine.hear(list, true);
        }
    }

    /**
     * Returns the voter with the newest log if a majority of that log's voter list has voted. Otherwise returns null:
     * this node counted by another list, and the next round uses the right one.
     */
    Address confirmWinner(Map<Address, VoteResponse> votes, Address best) {
        ListAtVote voted = best == null ? null : listsAtVote.get(best);
        if (voted == null || voted.term() != engine.currentTerm()) {
            return null;
        }
        Electorate list = voted.list();
        lists.put(best, list);
        engine.hear(list, true);
        long counted = votes.entrySet().stream()
                .filter(vote -> vote.getValue() != null)
                .map(vote -> MemberAddress.nameOf(vote.getKey()))
                .filter(list.names()::contains)
                .distinct()
                .count();
        if (counted >= list.majority()) {
            return best;
        }
        LOG.info(
                "only {} of the votes for {} are valid for its Raft log, whose voters are {}",
                counted,
                best,
                list.names());
        return null;
    }
}
