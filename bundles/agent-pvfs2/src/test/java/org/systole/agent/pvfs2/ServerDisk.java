package org.systole.agent.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.systole.api.process.Command;
import org.systole.testkit.AgentCalls;

/** A stand-in server with a loop disk of its own, which is mounted on {@code san}. */
final class ServerDisk {
    final StandIn server;
    final Path fileData;

    ServerDisk(Path dir, String type) throws IOException, InterruptedException {
        server = new StandIn(dir);
        fileData = server.data().resolve("00001267/bstreams");
        shell("mkdir san; truncate -s " + (type.equals("ext4") ? "64M" : "320M") + " disk; mkfs." + type
                + " -q disk; mount -o loop disk san");
        server.fault("term_seconds", "0");
    }

    String shell(String script) throws InterruptedException {
        Command.Completed completed = Command.of("bash", "-ec", "cd \"$0\"; " + script, server.dir.toString())
                .run(StandIn.LONG);
        assertThat(completed.ok()).as(completed.summary()).isTrue();
        return completed.out();
    }

    /** With the defaults of the agent. */
    AgentCalls calls() {
        return server.calls()
                .without("storage_mount")
                .with("create_storage", "yes")
                .withMeta("pvfs2_accept_cached_writes", "")
                .withMeta("pvfs2_reserve_mib", "");
    }

    void returnErrors(boolean on) throws InterruptedException {
        shell(StandIn.PROGRAMS.resolve("disk-errors") + " $(findmnt -no SOURCE san) " + (on ? "on" : "off"));
    }

    void remove() throws InterruptedException {
        server.close();
        shell("umount -l san");
    }
}
