package org.systole.core.command.pacemaker;

import java.util.List;
import java.util.Map;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.ResourceSecret;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Texts;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** {@code cibsecret}: keeps values of parameters beside the configuration, which then only refers to them. */
public final class Cibsecret implements Command {
    /** How many words each needs behind it. */
    private static final Map<String, Integer> TASKS =
            Map.of("set", 3, "get", 2, "check", 2, "stash", 2, "unstash", 2, "delete", 2, "sync", 0);

    @Override
    public Syntax syntax() {
        return new Syntax(
                "cibsecret",
                "keeps secret parameters of resources out of the configuration",
                List.of(
                        "set RESOURCE PARAMETER VALUE",
                        "get | check | stash | unstash | delete RESOURCE PARAMETER",
                        "sync"),
                List.of(
                        Option.flag('C', "no-cib", "do not change the configuration; not for stash and unstash"),
                        Common.FORCE,
                        Common.TIMEOUT,
                        Common.REASON,
                        Common.DRY_RUN),
                List.of("cibsecret set strip passwd - < file", "cibsecret stash strip passwd"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        List<String> words = session.words().operands();
        List<String> known = TASKS.keySet().stream().sorted().toList();
        String task = session.words().operand(0, "the subcommand (" + String.join(", ", known) + ")");
        if (!TASKS.containsKey(task)) {
            throw new UsageError("unknown subcommand '" + task + "'." + DidYouMean.hint(task, known));
        }
        boolean bare = session.words().has("no-cib");
        if (bare && task.endsWith("stash")) {
            throw new UsageError(task + " moves a value between the configuration and the secrets; omit -C");
        }
        if (words.size() != TASKS.get(task) + 1) {
            throw new Refusal(
                    ExitCode.ERROR,
                    task + " takes " + TASKS.get(task) + " arguments, not " + (words.size() - 1)
                            + "; see cibsecret --help");
        }
        if (task.equals("sync")) {
            session.remark("Secrets are replicated to every node through the Raft log; there is nothing to copy.");
            return ExitCode.OK;
        }
        ResourceSecret secret = task.equals("delete")
                ? ResourceSecret.ofAny(session, words.get(1), words.get(2))
                : ResourceSecret.of(session, words.get(1), words.get(2));
        return switch (task) {
            case "set" -> secret.set(value(session, words.get(3)), bare);
            case "get" -> secret.print();
            case "check" -> secret.check(bare);
            case "stash" -> secret.stash();
            case "unstash" -> secret.unstash();
            default -> secret.delete(bare);
        };
    }

    /** Whoever is on the machine can read a command line, and nobody the standard input. */
    private static String value(Session session, String given) throws Refusal {
        return given.equals("-") ? Texts.secret(session.terminal(), "-") : given;
    }
}
