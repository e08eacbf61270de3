package org.systole.simulator.check;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.Command;
import org.systole.core.command.words.Subcommand;

/** What the commands declare about themselves. */
public final class CommandKinds {
    private static final Map<List<String>, Subcommand> BY_PATH = Commands.subcommandsByTopic().values().stream()
            .flatMap(List::stream)
            .collect(Collectors.toUnmodifiableMap(Subcommand::path, declared -> declared));
    private static final Set<String> PROGRAMS_WITH_DRY_RUN = Commands.all().stream()
            .filter(program -> program.syntax().knows("dry-run"))
            .map(Command::name)
            .collect(Collectors.toUnmodifiableSet());

    private CommandKinds() {}

    /** The subcommand of {@code systole} that the arguments select. */
    public static Optional<Subcommand> subcommand(List<String> arguments) {
        return IntStream.of(4, 3, 2)
                .filter(end -> end <= arguments.size() && arguments.get(0).equals("systole"))
                .mapToObj(end -> BY_PATH.get(arguments.subList(1, end)))
                .filter(Objects::nonNull)
                .findFirst();
    }

    public static boolean hasDryRun(List<String> arguments) {
        return arguments.get(0).equals("systole")
                ? subcommand(arguments).filter(Subcommand::changes).isPresent()
                : PROGRAMS_WITH_DRY_RUN.contains(arguments.get(0));
    }
}
