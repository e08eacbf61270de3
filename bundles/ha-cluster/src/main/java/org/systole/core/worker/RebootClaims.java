package org.systole.core.worker;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;

/**
 * Distinguishes on one voter a worker's reboot from a copy with the same identifiers. A reboot releases all resources,
 * so a new boot is refused if it is known to have run beside the recorded one (docs/internals/workers.md). Thread-safe.
 */
final class RebootClaims {
    private static final Logger LOG = LoggerFactory.getLogger(RebootClaims.class);

    /** After this many false claims that one boot has ended, a voter believes no further one. */
    static final int MAX_FALSE_CLAIMS = 8;

    /** {@link WorkerLeases} holds back the expiry of many leases for half a minute. */
    private static final Duration LONGEST_LEASE_DELAY = Duration.ofSeconds(40);

    /** A refused machine tries again within this time for as long as it runs. */
    private static final Duration REPORTED_FOR = Duration.ofSeconds(30);

    private static final String COPY_ATTRIBUTE = NodeRecord.PRIVATE + "#copy-";

    private final LongSupplier nanoTime;
    private final Map<NodeId, Claims> claims = new HashMap<>();
    private final Map<NodeId, Refusal> refusals = new TreeMap<>();

    /** Unlike the other refused machines, these are certainly not what a fencing reaches. */
    private final Map<NodeId, Refusal> uncontrolled = new TreeMap<>();

    /** Since when each worker's recorded boot has been the only one that is heard, and when it was heard last. */
    private final Map<NodeId, Overlap> alone = new HashMap<>();

    /** The latest disproved boots of each node. They outlast its fencing, which switches off another machine. */
    private final Map<NodeId, Deque<String>> copies = new HashMap<>();

    /** The boots that claim to follow one recorded boot. */
    private static final class Claims {
        final Incarnation recorded;

        final Map<String, Overlap> open = new HashMap<>();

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

    /** A time for which a boot was heard. For a new boot it has no gap, and the recorded boot was in the view. */
    private record Overlap(long sinceNanos, long untilNanos) {}

    private record Refusal(String address, long nanos) {}

