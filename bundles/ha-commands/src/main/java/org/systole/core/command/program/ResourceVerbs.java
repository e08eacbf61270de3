package org.systole.core.command.program;

import java.util.ArrayList;
import java.util.List;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;

/** {@code systole resource move}, {@code ban} and the like, which share their code with {@code crm_resource}. */
final class ResourceVerbs {
    private ResourceVerbs() {}

    static Subcommands.Action of(Subcommands.Action action) {
        return session -> action.run(session.with(asOptions(session.words())));
    }

    static ExitCode move(Session session) throws Refusal, UsageError {
        Parsed options = asOptions(session.words());
        return options.has("node")
                        && !options.has("lifetime")
                        && !options.has("promoted")
                        && !new ResourceTree(session.cib())
                                .need(options.need("resource"))
                                .get(0)
                                .name()
                                .matches("clone|master")
                ? PlannedMove.run(session.with(
                        new Parsed(options.options(), List.of("move", options.need("resource"), options.need("node")))))
                : ResourceMoves.move(session.with(options));
    }

    static ExitCode failCounts(Session session) {
        List<List<String>> rows = new ArrayList<>();
        session.snapshot().report().nodes().forEach(node -> node.history().stream()
                .filter(history -> !history.failCount().isEmpty())
                .forEach(history -> rows.add(List.of(history.resource(), node.name(), history.failCount()))));
        session.data("failcounts", rows, "resource node count", row -> row);
        rows.add(0, List.of("RESOURCE", "NODE", "FAILURES"));
        session.print(rows.size() == 1 ? "No resource has a fail count.\n" : Columns.of(rows));
        return ExitCode.OK;
    }

    private static Parsed asOptions(Parsed given) throws UsageError {
        var declaration = Subcommands.ALL.require(given.operands()).declaration();
        Parsed options = given;
        for (String operand : given.operands().subList(2, given.operands().size())) {
            int equals = operand.indexOf('=');
            String name = equals >= 0 ? operand.substring(0, equals) : options.has("resource") ? "node" : "resource";
            if (options.has(name) || (equals >= 0 && !declaration.usage().contains("[" + name + "="))) {
                throw new UsageError("unexpected argument '" + operand + "'\nUsage: " + declaration.synopsis());
            }
            options = options.with(name, operand.substring(equals + 1));
        }
        if (!options.has("resource") && !declaration.usage().contains("[RESOURCE]")) {
            throw new UsageError("the resource is missing");
        }
        return options;
    }
}
