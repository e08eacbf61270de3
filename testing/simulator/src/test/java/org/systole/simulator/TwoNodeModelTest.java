package org.systole.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the model of the two-node protocol with Spin. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("extended")
class TwoNodeModelTest {
    private static final String CONFIRMATIONS = "CONFIRMATIONS ENTRIES=4 BOOTS=4";

    @TempDir
    private Path directory;

    private String run(String... command) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            int exit = process.waitFor();
            String text = Files.readString(output);
            assertThat(exit).as(text).isZero();
            return text;
        } finally {
            process.destroyForcibly();
        }
    }

    private void copyModel() throws IOException {
        assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/spin")) && Files.isExecutable(Path.of("/usr/bin/gcc")),
                "needs spin and gcc");
        try (InputStream model = getClass().getResourceAsStream("/two-nodes.pml")) {
            Files.copy(model, directory.resolve("model.pml"));
        }
    }

    private String verifyLiveness(String definition, String optimization) throws IOException, InterruptedException {
        copyModel();
        run("spin", "-DLIVENESS", "-D" + definition, "-a", "model.pml");
        run("gcc", optimization, "-DNOREDUCE", "-DMEMLIM=4000", "-o", "pan", "pan.c");
        return run(directory.resolve("pan").toString(), "-a", "-n");
    }

    private String verify(String definition, String optimization) throws IOException, InterruptedException {
        copyModel();
        run(("spin -D" + definition.replace(" ", " -D") + " -a model.pml").split(" ", -1));
        run("gcc", optimization, "-DSAFETY", "-DNOREDUCE", "-DMEMLIM=4000", "-o", "pan", "pan.c");
        return run(directory.resolve("pan").toString(), "-n");
    }

    private void assertSafe(int boots) throws IOException, InterruptedException {
        assertThat(verify("BOOTS=" + boots, "-O1")).contains("errors: 0").doesNotContain("not completed", "too small");
    }

    @Test
    void neverTwoActiveSidesAndNoAcknowledgedChangeIsLost() throws Exception {
        assertSafe(1);
    }

    @Test
    @Tag("slow")
    void alsoWhenBothNodesReboot() throws Exception {
        assertSafe(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FABRIC_FENCING",
                "REMOVAL_WITHOUT_RELEASE",
                "STALE_CONFIRMATION",
                "TAKEOVER_AFTER_BOOT",
                "TAKEOVER_AFTER_JOINING",
                "TAKEOVER_AFTER_RELEASE",
                "TAKEOVER_WITHOUT_VOTE"
            })
    void aPlantedErrorHasACounterexample(String error) throws Exception {
        assertThat(verify(error, "-O0"))
                .contains("assertion violated", "errors: 1")
                .doesNotContain("array index");
    }

    @Test
    void afterConfirmationsOneLogRemainsAndAServingNodeKeepsItsLog() throws Exception {
        assertThat(verify(CONFIRMATIONS, "-O1")).contains("errors: 0").doesNotContain("not completed", "too small");
    }

    @ParameterizedTest
    @ValueSource(strings = {"EVERY_CLAIM_WINS", "FORK_AFTER_OWN_CLAIM", "FORK_WITHOUT_TERM"})
    void aPlantedErrorAfterConfirmationsHasACounterexample(String error) throws Exception {
        assertThat(verify(CONFIRMATIONS + " " + error, "-O0"))
                .contains("assertion violated", "errors: 1")
                .doesNotContain("array index");
    }

    @Test
    void theSurvivorOfAWorkingPairContinues() throws Exception {
        assertThat(verifyLiveness("BOOTS=1", "-O1"))
                .contains("survivorContinues", "errors: 0")
                .doesNotContain("not completed", "too small");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PAUSE_ENDS_TAKEOVER", "WATCHDOG_WITHOUT_QUORUM"})
    void aPlantedOutageHasACounterexample(String error) throws Exception {
        assertThat(verifyLiveness(error, "-O0")).contains("acceptance cycle (at depth", "errors: 1");
    }
}
