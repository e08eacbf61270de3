package org.systole.core.controller;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodeEntryReferences;
import org.systole.cib.change.NodesChange;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.cib.change.NodesChange.Replace;
import org.systole.cib.change.NodesChange.Witness;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.controller.event.FencingMethods;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.fencing.FabricFencedNodes;
import org.systole.core.controller.membership.NodeNames;
import org.systole.core.controller.membership.ViewHistory;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Votes;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterLayout;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.Belonging;
import org.systole.core.state.machine.NodesChanges;

/**
 * Nodes that come and go. The state says at once which nodes there are; whose votes count follows here, one node at a
 * time: of one that was added when it is there and has said what it offers, so that it has the log.
 */
final class NodeChanges {

    private static final int INVALID_CONFIGURATION = 78;
    private static final long RETRY_MILLIS = 100;

    private final Knowledge known;
    private long changesIn = -1;
    private long retryAt = Long.MIN_VALUE;

    /** The third node of a former pair, once both voters know that it has joined. */
    private Optional<Incarnation> announced = Optional.empty();

    /** The node that is to vote next. */
    private Optional<Incarnation> candidate = Optional.empty();

    private long candidateSince;

    NodeChanges(Knowledge known) {
        this.known = known;
    }

    /** Only on the coordinator. */
    void add(long ticket, Verb.AddNode verb) {
        Optional<String> conflict = NodeNames.conflict(known.state.nodes().keySet(), List.of(verb.node()));
        if (conflict.isPresent()) {
            known.effect(NodeController.refuse(ticket, INVALID_CONFIGURATION, conflict.get()));
            return;
        }
        afterRollCall(ticket, () -> {
            boolean covered = verb.witness() || covers(known.state, verb.node());
            Entry entry =
                    new Entry.AddNode(verb.node(), verb.addresses(), !covered, verb.user(), verb.client(), known.at());
            if (verb.witness()) {
                addWitness(ticket, verb, entry);
            } else {
                put(ticket, entry, verb.node() + " may join" + (covered ? "" : uncovered(verb.node())));
            }
        });
    }

    /** The machine gets the cluster key only after the second entry, so it never joins as a regular node. */
    private void addWitness(long ticket, Verb.AddNode verb, Entry addition) {
        known.submit(addition, said -> {
            if (said.how() == How.ACCEPTED) {
                put(
                        ticket,
                        new Entry.ChangeNodes(new Witness(verb.node(), true), verb.user(), verb.client(), known.at()),
                        verb.node() + " may join as a witness");
            } else {
                known.effect(new Effect.Reply(ticket, Requests.answer(said, "")));
            }
        });
    }

    private static boolean covers(ClusterState state, NodeId node) {
        return !state.fencingEnabled()
                || state.roll().witnesses().contains(node)
                || !new FencingMethods(state).levels(node).levels().isEmpty();
    }

    /** Only on the coordinator. */
    void remove(long ticket, Verb.RemoveNode verb) {
        Optional<String> refusal = known.view.members().containsKey(verb.node())
                ? Optional.of(verb.node() + " is still a member; drain it first: systole drain " + verb.node())
                : Belonging.mustStay(known.state, verb.node())
                        .or(() -> new FabricFencedNodes(known).nameInUse(verb.node()))
                        .or(() -> NodeEntryReferences.refusal(
                                known.state.configuration(), verb.node().value()));
        if (refusal.isPresent()) {
            known.effect(NodeController.refuse(ticket, refusalCode(verb.node()), refusal.get()));
            return;
        }
        afterRollCall(
                ticket,
                () -> put(
                        ticket,
                        new Entry.RemoveNode(verb.node(), verb.user(), verb.client(), known.at()),
                        verb.node() + " was removed from the cluster"));
    }

    /** Only on the coordinator. */
    void change(long ticket, Verb.ChangeNodes verb) {
        Optional<String> conflict = NodeNames.conflict(known.state, verb.change());
        if (conflict.isPresent()) {
            known.effect(NodeController.refuse(ticket, INVALID_CONFIGURATION, conflict.get()));
            return;
        }
        Optional<String> refusal = leaving(verb.change())
                .filter(known.view.members()::containsKey)
                .map(node -> node + " is still a member; drain it first: systole drain " + node)
                .or(() -> NodesChanges.refusal(known.state, verb.change()))
                .or(() -> verb.change() instanceof Replace replace
                        ? new FabricFencedNodes(known).nameInUse(replace.old())
                        : Optional.empty());
        if (refusal.isPresent()) {
            boolean lasting =
                    verb.change() instanceof NodesChange.AddWorkers || verb.change() instanceof NodesChange.Identify;
            int code = lasting
                    ? INVALID_CONFIGURATION
                    : leaving(verb.change()).map(this::refusalCode).orElse(Requests.NOT_NOW);
            known.effect(NodeController.refuse(ticket, code, refusal.get()));
            return;
        }
        if (verb.change() instanceof Pace pace) {
            pace(ticket, verb, pace);
            return;
        }
        if (verb.change() instanceof NodesChange.Identify) {
            put(ticket, entry(verb, verb.change()), verb.change().sentence());
            return;
        }
        afterRollCall(ticket, () -> {
            boolean covered = !(verb.change() instanceof Replace replace) || isCovered(replace, verb);
            NodesChange change = covered ? verb.change() : ((Replace) verb.change()).inStandby();
            put(ticket, entry(verb, change), outcome(verb.change()) + (covered ? "" : uncovered(change)));
        });
    }

    /** The sender repeats a request that is refused with NOT_NOW. That helps only while the node is going down. */
    private int refusalCode(NodeId node) {
        boolean goingDown = known.view.members().containsKey(node) || Belonging.isBusy(known.state, node);
        return goingDown ? Requests.NOT_NOW : Requests.UNSAFE;
    }

