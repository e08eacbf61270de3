package org.systole.agent.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;
import org.systole.testkit.AgentCalls;
import org.systole.testkit.NeedsRoot;

/** What the agent does so that a storage space survives a power cut. */
@NeedsRoot(programs = {"mkfs.ext4", "mkfs.xfs", "mkfs.btrfs"})
class Pvfs2AgentDurabilityTest {
    @TempDir
    Path dir;

    private ServerDisk disk;
    private StandIn server;

    private void mount(String type) throws Exception {
        disk = new ServerDisk(dir, type);
        server = disk.server;
    }

    @AfterEach
    void unmount() throws Exception {
        disk.remove();
    }

    private void makeExistingData() throws Exception {
        server.makeStorage();
        Files.createFile(disk.fileData.resolve("00000000/old"));
    }

    /** Whether a write has reached the disk when it returns: the kernel then has given the file its blocks. */
    private boolean isSynchronous(String name) throws Exception {
        Path file = Files.write(disk.fileData.resolve("00000000/" + name), new byte[300_000]);
        return !disk.shell("filefrag -v " + file).contains("delalloc");
    }

    private boolean isMountedSynchronously() throws Exception {
        return disk.shell("findmnt -no FS-OPTIONS san").matches("(?s).*\\bsync\\b.*");
    }

    private AgentCalls callsWhere(String program, int exit, boolean timedOut) {
        Machine local = Machine.local();
        CommandRunner commands = (command, limit) -> command.toString().startsWith(program)
                ? new Command.Completed(List.of(program), exit, "", "", timedOut, limit)
                : local.commands().run(command, limit);
        return new AgentCalls(
                new Pvfs2Agent(
                        new Machine(local.processes(), local.mounts(), commands, local.programs(), local.ticker())),
                disk.calls().parameters());
    }

    @ParameterizedTest
    @CsvSource({"ext4, false", "xfs, false", "btrfs, true"})
    void theFilesOfANewStorageSpaceAreSynchronous(String type, boolean needsMountOption) throws Exception {
        mount(type);

        assertThat(disk.calls().start().reason()).isEmpty();

        assertThat(isSynchronous("new")).isTrue();
        assertThat(isMountedSynchronously()).isEqualTo(needsMountOption);
        assertThat(disk.calls().monitor().reason()).isEmpty();
        assertThat(disk.fileData.resolve(".systole-probe")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"ext4, true", "xfs, chattr +S san/data/*/bstreams", "btrfs, chattr -R +S san/data"})
    void theMonitorMakesARunningServerSynchronous(String type, String earlierRemedy) throws Exception {
        mount(type);
        makeExistingData();
        disk.shell(earlierRemedy);
        AgentCalls accepting = disk.calls().withMeta("pvfs2_accept_cached_writes", "true");
        assertThat(accepting.start().reason()).isEmpty();
        assertThat(accepting.monitor().status()).isEqualTo(Status.OK);
        assertThat(disk.calls().probe().reason()).contains("not written synchronously");
        assertThat(isSynchronous("cached")).isFalse();
        long pid = server.onlyPid();

        assertThat(disk.calls().monitor().reason()).isEmpty();

        assertThat(isSynchronous("old")).isTrue();
        assertThat(isSynchronous("new")).isTrue();
        assertThat(server.onlyPid()).isEqualTo(pid);
    }

    @Test
    void existingFilesWithTheAttributeNeedNoMountOption() throws Exception {
        mount("ext4");
        makeExistingData();
        disk.shell("chattr -R +S " + disk.fileData);

        assertThat(disk.calls().start().reason()).isEmpty();

        assertThat(isMountedSynchronously()).isFalse();
    }

    @Test
    void reportsEveryWarningAtOnce() throws Exception {
        mount("ext4");
        makeExistingData();
        disk.shell("install -D /dev/null san/meta/keyval.db/data.mdb");
        AgentCalls calls = callsWhere("mount", 32, false);

        assertThat(calls.start().reason()).isEmpty();

        assertThat(calls.monitor().reason()).contains("LMDB", "mount it with the option sync");
    }

    @Test
    void aProgramWithLmdbCreatesNothingUnlessThatIsAccepted() throws Exception {
        mount("ext4");
        Path program = Files.copy(
                StandIn.PROGRAMS.resolve("pvfs2-server"),
                server.dir.resolve("pvfs2-server"),
                StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(program, "# mdb_env_open\n", StandardOpenOption.APPEND);
        AgentCalls calls = disk.calls().with("server_path", program.toString());

        assertThat(calls.validate().status()).as("the storage may exist").isEqualTo(Status.OK);
        assertThat(calls.withMeta("pvfs2_initialize", "true").validate().status())
                .isEqualTo(Status.INVALID_PARAMETER);
        assertThat(calls.start().reason()).contains("may not create", "pvfs2-accept-lmdb=true");
        assertThat(disk.shell("ls san")).isEqualTo("lost+found\n");

        assertThat(calls.withMeta("pvfs2_accept_lmdb", "true").start().reason()).isEmpty();
    }

    @Test
    void lmdbBehindAScriptIsRefusedAndLeavesNoStorage() throws Exception {
        mount("ext4");
        server.fault("lmdb", "1");

        assertThat(disk.calls().start().reason()).contains("may not create", "LMDB");

        assertThat(disk.shell("find san -type f")).isEmpty();
        server.fault("lmdb", "0");
        assertThat(disk.calls().start().reason()).isEmpty();
    }

    @Test
    void doesNotHideAStorageSpaceInASubdirectory() throws Exception {
        mount("ext4");
        server.makeStorage();
        disk.shell("mkdir san/san; mv san/data san/meta san/san");

        Result result = disk.calls().start();

        assertThat(result.reason()).contains("is not empty").endsWith("mount the disk at " + server.dir);
        assertThat(server.data()).doesNotExist();
    }

    @Test
    void lostFileDataFailsTheStart() throws Exception {
        mount("ext4");
        server.makeStorage();
        disk.shell("rm -r " + disk.fileData);

        assertThat(disk.calls().start().reason())
                .contains("file data of the storage space is lost", disk.fileData.toString());
        assertThat(server.pids()).isEmpty();
    }

    @Test
    void anAttributeThatCannotBeListedInTimeIsReported() throws Exception {
        mount("ext4");
        AgentCalls calls = callsWhere("lsattr", Command.Completed.KILLED, true);

        assertThat(calls.start().reason()).isEmpty();

        assertThat(calls.monitor().reason()).contains("cannot tell whether file data is written synchronously");
        assertThat(isSynchronous("new")).isTrue();
    }
}
