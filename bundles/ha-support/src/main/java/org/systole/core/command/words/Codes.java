package org.systole.core.command.words;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Numbers that programs of the field end with or report, with their names and meanings: {@code codes.txt} has them.
 *
 * @param kind what the number is
 */
public record Codes(Kind kind, List<Code> all) {
    /** Where a number comes from. */
    public enum Kind {
        /** What a program ended with. */
        EXIT,
        /** What newer functions of Pacemaker return. */
        RETURN,
        /** What Linux and older functions return. */
        ERRNO
    }

    /** One number. */
    public record Code(int number, String name, String meaning) {}

    /** Those of a kind, as the file has them. */
    public static Codes of(Kind kind) {
        String prefix = kind.name().toLowerCase(Locale.ROOT) + " ";
        return new Codes(
                kind,
                lines().stream()
                        .filter(l -> l.startsWith(prefix))
                        .map(l -> l.split(" ", 4))
                        .map(p -> new Code(Integer.parseInt(p[1]), p[2], p[3]))
                        .toList());
    }

    private static List<String> lines() {
        try (InputStream file = Codes.class.getResourceAsStream("codes.txt")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The code with that number. */
    public Optional<Code> find(int number) {
        return all.stream().filter(c -> c.number() == number).findFirst();
    }
}