    private String outcome(NodesChange change) {
        if (!(change instanceof NodesChange.AddWorkers workers)) {
            return change.sentence();
        }
        List<NodeId> added = workers.nodes().stream()
                .filter(node -> !known.state.isWorker(node))
                .toList();
        if (added.isEmpty()) {
            return workers.nodes().size() == 1
                    ? workers.nodes().get(0) + " is already a worker"
                    : "all of these are already workers";
        }
        return new NodesChange.AddWorkers(added, workers.mayBeActive()).sentence()
                + (workers.mayBeActive()
                        ? "; until a new worker has joined, resources that it may run cannot start, and after "
                                + known.settings.initdead().toSeconds()
                                + " s it counts as lost. For idle machines, use --new"
                        : "");
    }

    private void pace(long ticket, Verb.ChangeNodes verb, Pace pace) {
        ClusterState next = NodesChanges.made(known.state, entry(verb, pace));
        String tooShort = next.nodes().keySet().stream()
                .map(node -> NodesChanges.certainlyOffMillis(next, node))
                .flatMapToLong(OptionalLong::stream)
                .mapToObj(Duration::ofMillis)
                .filter(needed -> next.layout().reliesOnWatchdogs()
                        && next.options().watchdogTimeout().orElse(needed).compareTo(needed) < 0)
                .max(Duration::compareTo)
                .map(needed -> "; watchdog fencing is not used until stonith-watchdog-timeout is " + needed.toSeconds()
                        + " s or more")
                .orElse("");
        put(ticket, entry(verb, pace), pace.sentence() + tooShort);
    }

    /** Who has to be certainly down for it. */
    private static Optional<NodeId> leaving(NodesChange change) {
        return change instanceof Replace replace
                ? Optional.of(replace.old())
                : change instanceof Witness witness ? Optional.of(witness.node()) : Optional.empty();
    }

    private Entry.ChangeNodes entry(Verb.ChangeNodes verb, NodesChange change) {
        return new Entry.ChangeNodes(change, verb.user(), verb.client(), known.at());
    }

    /** One that is a node already stays as it is. */
    private boolean isCovered(Replace change, Verb.ChangeNodes verb) {
        return change.addresses().isEmpty()
                || covers(NodesChanges.made(known.state, entry(verb, change)), change.next());
    }

    private static String uncovered(NodesChange change) {
        return uncovered(((Replace) change).next());
    }

    private static String uncovered(NodeId node) {
        return "; it runs no resources until a fence device covers it and you run 'systole online " + node + "'";
    }

    /** The first time, the log is told whose votes count: until then the settings of each node say it. */
    private void afterRollCall(long ticket, Runnable next) {
        if (known.state.roll().called()) {
            next.run();
        } else {
            count(new TreeSet<>(known.state.fullMembers()), said -> {
                if (said.how() == How.ACCEPTED) {
                    next.run();
                } else {
                    known.effect(new Effect.Reply(ticket, Requests.answer(said, "")));
                }
            });
        }
    }

    private void count(Set<NodeId> voters, java.util.function.Consumer<Submission> then) {
        changesIn = known.leadership.term();
        known.submit(new Entry.Voters(known.leadership.term(), new TreeSet<>(voters), known.at()), said -> {
            changesIn = -1;
            then.accept(said);
        });
    }

    private void put(long ticket, Entry entry, String sentence) {
        known.submit(entry, said -> known.effect(new Effect.Reply(ticket, Requests.answer(said, sentence))));
    }

    /** Has those vote that belong to the cluster. */
    void decide() {
        if (known.coordinating() && changesIn != known.leadership.term() && known.nowMillis >= retryAt) {
            known.layout().nextVoters(known.view.members().keySet()).ifPresent(this::changeVoters);
        }
    }

    private void changeVoters(SortedSet<NodeId> next) {
        ClusterLayout layout = known.layout();
        Optional<NodeId> added =
                next.stream().filter(node -> !layout.isVoter(node)).findFirst();
        if (added.isPresent() && layout.mayBeTakenForPair() && !isAnnounced(added.get())) {
            announce(new TreeSet<>(layout.voters()), known.state.node(added.get()));
            return;
        }
        if (added.isPresent() && awaitsViews(next, added.get())) {
            return;
        }
        count(next, said -> {
            if (said.how() != How.ACCEPTED) {
                retryAt = known.nowMillis + RETRY_MILLIS;
                known.info("SY-1017 cannot change the voters to " + next + " yet: " + said.text());
            }
        });
    }

    /** If the larger majority needs the new vote, a voter that does not see that node yet would lose quorum. */
    private boolean awaitsViews(Set<NodeId> next, NodeId added) {
        int present = known.votes().present();
        if (!candidate.equals(known.state.node(added).incarnation())) {
            candidate = known.state.node(added).incarnation();
            candidateSince = known.nowMillis;
        }
        return present > 1
                && !Votes.isMajority(present, next.size())
                && known.nowMillis - candidateSince < ViewHistory.VIEWS_APART_MILLIS;
    }

    private boolean isAnnounced(NodeId node) {
        return announced.equals(known.state.node(node).incarnation());
    }

    /**
     * Commits the unchanged voters. The peer that stores this entry learns that the third node's join is committed, and
     * so cannot take over while the other two form a majority.
     */
    private void announce(Set<NodeId> voters, NodeRecord third) {
        count(voters, said -> {
            if (said.how() == How.ACCEPTED) {
                announced = third.incarnation();
            } else {
                retryAt = known.nowMillis + RETRY_MILLIS;
            }
        });
    }
}
