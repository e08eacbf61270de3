package org.systole.simulator;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.controller.event.TakeoverStep;
import org.systole.core.model.Leadership;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.Verdict;
import org.systole.core.state.report.PairLog;

/**
 * The view, the elections and the replication between two {@link PairDisk}s. An entry reaches all voters or none; the
 * Spin model covers the steps in between.
 */
final class PairReplication {
    private static final Comparator<PairProcess> NEWEST_LOG = Comparator.comparingLong(
                    (PairProcess process) -> process.disk.last().position().term())
            .thenComparingInt(process -> process.disk.slots.size())
            .thenComparing(process -> process.leadership.self());

    private final PairSimulation pair;
    private final Agenda agenda;
    private boolean together;

    PairReplication(PairSimulation pair) {
        this.pair = pair;
        this.agenda = pair.agenda;
    }

    /** The processes in this one's view. */
    List<PairProcess> viewOf(PairProcess process) {
        return together ? pair.running() : List.of(process);
    }

    /** A process has started, ended or lost its log, or the link is cut. */
    void separate() {
        together = false;
        viewsChanged();
    }

    private void viewsChanged() {
        for (PairProcess process : pair.running()) {
            agenda.within(30, 900, process::updateView);
        }
        agenda.within(5, 80, this::elect);
    }

    private boolean canMeet() {
        List<PairProcess> both = pair.running();
        return both.size() == 2
                && both.stream().allMatch(process -> process.disk.lost.isEmpty())
                && pair.world.connected(both.get(0).node, both.get(1).node);
    }

    /** Each process shows its passport from time to time. It arrives late, and may be outdated by then. */
    void discover() {
        if (!together && canMeet()) {
            for (int i = 0; i < 2; i++) {
                PairProcess sender = pair.running().get(i);
                PairProcess receiver = pair.running().get(1 - i);
                PairLog shown = sender.describeLog();
                agenda.within(5, agenda.chance(0.2) ? 900 : 50, () -> receive(sender, receiver, shown));
            }
        }
        agenda.within(200, 1500, this::discover);
    }

    private void receive(PairProcess sender, PairProcess receiver, PairLog shown) {
        if (together || !receiver.alive || receiver.disk.lost.isPresent()) {
            return;
        }
        PairLog own = receiver.describeLog();
        if (pair.yields.test(own, shown)) {
            pair.loses(receiver, own.forkFrom(shown));
        } else if (sender.alive && canMeet() && !own.hasDivergedFrom(sender.describeLog())) {
            together = true;
            viewsChanged();
        }
    }

    private void elect() {
        for (PairProcess process : pair.running()) {
            List<PairProcess> view = viewOf(process);
            PairProcess best = view.stream().max(NEWEST_LOG).orElseThrow();
            // After a handover, the log of the new sole voter is as new as that of the previous leader.
            PairProcess leader = best.disk.voters().contains(best.node) ? best : peerOf(best, view);
            if (!hasMajority(leader, view)) {
                process.learn(new Leadership(process.leadership.term(), Optional.empty(), false));
            } else if (leader.equals(process)) {
                lead(leader, view);
            }
        }
    }

    private static PairProcess peerOf(PairProcess process, List<PairProcess> view) {
        return view.stream().filter(other -> !other.equals(process)).findFirst().orElse(process);
    }

    private boolean hasMajority(PairProcess leader, List<PairProcess> view) {
        boolean founding = view.size() == 2 && pair.setAside.isEmpty() && leader.disk.slots.isEmpty();
        List<NodeId> admitted = view.stream()
                .filter(member -> member.disk.lost.isEmpty())
                .filter(member ->
                        member.disk.id.equals(leader.disk.last().logs().get(member.node)))
                .map(member -> member.node)
                .toList();
        return founding || admitted.containsAll(leader.disk.voters());
    }

    private void lead(PairProcess leader, List<PairProcess> view) {
        long highest = view.stream().mapToLong(member -> member.disk.term).max().orElseThrow();
        if (!leader.leadership.self() || leader.leadership.term() < highest) {
            leader.disk.term = highest + 1;
        }
        for (PairProcess member : view) {
            if (!member.disk.id.equals(leader.disk.last().logs().get(member.node))) {
                leader.disk.admit(member.node, member.disk.id);
            }
        }
        replicate(leader);
        view.forEach(member ->
                member.learn(new Leadership(leader.disk.term, Optional.of(leader.node), member.equals(leader))));
    }

    private void replicate(PairProcess leader) {
        for (PairProcess member : leader.alive ? viewOf(leader) : List.<PairProcess>of()) {
            if (!member.equals(leader) && !member.disk.follow(leader.disk)) {
                pair.world.violation("P2 Raft would overwrite entries of " + member.node);
            }
            agenda.within(1, 8, member::applyLog);
        }
    }

    void propose(PairProcess from, Entry entry, Consumer<Submission> then) {
        agenda.within(1, 20, () -> {
            Optional<PairProcess> leader = viewOf(from).stream()
                    .filter(member -> from.alive && member.leadership.self() && hasMajority(member, viewOf(member)))
                    .findFirst();
            Submission result =
                    leader.map(found -> commit(found, entry)).orElseGet(() -> new Submission(How.UNKNOWN, "no leader"));
            agenda.within(1, result.how() == How.ACCEPTED ? 10 : 500, () -> then.accept(result));
        });
    }

    private Submission commit(PairProcess leader, Entry entry) {
        PairDisk disk = leader.disk;
        List<NodeId> before = disk.voters();
        if (entry instanceof Entry.Voters next) {
            boolean released = before.stream()
                    .allMatch(voter -> next.voters().contains(voter)
                            || disk.last().state().layout().mayLoseVote(voter));
            if (!together || !released) {
                return new Submission(How.REFUSED, "the voters cannot change now");
            }
        }
        Verdict verdict = disk.append(entry);
        if (!before.equals(List.of(leader.node)) || !disk.voters().equals(before)) {
            replicate(leader);
        } else {
            agenda.within(1, 8, leader::applyLog);
            agenda.within(1, 300, () -> replicateIfLeading(leader));
        }
        if (!disk.voters().contains(leader.node)) {
            agenda.within(5, 80, this::elect);
        }
        return new Submission(verdict.accepted() ? How.ACCEPTED : How.REFUSED, verdict.text());
    }

    private void replicateIfLeading(PairProcess process) {
        PairProcess peer = peerOf(process, viewOf(process));
        if (process.leadership.self() && peer.leadership.leader().equals(Optional.of(process.node))) {
            replicate(process);
        }
    }

    boolean takeOver(PairProcess process, TakeoverStep.BecomeSoleVoter step) {
        PairDisk disk = process.disk;
        if (together
                || disk.lost.isPresent()
                || process.controller.view().number() != step.view()
                || disk.voters().equals(List.of(process.node))) {
            return false;
        }
        if (step.giveUpPeerLog()) {
            disk.claims.putIfAbsent(
                    disk.last().logs().get(PairSimulation.peerOf(process.node)),
                    disk.last().position());
        }
        disk.term++;
        disk.append(step.entry());
        disk.term++;
        agenda.within(5, 80, this::elect);
        return true;
    }
}
