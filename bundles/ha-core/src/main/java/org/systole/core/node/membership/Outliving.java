package org.systole.core.node.membership;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.command.LostMajority;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.node.rpc.ClusterLink;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.ClusterLayout;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;

/**
 * Has the nodes that are left go on when a majority is lost for ever, as an operator vouches for. All of them go by a
 * smaller list of voters first, which lets one lead; that one puts the list into the log, and then takes out the nodes
 * that were given up, by the entries by which any other node that is certainly down is taken out.
 */
public final class Outliving implements NodeServices.Service, LostMajority {
    private static final Logger log = LoggerFactory.getLogger(Outliving.class);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long AGAIN_MILLIS = 100;

    private final NodeId self;
    private final Collection<NodeId> settings;
    private final Supplier<NodeSnapshot> now;
    private final Dispatch dispatch;
    private final VoterLog raft;
    private final NodeTimer timer;

    /** What this needs of the node's Raft log. */
    public interface VoterLog {
        /** Counts only the votes of these nodes from now on. */
        void outlive(Collection<NodeId> left) throws IOException;

        /** Counts even if it is not committed. Empty if unknown. */
        Optional<List<NodeId>> newestVoters();

        CompletableFuture<Submission> submit(Entry entry);
    }

    /** @param settings the nodes by this node's settings, which vote until the log says who does */
    public Outliving(
            NodeId self, Collection<NodeId> settings, Supplier<NodeSnapshot> now, Dispatch dispatch, ClusterLink link) {
        this(self, settings, now, dispatch, new LinkedLog(link, dispatch), NodeTimer.SYSTEM);
    }

    public Outliving(
            NodeId self,
            Collection<NodeId> settings,
            Supplier<NodeSnapshot> now,
            Dispatch dispatch,
            VoterLog raft,
            NodeTimer timer) {
        this.self = self;
        this.settings = settings;
        this.now = now;
        this.dispatch = dispatch;
        this.raft = raft;
        this.timer = timer;
    }

    private record LinkedLog(ClusterLink link, Dispatch dispatch) implements VoterLog {
        @Override
        public void outlive(Collection<NodeId> left) throws IOException {
            link.outlive(left);
        }

        @Override
        public Optional<List<NodeId>> newestVoters() {
            return link.log().newestVoters();
        }

        @Override
        public CompletableFuture<Submission> submit(Entry entry) {
            return dispatch.submit(entry);
        }
    }

    @Override
    public void giveUp(SortedSet<NodeId> lost, String who) throws Refused {
        long end = timer.nanoTime() + PATIENCE.toNanos();
        check(lost);
        if (!isOutlived(lost)) {
            SortedSet<NodeId> left = tellAll(lost);
            log.warn("SY-1122 {} declared {} permanently lost; {} continue without them", who, lost, left);
            settle("the remaining nodes have a leader", end, () -> voters(left));
        }
        for (NodeId node : lost) {
            settle(node + " is removed from the cluster", end, () -> takenOut(node, who));
        }
    }

    @Override
    public void check(SortedSet<NodeId> lost) throws Refused {
        refuseIfHere(lost);
        Optional<String> objection = isOutlived(lost) ? Optional.empty() : objection(lost);
        if (objection.isPresent()) {
            throw new Refused(objection.get());
        }
    }

    /** Whatever the log says of it: what is here is not off, and may run services. */
    private void refuseIfHere(Collection<NodeId> lost) throws Refused {
        for (NodeId node : lost) {
            if (now.get().view().members().containsKey(node)) {
                throw new Refused(node + " is still reachable");
            }
        }
    }

    /** Whether the log counts without these already: then an earlier attempt came so far. */
    private boolean isOutlived(SortedSet<NodeId> lost) {
        ClusterState state = now.get().state();
        return now.get().quorate()
                && state.roll().called()
                && lost.stream().noneMatch(state.roll().voters()::contains);
    }

    // ---------------------------------------------------------------- whose votes count

