package org.systole.stonith.external;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.process.SecretFile;
import org.systole.support.Redaction;
import org.systole.support.SecretNames;

/** Reads the secrets of a call, and keeps what programs say free of them. */
record Secrets(Redaction redaction) {
    private static final int LINES = 3;
    private static final int LONGEST = 300;

    static Secrets of(Map<String, String> parameters) {
        return new Secrets(Redaction.ofParameters(parameters));
    }

    /**
     * The parameters with every reference to a secret file replaced by what the file holds.
     *
     * @throws IllegalArgumentException naming the parameter and the file
     */
    static SortedMap<String, String> resolve(Map<String, String> parameters) {
        SortedMap<String, String> resolved = new TreeMap<>(parameters);
        parameters.forEach((name, value) -> {
            if (SecretNames.holdsSecret(name) && SecretFile.isReference(value)) {
                try {
                    resolved.put(name, SecretFile.resolve(value));
                } catch (IOException e) {
                    throw new IllegalArgumentException("parameter " + name + ": " + e.getMessage(), e);
                }
            }
        });
        return resolved;
    }

    /** Names of the cluster's own parameters, which no program is told. */
    static boolean isOurs(String name) {
        return name.startsWith("pcmk_")
                || List.of("action", "dwell", "accept-exit-code", "off-by-reset", "provides", "stonith-timeout")
                        .contains(name);
    }

    String masked(String text) {
        return redaction.knownValues(text);
    }

    /** The last things a program said, on one line: complaints before results, without the advice to ask for help. */
    String lastWords(Collection<String> outputs) {
        for (String output : outputs) {
            List<String> lines = output.lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.contains("-h' for usage"))
                    .toList();
            if (!lines.isEmpty()) {
                String words = redaction.text(String.join(
                        " | ", lines.subList(Math.max(0, lines.size() - LINES), lines.size())));
                return words.substring(0, Math.min(words.length(), LONGEST));
            }
        }
        return "";
    }
}
