package org.systole.core.state;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.core.model.Votes;

/**
 * Who votes in one state, what quorum is, and which node may take over from or fence another. Pairs, witnesses, dynamic
 * voters and workers differ here. Immutable.
 *
 * <p>Quorum is always a strict majority of the voters. Two-node mode, {@code auto-tie-breaker} and
 * {@code last-man-standing} only change who the voters are.
 */
public final class ClusterLayout {
    /** Two voters tolerate no failure, and a single one could act alone after a restore from backup. */
    private static final int FEWEST_DYNAMIC_VOTERS = 3;

    private final ClusterState state;
    /** Who votes until the log names the voters. If empty, the full members are listed on demand, perhaps twice. */
    private volatile List<NodeId> initialVoters;

    /** For a node whose log may be empty, and which then counts the nodes of its {@code ha.cf}. */
    public ClusterLayout(ClusterState state, Collection<NodeId> configuredNodes) {
        this.state = state;
        this.initialVoters = List.copyOf(configuredNodes);
    }

    // ---------------------------------------------------------------- who votes

    /** As far as the log has been applied. */
    public Collection<NodeId> voters() {
        if (state.roll().called()) {
            return state.roll().voters();
        }
        if (initialVoters.isEmpty()) {
            initialVoters = state.fullMembers();
        }
        return initialVoters;
    }

    public boolean isVoter(NodeId node) {
        return voters().contains(node);
    }

    /** Whether an entry has made the node the only voter. A cluster that was created with one node has none. */
    public boolean isSoleVoter(NodeId node) {
        return state.roll().voters().equals(Set.of(node));
    }

    /** Whether the node only votes, by an operator's decision or by its own declaration. */
    public boolean isWitness(NodeId node) {
        return state.node(node).witness() || state.roll().witnesses().contains(node);
    }

    public List<NodeId> witnesses() {
        return state.nodes().keySet().stream().filter(this::isWitness).toList();
    }

    /**
     * The full members without those that were added and have never joined. Such a node gets its vote only after a
     * later entry than its join, so both nodes of a pair know by then that neither may take over.
     */
    public List<NodeId> establishedMembers() {
        return state.fullMembers().stream()
                .filter(node -> state.nodes().size() <= 2 || !state.node(node).isAwaited() || isVoter(node))
                .toList();
    }

    /** The voters after the next change, which adds or removes one node; empty if no change is due. */
    public Optional<SortedSet<NodeId>> nextVoters(Set<NodeId> present) {
        if (!state.roll().called() && !isTwoNodeMode() && !hasDynamicVoters()) {
            return Optional.empty();
        }
        TreeSet<NodeId> next = new TreeSet<>(voters());
        Optional<NodeId> leaving = voters().stream()
                .filter(node -> !state.nodes().containsKey(node) || handsOverVote(node, present))
                .findFirst();
        if (leaving.isPresent()) {
            next.remove(leaving.get());
            return Optional.of(next);
        }
        // If the cluster goes on, a drained node is present only to hand over its vote.
        boolean handsOver = hasDynamicVoters() && outlastsShutdowns(present);
        SortedSet<NodeId> wanted =
                selectVoters(candidates(present), node -> isDown(node) && (handsOver || !present.contains(node)));
        wanted.stream()
                .filter(node -> !isVoter(node))
                .findFirst()
                .or(this::absentThirdVoter)
                .ifPresentOrElse(
                        next::add,
                        () -> voters().stream()
                                .filter(node -> !wanted.contains(node))
                                .min(Comparator.comparing(present::contains))
                                .ifPresent(next::remove));
        return next.size() == voters().size() ? Optional.empty() : Optional.of(next);
    }

    private List<NodeId> candidates(Set<NodeId> present) {
        return state.fullMembers().stream()
                .filter(node -> isVoter(node) || isReadyToVote(node, present))
                .toList();
    }

    /** Whether the members that stay have quorum only after the nodes that shut down have lost their votes. */
    public boolean needsVotesHandedOver(Set<NodeId> present) {
        return hasDynamicVoters() && !isMajority(node -> stays(node, present)) && outlastsShutdowns(present);
    }

    /** Whether the members that stay are a majority of the voters that remain after all requested shutdowns. */
    private boolean outlastsShutdowns(Set<NodeId> present) {
        SortedSet<NodeId> remaining = selectVoters(
                candidates(present), node -> isDown(node) || state.node(node).draining());
        return Votes.isMajority(
                remaining.stream().filter(node -> stays(node, present)).count(), remaining.size());
    }

    private boolean stays(NodeId node, Set<NodeId> present) {
        return present.contains(node)
                && state.node(node).online()
                && !state.node(node).draining();
    }

    private boolean isDown(NodeId node) {
        return state.node(node).life() == Life.DOWN;
    }

