package org.systole.core.command.program;

import static org.systole.core.command.words.Subcommand.Access.OPERATOR;
import static org.systole.core.command.words.Subcommand.change;

import java.util.List;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.NodeAttribute;
import org.systole.core.command.operation.PairFilter;
import org.systole.core.command.operation.PairSelection;
import org.systole.core.command.operation.PlannedMove;
import org.systole.core.command.operation.ResourceParameter;
import org.systole.core.command.procedure.RebalanceCommand;
import org.systole.core.command.procedure.RebootCommand;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.UsageError;

/** Declares the subcommands for planned work, and runs {@code systole maintenance}. */
final class MaintenanceSubcommands {
    private static final String DETAILS = """
    Without a name, it applies to the whole cluster. In maintenance mode, resources keep running, but the cluster
    does not start, stop or monitor them. If a node and a resource share a name, write node=NAME or resource=NAME.
    """;

    private MaintenanceSubcommands() {}

    static void declare(SubcommandTable table) {
        table.add(
                change("maintenance on [NODE|RESOURCE]", "leave resources as they are while you work", OPERATOR)
                        .withDetails(DETAILS),
                s -> set(s, true));
        table.add(
                change("maintenance off [NODE|RESOURCE]", "let the cluster manage them again", OPERATOR)
                        .withDetails(DETAILS),
                MaintenanceSubcommands::end);
        table.add(
                change("move RESOURCE NODE", "move a resource; keeps a constraint only if one is needed", OPERATOR)
                        .withDetails("""
    It waits up to 120 s. If the resource would move back without the constraint, it reports where to.
    """),
                s -> PlannedMove.run(
                        s, s.words().operand(1, "the resource"), s.words().operand(2, "the target node")));
        table.add(
                change("rebalance", "move resources back to their preferred nodes, one at a time", OPERATOR)
                        .withDetails("""
    The preferred node has the highest sum of location scores, including rules. A move that would stop another
    resource is skipped, and one that fails ends the command.
    """),
                s -> new RebalanceCommand(s).run());
        table.add(
                change("standby NODE", "move all resources off a node", OPERATOR),
                s -> new NodeAttribute(s, s.words().operand(1, "the node"), "standby").set("on", false));
        table.add(
                change("online NODE", "end the standby of a node", OPERATOR),
                s -> NodeAttribute.online(s, s.words().operand(1, "the node"), PairFilter.NONE));
        table.add(
                change(
                                "drain NODE",
                                "stop the resources of a node, and let it leave the cluster",
                                OPERATOR,
                                Option.flag('a', "all", "instead of NODE: all nodes, which shuts down the cluster"))
                        .withDetails("""
    With --all, all resources stop in order without moving, and then all nodes leave.
    """),
                NodeSubcommands::drain);
        RebootCommand.declare(table);
    }

    /** The modes of the cluster, of nodes and of resources are independent, so ending one may not be enough. */
    private static ExitCode end(Session session) throws Refusal, UsageError {
        ExitCode code = set(session, false);
        List<String> left = session.isDryRun() ? List.of() : inMaintenance(session.snapshot());
        if (!left.isEmpty()) {
            session.remark("Still in maintenance mode: " + String.join(", ", left) + ".");
        }
        return code;
    }

    private static List<String> inMaintenance(Snapshot snapshot) {
        if (snapshot.report().summary().maintenance()) {
            return List.of("the whole cluster");
        }
        Configuration configuration = Configuration.of(snapshot.cib());
        Stream<String> nodes =
                snapshot.report().nodes().stream().filter(NodeLine::maintenance).map(NodeLine::name);
        Stream<String> resources = new ResourceTree(snapshot.cib())
                .roots().stream()
                        .filter(root -> ResourceTree.primitivesIn(root).stream()
                                .flatMap(id -> configuration.primitive(new ResourceId(id)).stream())
                                .anyMatch(Primitive::maintenance))
                        .map(Element::id);
        return Stream.concat(nodes, resources).toList();
    }

    private static ExitCode set(Session session, boolean on) throws Refusal, UsageError {

        String value = String.valueOf(on);
        if (session.words().operands().size() == 2) {
            return PairSelection.ofSection(session, "crm_config", "maintenance-mode", PairFilter.NONE)
                    .set(value);
        }
        String target = session.words().operand(2, "the node or resource");
        String name = target.replaceFirst("^(node|resource)=", "");
        if (name.equals(target) ? isNode(session, name) : target.startsWith("node=")) {
            NodeAttribute attribute = new NodeAttribute(session, name, "maintenance");
            if (attribute.transientValue().isPresent()) {
                attribute.forget(true); // it would override the permanent value
            }
            return attribute.set(value, false);
        }
        return new ResourceParameter(session, name, ResourceParameter.Kind.META, "maintenance", PairFilter.NONE)
                .set(value);
    }

    private static boolean isNode(Session session, String name) throws Refusal, UsageError {
        ResourceTree tree = new ResourceTree(session.cib());
        boolean node = tree.nodes().contains(name);
        boolean resource = tree.ids().contains(name);
        if (node && resource) {
            throw new UsageError(
                    "'" + name + "' is a node and a resource; write node=" + name + " or resource=" + name);
        }
        if (!node && !resource) {
            List<String> known =
                    Stream.concat(tree.nodes().stream(), tree.ids().stream()).toList();
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    "There is no node or resource '" + name + "'." + DidYouMean.hint(name, known));
        }
        return node;
    }
}
