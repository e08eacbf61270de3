package org.systole.core.joining;

import java.security.SecureRandom;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What {@code systole invite} prints and {@code systole join} takes: where to ask, and the secret that proves both
 * sides to each other. {@code ADDRESS:PORT/SECRET}, the secret in letters and digits that are hard to mistake.
 */
public record Token(String address, int port, String secret) {
    /** Without 0, 1, I, L, O, U: 160 bits in 33 letters. */
    private static final String LETTERS = "23456789ABCDEFGHJKMNPQRSTVWXYZ";

    private static final int LENGTH = 33;
    private static final Pattern FORM =
            Pattern.compile("(\\[[^]\\[/\\s]+]|[^]\\[/:\\s]+):([1-9][0-9]{0,4})/([0-9A-Za-z-]+)");

    /** One with a new secret. */
    static Token at(String address, int port) {
        SecureRandom random = new SecureRandom();
        StringBuilder secret = new StringBuilder();
        for (int i = 0; i < LENGTH; i++) {
            secret.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return new Token(address, port, secret.toString());
    }

    /** Reads one as people copy it: with blanks around it, in small letters, with hyphens. Empty if it is none. */
    static Optional<Token> parse(String text) {
        Matcher form = FORM.matcher(text.strip());
        if (!form.matches() || Integer.parseInt(form.group(2)) > 65_535) {
            return Optional.empty();
        }
        String secret = form.group(3).replace("-", "").toUpperCase(Locale.ROOT);
        return secret.length() == LENGTH && secret.chars().allMatch(c -> LETTERS.indexOf(c) >= 0)
                ? Optional.of(
                        new Token(form.group(1).replaceAll("[]\\[]", ""), Integer.parseInt(form.group(2)), secret))
                : Optional.empty();
    }

    /** As it is typed. */
    public String text() {
        return (address.contains(":") ? "[" + address + "]" : address) + ":" + port + "/" + secret;
    }

    /** Does not tell the secret. */
    @Override
    public String toString() {
        return "the token for " + address + ":" + port;
    }
}
