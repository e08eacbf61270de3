package org.systole.core.command.operation;

import java.util.List;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.request.Verb;

/** Takes a node that is down out of the cluster, with what names it in the configuration. */
public final class NodeRemoval {
    private NodeRemoval() {}

    /** Refuses while the configuration refers to the node, unless the references are to be cleaned or kept. */
    public static ExitCode run(Session session, String name, boolean clean, boolean keep) throws Refusal {
        NodeId node = certainlyOff(session, name);
        List<Element> naming = naming(session.cib(), node.value());

        if (!naming.isEmpty() && !clean && !keep) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed, because the configuration still refers to " + node + ": "
                            + naming.stream().map(NodeRemoval::told).collect(Collectors.joining(", "))
                            + ". Add --clean to remove these references, or --keep to keep them.");
        }
        of(session, node);
        if (clean) {
            for (Element one : naming) {
                session.delete(one.name(), one.id());
            }
        }
        return ExitCode.OK;
    }

    /** The node of this name, which is known to run nothing. */
    public static NodeId certainlyOff(Session session, String name) throws Refusal {
        NodeId uname = session.node(name);
        if (session.snapshot().present().contains(uname)) {
            throw new Refusal(ExitCode.UNSAFE, uname + " is still a member; drain it first: systole drain " + uname);
        }
        boolean mayRun = session.snapshot().report().nodes().stream()
                .anyMatch(n -> n.name().equals(uname.value()) && (n.online() || n.unclean()));
        if (mayRun) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    uname
                            + " is not confirmed down and may be running resources; wait until"
                            + " it is fenced, or power it off and run systole fence confirm " + uname);
        }
        return uname;
    }

    public static ExitCode of(Session session, NodeId node) throws Refusal {
        return session.submit(new Verb.RemoveNode(node, session.terminal().user(), session.program()));
    }

    /** Constraints and fencing levels that are for this node alone. */
    private static List<Element> naming(Element cib, String name) {
        return cib.childOrEmpty("configuration")
                .descendants()
                .filter(e -> e.name().equals("rsc_location")
                                && e.attribute("node", "").equalsIgnoreCase(name)
                        || e.name().equals("fencing-level")
                                && e.attribute("target", "").equalsIgnoreCase(name))
                .toList();
    }

    private static String told(Element one) {
        return one.name().equals("fencing-level")
                ? "fencing level " + one.id()
                : "constraint " + one.id() + " of " + one.attribute("rsc", "its resources");
    }
}
