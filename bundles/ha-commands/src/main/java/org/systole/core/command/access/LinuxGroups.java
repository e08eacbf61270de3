package org.systole.core.command.access;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;

/** Looks up the groups of a Linux account on this machine. */
public final class LinuxGroups {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private LinuxGroups() {}

    /**
     * Returns a modifiable set.
     *
     * @throws IOException if the account does not exist, or the lookup fails
     */
    public static Set<String> of(String user, CommandRunner runner) throws IOException {
        try {
            Command.Completed said = runner.run(Command.of("id", "-Gnz", "--", user), TIMEOUT);
            if (said.exit() == 0) {
                return new TreeSet<>(List.of(said.out().split("\0")));
            }
            throw new IOException(
                    "cannot determine the groups of " + user + ": " + said.err().strip());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the node is stopping", e);
        }
    }
}
