package org.systole.core.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.request.Answer;

class OwnChangesTest {
    private static final Answer DONE = new Answer.Done("changed", List.of("take care"));
    private static final Answer EXISTS = new Answer.Refused(108, "it exists");

    private final OwnChanges own = new OwnChanges(Duration.ofMinutes(5), NodeTimer.SYSTEM);

    @BeforeEach
    void begin() {
        own.shows(10);
    }

    @Test
    void answersAreGivenWhenThisNodeIsAsFarAsTheLeaderWas() {
        CompletableFuture<Answer> done = own.whenShown(DONE, 12);
        CompletableFuture<Answer> refused = own.whenShown(EXISTS, 14);

        own.shows(11);
        assertThat(done).isNotDone();
        own.shows(13);
        assertThat(done).isCompletedWithValue(DONE);
        assertThat(refused).isNotDone();
        own.shows(14);
        assertThat(refused).isCompletedWithValue(EXISTS);
    }

    @Test
    void whatIsShownAlreadyIsNotWaitedFor() {
        assertThat(own.whenShown(DONE, 10)).isCompletedWithValue(DONE);
    }

    @Test
    void aNodeThatStaysBehindSaysThatItIsDoneAndThatItIsBehind() {
        OwnChanges hasty = new OwnChanges(Duration.ofMillis(1), NodeTimer.SYSTEM);

        assertThat(hasty.whenShown(DONE, 12))
                .succeedsWithin(Duration.ofSeconds(60))
                .isEqualTo(
                        new Answer.Done(
                                "changed",
                                List.of(
                                        "take care",
                                        "this node is behind the cluster and does not show this change yet; see 'systole status'")));
    }
}
