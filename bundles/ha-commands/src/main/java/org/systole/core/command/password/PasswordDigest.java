package org.systole.core.command.password;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** What is kept of a password: enough to know it again, and so slow to make that guessing does not pay. */
public final class PasswordDigest {
    /** As OWASP recommends for PBKDF2 with SHA-256. */
    private static final int ROUNDS = 600_000;

    private static final int MOST_ROUNDS = 10_000_000;
    private static final int SALT_BYTES = 16;
    private static final int BITS = 256;
    private static final int SHORTEST = 8;
    private static final int LONGEST = 256;
    private static final Pattern FORM = Pattern.compile("pbkdf2-sha256:(\\d{1,8}):([A-Za-z0-9+/=]+):([A-Za-z0-9+/=]+)");

    /** Of no password; comparing with it takes as long as with any. */
    public static final PasswordDigest NOBODYS = new PasswordDigest(ROUNDS, new byte[SALT_BYTES], new byte[0]);

    private final int rounds;
    private final byte[] salt;
    private final byte[] digest;

    private PasswordDigest(int rounds, byte[] salt, byte[] digest) {
        this.rounds = rounds;
        this.salt = salt;
        this.digest = digest;
    }

    /** Why the password cannot be one; empty if it can. */
    public static Optional<String> problem(String password) {
        if (password.length() < SHORTEST || password.length() > LONGEST) {
            return Optional.of(
                    "it has " + password.length() + " characters; it must have " + SHORTEST + " to " + LONGEST);
        }
        return password.chars().anyMatch(Character::isISOControl)
                ? Optional.of("it contains a line break or another control character")
                : Optional.empty();
    }

    /** What {@link #problem} requires, as a sentence. */
    public static String rule() {
        return "A password has " + SHORTEST + " to " + LONGEST + " characters, and no control characters.";
    }

    /** Of this password, with a salt of its own. */
    public static PasswordDigest of(String password) {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        return new PasswordDigest(ROUNDS, salt, digest(password, salt, ROUNDS));
    }

    /** Reads {@link #text}; what is none knows no password. */
    public static PasswordDigest read(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            return NOBODYS;
        }
        int rounds = Math.max(1, Math.min(MOST_ROUNDS, Integer.parseInt(parts.group(1))));
        try {
            return new PasswordDigest(
                    rounds,
                    Base64.getDecoder().decode(parts.group(2)),
                    Base64.getDecoder().decode(parts.group(3)));
        } catch (IllegalArgumentException e) {
            return NOBODYS;
        }
    }

    public boolean isWeak() {
        return rounds < ROUNDS;
    }

    /** A hash of the same password with today's cost. It keeps the salt, so that open sessions continue. */
    public PasswordDigest strengthened(String password) {
        return new PasswordDigest(ROUNDS, salt, digest(password, salt, ROUNDS));
    }

    /** Whether it is of this password. */
    public boolean matches(String password) {
        boolean possible = password.length() <= LONGEST;
        byte[] other = digest(possible ? password : "", salt, rounds);
        return MessageDigest.isEqual(digest, other) & possible;
    }

    private static byte[] digest(String password, byte[] salt, int rounds) {
        PBEKeySpec key = new PBEKeySpec(password.toCharArray(), salt, rounds, BITS);
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(key)
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support PBKDF2WithHmacSHA256", e);
        } finally {
            key.clearPassword();
        }
    }

    /** The key is the random salt, which never leaves the nodes and changes with each new password. */
    public String seal(String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(salt, "HmacSHA256"));
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support HmacSHA256", e);
        }
    }

    /** As it is kept. */
    public String text() {
        Base64.Encoder base64 = Base64.getEncoder();
        return "pbkdf2-sha256:" + rounds + ":" + base64.encodeToString(salt) + ":" + base64.encodeToString(digest);
    }

    @Override
    public String toString() {
        return "a password";
    }
}
