package org.systole.agent.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.testkit.AgentCalls;
import org.systole.testkit.NeedsRoot;

/** A server whose disk fills up, or returns errors. The reserve of the ext4 disk is 5 MiB. */
@NeedsRoot(programs = {"mkfs.ext4", "mkfs.xfs", "mkfs.btrfs"})
class StorageGuardTest {
    @TempDir
    Path dir;

    private ServerDisk disk;
    private AgentCalls calls;

    private void start(String type) throws Exception {
        disk = new ServerDisk(dir, type);
        disk.server.makeStorage();
        Files.createFile(disk.server.meta().resolve("00001267/precreated")); // so that it stores files at once
        calls = disk.calls();
        assertThat(calls.start().reason()).isEmpty();
    }

    @AfterEach
    void unmount() throws Exception {
        disk.remove();
    }

    private void leaveKib(int kib) throws Exception {
        long free = Files.getFileStore(disk.fileData).getUsableSpace();
        disk.shell("fallocate -l " + (free - kib * 1024L) + " $(mktemp san/filler.XXXX)");
    }

    private boolean isPaused() {
        return disk.server.processes.stat(disk.server.onlyPid()).orElseThrow().state() == 'T';
    }

    private void awaitPause(int kib) throws Exception {
        leaveKib(kib);
        await().atMost(StandIn.LONG).until(this::isPaused);
    }

    @Test
    void theServerIsPausedWithoutAMonitorAndResumedWhenTheReserveIsReleased() throws Exception {
        start("ext4");
        long pid = disk.server.onlyPid();
        leaveKib(7000);
        assertThat(calls.monitor().reason()).contains("less than 5 percent", "above the reserve of 5 MiB");

        awaitPause(4500);

        Result paused = calls.monitor();
        assertThat(paused.status()).isEqualTo(Status.DEGRADED);
        assertThat(paused.reason()).startsWith("the server is paused").contains("pvfs2-reserve-mib=2");
        AgentCalls released = calls.withMeta("pvfs2_reserve_mib", "2");
        assertThat(released.monitor().reason()).startsWith("the reserve is lowered");
        assertThat(disk.server.ask("store a 00")).isEqualTo("OK");

        awaitPause(1500);
        disk.server.signal("CONT");
        await().atMost(StandIn.LONG).until(this::isPaused);
        disk.shell("rm san/filler.*; sync -f san");
        assertThat(calls.monitor().reason()).isEmpty();
        assertThat(disk.server.onlyPid()).isEqualTo(pid);
    }

    @Test
    void aPausedServerOutlastsItsAgentAndStopsAndStartsWithoutAFailure() throws Exception {
        start("ext4");
        awaitPause(4500);
        calls.monitor();
        disk.server.agent.deactivate();
        AgentCalls next = new AgentCalls(new Pvfs2Agent(), calls.parameters());

        assertThat(next.probe().reason()).startsWith("the server is paused");
        assertThat(next.stop().reason()).isEmpty();
        assertThat(next.start().status()).isEqualTo(Status.OK);

        await().atMost(StandIn.LONG).until(this::isPaused);
        assertThat(next.monitor().reason()).startsWith("the server is paused");
        disk.shell("rm san/filler.*; sync -f san");
        assertThat(next.monitor().reason()).isEmpty();
    }

    /** In maintenance mode, no monitor follows the probe. */
    @Test
    void aProbeAfterARestartOfSystoleIsEnoughForThePause() throws Exception {
        start("ext4");
        disk.server.agent.deactivate();
        AgentCalls next = new AgentCalls(new Pvfs2Agent(), calls.parameters());
        assertThat(next.probe().status()).isEqualTo(Status.OK);

        awaitPause(4500);

        assertThat(next.probe().reason()).startsWith("the server is paused");
    }

    @Test
    void aDiskThatFillsBeforeThePausePutsDataAtRisk() throws Exception {
        start("ext4");
        disk.server.agent.deactivate();
        leaveKib(100);
        AgentCalls next = new AgentCalls(new Pvfs2Agent(), calls.parameters());

        Result result = next.monitor();

        assertThat(result.status()).isEqualTo(Status.DEGRADED);
        assertThat(result.reason()).startsWith(Result.DATA_AT_RISK).contains("became full", "is paused");
    }

    /** The error has passed, and the server has acknowledged the write. */
    private void loseAWrite() throws Exception {
        assertThat(disk.server.ask("store a 0101")).isEqualTo("OK");
        disk.returnErrors(true);
        assertThat(disk.server.ask("store a 0202")).isEqualTo("OK");
        disk.returnErrors(false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs", "btrfs"})
    void anErrorBetweenTwoMonitorsIsReportedUntilTheServerHasStopped(String type) throws Exception {
        start(type);
        assertThat(calls.monitor().reason()).isEmpty();

        loseAWrite();

        Result failed = calls.monitor();
        assertThat(failed.status()).isEqualTo(Status.GENERIC_ERROR);
        assertThat(failed.reason()).startsWith(Result.DATA_AT_RISK).contains("/san ", "After an I/O error");
        Result stopped = calls.stop();
        assertThat(stopped.status()).isEqualTo(Status.OK);
        assertThat(stopped.reason()).isEqualTo(failed.reason());
        assertThat(calls.stop().reason()).isEmpty();
    }

    @Test
    void theStopReportsAnErrorOfWhichTheServerHasDied() throws Exception {
        start("ext4");
        loseAWrite();
        disk.server.close();

        assertThat(calls.stop().reason()).startsWith(Result.DATA_AT_RISK);
    }
}
