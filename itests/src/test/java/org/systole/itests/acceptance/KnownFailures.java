package org.systole.itests.acceptance;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The combinations that Systole fails, by name. Each must fail with its listed symptom. */
record KnownFailures(Map<String, Symptom> symptoms) {
    private static final String FILE = "known-failures.txt";
    private static final Pattern ENTRY = Pattern.compile("(\\S+) +(\\S+)(\n +\\S.*)+");

    static KnownFailures load() throws IOException {
        try (InputStream content = KnownFailures.class.getResourceAsStream(FILE)) {
            return parse(new String(content.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    static KnownFailures parse(String text) {
        Map<String, Symptom> symptoms = new TreeMap<>();
        Pattern.compile("\n(?=\\S)")
                .splitAsStream(text.replaceAll("(?m)^#.*", ""))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .forEach(entry -> {
                    Matcher parts = ENTRY.matcher(entry);
                    if (!parts.matches() || symptoms.put(parts.group(1), symptom(parts.group(2))) != null) {
                        throw new IllegalArgumentException(
                                FILE + " needs a new name, a symptom and an indented reason in: " + entry);
                    }
                });
        return new KnownFailures(symptoms);
    }

    private static Symptom symptom(String name) {
        return Stream.of(Symptom.values())
                .filter(symptom -> symptom.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(FILE + " has the unknown symptom " + name));
    }

    /** Describes how the outcome differs from what the list predicts. Empty if it does not. */
    Optional<String> deviation(Combination combination, Outcome outcome) {
        Optional<Symptom> actual = combination.symptom(outcome);
        Optional<Symptom> listed = Optional.ofNullable(symptoms.get(combination.name()));
        if (actual.equals(listed)) {
            return Optional.empty();
        }
        if (actual.isEmpty()) {
            return Optional.of(combination + " has passed; remove it from " + FILE);
        }
        return Optional.of(combination + " has failed with " + actual.get()
                + listed.map(symptom -> ", but " + FILE + " lists " + symptom).orElse("") + ": " + outcome);
    }
}
