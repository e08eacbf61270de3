package org.systole.simulator;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.machine.Applier.Applied;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.ResourceRecord;

/**
 * A log with the promises of the real port and its unpleasantness: a leader that does not know yet that it is none,
 * proposals whose outcome stays unknown and that turn up later under their old term, nodes that lag behind or skip
 * entries by a snapshot, elections only when views change.
 */
public final class SimulatedLog {
    /** The network between the replicas, and where a broken promise is reported. */
    public interface Environment {
        boolean connected(NodeId a, NodeId b);

        /** Whether no other node hears it, although it hears them. */
        boolean isMute(NodeId node);

        void violation(String what);
    }

    /** Is told of each entry that the state machine has accepted. */
    public interface Listener {
        void accepted(ClusterState before, Entry entry, ClusterState after);
    }

    /** A committed entry. */
    private record Slot(Position position, Entry entry, ByteBuffer encoded, ClusterState state) {}

    /** Proposed, perhaps on a majority's disks, its leader lost: the next leader's log may have it. */
    private record Limbo(long term, byte[] entry) {}

    private final Agenda agenda;
    private final Environment world;
    private final Planted rules;
    /** Whose votes count by the newest list, committed or not. */
    private Collection<NodeId> voters;

    private final List<Listener> listeners = new ArrayList<>();
    private final List<Slot> slots = new ArrayList<>();
    private final List<Limbo> limbo = new ArrayList<>();
    private final SortedMap<NodeId, Replica> replicas = new TreeMap<>();
    private ClusterState committed = ClusterState.empty();
    private final SortedSet<IntentId> copies = new TreeSet<>();
    private long term;
    private Optional<NodeId> leader = Optional.empty();

    SimulatedLog(Agenda agenda, World world, List<NodeId> founders, Planted rules, Coverage coverage) {
        this(agenda, world, founders, rules);
        BrakeWatch brake = new BrakeWatch(world);
        listen((before, entry, after) -> brake.committed(entry, before));
        listen(new MigrationWatch(coverage)::committed);
    }

    public SimulatedLog(Agenda agenda, Environment world, List<NodeId> founders) {
        this(agenda, world, founders, new Planted(Set.of()));
    }

    private SimulatedLog(Agenda agenda, Environment world, List<NodeId> founders, Planted rules) {
        this.agenda = agenda;
        this.rules = rules;
        this.world = world;
        this.voters = founders;
    }

    public void listen(Listener listener) {
        listeners.add(listener);
    }

    /** The leader has overwritten what was proposed and not committed. */
    public void dropUncommitted() {
        limbo.clear();
    }

    /** One node's part of the log; gone when its process ends. */
    public final class Replica {
        final NodeId node;
        private final BiConsumer<Position, ClusterState> onState;
        private final java.util.function.Consumer<Leadership> onLeadership;
        private ClusterState state = ClusterState.empty();
        private int applied;
        private Leadership leadership = Leadership.NONE;
        boolean open = true;
        boolean diverged;

        /** Only a replica that began from a snapshot can compute another state than the leader. */
        private boolean restored;

        private Optional<byte[]> lastEntry = Optional.empty();

        Replica(
                NodeId node,
                BiConsumer<Position, ClusterState> onState,
                java.util.function.Consumer<Leadership> onLeadership) {
            this.node = node;
            this.onState = onState;
            this.onLeadership = onLeadership;
        }

        /** Whether it has applied every committed entry. */
        public boolean isCurrent() {
            return applied >= slots.size();
        }

        /** A leader has applied an entry by the time that it learns the result. */
        public void applyAll() {
            while (open && !diverged && !isCurrent()) {
                catchUp();
            }
        }

        /** What has produced the latest state; empty for a snapshot. */
        public Optional<byte[]> lastEntry() {
            return lastEntry;
        }

        public Leadership leadership() {

            return leadership;
        }

        private void learn(Leadership now) {
            if (open && !now.equals(leadership)) {
                leadership = now;
                onLeadership.accept(now);
            }
        }

        private void catchUp() {
            if (!open || diverged || applied >= slots.size()) {
                return;
            }
            if (slots.size() - applied > 8 && agenda.chance(0.5)) {
                state = StateCodec.decode(StateCodec.encode(committed));
                applied = slots.size();
                restored = true;
                lastEntry = Optional.empty();
            } else {
                Slot slot = slots.get(applied++);
                lastEntry = Optional.of(slot.encoded.array());
                state = restored ? rules.apply(state, slot.position, slot.entry).state() : slot.state;
            }
            onState.accept(slots.get(applied - 1).position, state);
        }
    }

    public ClusterState committed() {
        return committed;
    }

    public int size() {
        return slots.size();
    }

