package org.systole.support;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.support.SecretScanner.Span;

/**
 * The one rule for what is secret: a whole value by its {@linkplain SecretNames name or declaration}, and in any other
 * value each {@code NAME=VALUE} with such a name, the credentials of a URL, and the path of a webhook.
 *
 * <p>The result depends on the version and on the declared names, so never compute the replicated state from it.
 */
public final class SecretRule {
    /** What is shown in place of a secret. */
    public static final String STARS = "***";

    /** The name of an alert's address. Any URL there is a webhook. */
    public static final String RECIPIENT = "recipient";

    /** A shorter path of a webhook, or part of one, is no token, but a word that other texts use too. */
    private static final int SHORTEST_TOKEN_PATH = 12;

    /** {@code NAME=VALUE}, alone or attached to its option. */
    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)(?:--option=|-o|(?!-))([\\w.-]++)=(.*)");

    private SecretRule() {}

    /** Whether the whole value is a secret, and not only says where one is. */
    public static boolean isSecret(String name, String value) {
        return SecretNames.isSecret(name) && isLiteral(value);
    }

    /** Whether the value is neither blank nor a reference to a file or to the secret store. */
    public static boolean isLiteral(String value) {
        return !value.isBlank() && !value.startsWith("file:/") && !value.equals("lrm://");
    }

    /** Whether the value is a secret or has one inside. */
    public static boolean containsSecret(String name, String value) {
        return !SecretScanner.scan(name, value).isEmpty();
    }

    /** The value as it may be shown. */
    public static String shown(String name, String value) {
        List<Span> spans = SecretScanner.scan(name, value);
        if (spans.isEmpty()) {
            return value;
        }
        StringBuilder shown = new StringBuilder();
        int copied = 0;
        for (Span span : spans) {
            shown.append(value, copied, span.start()).append(STARS);
            copied = span.end();
        }
        return shown.append(value, copied, value.length()).toString();
    }

    /** Any text, such as a message, as it may be shown. {@link Redaction} also finds secrets by their values. */
    public static String masked(String text) {
        return shown("", text);
    }

    /** An argument of a command as it may be shown. In {@code NAME=VALUE}, the value is all the rest of it. */
    public static String shownArgument(String previous, String argument) {
        Matcher assignment = ASSIGNMENT.matcher(argument);
        return assignment.matches() && isSecret(assignment.group(1), assignment.group(2))
                ? argument.substring(0, assignment.start(2)) + STARS
                : shown(previous.equals(RECIPIENT) ? RECIPIENT : "", argument);
    }

    /** The secrets in a value, as a program may repeat them in its messages. */
    public static List<String> secrets(String name, String value) {
        List<String> secrets = new ArrayList<>();
        for (Span span : SecretScanner.scan(name, value)) {
            String secret = span.in(value);
            switch (span.label()) {
                case Span.LOGIN -> secrets.addAll(List.of(secret, secret.substring(secret.indexOf(':') + 1)));
                case Span.PATH ->
                    Stream.concat(Stream.of(secret), Stream.of(secret.split("[/?&=]")))
                            .filter(part -> part.length() >= SHORTEST_TOKEN_PATH)
                            .forEach(secrets::add);
                default -> secrets.add(secret);
            }
        }
        return secrets;
    }

    /** Whether the value has stars in place of a secret. */
    public static boolean hasStars(String name, String value) {
        return value.contains(STARS)
                && SecretScanner.scan(name, value).stream()
                        .anyMatch(span -> span.in(value).equals(STARS));
    }

    /**
     * A value that was shown, perhaps edited, and written back, with the stored secrets in place of its stars.
     *
     * @return empty if it is not certain which secret is meant, or if one would be cut short in its new place
     */
    public static Optional<String> restored(String name, String stored, String given) {
        if (shown(name, stored).equals(given)) {
            return Optional.of(stored);
        }
        List<Span> storedSpans = SecretScanner.scan(name, stored);
        Map<String, Deque<Span>> old = byLabel(storedSpans);
        List<Span> spans = SecretScanner.scan(name, given);
        Map<String, Deque<Span>> edited = byLabel(spans);
        // Secrets of the same label are told apart by their order, which holds only if nothing between them was edited.
        boolean inOrder = textsBetween(storedSpans, stored).equals(textsBetween(spans, given));
        Set<String> unique = old.keySet().stream()
                .filter(label -> old.get(label).size() == 1
                        && edited.containsKey(label)
                        && edited.get(label).size() == 1)
                .collect(Collectors.toSet());
        StringBuilder result = new StringBuilder();
        List<Span> inserted = new ArrayList<>();
        int copied = 0;
        for (Span span : spans) {
            Deque<Span> candidates = old.getOrDefault(span.label(), new ArrayDeque<>());
            Span source = candidates.poll();
            if (span.in(given).equals(STARS)) {
                if (source == null || !(inOrder || unique.contains(span.label()))) {
                    return Optional.empty();
                }
                int start = result.append(given, copied, span.start()).length();
                inserted.add(
                        new Span("", start, result.append(source.in(stored)).length()));
                copied = span.end();
            }
        }
        return Optional.of(result.append(given, copied, given.length()).toString())
                .filter(value -> covers(SecretScanner.scan(name, value), inserted));
    }

    private static List<String> textsBetween(List<Span> spans, String value) {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < spans.size(); i++) {
            texts.add(spans.get(i).label());
            texts.add(
                    i + 1 < spans.size()
                            ? value.substring(
                                    spans.get(i).end(), spans.get(i + 1).start())
                            : "");
        }
        return texts;
    }

    private static Map<String, Deque<Span>> byLabel(List<Span> spans) {
        Map<String, Deque<Span>> labelled = new TreeMap<>();
        spans.forEach(span -> labelled.computeIfAbsent(span.label(), label -> new ArrayDeque<>())
                .add(span));
        return labelled;
    }

    private static boolean covers(List<Span> masked, List<Span> inserted) {
        int i = 0;
        for (Span span : inserted) {
            while (i < masked.size() && masked.get(i).end() < span.end()) {
                i++;
            }
            if (i == masked.size() || masked.get(i).start() > span.start()) {
                return false;
            }
        }
        return true;
    }
}