    /** Whether one of two voters shuts down while the other stays. */
    private boolean handsOverVote(NodeId voter, Set<NodeId> present) {
        return isTwoNodeMode()
                && TwoNodeVote.isReleased(state.node(voter))
                && isVoter(peerOf(voter).node())
                && isReadyToVote(peerOf(voter).node(), present);
    }

    /** A node that has published its agents has received the Raft log, without which it cannot vote. */
    private boolean isReadyToVote(NodeId node, Set<NodeId> present) {
        NodeRecord record = state.node(node);
        return present.contains(node)
                && record.online()
                && !TwoNodeVote.isReleased(record)
                && !record.agents().isEmpty();
    }

    /**
     * The node of a former pair that was down when the third node joined. Its vote does not raise the majority, and
     * lets it restore quorum after a failure of one of the others.
     */
    private Optional<NodeId> absentThirdVoter() {
        List<NodeRecord> joined = state.fullMembers().stream()
                .map(state::node)
                .filter(node -> !node.isAwaited())
                .toList();
        if (voters().size() != 2 || joined.size() != 3) {
            return Optional.empty();
        }
        return joined.stream()
                .filter(node -> node.life() == Life.DOWN)
                .map(NodeRecord::node)
                .filter(node -> !isVoter(node))
                .findFirst();
    }

    /** The nodes that are gone lose their votes first. */
    private SortedSet<NodeId> selectVoters(Collection<NodeId> candidates, Predicate<NodeId> gone) {
        SortedSet<NodeId> selected = new TreeSet<>(candidates);
        Comparator<NodeId> dispensable = Comparator.comparing(gone::test)
                .thenComparing(node -> !state.node(node).witness())
                .thenComparing(Comparator.naturalOrder());
        while (hasDynamicVoters() && selected.size() > FEWEST_DYNAMIC_VOTERS) {
            NodeId next = Collections.max(selected, dispensable);
            boolean tie = state.options().autoTieBreaker() && selected.size() % 2 == 0;
            if (!tie && !(state.options().lastManStanding() && gone.test(next))) {
                break;
            }
            selected.remove(next);
        }
        return selected;
    }

    private boolean hasDynamicVoters() {
        return state.nodes().size() - state.roll().workers().size() > FEWEST_DYNAMIC_VOTERS
                && (state.options().autoTieBreaker() || state.options().lastManStanding());
    }

    /** A node of a pair that lost its vote without knowing it could take over with an outdated log. */
    public boolean mayLoseVote(NodeId voter) {
        return !state.nodes().containsKey(voter) || TwoNodeVote.isReleased(state.node(voter)) || hasDynamicVoters();
    }

    /** Whether a voter that has not yet learned of a third node's join could still take over. */
    public boolean mayBeTakenForPair() {
        return voters().size() == 2 && state.options().twoNode();
    }

    // ---------------------------------------------------------------- quorum

    public int majority() {
        return Votes.majorityOf(voters().size());
    }

    /** How many voters satisfy the condition. */
    public int countVoters(Predicate<NodeId> condition) {
        int count = 0;
        for (NodeId voter : voters()) { // several times for each event, so without a stream
            count += condition.test(voter) ? 1 : 0;
        }
        return count;
    }

    /** Whether a majority of the voters satisfies the condition. */
    public boolean isMajority(Predicate<NodeId> condition) {
        return countVoters(condition) >= majority();
    }

    /** The votes of the nodes in a view. */
    public Votes votes(Set<NodeId> present) {
        List<NodeId> nonVoters = present.stream().filter(node -> !isVoter(node)).toList();
        return new Votes(countVoters(present::contains), voters().size(), Optional.empty(), nonVoters);
    }

    /** Whether the nodes that satisfy the condition could have quorum: as a majority, or by a takeover. */
    boolean couldHaveQuorum(Predicate<NodeId> condition) {
        return isTwoNodeMode() || isMajority(condition);
    }

    /** Whether the others have quorum while the node is shut down, provided that they all run. */
    public boolean toleratesShutdownOf(NodeId node) {
        return state.isWorker(node) || establishedMembers().size() > 2 || isTwoNodeMode();
    }

    /** Whether the members that are online keep quorum, once the voters have followed the shutdowns so far. */
    boolean keepsQuorumAfterShutdowns() {
        List<NodeId> candidates =
                state.level() < LogLevel.SHUTDOWN_COUNTS_ESTABLISHED ? state.fullMembers() : establishedMembers();
        Set<NodeId> online = new TreeSet<>(candidates);
        online.removeIf(node -> !state.node(node).online());
        SortedSet<NodeId> selected = selectVoters(candidates, this::isDown);
        return isTwoNodeMode()
                || Votes.isMajority(selected.stream().filter(online::contains).count(), selected.size());
    }

