package org.systole.core.command.administration;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.systole.cib.change.NodesChange.Replace;
import org.systole.core.command.ExitCode;
import org.systole.core.command.Invitations;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;

/** {@code systole invite}: lets one machine join at this node. */
public final class Invitation {
    private static final Duration VALID = Duration.ofHours(1);

    private Invitation() {}

    public static ExitCode run(Session session) throws Refusal {
        return to(session, Optional.empty(), "");
    }

    /** {@code systole worker key}. Like a backup, the key does not leave the machine through JMX or the console. */
    public static ExitCode workerKey(Session session) throws Refusal {
        session.cluster().users(); // only for administrators
        if (!session.terminal().way().equals("socket")) {
            throw new Refusal(ExitCode.ERROR, "Run systole worker key in a shell on a voter.");
        }
        try {
            List<String> lines = session.cluster().invitations().workerKey();
            session.record("done: the workers' key was printed");
            session.data("authkeys", lines);
            lines.forEach(session::println);
            return ExitCode.OK;
        } catch (Invitations.Refused e) {
            throw new Refusal(ExitCode.ERROR, e.getMessage());
        }
    }

    /** @param who the machine that is meant, if it is a certain one, with a comma behind */
    static ExitCode to(Session session, Optional<Replace> place, String who) throws Refusal {
        session.effect()
                .announce(List.of("invite " + place.map(Replace::sentence).orElse("a machine")));
        if (session.isDryRun()) {
            session.cluster().users(); // like an invitation, this is only for administrators
            session.data("token", "");
            session.data("changed", true);
            session.println("Dry run, nothing was changed. A token for one machine would be issued.");
            return ExitCode.OK;
        }
        String token;
        try {
            token = session.cluster().invitations().invite(VALID, place);
        } catch (Invitations.Refused e) {
            session.record("refused: " + e.getMessage());
            throw new Refusal(ExitCode.ERROR, e.getMessage());
        }
        session.record("done: one machine may join"
                + place.map(p -> " as " + p.next() + " in place of " + p.old()).orElse(""));
        session.data("token", token);
        session.data("changed", true);
        if (session.isQuiet()) {
            session.println(token);
            return ExitCode.OK;
        }
        session.println("On the new machine, " + who + "as root, within " + VALID.toMinutes() + " minutes:");
        session.println("  systole join -");
        session.println("Then enter this token:");
        session.println("  " + token);
        session.println(
                "The token is valid for one machine, once, and gives access to the cluster's keys. Keep it secret.");
        return ExitCode.OK;
    }
}
