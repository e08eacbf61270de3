package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.View;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.transport.SuspicionRecorder;

class SuspectVerificationTest {
    private final Address first = UUID.randomUUID();
    private final Address second = UUID.randomUUID();
    private long now = Long.MAX_VALUE - 1;
    private final Set<Address> departed = new HashSet<>();
    private final VERIFY_SUSPECT2 verification = create();
    private final SuspicionRecorder recorder = new SuspicionRecorder(verification);

    private VERIFY_SUSPECT2 create() {
        SuspectVerification created = new SuspectVerification(() -> now);
        created.ignoreResponsesOf(departed::contains);
        return created.setTimeout(250);
    }

    private void suspectBoth() {
        verification.up(new Event(Event.SUSPECT, List.of(first, second)));
    }

    private List<Address> confirmedAfter(long millis) {
        now += TimeUnit.MILLISECONDS.toNanos(millis);
        verification.run();
        return recorder.confirmed();
    }

    @Test
    void confirmsOnceWhenTheFirstSuspicionTimesOut() {
        suspectBoth();
        assertThat(confirmedAfter(249)).isEmpty();
        suspectBoth();

        assertThat(confirmedAfter(1)).containsExactly(first, second);
        assertThat(confirmedAfter(1000)).containsExactly(first, second);
    }

    @Test
    void dropsAMemberThatResponds() {
        suspectBoth();
        verification.unsuspect(first);

        assertThat(confirmedAfter(250)).containsExactly(second);
    }

    @Test
    void confirmsADepartedMemberAlthoughItResponds() {
        departed.add(first);
        suspectBoth();
        verification.unsuspect(first);
        verification.unsuspect(second);

        assertThat(confirmedAfter(250)).containsExactly(first);
    }

    @Test
    void dropsAMemberThatLeavesTheView() {
        suspectBoth();
        verification.down(new Event(Event.VIEW_CHANGE, View.create(first, 2, first)));

        assertThat(confirmedAfter(250)).containsExactly(first);
    }

    @Test
    void usesTheProtocolIdOfEarlierReleases() {
        assertThat(verification.getId()).isEqualTo(new VERIFY_SUSPECT2().getId());
    }

    @Test
    void theStackConfirmsASuspicionAfterTheSystemClockIsSetBack(@TempDir Path directory)
            throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/faketime")), "needs faketime");
        Path offset = Files.writeString(directory.resolve("offset"), "+0\n");
        Path output = directory.resolve("output");
        ProcessBuilder child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        ClockStepChild.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        child.environment()
                .putAll(Map.of(
                        "LD_PRELOAD", "/usr/$LIB/faketime/libfaketimeMT.so.1",
                        "FAKETIME_TIMESTAMP_FILE", offset.toString(),
                        "FAKETIME_CACHE_DURATION", "1",
                        "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                        "NO_FAKE_STAT", "1",
                        "FAKETIME_FORCE_MONOTONIC_FIX", "0"));
        Process process = child.start();
        try {
            assertThat(process.waitFor(90, TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    private void suspectFirstOfTwo() {
        verification.down(new Event(Event.VIEW_CHANGE, View.create(first, 1, first, second)));
        verification.up(new Event(Event.SUSPECT, List.of(first)));
    }

    @Test
    void waitsUntilAnotherMemberRespondsAfterTheSuspicion() {
        verification.unsuspect(second);
        suspectFirstOfTwo();
        assertThat(confirmedAfter(250)).isEmpty();

        verification.unsuspect(second);
        assertThat(confirmedAfter(250)).containsExactly(first);
    }

    @Test
    void doesNotWaitForAMemberThatIsSuspectedToo() {
        suspectFirstOfTwo();
        assertThat(confirmedAfter(250)).isEmpty();

        suspectBoth();
        assertThat(confirmedAfter(250)).containsExactly(first, second);
    }

    @Test
    void givesUpAllMembersIfNoneResponds() {
        suspectFirstOfTwo();
        for (int retry = 0; retry < SuspectVerification.MAX_RETRIES; retry++) {
            assertThat(confirmedAfter(250)).isEmpty();
        }
        assertThat(confirmedAfter(250)).containsExactly(first, second);
    }

    @Test
    void aPauseOfThisNodeCountsAsOneRetry() {
        suspectFirstOfTwo();
        assertThat(confirmedAfter(60_000)).isEmpty();
        for (int missedTick = 0; missedTick < 240; missedTick++) {
            assertThat(confirmedAfter(0)).isEmpty();
        }
    }

    @Test
    void aSilentMemberHasAllOfDeadtimeToBeHeardAgain() {
        ((SuspectVerification) verification).waitAtLeast(member -> TimeUnit.MILLISECONDS.toNanos(500));
        suspectBoth();
        assertThat(confirmedAfter(525)).isEmpty();
        verification.up(new Event(Event.UNSUSPECT, first));
        assertThat(confirmedAfter(25)).containsExactly(second);
    }
}
