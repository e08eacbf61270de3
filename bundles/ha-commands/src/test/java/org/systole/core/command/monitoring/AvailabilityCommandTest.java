package org.systole.core.command.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.cib.report.Show;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.LazyStatus;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.OutageRecord.Cause;
import org.systole.core.state.OutageRecord.Outcome;
import org.systole.core.state.OutageRecord.Phase;
import org.systole.core.state.ServiceOutages;
import org.systole.core.state.ServiceOutages.Dropped;
import org.systole.core.status.StatusModel;

public class AvailabilityCommandTest {
    private static final long NOW = FakeCluster.NOW.toEpochMilli();
    private static final long HOUR = 3_600_000;

    private final FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));
    private final FakeTerminal terminal = new FakeTerminal();

    private static OutageRecord outage(String service, Cause cause, long ago, long millis) {
        long began = NOW - ago;
        return new OutageRecord(
                service,
                cause,
                false,
                "node2",
                millis == 0 ? "" : "node1",
                cause == Cause.MOVE ? "" : "node2 is no longer in view",
                began,
                new TreeMap<>(cause == Cause.MOVE ? Map.of() : Map.of(Phase.DETECTED, began + 3000)),
                millis == 0 ? Outcome.OPEN : Outcome.RECOVERED,
                millis == 0 ? 0 : began + millis);
    }

    private void record() {
        OutageHistory history = OutageHistory.from(List.of(
                new ServiceOutages(
                        "server0",
                        NOW - 10 * HOUR,
                        Dropped.NONE,
                        List.of(
                                outage("server0", Cause.NODE_LOST, 5 * HOUR, 7200),
                                outage("server0", Cause.MOVE, HOUR, 900)),
                        Optional.empty()),
                new ServiceOutages(
                        "server1",
                        NOW - 10 * HOUR,
                        Dropped.NONE,
                        List.of(),
                        Optional.of(new ServiceOutages.Current(
                                outage("server1", Cause.NODE_LOST, HOUR, 0), ServiceOutages.Status.CONFIRMED)))));
        cluster.with(withOutages(cluster.snapshot(), history));
    }

    public static Snapshot withOutages(Snapshot was, OutageHistory history) {
        StatusModel.Input input = new StatusModel.Input(
                was.cib(),
                was.evaluationTime(),
                was.votes(),
                was.problems(),
                was.agents(),
                Optional.empty(),
                history,
                List.of());
        return new Snapshot(
                was.self(),
                was.cib(),
                was.leadership(),
                was.quorate(),
                was.present(),
                was.plan(),
                was.plugins(),
                was.keepsResources(),
                new LazyStatus(input, was.fencing()));
    }

    private ExitCode run(String... line) {
        terminal.clear();
        return Typed.on(cluster, terminal, line);
    }

    @Test
    void reportsPlannedOutagesApartAndAnOpenOneUntilNow() {
        record();

        assertThat(run("systole", "availability")).isEqualTo(ExitCode.OK);

        assertThat(terminal.out()).isEqualTo("""
                        SERVICE  STATE    AVAILABLE  OUTAGES  DOWN       LONGEST    PLANNED  DOWN    LONGEST  SINCE
                        server0  running  99.980%    1        7.2 s      7.2 s      1        0.90 s  0.90 s   Mon Nov 23 02:00:00 2026
                        server1  down     90.000%    1        1 h 0 min  1 h 0 min  0        -       -        Mon Nov 23 02:00:00 2026
                        """);
    }

    @Test
    void theTimeWithoutQuorumIsNotCounted() {
        cluster.withoutQuorum();
        record();

        assertThat(run("systole", "availability", "server0", "--since", "2h", "--output-as=json"))
                .isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).contains("\"wanted_ms\":5400000,", "\"known_until_ms\":" + (NOW - HOUR / 2));
        assertThat(terminal.err()).contains("no quorum", "11:30:00");

        run("systole", "availability", "server0", "--since", "10min", "--output-as=json");
        assertThat(terminal.out()).contains("\"wanted_ms\":0,").doesNotContain("\"availability\"");
    }

    @Test
    void aPlannedStopIsAMoveOnlyOnceTheServiceRunsElsewhere() {
        OutageRecord open = outage("server0", Cause.MOVE, HOUR, 0);

        assertThat(open.causeLabel()).isEqualTo("stop");
        assertThat(OutageText.lines(open, new Show(Set.of(), FakeCluster.NOW, ZoneOffset.UTC)))
                .first()
                .asString()
                .contains("planned: stop on node");
        assertThat(outage("server0", Cause.MOVE, HOUR, 900).causeLabel()).isEqualTo("move");
    }

    @Test
    void limitsThePeriodByAnAgeOrATime() {
        record();

        for (String since : List.of("2h", "120min", "10:00", "2026-11-23 10:00")) {
            assertThat(run("systole", "availability", "--since", since, "--output-as=json"))
                    .isEqualTo(ExitCode.OK);
            assertThat(terminal.out())
                    .contains(
                            "\"wanted_ms\":7200000,\"availability\":1.0,",
                            "\"availability\":0.5,",
                            "\"cause\":\"move\"")
                    .doesNotContain("\"duration_ms\":7200,");
        }
    }

    @Test
    void listsThePhasesForAServiceAndInTheHistory() {
        record();
        String phases = """
                Mon Nov 23 07:00:00 2026  server0 was down for 7.2 s, unplanned: node2 is no longer in view
                        +3.0 s  detected
                        +7.2 s  running on node1
                """;

        run("systole", "availability", "server0_fs");
        assertThat(terminal.out()).contains(phases).doesNotContain("server1");

        run("systole", "history");
        assertThat(terminal.out()).contains(phases, "server1 has been down for 1 h 0 min");
    }

    @Test
    void explainsWhyThereIsNoReport() {
        assertThat(run("systole", "availability")).isEqualTo(ExitCode.NOT_YET);
        record();

        assertThat(run("systole", "availability", "server2")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(terminal.err()).contains("has not run yet");
        assertThat(run("systole", "availability", "sever0")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(run("systole", "availability", "--since", "2030-1-1")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.err()).contains("is in the future");
        assertThat(run("systole", "availability", "--since", "yesterday")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.err()).contains("or an age such as 12h or 30d");
    }

    @Test
    void anyTextIsAPeriodOrAUsageError() {
        record();
        Random random = new Random(1);
        List<String> parts = List.of("0", "9", "999999", "2026", "-", ":", " ", "d", "w", "min", "T", "é");
        for (int i = 0; i < 200; i++) {
            StringBuilder since = new StringBuilder();
            random.ints(1 + random.nextInt(5), 0, parts.size()).forEach(part -> since.append(parts.get(part)));

            assertThat(run("systole", "availability", "--since=" + since))
                    .as("--since=%s", since)
                    .isIn(ExitCode.OK, ExitCode.USAGE);
        }
    }
}
