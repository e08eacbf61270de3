package org.systole.core.command.program;

import static org.systole.core.command.words.Subcommand.Access.OPERATOR;
import static org.systole.core.command.words.Subcommand.Access.VIEWER;
import static org.systole.core.command.words.Subcommand.change;
import static org.systole.core.command.words.Subcommand.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.PlannedMove;
import org.systole.core.command.operation.ResourceMoves;
import org.systole.core.command.operation.ResourceRepair;
import org.systole.core.command.operation.ResourceRepair.Extent;
import org.systole.core.command.operation.ResourceRepair.FailedOperation;
import org.systole.core.command.operation.ResourceRestart;
import org.systole.core.command.session.Columns;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Subcommand;
import org.systole.core.command.words.UsageError;

/**
 * {@code systole resource move}, {@code ban} and the other subcommands that act on a resource.
 *
 * @param operands by name: {@code resource}, {@code node}, and those of the form {@code NAME=VALUE}
 */
record ResourceSubcommands(Session session, Map<String, String> operands) {
    private static final Option PROMOTED =
            Option.flag(' ', "promoted", "only the promoted role").alias("master");

    private interface Action {
        ExitCode run(ResourceSubcommands call) throws Refusal, UsageError;
    }

    static void declare(SubcommandTable table) {
        BiConsumer<Subcommand, Action> add =
                (declaration, action) -> table.add(declaration, s -> action.run(parse(s, declaration)));
        add.accept(
                change(
                        "resource move RESOURCE [NODE] [lifetime=TIME]",
                        "move it to a node, or away",
                        OPERATOR,
                        PROMOTED),
                ResourceSubcommands::move);
        add.accept(
                change("resource ban RESOURCE [NODE] [lifetime=TIME]", "keep it off a node", OPERATOR, PROMOTED),
                c -> c.moves().ban(c.get("node")));
        add.accept(
                change(
                        "resource clear RESOURCE [NODE]",
                        "remove the constraints of move and ban",
                        OPERATOR,
                        Option.flag(' ', "expired", "only those that have expired")),
                c -> ResourceMoves.clear(
                        c.session,
                        c.get("resource"),
                        c.get("node"),
                        c.session.words().has("expired"),
                        false));
        add.accept(
                change(
                        "resource cleanup [RESOURCE] [node=NODE] [operation=ACTION] [interval=TIME]",
                        "clear failures",
                        OPERATOR),
                c -> c.cleanUp(Extent.FAILED));
        add.accept(
                change("resource refresh [RESOURCE] [node=NODE]", "probe again", OPERATOR),
                c -> c.cleanUp(Extent.ALL_BUT_HELD));
        add.accept(
                change("resource restart RESOURCE", "stop it, start it, and wait for both", OPERATOR),
                c -> ResourceRestart.restart(c.session, c.need("resource"), Optional.empty()));
        add.accept(
                change("resource fail RESOURCE NODE", "mark it as failed, so that the cluster recovers it", OPERATOR),
                c -> ResourceRepair.fail(c.session, c.need("resource"), c.need("node")));
        table.add(query("resource failcount", "list the fail counts", VIEWER), ResourceSubcommands::failCounts);
    }

    private static ResourceSubcommands parse(Session session, Subcommand declaration) throws UsageError {
        Map<String, String> operands = new TreeMap<>();
        for (String operand : session.words().operands().stream().skip(2).toList()) {
            int equals = operand.indexOf('=');
            String name =
                    equals >= 0 ? operand.substring(0, equals) : operands.containsKey("resource") ? "node" : "resource";
            if (operands.put(name, operand.substring(equals + 1)) != null
                    || (equals >= 0 && !declaration.usage().contains("[" + name + "="))) {
                throw new UsageError("unexpected argument '" + operand + "'\nUsage: " + declaration.synopsis());
            }
        }
        ResourceSubcommands call = new ResourceSubcommands(session, operands);
        if (!declaration.usage().contains("[RESOURCE]")) {
            call.need("resource");
        }
        return call;
    }

    private Optional<String> get(String name) {
        return Optional.ofNullable(operands.get(name));
    }

    private String need(String name) throws UsageError {
        return get(name)
                .filter(value -> !value.isEmpty())
                .orElseThrow(() -> new UsageError("the " + name + " is missing"));
    }

    private ResourceMoves moves() throws UsageError {
        return new ResourceMoves(session, need("resource"), session.words().has("promoted"), get("lifetime"));
    }

    /** A move of a whole service to a node needs no lasting constraint. */
    private ExitCode move() throws Refusal, UsageError {
        ResourceMoves moves = moves();
        boolean cloned =
                new ResourceTree(session.cib()).need(moves.id()).get(0).name().matches("clone|master");
        return get("node").isEmpty() || moves.lifetime().isPresent() || moves.promoted() || cloned
                ? moves.move(get("node"), false)
                : PlannedMove.run(session, moves.id(), need("node"));
    }

    private ExitCode cleanUp(Extent extent) throws Refusal, UsageError {
        Optional<String> action = get("operation").isPresent() ? Optional.of(need("operation")) : Optional.empty();
        return ResourceRepair.cleanUp(
                session, get("resource"), get("node"), new FailedOperation(action, get("interval")), extent);
    }

    private static ExitCode failCounts(Session session) {
        List<List<String>> rows = new ArrayList<>();
        session.snapshot()
                .report()
                .nodes()
                .forEach(node -> node.history().stream()
                        .filter(history -> !history.failCount().isEmpty())
                        .forEach(history -> rows.add(List.of(history.resource(), node.name(), history.failCount()))));
        session.data("failcounts", rows, "resource node count", row -> row);
        rows.add(0, List.of("RESOURCE", "NODE", "FAILURES"));
        session.print(rows.size() == 1 ? "No resource has a fail count.\n" : Columns.of(rows));
        return ExitCode.OK;
    }
}