    private SortedSet<NodeId> tellAll(SortedSet<NodeId> lost) throws Refused {
        SortedSet<NodeId> left = new TreeSet<>(now.get().fullMembers().keySet());
        byte[] question = lost.stream()
                .map(NodeId::value)
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.UTF_8);
        for (NodeId other : left) {
            String said = other.equals(self) ? told(lost) : ask(other, question);
            if (!said.isEmpty()) {
                throw new Refused(
                        other + " cannot continue without them: " + said + ". Fix that and run the command again");
            }
        }
        return left;
    }

    private String ask(NodeId other, byte[] question) throws Refused {
        try {
            return new String(
                    await(dispatch.ask(other, Dispatch.OUTLIVE, question, ASK_TIMEOUT)), StandardCharsets.UTF_8);
        } catch (CompletionException e) {
            return Dispatch.messageOf(e);
        }
    }

    /** What this node answers to another that was told to go on: nothing if it does so too, else why not. */
    public byte[] answer(byte[] question) {
        TreeSet<NodeId> lost = new String(question, StandardCharsets.UTF_8)
                .lines()
                .map(NodeId::new)
                .collect(Collectors.toCollection(TreeSet::new));
        return told(lost).getBytes(StandardCharsets.UTF_8);
    }

    private String told(SortedSet<NodeId> lost) {
        Optional<String> objection = objection(lost);
        if (objection.isPresent()) {
            return objection.get();
        }
        TreeSet<NodeId> voters = new TreeSet<>(voters());
        voters.retainAll(now.get().view().members().keySet());
        try {
            raft.outlive(voters);
            return "";
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private Collection<NodeId> voters() {
        return new ClusterLayout(now.get().state(), settings).voters();
    }

    /** Why this node does not go on without these; empty if it may. */
    private Optional<String> objection(SortedSet<NodeId> lost) {
        NodeSnapshot seen = now.get();
        SortedSet<NodeId> here = new TreeSet<>(seen.view().members().keySet());
        SortedSet<NodeId> nodes = new TreeSet<>(seen.state().nodes().keySet());
        Stream<NodeId> away = seen.state().fullMembers().stream().filter(node -> !here.contains(node));
        SortedSet<NodeId> forgotten =
                away.filter(node -> !lost.contains(node)).collect(Collectors.toCollection(TreeSet::new));
        Optional<NodeId> present = lost.stream().filter(here::contains).findFirst();
        Optional<NodeId> unknown =
                lost.stream().filter(node -> !nodes.contains(node)).findFirst();
        if (nodes.isEmpty()) {
            return Optional.of(
                    "the Raft log of " + self + " contains no cluster state; run the command on a node that has it");
        }
        if (unknown.isPresent()) {
            return Optional.of("there is no node " + unknown.get() + "; nodes are " + nodes);
        }
        if (present.isPresent()) {
            return Optional.of(present.get() + " is still reachable");
        }
        // A node that has handed over its vote at shutdown may not know that the entry is committed.
        if (voters().stream().noneMatch(here::contains)
                || raft.newestVoters()
                        .filter(newest -> newest.stream().noneMatch(here::contains))
                        .isPresent()) {
            return Optional.of("none of " + here + " has a vote. In two-node mode, run 'systole fence confirm' and"
                    + " then 'systole remove' for the lost node");
        }
        if (seen.votes().hasMajority()) {
            return Optional.of(
                    "the cluster has quorum with " + here + ", so remove nodes one at a time: systole remove");
        }
        return forgotten.isEmpty()
                ? Optional.empty()
                : Optional.of(forgotten
                        + " are also unreachable; name them too if they are permanently lost, otherwise bring them"
                        + " back first");
    }

    // ---------------------------------------------------------------- what the log says

    /** One step on the way; empty when there is none left to take. */
    private interface Way {
        Optional<Entry> next() throws Refused;
    }

    /** Proposes what is next until nothing is. */
    private void settle(String aim, long end, Way way) throws Refused {
        String last = "there is no leader yet";
        for (Optional<Entry> next = way.next(); next.isPresent(); next = way.next()) {
            if (timer.nanoTime() - end >= 0) {
                throw new Refused("timed out after " + PATIENCE.toSeconds() + " s waiting until " + aim + " (" + last
                        + "). Run the command again to resume");
            }
            if (now.get().leadership().leader().isPresent()) {
                Submission said = await(raft.submit(next.get()));
                last = said.how() == How.ACCEPTED ? last : said.text();
            }
            await(timer.completeAfter(new CompletableFuture<>(), Duration.ofMillis(AGAIN_MILLIS), true));
        }
    }

    private Optional<Entry> voters(SortedSet<NodeId> left) {
        NodeSnapshot seen = now.get();
        TreeSet<NodeId> next = new TreeSet<>(voters());
        next.retainAll(left);
        return seen.quorate() && seen.state().roll().voters().equals(next)
                ? Optional.empty()
                : Optional.of(new Entry.Voters(seen.leadership().term(), next, seen.time()));
    }

    private Optional<Entry> takenOut(NodeId node, String who) throws Refused {
        refuseIfHere(List.of(node));
        ClusterState state = now.get().state();
        NodeRecord record = state.nodes().get(node);
        if (record == null) {
            return Optional.empty();
        }
        long at = now.get().time();
        String[] words = who.split(" ", 2);
        return Optional.of(
                switch (record.life()) {
                    case ONLINE ->
                        new Entry.Lost(
                                state.coordinatorTerm(),
                                node,
                                record.incarnation(),
                                "was declared permanently lost by " + who,
                                at);
                    case UNSEEN, UNCLEAN -> new Entry.ConfirmDown(node, who, at);
                    case DOWN -> new Entry.RemoveNode(node, words[0], words[words.length - 1], at);
                });
    }

    private <T> T await(CompletableFuture<T> answer) throws Refused {
        try {
            timer.awaitDone(answer);
            return answer.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Refused("the node is stopping");
        }
    }

    @Override
    public void register(NodeServices services) {
        services.onQuery(Dispatch.OUTLIVE, this::answer);
    }
}
