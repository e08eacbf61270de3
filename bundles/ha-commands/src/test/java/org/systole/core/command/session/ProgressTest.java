package org.systole.core.command.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.words.Parsed;

class ProgressTest {
    private final FakeTerminal terminal = new FakeTerminal();

    /** Its time passes only while a command pauses. */
    private static final class Host implements CommandHost {
        private long nanos;

        @Override
        public long nanoTime() {
            return nanos;
        }

        @Override
        public Instant machineTime() {
            return Instant.EPOCH.plusNanos(nanos);
        }

        @Override
        public void sleep(Duration time) {
            nanos += time.toNanos();
        }

        @Override
        public String bootId() {
            return "boot";
        }

        @Override
        public boolean isRunning(String process) {
            return false;
        }
    }

    /** Waits for three things: for 1, 20 and 1 seconds. */
    private void run(Map<String, List<String>> options) throws Refusal {
        Session.Surroundings surroundings = new Session.Surroundings(
                FakeCluster.of(FakeCluster.document("/commands/healthy.xml")),
                _ -> {},
                PlanForecast.withScheduler(Clock.systemUTC()),
                Clock.systemUTC(),
                new Host());
        Session session = new Session(surroundings, terminal, List.of("systole"), new Parsed(options, List.of()));
        Progress progress = new Progress(session);
        for (int second = 0; second < 22; second++) {
            progress.waitingFor(second == 0 ? "quick" : second < 21 ? "slow" : "last");
            session.pause(1000);
        }
    }

    @Test
    void aTerminalShowsEachStepAfterTheFirstSecondAndRepeatsASlowOne() throws Refusal {
        terminal.file(Terminal.SCREEN, "1");

        run(Map.of());

        assertThat(terminal.err().lines())
                .containsExactly("Waiting for: slow", "Waiting for: slow (after 16 s)", "Waiting for: last");
        assertThat(terminal.out()).isEmpty();
    }

    @Test
    void aLineThatCannotBePrintedDoesNotEndTheCommand() {
        terminal.file(Terminal.SCREEN, "1");
        terminal.breakErrorOutput();

        assertThatNoException().isThrownBy(() -> run(Map.of()));
    }

    @Test
    void aPipeGetsNothing() throws Refusal {
        terminal.file(Terminal.SCREEN, "");

        run(Map.of());

        assertThat(terminal.err() + terminal.out()).isEmpty();
    }

    @Test
    void quietSuppressesIt() throws Refusal {
        terminal.file(Terminal.SCREEN, "1");

        run(Map.of("quiet", List.of("")));

        assertThat(terminal.err() + terminal.out()).isEmpty();
    }
}
