package org.systole.core.command.socket;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import jdk.net.UnixDomainPrincipal;
import org.systole.api.process.CommandRunner;
import org.systole.core.command.access.LinuxGroups;
import org.systole.core.request.Caller;

/** Who is at the other end of the socket: the user by the kernel's word, the groups as this machine knows them. */
final class Callers {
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
        Set<String> groups = LinuxGroups.of(user, runner);
        groups.add(peer.group().getName());
        groups.add(Caller.MEMBERS);
        return Caller.user(user, groups);
    }
}
