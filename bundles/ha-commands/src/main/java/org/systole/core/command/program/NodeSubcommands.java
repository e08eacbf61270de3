package org.systole.core.command.program;

import java.util.Comparator;
import java.util.List;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.core.command.ExitCode;
import org.systole.core.command.Steps;
import org.systole.core.command.session.Product;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.controller.forecast.Scenario;
import org.systole.core.request.Verb;

/** The small subcommands of {@code systole} that concern a node. */
final class NodeSubcommands {
    private NodeSubcommands() {}

    static ExitCode drain(Session session) throws Refusal, UsageError {
        if (session.words().has("all")) {
            return drainAll(session);
        }
        String name = session.words().operand(1, "the node (or --all)");
        return session.submit(new Verb.Drain(session.node(name), session.origin()));
    }

    /** The cluster acts on these requests together; the node that is asked comes last, as it passes them on. */
    private static ExitCode drainAll(Session session) throws Refusal, UsageError {
        if (session.words().operands().size() > 1) {
            throw new UsageError("--all drains every node; omit either "
                    + session.words().operands().get(1) + " or --all");
        }
        String self = session.snapshot().self().value();
        List<String> online = session.snapshot().report().nodes().stream()
                .filter(NodeLine::online)
                .map(NodeLine::name)
                .sorted(Comparator.comparing(self::equals))
                .toList();
        session.effect().announce(online.stream().sorted().map("drain "::concat).toList());
        if (session.isDryRun()) {
            Scenario scenario = Scenario.NOTHING;
            for (String node : online) {
                Verb drain = new Verb.Drain(new NodeId(node), session.origin());
                session.requireAcceptable(drain);
                scenario = scenario.with(drain);
            }
            session.data("changed", true);
            session.println("All nodes that are online (" + String.join(", ", online)
                    + ") would stop all their managed resources and leave the cluster; nothing would move.");
            List<String> steps = Steps.inOrder(
                    session.forecast().after(session.snapshot(), scenario).plan());
            if (!steps.isEmpty()) {
                session.println(Session.Forecast.STEPS + "\n  " + String.join("\n  ", steps));
            }
            session.effect().announce(steps.stream().sorted().toList());
            session.data("plan", steps);
            return ExitCode.OK;
        }
        Refusal first = null;
        for (String node : online) { // one failure must not leave half the site running
            try {
                session.submit(new Verb.Drain(new NodeId(node), session.origin()));
            } catch (Refusal e) {
                session.warn(node + " was not drained: " + e.getMessage());
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw first;
        }
        return ExitCode.OK;
    }

    /** The node's part of {@code systole backup}. */
    static ExitCode backupState(Session session) throws Refusal {
        Element state = session.cluster()
                .backup()
                .filter(any -> session.terminal().way().equals("socket"))
                .orElseThrow(() -> new Refusal(
                        ExitCode.NOT_CONNECTED, "Run systole backup on a node that has joined its cluster."));
        if (!session.snapshot().quorate()) {
            session.warn("Warning: this node has no quorum, so the backup may lack the latest changes.");
        }
        session.snapshot().plugins().problems().forEach(problem -> session.warn("Warning: " + problem));
        session.record("done: backup");
        session.print(Xml.compact(state));
        return ExitCode.OK;
    }

    static ExitCode version(Session session) {
        session.data("version", Product.VERSION);
        session.data("node", session.snapshot().self());
        session.println(Product.NAME_AND_VERSION + " on node "
                + session.snapshot().self() + ", Java " + Runtime.version().feature());
        return ExitCode.OK;
    }
}
