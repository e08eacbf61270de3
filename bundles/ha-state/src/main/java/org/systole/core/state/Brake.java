package org.systole.core.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;

/**
 * Keeps a cluster from fencing itself to death. What looks like the failure of one node after the other is more often
 * one failure of something they share: a disk that no stop gets past, a network that comes and goes. So within ten
 * minutes, by cluster time, of N nodes
 *
 * <ul>
 *   <li>at most N - majority may be down by fencing, that is, not have come back since; these a cluster with quorum can
 *       spare;
 *   <li>at most twice as many fencings may be confirmed, whoever came back.
 * </ul>
 *
 * Then fencing waits until the ten minutes are over, or an operator releases the brake. A site of which all nodes are
 * to end has nothing to lose: what some of them ran before they were lost must be known to have stopped.
 *
 * <p>The limits apply before a running member is declared lost,
 * and only those decisions count towards the second one. Fencing an absent node costs the cluster nothing.
 *
 * @param cuts confirmed fencings of late, oldest first
 * @param released when and by whom the brake was released last, for display; time 0 for never
 */
public record Brake(List<Cut> cuts, Release released) {
    /** How long a fencing counts. */
    public static final long SECONDS = 600;

    /** A fencing that was confirmed. */
    public record Cut(NodeId node, long at) {}

    /** Who released the brake. */
    public record Release(String who, String reason, long at) {
        static final Release NEVER = new Release("", "", 0);

        public Release {
            Objects.requireNonNull(who);
            Objects.requireNonNull(reason);
        }
    }

    public Brake {
        cuts = List.copyOf(cuts);
        Objects.requireNonNull(released);
    }

    public static Brake untouched() {
        return new Brake(List.of(), Release.NEVER);
    }

    public Brake cut(NodeId node, long at) {
        List<Cut> all = new ArrayList<>(since(at));
        all.add(new Cut(node, at));
        return new Brake(all, released);
    }

    public Brake released(String who, String reason, long at) {
        return new Brake(List.of(), new Release(who, reason, at));
    }

    /** The cuts that still count. */
    public List<Cut> since(long now) {
        return cuts.stream().filter(c -> c.at() > now - SECONDS).toList();
    }

    /** Why a running member must not be declared lost in order to fence it; empty if it may be. */
    public Optional<String> holdsRunning(NodeId target, ClusterState state, long now) {
        return holdsByNumber(target, state, now).or(() -> holdsVoter(target, state, down(state, now), now));
    }

    /** The nodes that were fenced recently and have not rejoined, or that are being fenced. */
    private List<NodeId> down(ClusterState state, long now) {
        Stream<NodeId> fenced = state.fencingHistory().stream()
                .filter(attempt -> attempt.ended() > Math.max(now - SECONDS, released.at()))
                .map(Fencing::target)
                .filter(node -> state.node(node).fenced());
        Stream<NodeId> unclean = state.nodes().values().stream()
                .filter(node -> node.life() == Life.UNCLEAN)
                .map(NodeRecord::node);
        return Stream.concat(fenced, unclean).toList();
    }

    /** Not all nodes vote, and one that is only switched off does not come back. */
    private Optional<String> holdsVoter(NodeId target, ClusterState state, List<NodeId> down, long now) {
        ClusterLayout layout = state.layout();
        if (!layout.isVoter(target)
                || layout.isTwoNodeMode()
                || isEnding(state.nodes().values())) {
            return Optional.empty();
        }
        SortedSet<NodeId> lost = new TreeSet<>(down);
        lost.removeIf(node -> node.equals(target) || !layout.isVoter(node));
        int limit = layout.voterFencingLimit();
        if (lost.size() >= limit) {
            return Optional.of(sentence(
                    target,
                    "the voters " + lost + " were fenced, or are being fenced, and have not rejoined",
                    limit,
                    now));
        }
        boolean endsQuorum = !layout.isMajority(
                        node -> !node.equals(target) && state.node(node).online())
                && state.options().fencingAction().equals(FencingOrder.OFF)
                && (released.at() == 0 || released.at() <= now - SECONDS);
        return endsQuorum
                ? Optional.of(target + " is not fenced: the circuit breaker has tripped, because the cluster would lose"
                        + " quorum, and stonith-action=off would not switch the node on again. The node's resources are"
                        + " not recovered. Start the voters that are down; to fence it now, run: systole"
                        + " fence release --reason TEXT")
                : Optional.empty();
    }

    /** The part of {@link #holdsRunning} that counts nodes, whether they vote or not. */
    public Optional<String> holdsByNumber(NodeId target, ClusterState state, long now) {
        if (isEnding(state.nodes().values())) {
            return Optional.empty();
        }
        // Workers and voters have separate limits.
        boolean worker = state.isWorker(target);
        List<Cut> late = since(now).stream()
                .filter(cut -> state.isWorker(cut.node()) == worker)
                .toList();
        int limit = state.layout().fencingLimit(target);
        SortedSet<NodeId> down = new TreeSet<>(down(state, now));
        down.removeIf(node -> state.isWorker(node) != worker);

        down.remove(target);
        if (down.size() >= limit) {
            return Optional.of(
                    sentence(target, down + " were fenced, or are being fenced, and have not rejoined", limit, now));
        }
        if (late.size() >= 2 * limit) {
            return Optional.of(sentence(
                    target,
                    late.size() + " fencings were confirmed ("
                            + String.join(
                                    ", ",
                                    late.stream().map(c -> c.node().value()).toList()) + ")",
                    limit,
                    now));
        }
        return Optional.empty();
    }

    /** Whether all nodes that are online are shutting down. */
    public static boolean isEnding(Collection<NodeRecord> nodes) {
        return nodes.stream().allMatch(n -> !n.online() || n.draining())
                && nodes.stream().anyMatch(NodeRecord::online);
    }

    private String sentence(NodeId target, String what, int limit, long now) {
        String over = since(now).stream()
                .findFirst()
                .map(first -> " before " + Instant.ofEpochSecond(first.at() + SECONDS))
                .orElse("");
        return target + " is not fenced: the circuit breaker has tripped, because within ten minutes " + what
                + ", and this cluster can spare " + limit
                + ". The node's resources are not recovered. Find the common cause of these failures; to"
                + " resume fencing" + over
                + ", run: systole fence release --reason TEXT";
    }
}
