package org.systole.core.controller.planning;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.ResourceFacts;
import org.systole.core.state.machine.Admission;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.transition.Walk;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * Remembers, over the plans of a cluster that are made anew after every change, what the copies of clones were told:
 * first all that run are told what is about to happen, then it happens, then all are told that it has. A plan only
 * knows what is still to happen; that it was told before, and has to be told afterwards, is known here. That somebody
 * was told stands in the log, however it went; who was not told yet is a matter of the coordinator alone, so that after
 * a change of coordinator something may be told before its time twice, and afterwards not at all (decision 0016).
 */
final class CloneNotices {
    private final Knowledge known;
    /** What is being announced or done. */
    private final SortedMap<Key, Round> rounds = new TreeMap<>();
    /** What is done and has to be told. */
    private final List<Round> owed = new ArrayList<>();

    /** For each clone that has a round. */
    private final SortedMap<ResourceId, NotificationLists> lists = new TreeMap<>();

    CloneNotices(Knowledge known) {
        this.known = known;
    }

    /** One kind of act of one clone. */
    private record Key(ResourceId whole, String about) implements Comparable<Key> {
        static Key of(Action.Notify tell) {
            return new Key(tell.whole(), tell.about());
        }

        @Override
        public int compareTo(Key other) {
            int order = whole.compareTo(other.whole);
            return order != 0
                    ? order
                    : Integer.compare(
                            NotificationLists.ACTIONS.indexOf(about), NotificationLists.ACTIONS.indexOf(other.about));
        }
    }

    /** A copy, by its name in the history, and where it is. */
    private record Copy(ResourceId resource, NodeId node) implements Comparable<Copy> {
        @Override
        public int compareTo(Copy other) {
            int order = resource.compareTo(other.resource);
            return order != 0 ? order : node.compareTo(other.node);
        }
    }

    /** From the first announcement until all were told the end. */
    private static final class Round {
        final Key key;
        /** The log when it was planned: what was announced earlier was of another round. */
        final long since;
        /** The log when something of it began, after which it is too late to announce it; negative before. */
        long begunAt = -1;
        /** The copies to which it happens. */
        final SortedSet<Copy> acts = new TreeSet<>();
        /** Who is to be told afterwards, as the newest plan has it. */
        final SortedMap<Copy, Action.Notify> after = new TreeMap<>();

        /** The pre-notifications of the newest plan. */
        final SortedMap<Copy, Action.Notify> before = new TreeMap<>();
        /** The instances whose stop or demotion is implied by the fencing of their node. */
        final SortedSet<Copy> implied = new TreeSet<>();

        /** The resources that receive its notifications. */
        final SortedSet<ResourceId> recipients = new TreeSet<>();

        /** The lists that its notifications and actions carry. */
        SortedMap<String, String> variables = new TreeMap<>();

        Round(Key key, long since) {
            this.key = key;
            this.since = since;
        }

        boolean begun() {
            return begunAt >= 0;
        }

        boolean includes(Intent intent) {
            return intent.operation().equals(key.about()) && acts.contains(new Copy(intent.resource(), intent.node()));
        }

        boolean sends(Intent intent) {
            return intent.notice()
                            .filter(notice -> notice.about().equals(key.about()))
                            .isPresent()
                    && recipients.contains(intent.resource());
        }

        void begin(long at) {
            begunAt = begun() ? begunAt : at;
        }
    }

    /** Whether instances are still to be notified of a completed action. */
    boolean areOwed() {
        return !owed.isEmpty();
    }

    /** A new plan has come: rounds that are in it go on, those that are not any more are over. */
    void planned(Plan plan) {
        rounds.values()
                .forEach(round -> fenced(round)
                        .forEach(copy ->
                                lists.get(round.key.whole()).onBegin(round.key.about(), copy.resource(), copy.node())));
        SortedMap<String, Round> byAct = new TreeMap<>();
        SortedSet<Key> present = new TreeSet<>();
        for (Plan.Step step : plan.steps()) {
            if (step.action() instanceof Action.Notify tell) {
                Round round = present.add(Key.of(tell)) ? again(tell, byAct) : rounds.get(Key.of(tell));
                round.recipients.add(tell.resource());
                SortedMap<Copy, Action.Notify> phase = tell.when().equals("post") ? round.after : round.before;
                phase.put(new Copy(tell.resource(), tell.node()), tell);
            }
        }
        plan.steps().forEach(step -> act(step, byAct));
        for (Key key : List.copyOf(rounds.keySet())) {
            if (!present.contains(key)) {
                Round over = rounds.remove(key);
                if (over.begun() || !fenced(over).isEmpty()) {
                    owed.add(over);
                }
            }
        }
        lists.keySet()
                .removeIf(clone -> present.stream().noneMatch(key -> key.whole().equals(clone)));
    }

    private List<Copy> fenced(Round round) {
        return round.implied.stream()
                .filter(copy -> known.state.node(copy.node()).life() == Life.DOWN)
                .toList();
    }

