package org.systole.core.command.session;

import java.util.Optional;
import org.systole.core.command.ExitCode;
import org.systole.core.command.words.UsageError;
import org.systole.core.console.PreviewToken;
import org.systole.core.request.NotAllowed;

/**
 * Runs a subcommand that has {@code --dry-run}. A dry run ends with its token. With {@code --expect}, a silent dry run
 * comes first, and must yield that token.
 */
public record PreviewedCommand(Session session, Action action) {
    public interface Action {
        ExitCode run(Session session) throws Refusal, UsageError;
    }

    public ExitCode run() throws Refusal, UsageError {
        if (!session.words().has("expect")) {
            return session.isDryRun() ? preview() : action.run(session);
        }
        CommandEffect expected = requireExpected();
        try {
            return session.isDryRun() ? preview() : action.run(session.expecting(expected));
        } catch (Refusal e) {
            throw e.code() == ExitCode.PREVIEW_DIFFERS ? refuse() : e;
        }
    }

    /** Returns the effect if it has the token of {@code --expect}. Otherwise prints the new preview, and throws. */
    public CommandEffect requireExpected() throws Refusal, UsageError {
        String token = session.words().need("expect");
        if (!PreviewToken.isValid(token)) {
            throw new UsageError("--expect needs the preview token that --dry-run prints, of 16 hexadecimal digits");
        }
        Optional<CommandEffect> effect =
                silentDryRun().filter(found -> found.token().equals(token));
        if (effect.isEmpty()) {
            throw refuse();
        }
        return effect.get();
    }

    private Optional<CommandEffect> silentDryRun() throws UsageError {
        Session silent = session.asDryRun().silent();
        try {
            action.run(silent);
            return Optional.of(silent.effect());
        } catch (Refusal | NotAllowed _) {
            return Optional.empty(); // the new preview prints and records the reason
        }
    }

    private ExitCode preview() throws Refusal, UsageError {
        Session dryRun = session.asDryRun();
        ExitCode code = action.run(dryRun);
        String token = dryRun.effect().token();
        session.println(PreviewToken.line(token));
        session.data("preview_token", token);
        return code;
    }

    private Refusal refuse() throws Refusal, UsageError {
        try {
            preview();
        } finally {
            session.data("changed", false);
        }
        session.record("refused: the effect differs from the expected preview");
        return CommandEffect.differs();
    }
}
