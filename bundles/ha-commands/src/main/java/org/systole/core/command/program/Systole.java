package org.systole.core.command.program;

import java.util.List;
import java.util.Optional;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.PreviewedCommand;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.PcsForms;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** {@code systole}: checks the arguments against the declaration of the subcommand, and runs it. */
final class Systole implements Command {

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
        SubcommandTable.Entry entry = Subcommands.ALL.check(session, session.words());
        if (entry.declaration().changes()) {
            session.data("changed", false);
            session.data("dry_run", session.isDryRun());
            session.data("plan", List.of());
        }
        // The only internal subcommand with the option is a step of a reboot, which compares just once.
        return entry.declaration().accepts("expect") && !entry.topic().isEmpty()
                ? new PreviewedCommand(session, entry.action()::run).run()
                : entry.action().run(session);
    }

    @Override
    public Optional<String> subcommandHelp(Session session) throws UsageError {
        List<String> operands = PcsForms.translate(session.words()).operands();
        return operands.isEmpty() && session.words().has("help-all")
                ? Optional.empty()
                : Optional.of(SystoleHelp.of(operands));
    }
}