    /** Whether an entry that gives up a node is neither committed nor dropped yet. */
    boolean mayStillCommitLoss() {
        return limbo.stream().anyMatch(open -> EntryCodec.decode(open.entry) instanceof Entry.Lost);
    }

    /** The kinds of the newest entries. */
    public List<String> newest() {
        return slots.subList(Math.max(0, slots.size() - 12), slots.size()).stream()
                .map(s -> s.entry.getClass().getSimpleName())
                .toList();
    }

    public Optional<NodeId> leader() {
        return leader;
    }

    public Replica open(
            NodeId node,
            BiConsumer<Position, ClusterState> onState,
            java.util.function.Consumer<Leadership> onLeadership) {
        Replica replica = new Replica(node, onState, onLeadership);
        replicas.put(node, replica);
        return replica;
    }

    void close(NodeId node) {
        closeUnnoticed(node);
        connectivityChanged();
    }

    /** No election follows until {@link #connectivityChanged}. */
    public void closeUnnoticed(NodeId node) {
        Replica replica = replicas.remove(node);
        if (replica != null) {
            replica.open = false;
        }
    }

    private List<NodeId> reachableFrom(NodeId from) {
        return replicas.values().stream()
                .filter(r -> r.open && voters.contains(r.node) && world.connected(from, r.node))
                .map(r -> r.node)
                .toList();
    }

    private boolean leads(NodeId node) {
        return leader.filter(node::equals).isPresent() && replicas.containsKey(node) && isMajority(reachableFrom(node));
    }

    private boolean isMajority(List<NodeId> nodes) {
        return nodes.size() > voters.size() / 2;
    }

    /** Something happened to the network or the nodes: after a while, those concerned notice. */
    public void connectivityChanged() {
        agenda.within(5, 80, this::elect);
    }

    private void elect() {
        if (leader.isPresent() && leads(leader.get())) {
            announce();
            return;
        }
        List<NodeId> able = replicas.keySet().stream()
                .filter(n -> voters.contains(n) && isMajority(reachableFrom(n)))
                .toList();
        leader = able.isEmpty() ? Optional.empty() : Optional.of(able.get(agenda.pick(able.size())));
        if (leader.isPresent()) {
            term++;
            for (Limbo lost : limbo) {
                if (rules.carriesOldDecisions()) {
                    append(term, lost.entry);
                } else if (agenda.chance(0.5)) {
                    append(lost.term, lost.entry);
                }
            }
            limbo.clear();
        }
        announce();
    }

    /** Followers in touch learn of the leader soon; a leader out of touch goes on believing for a while. */
    private void announce() {
        for (Replica replica : replicas.values()) {
            boolean inTouch = leader.isPresent()
                    && (leader.get().equals(replica.node) || world.connected(leader.get(), replica.node));
            Leadership now = inTouch
                    ? new Leadership(term, leader, leader.get().equals(replica.node))
                    : new Leadership(replica.leadership.term(), Optional.empty(), false);
            long delay = inTouch ? 10 : 1500;
            agenda.within(1, delay, () -> {
                boolean stillOut = leader.isEmpty() || !world.connected(leader.get(), replica.node);
                if (inTouch ? now.term() == term : stillOut && !world.isMute(replica.node)) {
                    replica.learn(now);
                }
            });
        }
    }

    private Applied append(long entryTerm, byte[] entry) {
        Position position = new Position(entryTerm, slots.size() + 1L);
        Entry decoded = EntryCodec.decode(entry);
        if (decoded instanceof Entry.Voters list) {
            if (voters.size() == 2 && leader.isPresent()) {
                applyCommitted(reachableFrom(leader.get()));
            }
            voters = list.voters();
        }
        Applied applied = rules.apply(committed, position, decoded);
        slots.add(new Slot(position, decoded, ByteBuffer.wrap(entry), applied.state()));
        boolean stale =
                Planted.termOf(decoded).filter(t -> t != position.term()).isPresent();
        if (stale && applied.verdict().accepted()) {
            world.violation("S5 a decision of another term was accepted at " + position + ": "
                    + new String(entry, java.nio.charset.StandardCharsets.UTF_8));
        }
        if (applied.verdict().accepted()) {
            listeners.forEach(listener -> listener.accepted(committed, decoded, applied.state()));
        }
        committed = applied.state();
        if (decoded instanceof Entry.Intents intents) {
            intents.intents().forEach(this::noteCopy);
        }
        replicas.values().forEach(this::deliver);
        return applied;
    }

    /** A follower applies what is committed before it acknowledges an entry, and a pair needs that acknowledgement. */
    private void applyCommitted(List<NodeId> nodes) {
        int length = slots.size();
        nodes.stream()
                .map(replicas::get)
                .forEach(replica -> agenda.after(0, () -> {
                    for (int behind = length - replica.applied; behind > 0 && replica.applied < length; behind--) {
                        replica.catchUp();
                    }
                }));
    }

