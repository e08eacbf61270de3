package org.systole.core.registry;

import java.util.Comparator;
import java.util.Map;
import org.systole.support.Redaction;

/** A plug-in's exception for the log file. Its messages may quote secrets, so parameters appear as {@code ${NAME}}. */
public final class MaskedFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Shorter values, such as {@code 1} or {@code yes}, would match all over a message. */
    private static final int SHORTEST_VALUE = 4;

    /** A chain of causes can be circular. */
    private static final int MAX_CAUSES = 10;

    private MaskedFailure(Throwable failure, Map<String, String> parameters, int causes) {
        super(
                mask(failure.toString(), parameters),
                failure.getCause() == null || causes == MAX_CAUSES
                        ? null
                        : new MaskedFailure(failure.getCause(), parameters, causes + 1));
        setStackTrace(failure.getStackTrace());
    }

    /** A copy with the same stack traces, for a call that had these parameters. */
    public static Throwable of(Throwable failure, Map<String, String> parameters) {
        return new MaskedFailure(failure, parameters, 0);
    }

    private static String mask(String text, Map<String, String> parameters) {
        String masked = text;
        for (Map.Entry<String, String> parameter : parameters.entrySet().stream()
                .filter(entry -> entry.getValue().length() >= SHORTEST_VALUE)
                .sorted(Comparator.comparingInt(entry -> -entry.getValue().length()))
                .toList()) {
            masked = masked.replace(parameter.getValue(), "${" + parameter.getKey() + "}");
        }
        return Redaction.ofParameters(parameters).text(masked);
    }

    /** The message begins with the class of the original. */
    @Override
    @SuppressWarnings("OverrideThrowableToString")
    public String toString() {
        return getMessage();
    }
}
