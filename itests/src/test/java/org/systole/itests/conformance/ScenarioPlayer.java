package org.systole.itests.conformance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.awaitility.core.ConditionTimeoutException;
import org.systole.testbed.BedException;
import org.systole.testbed.Programs;
import org.systole.testbed.story.StoryCluster;

/** Plays scenarios on one cluster, and resets the cluster between them. */
final class ScenarioPlayer {
    private static final Duration STEP_LIMIT = Duration.ofSeconds(Long.getLong("conformance.step.seconds", 60));
    private static final Duration POLL = Duration.ofMillis(100);

    /** An idle cluster may not have noticed an event yet, so it must stay without a new call for this long. */
    private static final Duration QUIET = Duration.ofMillis(400);

    private final LiveCluster cluster;
    private final SharedDirectory shared;

    ScenarioPlayer(LiveCluster cluster) {
        this.cluster = cluster;
        this.shared = cluster.shared();
    }

    /** Replaces the directory with the recording. False if a command failed; the file {@code error} says why. */
    boolean play(Scenario scenario, Path directory) throws IOException, InterruptedException {
        Recording recording = new Recording(shared.calls());
        try {
            reset(scenario.nodes());
            for (Scenario.Step step : scenario.steps()) {
                shared.mark("step");
                for (String command : step.commands()) {
                    execute(command);
                }
                // The comparison reports an expectation that is still unmet.
                StoryCluster.await(
                        STEP_LIMIT,
                        POLL,
                        () -> step.expectations().stream()
                                .allMatch(expectation ->
                                        expectation.holds(cluster.product().name(), lastStep(recording))));
                awaitIdle(recording);
            }
        } catch (BedException | ConditionTimeoutException e) {
            shared.write("calls/error", e.getMessage());
        }
        String journal = Files.readString(shared.calls().resolve("journal"));
        Programs.require(List.of("rm", "-rf", directory.toString()));
        Programs.require(List.of("cp", "-r", shared.calls().toString(), directory.toString()));
        // Monitors still run, so the copied journal may name files that were not copied.
        Files.writeString(directory.resolve("journal"), journal);
        Files.writeString(
                directory.resolve("cib.xml"),
                cluster.run("node1", "cibadmin -Q").output());
        return !Files.exists(directory.resolve("error"));
    }

    private void reset(List<String> nodes) throws IOException, InterruptedException {
        shared.delete("injected", ".*");
        shared.mark("step");
        Recording recording = new Recording(shared.calls());

        cluster.configure(new CibBuilder().xml());
        cluster.start(nodes);
        awaitIdle(recording);
        shared.delete("active", ".*");
        cluster.require("node1", cluster.product().cleanUpScript());
        for (String node : cluster.runningNodes()) {
            if (!nodes.contains(node)) {
                cluster.shutDown(node);
            }
        }
        awaitIdle(recording);
        shared.clear();
    }

    private void execute(String command) throws IOException, InterruptedException {
        String rest = command.substring(command.indexOf(' ') + 1);
        String[] words = command.split(" ", -1);
        switch (words[0]) {
            case "apply" -> cluster.configure(rest);
            case "run" -> cluster.require("node1", rest);
            case "active" -> shared.write("active/" + words[1] + "." + words[2], "0");
            case "inject" ->
                shared.write(
                        "injected/" + String.join(".", words[1], words[2], words[3]),
                        words[4] + " " + (words.length > 5 ? words[5] : "1"));
            case "fail" -> {
                // Pacemaker 3.0.0 can overlook a failure in the same second as the monitor's first success.
                letTimePass(1);
                shared.write("injected/" + words[1] + ".monitor." + words[2], words[3] + " always");
            }
            case "observe" -> {
                shared.mark("observe");
                // Only the passing of time can show that a monitor no longer runs.
                letTimePass(Long.parseLong(rest));
            }
            case "start" -> cluster.start(List.of(rest.split(" ", -1)));
            case "shutdown" -> cluster.shutDown(rest);
            case "power-off" -> cluster.powerOff(rest);
            case "isolate" -> cluster.bed().detachPort(rest);
            default -> throw new IllegalArgumentException("unknown command: " + command);
        }
    }

    private static void letTimePass(long seconds) throws InterruptedException {
        StoryCluster.await(Duration.ofSeconds(seconds), POLL, () -> false);
    }

    private void awaitIdle(Recording recording) throws InterruptedException {
        Instant deadline = Instant.now().plus(STEP_LIMIT);
        while (Instant.now().isBefore(deadline)) {
            List<Call> calls = lastStep(recording);
            if (!StoryCluster.await(QUIET, POLL, () -> !lastStep(recording).equals(calls))
                    && cluster.product().isIdle(cluster)
                    && lastStep(recording).equals(calls)
                    && calls.stream()
                            .noneMatch(call -> call.result().isEmpty()
                                    && cluster.runningNodes().contains(call.node()))) {
                return;
            }
        }
        throw new BedException("the cluster did not become idle within " + STEP_LIMIT.toSeconds() + " s");
    }

    private static List<Call> lastStep(Recording recording) {
        try {
            List<List<Call>> steps = recording.steps();
            return steps.get(steps.size() - 1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
