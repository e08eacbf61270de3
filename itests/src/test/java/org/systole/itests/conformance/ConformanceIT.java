package org.systole.itests.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.testbed.Programs;
import org.systole.testbed.story.Workspace;

/** A sample of benchmarks/conformance, with every kind of agent. */
@Tag("cluster")
class ConformanceIT {
    private static final List<String> SAMPLE = List.of(
            "start-and-stop",
            "reload-and-restart",
            "live-migration",
            "promotion-notifications",
            "alert-resource",
            "quorum-loss",
            "node-loss");

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void agentsReceiveTheSameCallsAsUnderPacemaker() throws IOException, InterruptedException {
        Path directory = Workspace.find().root().resolve("itests/target/conformance-sample");
        ConformanceRun run = ConformanceRun.of(directory, String.join("|", SAMPLE));
        assertThat(run.scenarios()).hasSameSizeAs(SAMPLE);

        run.record(new PacemakerProduct());
        run.record(new SystoleProduct());

        assertThat(ConformanceRun.unexplained(run.differences())).isEmpty();
        assertDetected(run, "live-migration", "migrate_target=node2", "migrate_target=node3");
        assertDetected(run, "reload-and-restart", " reload-agent node1", " start node1");
        assertDetected(run, "alert-resource", "CRM_alert_rc=7", "CRM_alert_rc=0");
        assertDetected(run, "node-loss", "nodename=node3", "nodename=node2");
    }

    /** Falsifies a copy of Systole's recording, to show that no accepted difference would hide such a fault. */
    private static void assertDetected(ConformanceRun run, String scenario, String right, String wrong)
            throws IOException {
        Path copy = Files.createDirectories(run.directory().resolve("falsified"));
        Programs.require(
                List.of("cp", "-r", run.directory() + "/pacemaker", run.directory() + "/systole", copy.toString()));
        try (Stream<Path> files = Files.list(copy.resolve("systole").resolve(scenario))) {
            for (Path file : files.toList()) {
                Files.writeString(file, Files.readString(file).replace(right, wrong));
            }
        }
        assertThat(ConformanceRun.unexplained(ConformanceRun.of(copy, scenario).differences()))
                .as(wrong)
                .isNotEmpty();
    }
}
