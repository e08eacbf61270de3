package org.systole.core.command.administration;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.core.command.ExitCode;
import org.systole.core.command.password.PasswordDigest;
import org.systole.core.command.session.Columns;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.session.Texts;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.Role;
import org.systole.core.request.NotAllowed;
import org.systole.core.request.Verb;

/** {@code systole user}: who comes in by a password, and what for. */
public final class UserAccounts {
    /** Names of those who need no account, or would be taken for somebody else in the records. */
    private static final Set<String> TAKEN = Set.of("admin", "local", "root", "hacluster");

    private UserAccounts() {}

    public static ExitCode run(Session session) throws Refusal, UsageError {
        String task = session.words().operands().get(1);
        List<String> words = session.words().operands().stream().skip(2).toList();
        if (!task.equals("list")) {
            session.words().operand(2, "the user's name");
        }
        if (task.matches("add|role")) {
            session.words().operand(3, "the role");
        }
        return switch (task) {
            case "list" -> list(session);
            case "add" -> {
                Role role = role(words.get(1));
                yield keep(session, possible(words.get(0)), Optional.of(role), password(session, words.get(0)));
            }
            case "role" -> keep(session, words.get(0), Optional.of(role(words.get(1))), Optional.empty());
            case "password" -> keep(session, words.get(0), Optional.empty(), password(session, words.get(0)));
            default -> keep(session, words.get(0), Optional.empty(), Optional.empty());
        };
    }

    private static ExitCode list(Session session) {
        if (session.cluster().hasOnlyWorkersKey()) {
            throw new NotAllowed("permission denied: this node has only the workers' key, and lacks the user accounts."
                    + " Run the command on a voter.");
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("USER", "ROLE"));
        session.cluster()
                .users()
                .all()
                .forEach((name, user) -> rows.add(List.of(name, user.role().word())));
        session.data("users", rows.subList(1, rows.size()), "name role", row -> row);
        session.print(Columns.of(rows));
        return ExitCode.OK;
    }

    private static ExitCode keep(Session session, String name, Optional<Role> role, Optional<String> digest)
            throws Refusal {
        return session.submit(new Verb.KeepUser(name, role, digest, session.origin()));
    }

    private static String possible(String name) throws Refusal {
        if (TAKEN.contains(name.toLowerCase(Locale.ROOT))) {
            throw Refusal.of(ExitCode.USAGE, name, "id", "'" + name + "' is a reserved name; choose another one");
        }
        if (!name.matches("[\\p{L}\\p{N}][\\p{L}\\p{N}._@-]{0,63}")) {
            throw Refusal.of(
                    ExitCode.USAGE,
                    name,
                    "id",
                    "'" + name + "' is not a valid user name: use at most 64 letters,"
                            + " digits and . _ @ -, starting with a letter or digit");
        }
        return name;
    }

    private static Role role(String word) throws UsageError {
        List<String> all = Stream.of(Role.values()).map(Role::word).toList();
        return Role.of(word)
                .orElseThrow(() -> new UsageError("there is no role '" + word + "'; valid roles: "
                        + all.stream().collect(Collectors.joining(", ")) + "." + DidYouMean.hint(word, all)));
    }

    /** A dry run needs none. */
    private static Optional<String> password(Session session, String name) throws Refusal {
        if (session.isDryRun()) {
            return Optional.of("");
        }
        String typed = Texts.secret(session.terminal(), Terminal.PASSWORD);
        Optional<String> problem = PasswordDigest.problem(typed);
        if (problem.isPresent()) {
            throw Refusal.of(
                    ExitCode.DATA, name, "password", "Invalid password for " + name + ": " + problem.get() + ".");
        }
        return Optional.of(session.host().digest(typed));
    }
}
