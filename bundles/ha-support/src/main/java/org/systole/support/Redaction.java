package org.systole.support;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Masks known secrets in a text, wherever a program has repeated them. Thread-safe. */
public final class Redaction {
    /** What is shorter would be found in ordinary words. */
    private static final int SHORTEST = 4;

    /** The longest first. */
    private final List<String> known;

    private Redaction(List<String> known) {
        this.known = known;
    }

    /** Of these values, in any of the forms in which they may be written. */
    public static Redaction of(Stream<String> secrets) {
        TreeSet<String> forms = new TreeSet<>(
                Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));
        secrets.flatMap(String::lines)
                .map(String::strip)
                .filter(line -> line.length() >= SHORTEST)
                .forEach(line -> {
                    forms.add(line);
                    forms.add(line.replace("&", "&amp;")
                            .replace("<", "&lt;")
                            .replace(">", "&gt;")
                            .replace("\"", "&quot;"));
                    forms.add(URLEncoder.encode(line, StandardCharsets.UTF_8));
                });
        return new Redaction(List.copyOf(forms));
    }

    /** Of the secrets that {@link SecretRule} finds in these parameters. */
    public static Redaction ofParameters(Map<String, String> parameters) {
        return ofParameters(parameters, parameters);
    }

    /** Also of each value that has come from the secret store, and so differs from the configured one. */
    public static Redaction ofParameters(Map<String, String> configured, Map<String, String> revealed) {
        return of(revealed.entrySet().stream()
                .flatMap(p -> Stream.concat(
                        SecretRule.secrets(p.getKey(), p.getValue()).stream(),
                        Stream.of(p.getValue()).filter(value -> !value.equals(configured.get(p.getKey()))))));
    }

    /** The text with stars in place of the known values, for output that is still to be parsed. */
    public String knownValues(String text) {
        // Most texts contain none, and a search for each is much faster than one for a pattern of all.
        String present =
                known.stream().filter(text::contains).map(Pattern::quote).collect(Collectors.joining("|"));
        return present.isEmpty() ? text : text.replaceAll(present, SecretRule.STARS);
    }

    /** The text with stars in place of the known values, and of what {@link SecretRule} finds. */
    public String text(String text) {
        return SecretRule.masked(knownValues(text));
    }
}
