package org.systole.core.command.edit;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.systole.cib.Element;
import org.systole.cib.XmlCharacters;
import org.systole.cib.verify.Secrets;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.session.Texts;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.core.state.KeptSecrets;
import org.systole.support.PastedText;
import org.systole.support.SecretRule;

/** Reads a subcommand's operands from left to right. No message repeats a value, which may be a secret. */
public final class Arguments {
    static final int MAX_OPERANDS = 1000;

    private final Parsed parsed;
    private final Optional<Terminal> terminal;
    private final Session session;
    private final Deque<String> remaining;
    private String previous = "";
    private Optional<String> readFromInput = Optional.empty();
    private Optional<List<Element>> shown = Optional.empty();

    /** The first operands are the keywords of the subcommand. A line of a batch has no terminal. */
    public Arguments(Session session, Parsed parsed, int keywords, Optional<Terminal> terminal) throws UsageError {
        if (parsed.operands().size() > MAX_OPERANDS) {
            throw new UsageError("a command takes at most " + MAX_OPERANDS + " arguments; use systole apply");
        }
        this.session = session;
        this.parsed = parsed;
        this.terminal = terminal;
        this.remaining =
                new ArrayDeque<>(parsed.operands().stream().skip(keywords).toList());
        for (String operand : remaining) {
            requireLegal(operand);
        }
    }

    private static String requireLegal(String text) throws UsageError {
        if (!XmlCharacters.areLegal(text)) {
            throw new UsageError("an argument contains a control character, which cannot be stored; remove it");
        }
        return text;
    }

    /** Makes the subcommand a query with this result. */
    public void show(List<Element> objects) {
        shown = Optional.of(objects);
    }

    public Optional<List<Element>> shown() {
        return shown;
    }

    boolean hasOption(String name) {
        return parsed.has(name);
    }

    Optional<String> option(String name) {
        return parsed.value(name);
    }

    public Optional<String> peek() {
        return Optional.ofNullable(remaining.peek());
    }

    /** Whether the next operand is a name: neither an assignment nor one of these keywords. */
    boolean hasName(String... keywords) {
        return peek().filter(next -> !next.contains("=") && !List.of(keywords).contains(next))
                .isPresent();
    }

    /** Whether the operand after the next is a name other than these keywords. */
    boolean hasSecondName(String... keywords) {
        return remaining.stream()
                .skip(1)
                .limit(1)
                .anyMatch(next -> !next.contains("=") && !List.of(keywords).contains(next));
    }

    String next(String description) throws UsageError {
        if (!hasName()) {
            throw new UsageError(description + " is missing");
        }
        return nextText(description);
    }

    /** The next operand, which may contain an equals sign. */
    String nextText(String description) throws UsageError {
        if (remaining.isEmpty()) {
            throw new UsageError(description + " is missing");
        }
        previous = remaining.remove();
        return previous;
    }

    /** Consumes the keyword if it comes next. */
    boolean accept(String keyword) {
        boolean found = keyword.equals(remaining.peek());
        if (found) {
            previous = remaining.remove();
        }
        return found;
    }

    void expect(String keyword) throws UsageError {
        if (!accept(keyword)) {
            throw new UsageError("the keyword '" + keyword + "' is missing");
        }
    }

    /** The {@code NAME=VALUE} operands that come next, in their order. */
    Map<String, String> assignments() throws UsageError, Refusal {
        return assignments(name -> false);
    }

    private Map<String, String> assignments(Predicate<String> holdsSecret) throws UsageError, Refusal {
        Map<String, String> all = new LinkedHashMap<>();
        while (!remaining.isEmpty() && !hasName()) {
            String[] parts = nextText("an assignment").split("=", 2);
            if (!parts[0].matches("[A-Za-z_][\\w.-]{0,254}")) {
                throw new UsageError("an assignment has no valid name; write NAME=VALUE without spaces around the =");
            }
            // A batch has checked its own quotes. Those of a shell are gone.
            Optional<String> pasted = terminal.flatMap(user -> PastedText.inArgument(parts[1]));
            if (pasted.isPresent()) {
                refuseUnlessForced("The value of " + parts[0] + " has " + pasted.get()
                        + ", which would become part of it; type it again as ASCII.");
            }
            if (all.put(parts[0], value(parts[0], parts[1], holdsSecret.test(parts[0]))) != null) {
                throw new UsageError(parts[0] + " is given twice; remove one");
            }
        }
        return all;
    }

    /**
     * As {@link #assignments}, for the parameters of an object. For a primitive or an alert, a secret from standard
     * input, or any with {@code --store-secrets}, goes to the secret store, and its reference is returned.
     */
    Map<String, String> parameters(Element owner) throws UsageError, Refusal {
        if (!owner.name().matches("primitive|alert")) {
            return assignments();
        }
        Map<String, String> previous = NameValueSets.PARAMETERS.read(owner);
        Predicate<String> holdsSecret = name -> KeptSecrets.REFERENCE.equals(previous.get(name))
                || SecretRule.containsSecret(name, previous.getOrDefault(name, ""));
        Map<String, String> all = assignments(holdsSecret);
        for (Map.Entry<String, String> parameter : all.entrySet()) {
            String name = parameter.getKey();
            String value = parameter.getValue();
            if ((hasOption("store-secrets") || readFromInput.equals(Optional.of(name)))
                    && (holdsSecret.test(name) || SecretRule.containsSecret(name, value))
                    && Secrets.isStorable(name, value)
                    && session.secrets()
                            .add(
                                    session.cluster(),
                                    owner.id(),
                                    name,
                                    value,
                                    KeptSecrets.REFERENCE.equals(previous.get(name)))) {
                parameter.setValue(KeptSecrets.REFERENCE);
                if (!session.words().has("quiet")) {
                    session.remark("Using the secret store for " + name + " of " + owner.id() + ".");
                }
            }
        }
        return all;
    }

    private String value(String name, String given, boolean holdsSecret) throws Refusal, UsageError {
        if (!Secrets.inClear(name, given) && !(holdsSecret && given.equals("-"))) {
            return given;
        }
        if (!given.equals("-")) {
            terminal.ifPresent(user -> user.remark("Warning: other users can read a command's arguments; " + name
                    + "=- reads the value from standard input.\n"));
            return given;
        }
        if (readFromInput.isPresent()) {
            throw new UsageError("only one value can come from standard input; set " + name + " with update");
        }
        readFromInput = Optional.of(name);
        Terminal input = terminal.orElseThrow(
                () -> new UsageError("in a batch, write the value of " + name + " itself, and add --store-secrets"));
        String secret = Texts.secret(input, "-");
        if (secret.isEmpty()) {
            throw new UsageError("standard input has no value for " + name);
        }
        return requireLegal(secret);
    }

    void warn(String warning) {
        session.warn("Warning: " + warning);
    }

    void refuseUnlessForced(String reason) throws Refusal {
        if (!hasOption("force")) {
            throw new Refusal(ExitCode.CONFIGURATION, reason + " Nothing was changed; --force skips this check.");
        }
    }

    /** Refuses operands that nothing has consumed. */
    public void end() throws UsageError {
        if (remaining.isEmpty()) {
            return;
        }
        throw new UsageError(
                previous.contains("=")
                        ? "the argument after " + previous.split("=", 2)[0]
                                + "=... is unexpected; quote a value that contains spaces"
                        : "the argument '" + remaining.peek().replaceFirst("(?s)=.*", "=...") + "' is unexpected");
    }
}
