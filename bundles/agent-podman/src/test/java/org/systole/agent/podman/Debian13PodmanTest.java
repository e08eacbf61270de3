package org.systole.agent.podman;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.process.Command;
import org.systole.testkit.NeedsRoot;
import org.systole.testkit.PrivatePodman;

/** The same tests with podman 5 and the script of Debian 13. */
@NeedsRoot(programs = {"/bin/busybox", "/usr/sbin/debootstrap"})
@Tag("slow")
class Debian13PodmanTest extends PodmanAgentTest {
    private static Path root;

    @BeforeAll
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    static void buildRoot() throws InterruptedException {
        Command.Completed built =
                Command.of("../../.ci/build-debian-13", "--podman").run(Duration.ofMinutes(20));
        assertThat(built.ok()).as(built.summary()).isTrue();
        root = Path.of(built.out().strip());
    }

    @Override
    Path root() {
        return root;
    }

    /** After the script's stop, the cluster would start a second container on another node. */
    @Test
    void stopsTheContainerThatTheScriptWronglyReportsAsStopped() throws Exception {
        assertThat(script("start", PrivatePodman.BARE_IMAGE)).isOne();
        assertThat(script("stop", PrivatePodman.BARE_IMAGE)).isZero();
        assertThat(runs()).isTrue();

        assertThat(calls().probe().status()).isEqualTo(Status.OK);
        assertThat(calls().stop().status()).isEqualTo(Status.OK);
        assertThat(runs()).isFalse();
    }
}
