package org.systole.core.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.api.process.OperationMark;

class SignsOfLifeTest {
    private static final ResourceId WEB = new ResourceId("web.1");

    private final ManualTimers time = new ManualTimers();
    private final OperationLedger ledger = OperationLedger.none();
    private final List<ResourceId> gone = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();
    private final AtomicLong spent = new AtomicLong();
    private final SignsOfLife signs =
            new SignsOfLife(ledger, new KernelEvents("/no/perl/here"), gone::add, time, time, spent::get);

    @AfterEach
    void end() {
        processes.forEach(Process::destroyForcibly);
    }

    private Process daemon(String mark) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("sleep", "600");
        builder.environment().putAll(Map.of(OperationMark.VARIABLE, mark));
        Process process = builder.start();
        processes.add(process);
        return process;
    }

    private void look() {
        time.advance(SignsOfLife.LOOK);
    }

    /** However long looks took meanwhile. */
    private void lookThoroughly() {
        time.advance(Duration.ofSeconds(30));
    }

    @Test
    void tellsOnceWhenSomethingHasGone() {
        AtomicBoolean there = new AtomicBoolean(true);
        signs.runs(WEB, Optional.of(there::get));
        look();
        assertThat(gone).isEmpty();

        there.set(false);
        look();
        look();

        assertThat(gone).containsExactly(WEB);
    }

    @Test
    void looksLessOftenWhereThatTakesLong() {
        AtomicLong looks = new AtomicLong();
        signs.runs(WEB, Optional.of(() -> {
            spent.addAndGet(Duration.ofMillis(10).toNanos());
            return looks.incrementAndGet() > 0;
        }));

        time.advance(Duration.ofSeconds(20));

        assertThat(looks).hasValueBetween(18, 21);
    }

    @Test
    void noticesASignThatDisappearsBetweenTheMonitorAndTheFirstCheck() {
        AtomicBoolean there = new AtomicBoolean(true);
        signs.runs(WEB, Optional.of(there::get));
        there.set(false);

        look();

        assertThat(gone).containsExactly(WEB);
    }

    @Test
    void aSignThatTheMonitorContradictsIsIgnoredUntilItAppears() {
        AtomicBoolean there = new AtomicBoolean();
        for (int monitor = 0; monitor < 3; monitor++) {
            signs.runs(WEB, Optional.of(there::get));
            lookThoroughly();
        }
        assertThat(gone).hasSize(1);

        there.set(true);
        look();
        signs.runs(WEB, Optional.of(there::get));
        there.set(false);
        look();

        assertThat(gone).hasSize(2);
    }

    @Test
    void aResourceWithoutSignsIsNotPolled() {
        signs.runs(WEB, Optional.empty());

        lookThoroughly();

        assertThat(time.planned()).isZero();
    }

    @Test
    void nothingIsToldOfWhatWasStopped() {
        AtomicBoolean there = new AtomicBoolean(true);
        signs.runs(WEB, Optional.of(there::get));
        look();

        signs.forget(WEB);
        there.set(false);
        lookThoroughly();

        assertThat(gone).isEmpty();
        assertThat(time.planned()).as("nobody looks where nothing runs").isZero();
    }

    @Test
    void whatComesAndGoesInALoopIsToldOnceASecond() {
        AtomicBoolean there = new AtomicBoolean();
        for (int i = 0; i < 50; i++) {
            there.set(true);
            signs.runs(WEB, Optional.of(there::get)); // each time the monitor found it
            look();
            there.set(false);
            look();
        }

        assertThat(gone).hasSizeBetween(5, 11);
    }

    @Test
    void anAgentThatFailsAtItIsNotAskedAgain() {
        signs.runs(WEB, Optional.of(() -> {
            throw new IllegalStateException("boom");
        }));

        lookThoroughly();

        assertThat(gone).isEmpty();
    }

    @Test
    void seesTheEndOfAProcessThatTheStartLeftRunning() throws Exception {
        String mark;
        try (OperationLedger.Line start = ledger.begin("start of web.1", WEB.value())) {
            mark = start.mark();
        }
        Process server = daemon(mark);
        daemon("of somebody else");
        signs.runs(WEB, Optional.empty());
        look();
        assertThat(gone).isEmpty();

        server.destroyForcibly().waitFor();
        lookThoroughly();

        assertThat(gone).containsExactly(WEB);
    }

    @Test
    void programsOfAnOperationUnderWayAreNoneThatWereLeft() throws Exception {
        try (OperationLedger.Line monitor = ledger.begin("monitor of web.1", WEB.value())) {
            Process program = daemon(monitor.mark());
            signs.runs(WEB, Optional.empty());
            look();
            program.destroyForcibly().waitFor();
            lookThoroughly();
        }

        assertThat(gone).isEmpty();
    }

    @Test
    void theEndOfAProcessIsHeardWhileNoTimePasses() throws Exception {
        Process server;
        try (OperationLedger.Line start = ledger.begin("start of web.1", WEB.value())) {
            server = daemon(start.mark());
        }
        try (SignsOfLife hearing =
                new SignsOfLife(ledger, new KernelEvents("/usr/bin/perl"), gone::add, time, time, spent::get)) {
            hearing.runs(WEB, Optional.empty());
            look();
            server.destroyForcibly();
            await().atMost(Duration.ofSeconds(60)).until(() -> {
                time.advance(Duration.ZERO);
                return gone.contains(WEB);
            });
        }
    }
}
