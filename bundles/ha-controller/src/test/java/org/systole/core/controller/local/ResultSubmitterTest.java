package org.systole.core.controller.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.Members;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.Verdict;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord.Ended;

class ResultSubmitterTest {
    private static final Entry.Result GOOD = result("good");
    private static final Entry.Result BAD = result("bad");

    private final Knowledge known = new Members("").known;
    private final ResultSubmitter submitter = new ResultSubmitter(known, answer -> {});
    private final List<Entry.Result> recorded = new ArrayList<>();

    private static Entry.Result result(String resource) {
        return new Entry.Result(new ResourceId(resource), "start", 0, IntentId.NONE, false, Ended.DONE, 0, "", "", 1);
    }

    /** Answers as a log that rejects every entry with the bad result, and returns the number of entries. */
    private int submit(Entry.Result... results) {
        submitter.submit(List.of(results));
        List<Effect> effects = known.takeEffects();
        for (Effect effect : effects) {
            assertThat(submitter.isBusy()).isTrue();
            Effect.Submit submit = (Effect.Submit) effect;
            List<Entry.Result> batch = ((Entry.Results) submit.entry()).results();
            if (batch.contains(BAD)) {
                known.settled(submit.ticket(), new Submission(Submission.How.REFUSED, Verdict.INVALID_ENTRY + "why"));
            } else {
                recorded.addAll(batch);
                known.settled(submit.ticket(), new Submission(Submission.How.ACCEPTED, ""));
            }
        }
        assertThat(submitter.isBusy()).isFalse();
        return effects.size();
    }

    @Test
    void aBadResultDelaysTheOthersByOneAttemptAndIsReported() {
        assertThat(submit(BAD, GOOD)).isOne();
        assertThat(recorded).isEmpty();

        submit(BAD, GOOD);

        assertThat(recorded).containsExactly(GOOD);
        assertThat(submitter.problems()).singleElement().asString().contains("start of bad on node3");
    }

    @Test
    void anAcceptedResultIsNotRepeatedWhileTheOwnStateLags() {
        assertThat(submit(GOOD)).isOne();
        assertThat(submit(GOOD)).isZero();
        known.nowMillis += 1000;
        assertThat(submit(GOOD)).isOne();
    }

    @Test
    void resultsShareAnEntryAgainWhenTheBadOneIsGone() {
        submit(BAD);
        submit(GOOD);

        assertThat(submitter.problems()).isEmpty();
        assertThat(submit(GOOD, result("other"))).isOne();
    }
}