    /** One of two nodes makes itself the only voter. Only a voter is certain to have every committed entry. */
    public void takeOver(Entry.Voters entry) {
        if (!voters.containsAll(entry.voters())) {
            world.violation("S18 " + entry.voters() + " took over although the voters were " + voters);
        }
        leader = Optional.empty();
        limbo.clear();
        append(++term, EntryCodec.encode(entry));
        connectivityChanged();
    }

    /** The voters begin again with empty disks. */
    public void erase(Collection<NodeId> founders) {
        truncate(0, founders);
    }

    public List<NodeId> voters() {
        return List.copyOf(voters);
    }

    /** These voters continue without the others, with the entries that have reached one of them. */
    public void continueWith(Collection<NodeId> left) {
        truncate(
                left.stream().mapToInt(node -> replicas.get(node).applied).max().orElseThrow(), left);
    }

    /** Drops all but the first entries. Replicas that have applied more follow the log no further. */
    void truncate(int length, Collection<NodeId> remainingVoters) {
        slots.subList(length, slots.size()).clear();
        committed = ClusterState.empty();
        slots.forEach(slot ->
                committed = rules.apply(committed, slot.position, slot.entry).state());
        replicas.values().forEach(replica -> replica.diverged |= replica.applied > length);
        copies.removeIf(id -> id.index() > length);
        voters = remainingVoters;
        leader = Optional.empty();
        limbo.clear();
        term++;
        connectivityChanged();
    }

    /** The voter continues alone, with the entries that have reached it. */
    void outlive(NodeId survivor) {
        truncate(replicas.get(survivor).applied, List.of(survivor));
        append(term, EntryCodec.encode(new Entry.Voters(term, new TreeSet<>(voters), committed.time())));
    }

    private void noteCopy(Intent intent) {
        Optional<ResourceRecord.Pending> pending = Optional.ofNullable(
                        committed.node(intent.node()).resources().get(intent.resource()))
                .flatMap(ResourceRecord::pending);
        if (pending.isPresent() && !committed.facts().exclusive(intent.resource())) {
            copies.add(pending.get().id());
        }
    }

    /** Whether an operation was decided for one of several copies, whatever has become of these since. */
    boolean decidedForCopy(IntentId id) {
        return copies.contains(id);
    }

    private void deliver(Replica replica) {
        agenda.within(1, agenda.chance(0.05) ? 400 : 8, () -> {
            if (leader.isPresent() && world.connected(leader.get(), replica.node)) {
                replica.catchUp();
            }
        });
    }

    /** Nodes that missed deliveries catch up a little at every call. */
    public void trickle() {
        replicas.values().forEach(r -> {
            if (leader.isPresent() && world.connected(leader.get(), r.node) && leads(leader.get())) {
                r.catchUp();
            }
        });
    }

    /** A node that believes it leads proposes; {@code then} hears what came of it, if anything is ever heard. */
    public void propose(NodeId proposer, byte[] entry, java.util.function.Consumer<Submission> then) {
        Replica replica = replicas.get(proposer);
        if (replica == null || !replica.leadership.self()) {
            then.accept(new Submission(How.REFUSED, proposer + " does not lead"));
            return;
        }
        long proposedIn = replica.leadership.term();
        agenda.within(1, 12, () -> commit(proposer, proposedIn, entry, then));
    }

    private void commit(NodeId proposer, long proposedIn, byte[] entry, java.util.function.Consumer<Submission> then) {
        boolean current = proposedIn == term && leads(proposer);
        if (!current) {
            // A list of voters takes effect where it is appended, so it cannot turn up after later ones.
            if (agenda.chance(0.5) && EntryCodec.votersAfter(entry).isEmpty()) {
                limbo.add(new Limbo(proposedIn, entry));
            }
            agenda.after(500, () -> then.accept(new Submission(How.UNKNOWN, "leadership lost")));
            return;
        }
        if (EntryCodec.votersAfter(entry).filter(this::takesUnreleasedVote).isPresent()) {
            then.accept(new Submission(How.REFUSED, "a voter has not released its vote"));
            return;
        }
        var verdict = append(term, entry).verdict();
        if (agenda.chance(0.02)) {
            agenda.after(500, () -> then.accept(new Submission(How.UNKNOWN, "answer lost")));
        } else {
            agenda.within(
                    1,
                    10,
                    () -> then.accept(new Submission(verdict.accepted() ? How.ACCEPTED : How.REFUSED, verdict.text())));
        }
    }

    private boolean takesUnreleasedVote(List<NodeId> next) {
        return voters.stream()
                .anyMatch(voter -> !next.contains(voter) && !committed.layout().mayLoseVote(voter));
    }
}
