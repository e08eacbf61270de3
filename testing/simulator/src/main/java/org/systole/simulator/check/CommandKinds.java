package org.systole.simulator.check;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.Command;
import org.systole.core.command.words.Subcommand;

/** What the commands declare about themselves. */
public final class CommandKinds {
    private static final List<Subcommand> SUBCOMMANDS = Commands.subcommandsByTopic().values().stream()
            .flatMap(List::stream)
            .toList();
    private static final Set<String> PROGRAMS_WITH_DRY_RUN = Commands.all().stream()
            .filter(program -> program.syntax().knows("dry-run"))
            .map(Command::name)
            .collect(Collectors.toUnmodifiableSet());

    private CommandKinds() {}

    /** The subcommand of {@code systole} that the arguments select. */
    public static Optional<Subcommand> subcommand(List<String> arguments) {
        return SUBCOMMANDS.stream()
                .filter(declared -> arguments.get(0).equals("systole")
                        && Collections.indexOfSubList(arguments, declared.path()) == 1)
                .max(Comparator.comparing(declared -> declared.path().size()));
    }

    public static boolean hasDryRun(List<String> arguments) {
        return arguments.get(0).equals("systole")
                ? subcommand(arguments).filter(Subcommand::changes).isPresent()
                : PROGRAMS_WITH_DRY_RUN.contains(arguments.get(0));
    }
}
