package org.systole.core.controller.fencing;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.LogLevel;

/**
 * Adds this node's power commands to the history record of their attempt, where its outcome does not show them: a late
 * result, a failed {@code on}, and the second {@code off} of a takeover.
 */
public final class FencingNotes {
    private final Knowledge known;
    private final List<Note> unrecorded = new ArrayList<>();

    /** @param unless the recorded outcome that makes it unnecessary */
    private record Note(Fencing attempt, String text, Fencing.Outcome unless) {}

    FencingNotes(Knowledge known) {
        this.known = known;
    }

    public void ended(Event.FencingEnded event) {
        Fencing.Outcome outcome = event.outcome();
        if (outcome == Fencing.Outcome.PENDING) {
            unrecorded.add(new Note(event.attempt(), event.said(), outcome));
        } else if (outcome != Fencing.Outcome.FAILED) {
            String text = "late result " + outcome.name().toLowerCase(Locale.ROOT) + ": " + event.said();
            unrecorded.add(new Note(event.attempt(), text, outcome));
        }
    }

    /** Without a pending attempt, the fencing that follows the takeover records its command. */
    void takeoverSwitchedOff(NodeId peer) {
        Optional.ofNullable(known.state.fencings().get(peer))
                .ifPresent(attempt -> unrecorded.add(
                        new Note(attempt, "switched off again by the two-node takeover", Fencing.Outcome.PENDING)));
    }

    /** Submits the notes whose attempts have ended. */
    public void decide() {
        if (unrecorded.isEmpty() || !known.quorate()) {
            return;
        }
        for (Note note : List.copyOf(unrecorded)) {
            Fencing pending = known.state.fencings().get(note.attempt().target());
            if (pending == null || !pending.id().equals(note.attempt().id())) {
                unrecorded.remove(note);
                submit(note);
            }
        }
    }

    private void submit(Note note) {
        Fencing attempt = note.attempt();
        if (known.state.level() >= LogLevel.FENCING_NOTES
                && !known.state.isWorker(known.self())
                && known.state.fencingHistory().stream()
                        .anyMatch(ended -> ended.id().equals(attempt.id()) && ended.outcome() != note.unless())) {
            Entry entry = new Entry.FenceResult(
                    attempt.target(), attempt.id(), known.self(), Fencing.Outcome.PENDING, note.text(), known.at());
            known.submit(entry, result -> {
                if (result.how() == Event.Submission.How.UNKNOWN) {
                    unrecorded.add(note);
                }
            });
        }
    }
}
