package org.systole.core.command.program;

import static org.systole.core.command.words.Subcommand.Access.ADMINISTRATOR;
import static org.systole.core.command.words.Subcommand.Access.VIEWER;
import static org.systole.core.command.words.Subcommand.change;
import static org.systole.core.command.words.Subcommand.query;

import java.util.ArrayList;
import java.util.List;
import org.systole.cib.verify.Secrets;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.NodeAttribute;
import org.systole.core.command.session.Columns;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.UsageError;
import org.systole.core.state.NodeRecord;

/** {@code systole attribute}: node attributes. */
final class AttributeSubcommands {
    private static final Option UNTIL_REBOOT =
            Option.flag(' ', "until-reboot", "the attribute that lasts until the node reboots");

    private AttributeSubcommands() {}

    static void declare(SubcommandTable table) {
        table.add(
                query("attribute list [NODE]", "list node attributes, such as promotion scores", VIEWER),
                AttributeSubcommands::list);
        table.add(
                change("attribute set NODE NAME=VALUE", "set a node attribute", ADMINISTRATOR, UNTIL_REBOOT),
                AttributeSubcommands::set);
        table.add(
                change("attribute delete NODE NAME", "delete a node attribute", ADMINISTRATOR, UNTIL_REBOOT),
                s -> attribute(s, s.words().operand(3, "the attribute"))
                        .forget(s.words().has(UNTIL_REBOOT.name())));
    }

    private static NodeAttribute attribute(Session session, String name) throws Refusal, UsageError {
        return new NodeAttribute(session, session.words().operand(2, "the node"), name);
    }

    private static ExitCode set(Session session) throws Refusal, UsageError {
        String assignment = session.words().operand(3, "NAME=VALUE");
        int equals = assignment.indexOf('=');
        if (equals < 1) {
            throw new UsageError("write the attribute as NAME=VALUE");
        }
        return attribute(session, assignment.substring(0, equals))
                .set(assignment.substring(equals + 1), session.words().has(UNTIL_REBOOT.name()));
    }

    private static ExitCode list(Session session) throws Refusal {
        List<String> operands = session.words().operands();
        List<List<String>> rows = new ArrayList<>();
        for (String node : operands.size() > 2 ? operands.subList(2, 3) : new ResourceTree(session.cib()).nodes()) {
            for (String lifetime : List.of("forever", "reboot")) {
                new NodeAttribute(session, node, "")
                        .all(lifetime.equals("reboot"))
                        .forEach((name, value) -> rows.add(List.of(node, name, Secrets.shown(name, value), lifetime)));
            }
        }
        rows.removeIf(row -> row.get(1).startsWith(NodeRecord.PRIVATE));
        session.data("attributes", rows, "node name value lifetime", row -> row);
        rows.add(0, List.of("NODE", "ATTRIBUTE", "VALUE", "LIFETIME"));
        session.print(rows.size() == 1 ? "No node attributes are set.\n" : Columns.of(rows));
        return ExitCode.OK;
    }
}