    RebootClaims(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** @throws IOException with the reason for a refusal */
    synchronized void requireControlled(ClusterState state, NodeId node, Incarnation sender, String address)
            throws IOException {
        if (DuplicateMachines.isUncontrolled(state, node, sender)) {
            uncontrolled.put(node, new Refusal(address, nanoTime.getAsLong()));
            throw new IOException(uncontrolledCause("this machine", node) + ". " + uncontrolledRemedy(node));
        }
    }

    private static String uncontrolledCause(String machine, NodeId node) {
        return machine + " cannot join as " + node + ", because it kept running while the fence device of " + node
                + " reported that node as off";
    }

    private static String uncontrolledRemedy(NodeId node) {
        return "If it is a copy, switch it off. If it is the real " + node
                + ", correct the address or outlet of the device, and reboot the machine";
    }

    /** @throws IOException with the reason for a refusal */
    synchronized void requireNotDisproved(Incarnation sender, NodeRecord node, String address) throws IOException {
        if (WorkerLeases.isRunningBoot(node, sender)) {
            return;
        }
        if (isLoggedCopy(node, sender)) {
            remember(node.node(), sender.boot());
        }
        Deque<String> known = copies.get(node.node());
        if ((known != null && known.contains(sender.boot()))
                || against(node)
                        .filter(all -> all.isNewBoot(sender) && all.isExhausted() && node.life() != Life.DOWN)
                        .isPresent()) {
            refusals.put(node.node(), new Refusal(address, nanoTime.getAsLong()));
            alone.remove(node.node());
            throw new IOException("another machine has joined as " + node.node() + " with the same identifiers,"
                    + " so this one is refused. " + remedy(node.node()));
        }
    }

    /** The cluster cannot tell which machine is the copy, and a copy that starts while the worker is down joins. */
    private static String remedy(NodeId node) {
        return "If it is a copy, switch it off, or give it its own host name and identifiers. If it is the real " + node
                + ", first switch off the other machine, which the fence device does not control. Then run on a voter:"
                + " systole fence confirm " + node + " --is-off, and reboot this machine";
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
                long now = nanoTime.getAsLong();
                alone.merge(node.node(), new Overlap(now, now), (earlier, _) -> new Overlap(earlier.sinceNanos(), now));
                List.copyOf(known.open.keySet()).forEach(boot -> disprove(node.node(), known, boot));
            } else if (known.isNewBoot(sender)) {
                long now = nanoTime.getAsLong();
                // A paused voter's leases do not age, so the clock alone proves nothing.
                long since = Optional.ofNullable(known.open.get(sender.boot()))
                        .filter(overlap -> now - overlap.untilNanos() <= deadtime.toNanos())
                        .filter(overlap ->
                                member.filter(known.recorded::sameBoot).isPresent())
                        .map(Overlap::sinceNanos)
                        .orElse(now);
                if (known.open.size() < MAX_FALSE_CLAIMS || known.open.containsKey(sender.boot())) {
                    known.open.put(sender.boot(), new Overlap(since, now));
                }
                if (now - since
                        > deadtime.multipliedBy(2).plus(LONGEST_LEASE_DELAY).toNanos()) {
                    disprove(node.node(), known, sender.boot());
                }
            }
        });
    }

    private void disprove(NodeId node, Claims known, String boot) {
        known.open.remove(boot);
        if (!known.isExhausted()) {
            known.disproved++;
            remember(node, boot);
            LOG.warn(
                    "SY-2140 Another machine claims to be {} after a reboot, but {} is still running. {}",
                    node,
                    node,
                    known.isExhausted()
                            ? "Its next reboot counts only after a shutdown or a fencing"
                            : "That machine is refused");
        }
    }

    private void remember(NodeId node, String boot) {
        Deque<String> boots = copies.computeIfAbsent(node, name -> new ArrayDeque<>());
        if (!boots.contains(boot)) {
            boots.addLast(boot);
        }
        if (boots.size() > MAX_FALSE_CLAIMS) {
            boots.removeFirst();
        }
    }

    /** Whether the Raft log keeps this boot out of the view. */
    static boolean isExcluded(ClusterState state, NodeId node, Incarnation candidate) {
        return isLoggedCopy(state.node(node), candidate) || DuplicateMachines.isUncontrolled(state, node, candidate);
    }

    /** Whether a voter has written to the log that this boot is a copy. That lasts as long as the recorded boot. */
    static boolean isLoggedCopy(NodeRecord node, Incarnation candidate) {
        return node.life() != Life.DOWN
                && !WorkerLeases.isRunningBoot(node, candidate)
                && node.attributes().containsKey(attribute(candidate.boot()));
    }

    /** The entries that the log lacks, so that the copies stay refused by a voter that restarts or was absent. */
    synchronized List<Entry> missingEntries(ClusterState state) {
        copies.keySet().removeIf(name -> !state.isWorker(name));
        List<Entry> entries = new ArrayList<>();
        copies.forEach((name, boots) -> {
            NodeRecord node = state.node(name);
            node.incarnation().filter(recorded -> node.life() != Life.DOWN).ifPresent(recorded -> {
                boots.remove(recorded.boot());
                boots.stream()
                        .map(RebootClaims::attribute)
                        .filter(attribute -> !node.attributes().containsKey(attribute))
                        .forEach(attribute ->
                                entries.add(new Entry.SetAttribute(name, attribute, Optional.of("1"), state.time())));
            });
        });
        return entries;
    }

    /**
     * The entries that record beside which workers this voter refuses a copy. That ends only when the worker has been
     * heard without it, because a network failure can hide both.
     */
    synchronized List<Entry> sightings(ClusterState state, NodeId voter) {
        String attribute = DuplicateMachines.COPY_HEARD_BY + voter;
        alone.keySet().removeIf(name -> !state.isWorker(name));
        List<Entry> entries = new ArrayList<>();
        for (NodeId name : state.roll().workers()) {
            NodeRecord node = state.node(name);
            boolean recorded = node.attributes().containsKey(attribute);
            boolean ended = alone.containsKey(name)
                    && alone.get(name).untilNanos() - alone.get(name).sinceNanos() >= REPORTED_FOR.toNanos();
            boolean heard = refusals.containsKey(name)
                    && nanoTime.getAsLong() - refusals.get(name).nanos() < REPORTED_FOR.toNanos();
            if (recorded ? ended : heard && !ended && node.incarnation().isPresent() && node.life() != Life.DOWN) {
                entries.add(
                        new Entry.SetAttribute(name, attribute, Optional.of("1").filter(_ -> !recorded), state.time()));
            }
        }
        return entries;
    }

    /** A digest, because the sender chooses the text of its boot. */
    private static String attribute(String boot) {
        return COPY_ATTRIBUTE + UUID.nameUUIDFromBytes(boot.getBytes(StandardCharsets.UTF_8));
    }

    /** Empty if no boot is recorded. One that counts as down can still be heard, as after a fabric fencing. */
    private Optional<Claims> against(NodeRecord node) {
        return node.incarnation()
                .map(recorded -> claims.compute(
                        node.node(),
                        (name, known) ->
                                known != null && known.recorded.sameBoot(recorded) ? known : new Claims(recorded)));
    }

    synchronized List<Problem> problems(ClusterState state) {
        long now = nanoTime.getAsLong();
        List<Problem> problems = new ArrayList<>();
        for (Map<NodeId, Refusal> all : List.of(refusals, uncontrolled)) {
            all.entrySet()
                    .removeIf(entry -> now - entry.getValue().nanos() >= REPORTED_FOR.toNanos()
                            || !state.isWorker(entry.getKey()));
        }
        uncontrolled.forEach((node, refusal) -> problems.add(ProblemCode.DUPLICATE_NAME
                .of(node, uncontrolledCause("the machine at " + refusal.address(), node))
                .withRemedy(uncontrolledRemedy(node))));
        refusals.forEach((node, refusal) -> problems.add(ProblemCode.DUPLICATE_NAME
                .of(
                        node,
                        "the machine at " + refusal.address() + " has the name and the identifiers of " + node
                                + ", and is refused as a copy")
                .withRemedy(remedy(node))));
        return problems;
    }
}
