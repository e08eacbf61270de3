package org.systole.core.command.monitoring;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.systole.api.process.CommandRunner;
import org.systole.cib.Element;
import org.systole.cib.access.Access;
import org.systole.core.command.ExitCode;
import org.systole.core.command.access.LinuxGroups;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.model.Role;
import org.systole.core.request.Caller;
import org.systole.core.request.NotAllowed;

/** Evaluates the ACLs for a user's name, with the groups that the user has after a login. */
final class UserAccess {
    private static final Set<String> ADMINISTRATORS = Set.of("root", "hacluster");

    private UserAccess() {}

    /**
     * The permissions by case, such as "with the viewer role"; at least one. There are several if the name stands for
     * more than one account, or if only a login determines the role.
     */
    static Map<String, Access> of(Session session, Element cib, String user) throws Refusal {
        Map<String, Access> cases = new LinkedHashMap<>();
        if (Access.inForce(cib)) {
            callers(session, user).forEach((label, caller) -> {
                if (!caller.administrator()) {
                    cases.put(label, Access.of(cib, user, caller.groups()).orElseThrow());
                }
            });
        }
        if (cases.isEmpty()) {
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    "no ACL applies to " + user
                            + (Access.inForce(cib) ? ", who is an administrator" : ", or enable-acl is not true"));
        }
        return cases;
    }

    private static Map<String, Caller> callers(Session session, String user) {
        Map<String, Caller> callers = new LinkedHashMap<>();
        roles(session, user).forEach(role -> callers.put("with the " + role.word() + " role", Caller.of(user, role)));
        if (!user.contains(":")) {
            linuxAccount(user).ifPresent(caller -> callers.put("as a Linux account", caller));
        }
        return callers.isEmpty() ? Map.of("without groups", Caller.user(user, List.of())) : callers;
    }

    private static List<Role> roles(Session session, String user) {
        if (user.contains(":")) {
            return List.of(Role.values());
        }
        if (user.equals("admin")) {
            return List.of(Role.ADMINISTRATOR);
        }
        try {
            return session.cluster().users().user(user).stream()
                    .map(account -> account.role())
                    .toList();
        } catch (NotAllowed e) {
            session.warn("Warning: the role of a cluster user is left out, because only administrators may read it.");
            return List.of();
        }
    }

    private static Optional<Caller> linuxAccount(String user) {
        if (ADMINISTRATORS.contains(user)) {
            return Optional.of(Caller.administrator(user));
        }
        try {
            Set<String> groups = LinuxGroups.of(user, CommandRunner.local());
            return Optional.of(Caller.user(user, groups));
        } catch (IOException noSuchAccount) {
            return Optional.empty();
        }
    }
}
