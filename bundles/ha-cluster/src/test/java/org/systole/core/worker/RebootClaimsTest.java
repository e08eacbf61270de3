package org.systole.core.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.machine.BackupState;

class RebootClaimsTest {
    private static final NodeId VOTER = new NodeId("voter");
    private static final NodeId WORKER = new NodeId("worker");
    private static final Incarnation RECORDED = new Incarnation("uuid", "boot", 1);
    private static final Incarnation COPY = new Incarnation("uuid", "another-boot", 2);

    private long seconds;
    private RebootClaims claims = new RebootClaims(() -> TimeUnit.SECONDS.toNanos(seconds));
    private ClusterState state = ClusterState.empty();
    private long index;

    @BeforeEach
    void join() {
        Element cib = Element.of("cib").and(Element.of(BackupState.ELEMENT, "workers", WORKER.value()));
        commit(new Entry.Seed("cluster", cib, List.of(VOTER), 1, LogLevel.NEWEST));
        commit(new Entry.Barrier(1, VOTER, 1));
        commit(new Entry.Joined(1, WORKER, RECORDED, 1));
    }

    private void commit(Entry entry) {
        state = Applier.apply(state, new Position(1, ++index), entry).state();
    }

    private void heartbeat(Incarnation sender, Incarnation member) throws IOException {
        claims.requireNotDisproved(sender, state.node(WORKER), "10.0.0.9");
        claims.heard(sender, state.node(WORKER), Optional.of(member), Duration.ofSeconds(3));
    }

    @Test
    void aRefusedCopyIsAProblemUntilItFallsSilent() throws IOException {
        heartbeat(COPY, RECORDED);
        assertThat(claims.problems(state)).isEmpty();
        heartbeat(RECORDED, RECORDED);

        assertThatIOException().isThrownBy(() -> heartbeat(COPY, RECORDED));
        assertThat(claims.problems(state)).singleElement().satisfies(problem -> {
            assertThat(problem.code()).isEqualTo(ProblemCode.DUPLICATE_NAME);
            assertThat(problem.cause()).contains("10.0.0.9", "worker");
        });
        seconds = 30;
        assertThat(claims.problems(state)).isEmpty();
    }

    private boolean isFenceable() {
        claims.sightings(state, VOTER).forEach(this::commit);
        return DuplicateMachines.fencingObstacle(state, WORKER).isEmpty();
    }

    @Test
    void aWorkerIsNotFencedUntilItHasBeenHeardWithoutItsCopy() throws IOException {
        commit(new Entry.Joined(1, VOTER, new Incarnation("voter", "boot", 1), 1));
        heartbeat(COPY, RECORDED);
        heartbeat(RECORDED, RECORDED);
        assertThat(isFenceable()).isTrue();

        assertThatIOException().isThrownBy(() -> heartbeat(COPY, RECORDED));
        assertThat(isFenceable()).isFalse();

        seconds = 100; // a network failure hides both
        assertThat(isFenceable()).isFalse();
        heartbeat(RECORDED, RECORDED);
        assertThat(isFenceable()).isFalse();

        seconds = 130;
        heartbeat(RECORDED, RECORDED);
        assertThat(isFenceable()).isTrue();
    }

    /** If the copy has joined, the device switches off the refused machine, and the copy's resources start twice. */
    @Test
    void aConfirmationIsAdvisedOnlyAfterTheJoinedMachineIsOff() throws IOException {
        heartbeat(COPY, RECORDED);
        heartbeat(RECORDED, RECORDED);
        String[] steps = {
            "If it is the real worker", "first switch off the other machine", "systole fence confirm worker"
        };

        assertThatIOException()
                .isThrownBy(() -> heartbeat(COPY, RECORDED))
                .satisfies(refusal -> assertThat(refusal.getMessage()).containsSubsequence(steps));
        assertThat(claims.problems(state).get(0).remedy()).containsSubsequence(steps);
    }

    @Test
    void aCopyIsRefusedIfOnlyOtherVotersHearTheWorker() throws IOException {
        for (seconds = 0; seconds <= 47; seconds++) {
            heartbeat(COPY, RECORDED);
        }

        assertThatIOException().isThrownBy(() -> heartbeat(COPY, RECORDED));
    }

    @Test
    void aPauseOfThisVoterDoesNotDisproveAReboot() throws IOException {
        heartbeat(COPY, RECORDED);
        seconds = 60;
        heartbeat(COPY, RECORDED);
        heartbeat(COPY, COPY);

        assertThat(claims.problems(state)).isEmpty();
    }

    @Test
    void theLeaseOfAVoterThatReturnsFromAPauseDoesNotDisproveAReboot() throws IOException {
        heartbeat(COPY, RECORDED);
        for (seconds = 1; seconds < 60; seconds++) {
            heartbeat(COPY, COPY);
        }
        heartbeat(COPY, RECORDED);
        heartbeat(COPY, RECORDED);

        assertThat(claims.problems(state)).isEmpty();
    }

    @Test
    void aCopyDoesNotReplaceTheFencedWorkerButItsRebootDoes() throws IOException {
        heartbeat(COPY, RECORDED);
        heartbeat(RECORDED, RECORDED);
        commit(new Entry.Lost(1, WORKER, Optional.of(RECORDED), "is absent", 2));
        commit(new Entry.ConfirmDown(WORKER, "root", 2));
        assertThat(state.node(WORKER).isDownAndIdle()).isTrue();

        assertThatIOException().isThrownBy(() -> heartbeat(COPY, COPY));
        Incarnation rebooted = new Incarnation("uuid", "third-boot", 2);
        heartbeat(rebooted, rebooted);
    }

    @Test
    void aVoterThatRestartsWhileTheWorkerIsCutOffRefusesTheCopyButNotAReboot() throws IOException {
        heartbeat(COPY, RECORDED);
        heartbeat(RECORDED, RECORDED);
        claims.missingEntries(state).forEach(this::commit);
        assertThat(claims.missingEntries(state)).isEmpty();
        commit(new Entry.Lost(1, WORKER, Optional.of(RECORDED), "is absent", 2));

        claims = new RebootClaims(() -> 0);

        assertThatIOException().isThrownBy(() -> heartbeat(COPY, COPY));
        Incarnation rebooted = new Incarnation("uuid", "third-boot", 2);
        heartbeat(rebooted, rebooted);
    }

    @Test
    void aWorkerThatCountsAsDownStillDisprovesACopy() throws IOException {
        commit(new Entry.Lost(1, WORKER, Optional.of(RECORDED), "is absent", 2));
        commit(new Entry.ConfirmDown(WORKER, "root", 2));
        heartbeat(COPY, COPY);
        heartbeat(RECORDED, COPY);

        assertThatIOException().isThrownBy(() -> heartbeat(COPY, COPY));
        assertThat(claims.problems(state)).extracting(Problem::code).containsExactly(ProblemCode.DUPLICATE_NAME);
    }

    @Test
    void aRebootThatWaitsForQuorumIsNotDisproved() throws IOException {
        heartbeat(COPY, RECORDED);
        for (seconds = 5; seconds < 200; seconds += 5) {
            heartbeat(COPY, COPY);
        }

        assertThat(claims.problems(state)).isEmpty();
    }
}