    private Round again(Action.Notify tell, SortedMap<String, Round> byAct) {
        Round round = rounds.computeIfAbsent(Key.of(tell), key -> new Round(key, known.position.index()));
        if (!round.begun()) {
            round.acts.clear();
            round.after.clear();
            round.before.clear();
        }
        NotificationLists ofClone = lists.computeIfAbsent(tell.whole(), clone -> new NotificationLists());
        ofClone.onPlan(tell.words());
        round.variables = ofClone.variables();
        String copies = tell.words().getOrDefault("notify_" + tell.about() + "_resource", "");
        for (String copy : copies.split(" ")) {
            byAct.put(tell.about() + " " + copy, round);
        }
        return round;
    }

    private void act(Plan.Step step, SortedMap<String, Round> byAct) {
        if (step.action() instanceof Action.Pseudo pseudo && !pseudo.node().isEmpty()) {
            Optional.ofNullable(byAct.get(pseudo.task() + " " + pseudo.resource()))
                    .ifPresent(round -> round.implied.add(new Copy(pseudo.resource(), new NodeId(pseudo.node()))));
        }
        if (step.action() instanceof Action.ResourceAction act) {
            Round round = byAct.get(act.operation().key() + " " + act.instance());
            if (round != null) {
                round.acts.add(new Copy(act.resource(), act.node()));
            }
            if (round != null && step.inFlight()) {
                round.begin(known.position.index());
            }
        }
    }

    /** Steps of the plan that tell somebody and are done, or cannot or need not be done. */
    SortedSet<Integer> passed(Plan plan) {
        SortedSet<Integer> passed = new TreeSet<>();
        for (Plan.Step step : plan.steps()) {
            if (step.action() instanceof Action.Notify tell && passes(tell)) {
                passed.add(step.id());
            }
        }
        return passed;
    }

    private boolean passes(Action.Notify tell) {
        Round round = rounds.get(Key.of(tell));
        boolean late = round == null || tell.when().equals("pre") && round.begun();
        return late || !reachable(tell) || told(tell, round);
    }

    private boolean told(Action.Notify tell, Round round) {
        ResourceRecord record = known.state.node(tell.node()).resources().get(tell.resource());
        long since = tell.when().equals("pre") ? round.since : round.begunAt;
        return record != null && since >= 0 && record.told(tell.when(), tell.about(), tell.resource(), since);
    }

    /** Whether the copy runs, or may, where it can be told. */
    private boolean reachable(Action.Notify tell) {
        NodeRecord node = known.state.node(tell.node());
        ResourceRecord record = node.resources().get(tell.resource());
        boolean offered = known.state
                .facts()
                .of(tell.resource())
                .map(ResourceFacts.Fact::agent)
                .filter(node.agents()::contains)
                .isPresent();
        boolean there = node.online() && known.present().contains(node.node()) && offered;
        return there && record != null && !record.certainlyInactive();
    }

    /** Operations that are about to be proposed: what of them is announced has now begun. */
    void begun(List<Intent> intents) {
        for (Round round : rounds.values()) {
            intents.stream().filter(round::includes).forEach(intent -> {
                round.begin(known.position.index());
                lists.get(round.key.whole()).onBegin(intent.operation(), intent.resource(), intent.node());
            });
            // An implied action has no intent, so its round begins with the first post-notification.
            if (intents.stream()
                    .anyMatch(intent -> round.sends(intent)
                            && intent.notice().orElseThrow().when().equals("post"))) {
                round.begin(known.position.index());
            }
        }
    }

    /** Gives a notification, or an action that is announced, the lists of its round. */
    Intent withLists(Intent intent) {
        return rounds.values().stream()
                .filter(round -> round.sends(intent) || round.includes(intent))
                .findFirst()
                .map(round -> intent.withNotificationLists(round.variables))
                .orElse(intent);
    }

    /** Who is still to be told of what is over. */
    List<Intent> due() {
        List<Intent> due = new ArrayList<>();
        SortedSet<ResourceId> busy = new TreeSet<>();
        for (Round round : List.copyOf(owed)) {
            if (busy.contains(round.key.whole())) {
                continue;
            }
            SortedMap<Copy, Action.Notify> outstanding = outstanding(round);
            if (outstanding.isEmpty()) {
                owed.remove(round);
            } else {
                busy.add(round.key.whole());
            }
            outstanding.values().stream()
                    .map(tell -> Walk.notice(tell, known.state, known.at()).withNotificationLists(round.variables))
                    .filter(i -> Admission.refusal(known.state, i).isEmpty())
                    .forEach(due::add);
        }
        return due;
    }

    /** A fencing does not wait for the pre-notifications, so those of its round may still be due. */
    private SortedMap<Copy, Action.Notify> outstanding(Round round) {
        round.before.values().removeIf(tell -> round.begun() || !reachable(tell) || told(tell, round));
        if (!round.before.isEmpty()) {
            return round.before;
        }
        round.begin(known.position.index());
        round.after.values().removeIf(tell -> !reachable(tell) || told(tell, round));
        return round.after;
    }

    /** Whether the operation has to wait until all copies of its clone were told what happened before. */
    boolean holds(Intent intent) {
        return owed.stream()
                .flatMap(round -> round.after.keySet().stream())
                .anyMatch(copy -> copy.resource().equals(intent.resource()));
    }
}
