package org.systole.core.controller.local;

import java.util.ArrayList;
import java.util.List;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.Verdict;

/**
 * Submits this node's operation results, normally all in one entry. After an entry that could not be applied, each
 * result gets its own entry, so that a bad one does not block the others.
 */
final class ResultSubmitter {
    private final Knowledge known;
    private final Knowledge.TicketHolder onAnswer;
    private List<String> rejected = new ArrayList<>();
    private List<String> problems = List.of();
    private final ResendDelay resend;
    private boolean separately;
    private int unanswered;

    /** @param onAnswer called with the answer to each entry */
    ResultSubmitter(Knowledge known, Knowledge.TicketHolder onAnswer) {
        this.known = known;
        this.resend = new ResendDelay(known);
        this.onAnswer = onAnswer;
    }

    boolean isBusy() {
        return unanswered > 0;
    }

    void submit(List<Entry.Result> results) {
        if (resend.delays(results)) {
            return;
        }
        List<List<Entry.Result>> batches =
                separately ? results.stream().map(List::of).toList() : List.of(results);
        separately = false;
        rejected = new ArrayList<>();
        unanswered = batches.size();
        for (List<Entry.Result> batch : batches) {
            known.submit(
                    new Entry.Results(known.self(), known.incarnation, batch, known.at()),
                    resend.sending(batch, answer -> answered(batch, answer)));
        }
    }

    private void answered(List<Entry.Result> batch, Event.Submission answer) {
        if (answer.text().startsWith(Verdict.INVALID_ENTRY)) {
            separately = true;
            if (batch.size() == 1) {
                rejected.add("the result of " + batch.get(0).operation() + " of "
                        + batch.get(0).resource() + " on " + known.self() + " cannot be recorded: " + answer.text()
                        + ". Run systole resource cleanup, and report this with the output of systole report");
            }
        }
        if (--unanswered == 0) {
            problems = List.copyOf(rejected);
        }
        onAnswer.settled(answer);
    }

    /** No result is left to submit. */
    void clear() {
        problems = List.of();
    }

    /** The results that the log keeps rejecting. */
    List<String> problems() {
        return problems;
    }
}
