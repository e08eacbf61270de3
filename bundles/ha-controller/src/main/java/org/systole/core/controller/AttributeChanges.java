package org.systole.core.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.verify.Secrets;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.Entry;

/**
 * Attributes that nodes are to have for this life of theirs. What a node has already costs no entry in the log. A
 * change may wait for those of other nodes: all that come within its delay are written at once, so that no plan sees
 * only some.
 */
final class AttributeChanges {
    private final Knowledge known;

    /** By attribute. */
    private final SortedMap<String, Gathering> gatherings = new TreeMap<>();

    /** Attribute and node of each entry on its way: what the state says of them may be over. */
    private final SortedSet<String> underWay = new TreeSet<>();

    AttributeChanges(Knowledge known) {
        this.known = known;
    }

    private record Change(long ticket, Verb.SetTransientAttribute verb) {
        String key() {
            return verb.name() + " " + verb.node();
        }

        String sentence() {
            return verb.name() + " of " + verb.node()
                    + verb.increment()
                            .map(i -> " was changed by " + i.amount())
                            .or(() -> verb.value().map(x -> " is now " + Secrets.shown(verb.name(), x)))
                            .orElse(" is no longer set");
        }
    }

    private record Gathering(long due, SortedMap<NodeId, Change> changes) {}

    /** Only on the coordinator. */
    void asked(long ticket, Verb.SetTransientAttribute verb) {
        Change change = new Change(ticket, verb);
        Gathering gathering = gatherings.get(verb.name());
        Optional<Change> delayed =
                Optional.ofNullable(gathering).map(g -> g.changes().remove(verb.node()));
        if (verb.increment().isPresent()) {
            // An increment builds on the delayed value instead of replacing it.
            write(Stream.concat(delayed.stream(), Stream.of(change)).toList());
            return;
        }
        done(delayed);
        if (holds(change)) {
            done(Optional.of(change));
        } else if (verb.delayMillis() > 0) {
            gatherings
                    .computeIfAbsent(
                            verb.name(), n -> new Gathering(known.nowMillis + verb.delayMillis(), new TreeMap<>()))
                    .changes()
                    .put(verb.node(), change);
        } else {
            write(List.of(change));
        }
    }

    private boolean holds(Change change) {
        Verb.SetTransientAttribute verb = change.verb();
        return !underWay.contains(change.key())
                && known.state.nodes().containsKey(verb.node())
                && Optional.ofNullable(
                                known.state.node(verb.node()).attributes().get(verb.name()))
                        .equals(verb.value());
    }

    private void done(Optional<Change> change) {
        change.ifPresent(c -> known.effect(new Effect.Reply(c.ticket(), new Answer.Done(c.sentence()))));
    }

    /** Writes what has waited long enough; a node that does not coordinate any more has those ask who does. */
    void decide() {
        if (gatherings.isEmpty()) {
            return;
        }
        boolean mayWrite = known.coordinating() && known.quorate();
        for (Gathering gathering : List.copyOf(gatherings.values())) {
            List<Change> changes = new ArrayList<>(gathering.changes().values());
            if (!mayWrite) {
                changes.forEach(c -> known.effect(NodeController.refuse(
                        c.ticket(), Requests.NOT_NOW, known.self() + " is no longer the coordinator")));
            } else if (known.nowMillis >= gathering.due()) {
                write(changes);
            }
        }
        gatherings.values().removeIf(g -> !mayWrite || known.nowMillis >= g.due());
    }

    private void write(List<Change> changes) {
        if (changes.size() > 1) {
            submit(
                    changes,
                    new Entry.SetAttributes(changes.stream().map(this::entry).toList(), known.at()));
        } else {
            changes.forEach(change -> submit(List.of(change), entry(change)));
        }
    }

    private Entry.SetAttribute entry(Change change) {
        Verb.SetTransientAttribute verb = change.verb();
        return new Entry.SetAttribute(verb.node(), verb.name(), verb.value(), known.at(), verb.increment());
    }

    private void submit(List<Change> changes, Entry entry) {
        changes.forEach(c -> underWay.add(c.key()));
        known.submit(entry, submission -> {
            changes.forEach(c -> underWay.remove(c.key()));
            changes.forEach(c -> known.effect(new Effect.Reply(c.ticket(), answer(submission, c))));
        });
    }

    private static Answer answer(Submission submission, Change change) {
        return Requests.answer(submission, change.sentence());
    }
}
