package org.systole.agent.pvfs2;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.linux.KernelFile;
import org.systole.api.linux.ProcessId;
import org.systole.api.process.Command;

/**
 * Suspends a server with SIGSTOP, so that it acknowledges nothing while its clients wait. A file next to the pid file
 * tells that from a server that hangs, also after a restart of the agent.
 */
record ServerPause(Machine machine, Settings settings, ProcessId server) {
    private static final Logger LOG = LoggerFactory.getLogger(ServerPause.class);
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private static Path marker(Settings settings) {
        return Path.of(settings.pidFile() + ".paused");
    }

    private String owner() {
        return server.pid() + " " + server.startTicks();
    }

    boolean isRecorded() {
        return KernelFile.text(marker(settings)).filter(owner()::equals).isPresent();
    }

    /** A suspended server may still be waiting for its disk, but it neither runs nor sleeps. */
    boolean wasEndedByOthers() {
        return machine.processes()
                .stat(server.pid())
                .filter(stat -> stat.state() == 'R' || stat.state() == 'S')
                .isPresent();
    }

    /** Returns whether the signal was sent. */
    boolean begin() throws InterruptedException {
        if (!signal("STOP")) {
            return false;
        }
        try {
            Files.writeString(marker(settings), owner());
        } catch (IOException e) {
            LOG.debug("Cannot write {}", marker(settings), e); // the next agent restarts the server, and pauses it
        }
        return true;
    }

    /** Returns whether the signal was sent. */
    boolean end() throws InterruptedException {
        if (!signal("CONT")) {
            return false;
        }
        forget(settings);
        return true;
    }

    static void forget(Settings settings) {
        try {
            Files.deleteIfExists(marker(settings));
        } catch (IOException e) {
            LOG.debug("Cannot remove {}", marker(settings), e);
        }
    }

    private boolean signal(String name) throws InterruptedException {
        Command kill = Command.of("sh", "-c", "kill -s " + name + " " + server.pid());
        return machine.processes().lives(server)
                && machine.commands().run(kill.withNodePriority(), LIMIT).ok();
    }
}
