package org.systole.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.systole.cli.migrate.MigrateCommand;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Printout;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.words.LocalSubcommands;
import org.systole.core.command.words.Subcommand;
import org.systole.core.command.words.UsageError;
import org.systole.core.joining.Join;
import org.systole.core.settings.Configure;
import org.systole.core.settings.LocalNetwork;

/** Runs the subcommands that prepare a machine, and formats their output as the node formats that of the others. */
record SetupCommands(Path home, Path base, String self, LocalTerminal terminal) {
    static Optional<Subcommand> named(String name) {
        return Stream.of(
                        LocalSubcommands.CONFIGURE,
                        LocalSubcommands.JOIN,
                        LocalSubcommands.MIGRATE,
                        LocalSubcommands.BACKUP,
                        LocalSubcommands.RESTORE)
                .filter(subcommand -> subcommand.name().equals(name))
                .findFirst();
    }

    int run(Subcommand subcommand, List<String> arguments) {
        if (Subcommand.asksForHelp(arguments)) {
            terminal.out(subcommand.help());
            return 0;
        }
        try {
            if (arguments.stream().noneMatch(argument -> argument.startsWith("--output-"))) {
                return execute(subcommand, arguments, terminal);
            }
            Printout printout = Printout.of(terminal, subcommand.parse(arguments));
            int code = execute(subcommand, arguments, printout);
            printout.data(
                    "directory",
                    subcommand.name().equals("configure")
                            ? subcommand.parse(arguments).operands().stream()
                                    .findFirst()
                                    .orElse("")
                            : base);
            printout.data("messages", printout.lines());
            // The arguments may contain a key or a token.
            printout.end(
                    List.of("systole", subcommand.name()), ExitCode.of(code).orElse(ExitCode.ERROR));
            return code;
        } catch (UsageError | Refusal e) {
            terminal.err("systole " + subcommand.name() + ": " + e.getMessage() + "\n");
            return (e instanceof Refusal refusal ? refusal.code() : ExitCode.USAGE).number();
        }
    }

    private int execute(Subcommand subcommand, List<String> arguments, Terminal output) throws UsageError {
        return switch (subcommand.name()) {
            case "configure" ->
                new Configure(LocalNetwork.system(), System.in, stream(output::out), stream(output::err))
                        .run(arguments);
            case "join" ->
                new Join(LocalNetwork.system(), System.in, stream(output::out), stream(output::err)).run(arguments);
            case "migrate" ->
                new MigrateCommand(home, base, self, output).run(arguments).number();
            default ->
                new BackupCommand(base, output)
                        .run(
                                subcommand.name(),
                                Path.of(subcommand.parse(arguments).operand(0, "the file"))
                                        .toAbsolutePath());
        };
    }

    private static PrintStream stream(Consumer<String> target) {
        return new PrintStream(
                new ByteArrayOutputStream() {
                    @Override
                    public void flush() {
                        target.accept(toString(UTF_8));
                        reset();
                    }
                },
                true,
                UTF_8);
    }
}
