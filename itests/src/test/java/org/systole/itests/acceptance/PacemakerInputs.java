package org.systole.itests.acceptance;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.systole.itests.fixture.PacemakerStack;
import org.systole.testbed.Programs;
import org.systole.testbed.story.Workspace;

/** The scheduler inputs that Pacemaker saves during a scenario. The test bed keeps them with the nodes' logs. */
record PacemakerInputs(Combination combination) {
    static final String PRODUCT = "Pacemaker";

    /** The counts and the text that {@code systole migrate replay} prints. */
    record Replayed(int inputs, int intentional, int unexplained, int skipped, String text) {}

    /** Plays the scenario on Pacemaker, and replaces the inputs of an earlier run. */
    Outcome play() throws IOException {
        for (Path old : files()) {
            Files.delete(old);
        }
        return combination.run(PRODUCT, PacemakerStack::new);
    }

    /** A scenario with small disks leaves none, because they were on a temporary file system. */
    List<Path> files() throws IOException {
        if (!Files.isDirectory(directory())) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(directory())) {
            return all.filter(file -> file.getFileName().toString().matches("pe-.*\\.bz2"))
                    .toList();
        }
    }

    /** Runs the distribution's command, as a user would. */
    Replayed replay() {
        Path systole = Workspace.find().distribution().orElseThrow().resolve("bin/systole");
        Programs.Ended ended = Programs.run(
                Duration.ofMinutes(10),
                List.of(
                        systole.toString(),
                        "migrate",
                        "replay",
                        directory().toString(),
                        "--corosync-conf=" + directory().resolve("node1/etc/corosync/corosync.conf"),
                        "--output-as=json"),
                "");
        JsonObject result = JsonParser.parseString(ended.output()).getAsJsonObject();
        JsonObject replay = result.getAsJsonObject("data").getAsJsonObject("replay");
        if (replay == null) {
            throw new IllegalStateException("the replay of " + combination + " failed: " + ended.text());
        }
        JsonObject counts = replay.getAsJsonObject("counts");
        return new Replayed(
                counts.get("inputs").getAsInt(),
                counts.get("intentional").getAsInt(),
                counts.get("unexplained").getAsInt(),
                counts.get("skipped").getAsInt(),
                result.get("output").getAsString());
    }

    private Path directory() {
        return Workspace.find().logs(combination.bedName(PRODUCT));
    }
}
