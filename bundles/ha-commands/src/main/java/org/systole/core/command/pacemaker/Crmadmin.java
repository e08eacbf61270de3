package org.systole.core.command.pacemaker;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.PendingWork;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** {@code crmadmin}: who coordinates, and whether the cluster is at work, in the words other programs wait for. */
public final class Crmadmin implements Command {
    private static final List<String> QUESTIONS = List.of("dc_lookup", "status", "nodes", "pacemakerd");

    @Override
    public Syntax syntax() {
        return new Syntax(
                "crmadmin",
                "shows which node is the coordinator (DC), and whether it is busy",
                List.of("-D | -S NODE | -N | -P"),
                List.of(
                        Option.flag('D', "dc_lookup", "print the name of the coordinator"),
                        Option.value('S', "status", "NODE", "print the node's controller state"),
                        Option.perhaps('N', "nodes", "TYPE", "list the nodes; all of them are of type cluster"),
                        Option.flag('B', "bash-export", "with --nodes: print shell export statements"),
                        Option.flag('P', "pacemakerd", "print whether this node is running"),
                        Option.value('i', "ipc-name", "NAME", "ignored (for compatibility)"),
                        Option.value('t', "timeout", "SECONDS", "ignored; the node responds immediately"),
                        Option.flag('q', "quiet", "print values only"),
                        Common.VERBOSE),
                List.of("crmadmin -D", "crmadmin -S node1"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        List<String> asked = words.given(QUESTIONS);
        if (asked.size() != 1) {
            throw new UsageError("specify exactly one command: -D, -S NODE, -N or -P");
        }
        Snapshot now = session.snapshot();
        boolean quiet = words.has("quiet");
        switch (asked.get(0)) {
            case "dc_lookup" -> session.println((quiet ? "" : "Designated Controller is: ") + coordinator(now));
            case "status" -> {
                String node =
                        new ResourceTree(now.cib()).node(words.need("status")).attribute("uname", "");
                String state = state(session, now, node);
                session.println(quiet ? state : "Controller on " + node + " in state " + state + ": ok");
            }
            case "nodes" -> nodes(session, now);
            default ->
                session.println(
                        quiet
                                ? "running"
                                : "Status of pacemakerd: 'Pacemaker is running' (last updated "
                                        + session.show().time(session.clock().instant()) + ")");
        }
        return ExitCode.OK;
    }

    private static String coordinator(Snapshot now) throws Refusal {
        return leading(now)
                .orElseThrow(() -> new Refusal(ExitCode.NOT_CONNECTED, "The cluster currently has no coordinator."));
    }

    private static Optional<String> leading(Snapshot now) {
        return now.report().nodes().stream()
                .filter(NodeLine::coordinator)
                .map(NodeLine::name)
                .findFirst();
    }

    /** In the words of the field's controller: who coordinates is idle, or carries out a plan. */
    private static String state(Session session, Snapshot now, String node) throws Refusal {
        NodeLine line = now.report().nodes().stream()
                .filter(n -> n.name().equals(node))
                .findFirst()
                .orElseThrow();
        if (!line.online()) {
            throw new Refusal(ExitCode.TIMEOUT, node + " is " + line.state() + " and does not respond.");
        }
        if (!line.coordinator()) {
            return "S_NOT_DC";
        }
        // What fails again and again is never done with, and who waits for all the rest must not wait for it.
        Set<String> failed = now.report().instances().stream()
                .filter(Instance::failed)
                .map(i -> ResourceTree.primitiveId(i.id()))
                .collect(Collectors.toSet());
        return PendingWork.of(session).isEmptyExceptFor(failed) ? "S_IDLE" : "S_TRANSITION_ENGINE";
    }

    private static void nodes(Session session, Snapshot now) {
        boolean export = session.words().has("bash-export");
        boolean quiet = session.isQuiet();
        String type = session.words().value("nodes").orElse("");
        if (!type.isEmpty() && !List.of(type.split(",")).contains("cluster") && !type.equals("all")) {
            return;
        }
        now.report()
                .nodes()
                .forEach(n -> session.println(
                        export
                                ? "export " + n.name() + "=" + n.id()
                                : quiet ? n.name() : "cluster node: " + n.name() + " (" + n.id() + ")"));
    }
}
