package org.systole.core.command.program;

import java.util.List;
import java.util.Optional;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Subcommand;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** {@code systole}: checks the arguments against the declaration of the subcommand, and runs it. */
final class Systole implements Command {
    /** Version 0.1.0 accepted these with every subcommand, so they only draw a warning where they have no effect. */
    private static final List<String> ONCE_GLOBAL =
            List.of(("timeout all file create-storage prune since exit-code clean keep confirm from to nodes"
                            + " output yes base64 reason dry-run safe quiet verbose text-fancy")
                    .split(" "));

    /** Built when it is first needed, as most commands are other programs. */
    private static final class Generated {
        static final Syntax SYNTAX = SystoleHelp.syntax();
    }

    @Override
    public String name() {
        return "systole";
    }

    @Override
    public Syntax syntax() {
        return Generated.SYNTAX;
    }

    @Override
    public ExitCode run(Session given) throws Refusal, UsageError {
        if (given.line().size() == 1) {
            given.terminal().err(SystoleHelp.overview());
            return ExitCode.USAGE;
        }
        Session session = given.with(PcsForms.translate(given.words()));
        Subcommands.Entry entry = check(session, session.words());
        if (entry.declaration().changes()) {
            session.data("changed", false);
            session.data("dry_run", session.words().has("dry-run"));
            session.data("plan", List.of());
        }
        return entry.action().run(session);
    }

    /** Returns the subcommand, if the arguments fit it. */
    static Subcommands.Entry check(Session session, Parsed arguments) throws UsageError {
        List<String> operands = arguments.operands();
        Subcommands.Entry entry = Subcommands.ALL.require(operands);
        Subcommand declaration = entry.declaration();
        declaration.refuseExtra(operands.subList(declaration.path().size(), operands.size()));
        for (String option : arguments.options().keySet()) {
            if (!declaration.accepts(option)) {
                // -f is an input file here, but with pcs the command would change that file and not the cluster.
                boolean tolerated = ObjectCommand.NAMES.contains(operands.get(0))
                        ? option.matches("dry-run|safe|yes|force|reason|timeout|quiet|verbose")
                        : ONCE_GLOBAL.contains(option);
                if (!tolerated) {
                    throw new UsageError("--" + option + " does not apply to " + declaration.name());
                }
                session.warn("Warning: --" + option + " has no effect on " + declaration.name() + ".");
            }
        }
        return entry;
    }

    @Override
    public Optional<String> subcommandHelp(Session session) throws UsageError {
        List<String> operands = PcsForms.translate(session.words()).operands();
        return operands.isEmpty() && session.words().has("help-all")
                ? Optional.empty()
                : Optional.of(SystoleHelp.of(operands));
    }
}
