package org.systole.core.command.pacemaker;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.NodeRemoval;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** {@code crm_node}: what this node knows of the membership. */
public final class CrmNode implements Command {
    private static final List<String> QUESTIONS =
            List.of("cluster-id", "list", "name", "partition", "quorum", "name-for-id", "remove");

    @Override
    public Syntax syntax() {
        return new Syntax(
                "crm_node",
                "shows the cluster membership as this node sees it",
                List.of("-l | -n | -i | -p | -q", "-N ID", "-R NODE --force"),
                List.of(
                        Option.flag('l', "list", "list the nodes with id, name and state"),
                        Option.flag('n', "name", "print this node's name"),
                        Option.flag('i', "cluster-id", "print this node's id"),
                        Option.flag('p', "partition", "print the nodes in this node's partition"),
                        Option.flag('q', "quorum", "print 1 with quorum, 0 without"),
                        Option.value('N', "name-for-id", "ID", "print the name of the node with this id"),
                        Option.value('R', "remove", "NODE", "remove a node that is down from the cluster"),
                        Common.FORCE,
                        Common.LONG_TIMEOUT,
                        Common.REASON,
                        Common.DRY_RUN,
                        Option.ignored('C', "corosync", ""),
                        Common.VERBOSE,
                        Common.QUIET),
                List.of("crm_node -q", "crm_node -l"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        Optional<String> asked = words.lastOf(QUESTIONS);
        if (asked.isEmpty() || (words.has("remove") && words.given(QUESTIONS).size() > 1)) {
            throw new UsageError("specify exactly one command: -l, -n, -i, -p, -q, -N ID or -R NODE");
        }
        Snapshot snapshot = session.snapshot();
        switch (asked.get()) {
            case "list" -> snapshot.report().nodes().forEach(n -> session.println(line(n)));
            case "name" -> session.println(snapshot.self().value());
            case "cluster-id" ->
                session.println(new ResourceTree(snapshot.cib())
                        .node(snapshot.self().value())
                        .id());
            case "partition" ->
                session.println(snapshot.presentWithoutWorkers().stream()
                        .map(NodeId::value)
                        .collect(Collectors.joining(" ")));
            case "quorum" -> session.println(snapshot.quorate() ? "1" : "0");
            case "remove" -> {
                NodeId node = NodeRemoval.certainlyOff(session, words.need("remove"));
                if (!words.has("force")) {
                    throw new UsageError(
                            "removing " + node + " deletes all cluster state about it; add --force to proceed");
                }
                return NodeRemoval.of(session, node);
            }
            default ->
                session.println(new ResourceTree(snapshot.cib())
                        .node(words.need("name-for-id"))
                        .attribute("uname", ""));
        }
        return ExitCode.OK;
    }

    private static String line(NodeLine node) {
        String state = node.online() ? "member" : node.pending() ? "pending" : "lost";
        return node.id() + " " + node.name() + " " + state;
    }
}
