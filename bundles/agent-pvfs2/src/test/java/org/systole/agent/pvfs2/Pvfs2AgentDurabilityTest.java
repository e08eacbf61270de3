package org.systole.agent.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;
import org.systole.testkit.AgentCalls;
import org.systole.testkit.NeedsRoot;

/** The agent with a storage space on ext4. */
@NeedsRoot
class Pvfs2AgentDurabilityTest {
    @TempDir
    Path dir;

    private StandIn server;
    private Path fileData;

    @BeforeEach
    void mountADisk() throws Exception {
        server = new StandIn(dir);
        fileData = server.data().resolve("00001267/bstreams");
        shell("mkdir san; truncate -s 32M disk; mkfs.ext4 -q disk; mount -o loop disk san");
    }

    @AfterEach
    void unmount() throws Exception {
        server.close();
        shell("umount -l san");
    }

    private String shell(String script) throws InterruptedException {
        Command.Completed completed = Command.of("bash", "-ec", "cd \"$0\"; " + script, server.dir.toString())
                .run(StandIn.LONG);
        assertThat(completed.ok()).as(completed.summary()).isTrue();
        return completed.out();
    }

    private AgentCalls calls() {
        return server.calls()
                .without("storage_mount")
                .with("create_storage", "yes")
                .withMeta("pvfs2_accept_cached_writes", "false");
    }

    private void startWithExistingData() throws Exception {
        server.makeStorage();
        Files.createFile(fileData.resolve("00000000/old"));
        assertThat(calls().start().reason()).isEmpty();
    }

    @Test
    void theFilesOfANewStorageSpaceAreSynchronous() throws Exception {
        assertThat(calls().start().reason()).isEmpty();

        Path file = Files.createFile(fileData.resolve("00000000/new"));

        assertThat(shell("lsattr " + file)).matches("\\S*S\\S* .*\n");
        assertThat(calls().monitor().status()).isEqualTo(Status.OK);
    }

    @Test
    void existingDataIsReportedUntilTheRemedyIsApplied() throws Exception {
        startWithExistingData();

        Result warned = calls().monitor();

        assertThat(warned.status()).isEqualTo(Status.DEGRADED);
        assertThat(calls().withMeta("pvfs2_accept_cached_writes", "true")
                        .monitor()
                        .status())
                .isEqualTo(Status.OK);
        shell("chattr +S " + fileData);
        assertThat(calls().monitor().status()).as("after an interrupted remedy").isEqualTo(Status.DEGRADED);
        shell(warned.reason().replaceFirst(".*on this node, run: ([^(]*).*", "$1"));
        assertThat(calls().monitor().status()).isEqualTo(Status.OK);
    }

    @Test
    void aSynchronousMountIsEnough() throws Exception {
        startWithExistingData();

        shell("mount -o remount,sync san");

        assertThat(calls().monitor().status()).isEqualTo(Status.OK);
    }

    @Test
    void reportsEveryWarningAtOnce() throws Exception {
        startWithExistingData();
        shell("install -D /dev/null san/meta/keyval.db/data.mdb");

        assertThat(calls().monitor().reason()).contains("LMDB", "chattr");
    }

    @Test
    void doesNotHideAStorageSpaceInASubdirectory() throws Exception {
        server.makeStorage();
        shell("mkdir san/san; mv san/data san/meta san/san");

        Result result = calls().start();

        assertThat(result.reason()).contains("is not empty").endsWith("mount the disk at " + server.dir);
        assertThat(server.data()).doesNotExist();
    }

    @Test
    void lostFileDataFailsTheStart() throws Exception {
        server.makeStorage();
        shell("rm -r " + fileData);

        assertThat(calls().start().reason()).contains("file data of the storage space is lost", fileData.toString());
        assertThat(server.pids()).isEmpty();
    }

    @Test
    void anAttributeThatCannotBeListedInTimeIsSetAndReported() throws Exception {
        Machine local = Machine.local();
        CommandRunner slow = (command, limit) -> command.toString().startsWith("lsattr")
                ? new Command.Completed(List.of("lsattr"), Command.Completed.KILLED, "", "", true, limit)
                : local.commands().run(command, limit);
        AgentCalls calls = new AgentCalls(
                        new Pvfs2Agent(
                                new Machine(local.processes(), local.mounts(), slow, local.programs(), local.ticker())),
                        calls().parameters())
                .withMeta("pvfs2_accept_cached_writes", "false");

        assertThat(calls.start().reason()).isEmpty();

        assertThat(calls.monitor().reason()).contains("cannot tell whether file data is written synchronously");
        assertThat(shell("lsattr -d " + fileData)).matches("\\S*S\\S* .*\n");
    }
}
