package org.systole.core.command.socket;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import jdk.net.UnixDomainPrincipal;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;
import org.systole.core.request.Caller;

/** Who is at the other end of the socket: the user by the kernel's word, the groups as this machine knows them. */
final class Callers {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final Set<String> administrators;
    private final CommandRunner runner;

    /** @param self the user that runs the node, who can do everything to it anyway */
    Callers(String self, CommandRunner runner) {
        this.administrators = new TreeSet<>(List.of("root", "hacluster", self));
        this.runner = runner;
    }

    /**
     * The caller. Whoever could connect is in the group that the socket belongs to, whatever the lists of groups say: a
     * service may have been given it for itself alone.
     *
     * @throws IOException if the groups cannot be told, as a role of one of them may forbid something
     */
    Caller of(UnixDomainPrincipal peer) throws IOException {
        String user = peer.user().getName();
        if (administrators.contains(user)) {
            return Caller.administrator(user);
        }
        Set<String> groups = groups(user);
        groups.add(peer.group().getName());
        groups.add(Caller.MEMBERS);
        return Caller.user(user, groups);
    }

    private Set<String> groups(String user) throws IOException {
        try {
            Command.Completed said = runner.run(Command.of("id", "-Gnz", "--", user), PATIENCE);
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
