package org.systole.strip;

import java.time.Duration;
import java.util.Arrays;
import org.systole.api.process.Command;

/** Runs the program of a parameter such as {@code password_script}. Its output never appears in a message. */
final class SecretScript {
    static final Duration LIMIT = Duration.ofSeconds(10);

    private SecretScript() {}

    /**
     * The first line that the program prints.
     *
     * @param line the program and its arguments, separated by blanks; no shell reads it
     * @throws IllegalArgumentException if it fails or prints nothing
     */
    static String run(String parameter, String line) {
        String[] words = line.strip().split("\\s+", -1);
        String where = "parameter " + parameter + ": " + words[0];
        try {
            Command.Completed done = Command.of(words[0], Arrays.copyOfRange(words, 1, words.length))
                    .run(LIMIT);
            String secret = done.out().lines().findFirst().orElse("");
            if (done.ok() && !secret.isEmpty()) {
                return secret;
            }
            throw new IllegalArgumentException(
                    where + " " + failure(done) + "; it must print the secret and exit with code 0 on every node");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalArgumentException(where + " was interrupted", e);
        }
    }

    private static String failure(Command.Completed done) {
        if (done.timedOut()) {
            return "timed out after " + LIMIT.toSeconds() + " s";
        }
        if (done.notStarted()) {
            return "could not be started";
        }
        return done.ok() ? "printed nothing" : "ended with exit code " + done.exit();
    }
}
