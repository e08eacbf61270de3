package org.systole.core.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.cib.CibVersion;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;

class OwnChangesTest {
    private static final NodeId SELF = new NodeId("n2");
    private static final CibVersion BEFORE = new CibVersion(0, 4, 2);
    private static final Answer DONE = new Answer.Done("changed", List.of("take care"));
    private static final Answer EXISTS = new Answer.Refused(108, "it exists");
    private static final Verb CHANGE = new Verb.ChangeConfiguration(
            new CibRequest(CibRequest.Operation.DELETE, "//primitive", Optional.empty(), "root", "test", ""),
            "root test",
            false);

    private final OwnChanges own = new OwnChanges(Duration.ofMinutes(5), NodeTimer.SYSTEM);

    @BeforeEach
    void begin() {
        own.shows(10, BEFORE);
    }

    private CompletableFuture<Answer> ofAnEarlierLeader(Verb verb, Answer answer) {
        return own.whenShown(verb, own.shown(), answer, OptionalLong.empty());
    }

    @Test
    void answersAreGivenWhenThisNodeIsAsFarAsTheLeaderWas() {
        CompletableFuture<Answer> done = own.whenShown(CHANGE, own.shown(), DONE, OptionalLong.of(12));
        CompletableFuture<Answer> refused = own.whenShown(CHANGE, own.shown(), EXISTS, OptionalLong.of(14));

        own.shows(11, BEFORE.nextConfiguration());
        assertThat(done).isNotDone();
        own.shows(13, BEFORE.nextConfiguration());
        assertThat(done).isCompletedWithValue(DONE);
        assertThat(refused).isNotDone();
        own.shows(14, BEFORE.nextConfiguration());
        assertThat(refused).isCompletedWithValue(EXISTS);
    }

    @Test
    void whatIsShownAlreadyIsNotWaitedFor() {
        assertThat(own.whenShown(CHANGE, own.shown(), DONE, OptionalLong.of(10)))
                .isCompletedWithValue(DONE);
    }

    @Test
    void aNodeThatStaysBehindSaysThatItIsDoneAndThatItIsBehind() {
        OwnChanges hasty = new OwnChanges(Duration.ofMillis(1), NodeTimer.SYSTEM);

        assertThat(hasty.whenShown(CHANGE, hasty.shown(), DONE, OptionalLong.of(12)))
                .succeedsWithin(Duration.ofSeconds(60))
                .isEqualTo(
                        new Answer.Done(
                                "changed",
                                List.of(
                                        "take care",
                                        "this node is behind the cluster and does not show this change yet; see 'systole status'")));
    }

    @Test
    void underAnEarlierLeaderANewConfigurationIsWaitedForAndNotJustAnyEntry() {
        CompletableFuture<Answer> done = ofAnEarlierLeader(CHANGE, DONE);

        own.shows(11, BEFORE.nextStatus());
        assertThat(done).isNotDone();
        own.shows(12, BEFORE.nextConfiguration());
        assertThat(done).isCompletedWithValue(DONE);
    }

    @Test
    void underAnEarlierLeaderOnlyWhatIsCertainlyWrittenIsWaitedFor() {
        Verb attribute = new Verb.SetTransientAttribute(SELF, "a", Optional.of("1"), "root test");
        assertThat(ofAnEarlierLeader(attribute, DONE)).isCompletedWithValue(DONE);
        assertThat(ofAnEarlierLeader(CHANGE, EXISTS)).isCompletedWithValue(EXISTS);

        CompletableFuture<Answer> drained = ofAnEarlierLeader(new Verb.Drain(SELF, "root test"), DONE);
        assertThat(drained).isNotDone();
        own.shows(11, BEFORE.nextStatus());
        assertThat(drained).isCompletedWithValue(DONE);
    }
}
