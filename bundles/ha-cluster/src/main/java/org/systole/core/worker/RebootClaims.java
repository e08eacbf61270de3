package org.systole.core.worker;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;

/**
 * Distinguishes on one voter a worker's reboot from a copy with the same identifiers. A reboot releases all resources,
 * so a new boot is refused once the recorded boot is known to have run beside it. See decision 0053. Thread-safe.
 */
final class RebootClaims {
    private static final Logger LOG = LoggerFactory.getLogger(RebootClaims.class);

    /** After this many false claims that one boot has ended, a voter believes no further one. */
    static final int MAX_FALSE_CLAIMS = 8;

    /** {@link WorkerLeases} holds back the expiry of many leases for half a minute. */
    private static final Duration LONGEST_LEASE_DELAY = Duration.ofSeconds(40);

    /** A refused machine tries again within this time for as long as it runs. */
    private static final Duration REPORTED_FOR = Duration.ofSeconds(30);

    private final LongSupplier nanoTime;
    private final Map<NodeId, Claims> claims = new HashMap<>();
    private final Map<NodeId, Refusal> refusals = new TreeMap<>();

    /** The latest disproved boots of each node. They outlast its fencing, which switches off another machine. */
    private final Map<NodeId, Deque<String>> copies = new HashMap<>();

    /** The boots that claim to follow one recorded boot. */
    private static final class Claims {
        final Incarnation recorded;

        /** When each was first heard. */
        final Map<String, Long> open = new HashMap<>();

        int disproved;

        Claims(Incarnation recorded) {
            this.recorded = recorded;
        }

        boolean isExhausted() {
            return disproved >= MAX_FALSE_CLAIMS;
        }

        boolean isNewBoot(Incarnation other) {
            return other.uuid().equals(recorded.uuid()) && !other.sameBoot(recorded);
        }
    }

    private record Refusal(String address, long nanos) {}

    RebootClaims(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** @throws IOException with the reason for a refusal */
    synchronized void requireNotDisproved(Incarnation sender, NodeRecord node, String address) throws IOException {
        Deque<String> known = copies.get(node.node());
        boolean copy = known != null && known.contains(sender.boot()) && !WorkerLeases.isRunningBoot(node, sender);
        if (copy
                || against(node)
                        .filter(all -> all.isNewBoot(sender) && all.isExhausted())
                        .isPresent()) {
            refusals.put(node.node(), new Refusal(address, nanoTime.getAsLong()));
            throw new IOException("another machine has joined as " + node.node() + " with the same identifiers."
                    + " If this is a copy, switch it off, or give it its own host name. If this is the real "
                    + node.node() + ", run on a voter: systole fence " + node.node());
        }
    }

    /**
     * Takes an accepted heartbeat. One of the recorded boot disproves the open claims. If only other voters hear that
     * boot, it disproves a claim by staying in the view for longer than the lease of an ended boot can last.
     *
     * @param member the node's incarnation in the view
     */
    synchronized void heard(Incarnation sender, NodeRecord node, Optional<Incarnation> member, Duration deadtime) {
        against(node).ifPresent(known -> {
            if (sender.sameBoot(known.recorded)) {
                List.copyOf(known.open.keySet()).forEach(boot -> disprove(node.node(), known, boot));
            } else if (known.isNewBoot(sender)) {
                long now = nanoTime.getAsLong();
                if (known.open.size() < MAX_FALSE_CLAIMS) {
                    known.open.putIfAbsent(sender.boot(), now);
                }
                Duration longestLease = deadtime.multipliedBy(2).plus(LONGEST_LEASE_DELAY);
                if (member.filter(known.recorded::sameBoot).isPresent()
                        && now - known.open.getOrDefault(sender.boot(), now) > longestLease.toNanos()) {
                    disprove(node.node(), known, sender.boot());
                }
            }
        });
    }

    private void disprove(NodeId node, Claims known, String boot) {
        known.open.remove(boot);
        if (!known.isExhausted()) {
            known.disproved++;
            Deque<String> boots = copies.computeIfAbsent(node, name -> new ArrayDeque<>());
            boots.addLast(boot);
            if (boots.size() > MAX_FALSE_CLAIMS) {
                boots.removeFirst();
            }
            LOG.warn(
                    "SY-2140 Another machine claims to be {} after a reboot, but {} is still running. {}",
                    node,
                    node,
                    known.isExhausted()
                            ? "Its next reboot counts only after a shutdown or a fencing"
                            : "That machine is refused");
        }
    }

    /** Empty if the node has no boot that may be running. */
    private Optional<Claims> against(NodeRecord node) {
        return node.incarnation()
                .filter(recorded -> node.life() != Life.DOWN)
                .map(recorded -> claims.compute(
                        node.node(),
                        (name, known) ->
                                known != null && known.recorded.sameBoot(recorded) ? known : new Claims(recorded)));
    }

    synchronized List<Problem> problems(ClusterState state) {
        long now = nanoTime.getAsLong();
        List<Problem> problems = new ArrayList<>();
        refusals.entrySet()
                .removeIf(entry ->
                        now - entry.getValue().nanos() >= REPORTED_FOR.toNanos() || !state.isWorker(entry.getKey()));
        refusals.forEach((node, refusal) -> problems.add(ProblemCode.DUPLICATE_NAME
                .of(
                        node,
                        "the machine at " + refusal.address() + " has the name and the identifiers of " + node
                                + ", and is refused as a copy")
                .withRemedy("Switch it off, or give it its own host name and identifiers. If it is the real " + node
                        + ", run: systole fence " + node)));
        return problems;
    }
}
