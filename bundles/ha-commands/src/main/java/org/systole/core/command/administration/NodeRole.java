package org.systole.core.command.administration;

import java.util.List;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange;
import org.systole.cib.change.NodesChange.Witness;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.NodeRemoval;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.NodeRanges;

/** {@code systole witness} and {@code systole worker}: nodes that only vote, and nodes that never do. */
public final class NodeRole {
    private NodeRole() {}

    public static ExitCode run(Session session) throws Refusal, UsageError {
        String name = session.words().operand(1, "the node");
        List<String> more = session.words().operands().stream().skip(2).toList();
        if (!more.isEmpty() && !more.equals(List.of("off"))) {
            throw new UsageError("unexpected argument '" + String.join(" ", more) + "'; use 'systole witness " + name
                    + "' to make the node a witness, or 'systole witness " + name + " off' to undo that");
        }
        NodeId node = NodeRemoval.certainlyOff(session, name);
        return session.submit(new Witness(node, more.isEmpty()));
    }

    public static ExitCode addWorkers(Session session) throws Refusal, UsageError {
        List<NodeId> nodes = expand(session.words().operand(2, "the list of nodes")).stream()
                .map(NodeId::new)
                .toList();
        boolean idle = session.words().has("new");
        List<String> awaited = session.snapshot().report().nodes().stream()
                .filter(node -> idle && node.unclean() && nodes.contains(new NodeId(node.name())))
                .map(node -> node.name())
                .toList();
        if (!awaited.isEmpty()) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed, because --new applies only to new names, and these may be running resources: "
                            + NodeRanges.fold(awaited) + ". If one is switched off, run: systole fence confirm NODE");
        }
        ExitCode code = session.submit(new NodesChange.AddWorkers(nodes, !idle));
        session.warn(NodesChange.AddWorkers.COPY_NOTE);
        return code;
    }

    public static ExitCode identify(Session session) throws Refusal, UsageError {
        NodeId node = session.node(session.words().operand(1, "the node"));
        return session.submit(new NodesChange.Identify(node, session.words().operand(2, "the machine")));
    }

    public static List<String> expand(String ranges) throws UsageError {
        try {
            return NodeRanges.expand(ranges);
        } catch (IllegalArgumentException e) {
            throw new UsageError(e.getMessage());
        }
    }
}
