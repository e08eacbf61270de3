package org.systole.core.command.session;

import java.util.Optional;
import org.systole.core.command.ExitCode;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** One program of the command line. Stateless; called from several threads. */
public interface Command {
    Syntax syntax();

    default String name() {
        return syntax().program();
    }

    /**
     * Does it.
     *
     * @throws Refusal when it ends without success; the sentence is printed
     * @throws UsageError when the words make no sense
     */
    ExitCode run(Session session) throws Refusal, UsageError;

    /** The help of the subcommand that the arguments name, if it has its own. */
    default Optional<String> subcommandHelp(Session session) throws UsageError {
        return Optional.empty();
    }
}
