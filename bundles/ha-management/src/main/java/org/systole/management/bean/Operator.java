package org.systole.management.bean;

import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.stream.Collectors;
import javax.management.openmbean.KeyAlreadyExistsException;
import org.systole.core.command.ExitCode;
import org.systole.core.console.Console;
import org.systole.support.CommandLines;

/** Runs commands for MBeans, as whoever called the MBean. */
final class Operator {
    /** Exit code of {@code systole status} and the like when they found something to tell. */
    private static final int TOLD = 1;

    private final Console console;

    Operator(Console console) {
        this.console = console;
    }

    /** The arguments of a command line that a person has typed. */
    static List<String> split(String commandLine) {
        List<String> arguments = CommandLines.split(Objects.requireNonNullElse(commandLine, ""));
        if (arguments.isEmpty()) {
            throw new IllegalArgumentException("The command line is empty; enter a command such as: systole status");
        }
        return arguments;
    }

    /**
     * Runs the command.
     *
     * @return what it printed
     * @throws IllegalStateException with the command's sentence when it did not succeed; a JDK type, because clients
     *     have no class of ours
     */
    String run(List<String> words) {
        return withInput(words, "");
    }

    String withInput(List<String> words, String input) {
        Console.Reply reply = console.run(call(words, Objects.requireNonNullElse(input, "")));
        if (reply.exitCode() != 0) {
            throw failure(reply.errors() + reply.output(), reply.exitCode());
        }
        // A document for programs has the warnings in it, or must stay as it is.
        boolean document = reply.output().matches("(?s)\\s*[<{].*");
        return document ? reply.output() : reply.output() + warnings(reply.errors());
    }

    private static String warnings(String errors) {
        return errors.lines()
                .filter(line -> line.startsWith("Warning: ") || line.contains("warning ["))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    /** Jolokia derives its status from the type. Other clients keep the type that they have always caught. */
    private static RuntimeException failure(String text, int exitCode) {
        String message = text.strip() + " [exit code " + exitCode + "]";
        return switch (ExitCode.of(exitCode)
                .filter(code -> CallingUser.isOverHttp())
                .orElse(ExitCode.ERROR)) {
            case NOT_ALLOWED, NO_PERMISSION -> new SecurityException(message);
            case NO_SUCH_OBJECT -> new NoSuchElementException(message);
            case EXISTS -> new KeyAlreadyExistsException(message);
            default -> new IllegalStateException(message);
        };
    }

    private static Console.Call call(List<String> words, String input) {
        return new Console.Call(words, CallingUser.name(), "jmx", CallingUser.from(), input);
    }

    String run(String... words) {
        return run(List.of(words));
    }

    /** As {@link #run(List)}, for commands whose exit code 1 is part of the answer. */
    String tell(String... words) {
        Console.Reply reply = console.run(call(List.of(words), ""));
        if (reply.exitCode() > TOLD) {
            throw failure(reply.errors(), reply.exitCode());
        }
        return reply.output() + reply.errors();
    }

    /** What the command would lead to. */
    String dryRun(List<String> words) {
        List<String> all = new ArrayList<>(words);
        // After "--" it would be an operand, which some programs ignore.
        all.add(words.contains("--") ? words.indexOf("--") : words.size(), "--dry-run");
        return run(all);
    }
}
