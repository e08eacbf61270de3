package org.systole.core.command.administration;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.change.NodeMentions;
import org.systole.cib.change.NodesChange.Replace;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.NodeRemoval;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;

/** {@code systole replace OLD [NEW]}: a machine takes the place of one that is certainly down. */
public final class Replacement {
    private Replacement() {}

    public static ExitCode run(Session session) throws Refusal, UsageError {
        NodeId old = NodeRemoval.certainlyOff(session, session.words().operand(1, "the node to replace"));
        String name = session.words().operands().stream().skip(2).findFirst().orElse(old.value());
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}")) {
            throw new UsageError(
                    "'" + name + "' is not a valid host name; use the output of 'uname -n' on the new machine");
        }
        NodeId next = new NodeId(name);
        tell(session, old, next);
        session.data("token", "");
        if (!next.equals(old) && new ResourceTree(session.cib()).nodes().contains(name)) {
            return session.submit(new Replace(old, next, List.of(), false));
        }
        return Invitation.to(session, Optional.of(new Replace(old, next, List.of(), false)), next + ", ");
    }

    /** What follows the name, and what does not. */
    private static void tell(Session session, NodeId old, NodeId next) {
        if (session.isQuiet()) {
            return;
        }
        Element configuration = session.cib().childOrEmpty("configuration");
        if (!next.equals(old)) {
            List<String> following = NodeMentions.told(configuration, old.value(), next.value());
            if (!following.isEmpty()) {
                session.println("These references to " + old + " will change to " + next + ":");
                following.forEach(one -> session.println("  " + one));
            }
        }
        List<String> devices = NodeMentions.devices(configuration, old.value());
        if (!devices.isEmpty()) {
            session.println(
                    "These fence devices refer to " + old + " and are not changed: " + String.join(", ", devices)
                            + ". Verify that they control the correct machine: systole fencing check");
        }
    }
}