    /** How long a node may keep its resources without quorum. In two-node mode, the right to take over decides. */
    public Duration quorumGrace() {
        return isTwoNodeMode() ? Duration.ZERO : state.options().quorumGrace();
    }

    // ---------------------------------------------------------------- takeover

    /** Whether there are two {@link #establishedMembers} and no workers, whatever the option {@code two-node} says. */
    public boolean isPair() {
        return state.roll().workers().isEmpty() && establishedMembers().size() == 2;
    }

    /** Whether one node of a pair may continue alone after it has switched the other off. */
    public boolean isTwoNodeMode() {
        return state.options().twoNode() && isPair();
    }

    /** Whether the mode is active, and the node is one of the two. */
    public boolean isTwoNodeModeFor(NodeId node) {
        return isTwoNodeMode() && establishedMembers().contains(node);
    }

    /** The other node of a pair. */
    public NodeRecord peerOf(NodeId node) {
        List<NodeId> pair = establishedMembers();
        return state.node(pair.get(pair.get(0).equals(node) ? pair.size() - 1 : 0));
    }

    /** Whether these nodes get quorum only by a takeover. */
    public boolean needsTakeover(Set<NodeId> present) {
        return isTwoNodeMode() && !isMajority(present::contains);
    }

    /** Whether the node has the right to take over, as far as the log shows. It also needs a fence device. */
    public boolean holdsVote(NodeId node) {
        return isVoter(node) && TwoNodeVote.isHeld(state.node(node));
    }

    /** Whether the node has taken over, or received its peer's vote, in two-node mode. */
    public boolean hasTakenOver(NodeId node) {
        return isSoleVoter(node) && isTwoNodeMode();
    }

    /**
     * Whether the node is the only voter of a pair. After each start it waits for its peer, which an operator may have
     * let continue. The option does not matter: the peer does not know if it was removed meanwhile.
     */
    public boolean isLastVoterOfPair(NodeId node) {
        return isSoleVoter(node) && isPair();
    }

    /** Whether the node's peer is the last voter. If the node is unseen, it is fenced even without startup fencing. */
    public boolean isAwaitedByLastVoter(NodeId node) {
        return isPair() && isSoleVoter(peerOf(node).node());
    }

    // ---------------------------------------------------------------- fencing

    /** Whether the node operates the fence devices of the target. Nobody can confirm its own fencing. */
    public boolean operatesDevices(NodeId executor, NodeId target) {
        return !executor.equals(target) && !state.isWorker(executor);
    }

    /** A node of a pair that could not take over would lose quorum, and never switch its peer on again. */
    public boolean maySwitchOff(NodeId executor, NodeId target) {
        return operatesDevices(executor, target) && (!isVoter(target) || holdsVote(executor) || !isTwoNodeMode());
    }

    /**
     * Whether an executor without quorum may finish a reboot. Its {@code on} must not undo a later fencing. So the
     * voters that it neither sees nor fences must be unable to get quorum, which includes a takeover.
     */
    public boolean maySwitchOnWithoutQuorum(Fencing attempt, Set<NodeId> present) {
        return !couldHaveQuorum(voter -> {
            Fencing other = state.fencings().get(voter);
            boolean fenced = other != null && other.cuts() && other.executor().equals(attempt.executor());
            return !fenced && !present.contains(voter) && !voter.equals(attempt.target());
        });
    }

    /** Whether watchdogs fence the full members. In two-node mode, the survivor would be reset too. */
    public boolean reliesOnWatchdogs() {
        return state.options().reliesOnWatchdogs() && !isTwoNodeMode();
    }

    /** A worker keeps its resources when it is cut off, so nobody waits for its watchdog. */
    public boolean reliesOnWatchdogOf(NodeId node) {
        return !state.isWorker(node) && reliesOnWatchdogs();
    }

    /** Whether the node's watchdog resets it if it loses quorum. */
    public boolean isResetWithoutQuorum(NodeId node) {
        NodeRecord record = state.node(node);
        return reliesOnWatchdogOf(node)
                && record.online()
                && record.certainlyOffMillis().isPresent();
    }

    /** How many workers, if the target is one, or else how many full members may be down by fencing. */
    public int fencingLimit(NodeId target) {
        if (state.isWorker(target)) {
            return state.options().workerFencingLimit();
        }
        int members = state.fullMembers().size();
        return hasDynamicVoters() && state.options().autoTieBreaker() ? members / 2 : dispensable(members);
    }

    /** How many voters may be down by fencing. */
    int voterFencingLimit() {
        return dispensable(voters().size());
    }

    /** As many as a majority can spare, but one in any case. */
    private static int dispensable(int nodes) {
        return Math.max(1, nodes - Votes.majorityOf(nodes));
    }
}
