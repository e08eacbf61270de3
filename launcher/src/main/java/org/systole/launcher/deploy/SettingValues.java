package org.systole.launcher.deploy;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes a component's settings from its exception, which every user sees in the status, and which alerts send. */
final class SettingValues {
    /** Shorter values, such as numbers and booleans, occur in a text by chance. */
    private static final int SHORTEST = 6;

    private SettingValues() {}

    /** Replaces each configured value with <code>${NAME}</code>. Any setting may be a secret, whatever its name. */
    static String hide(String text, Map<?, ?> properties, Map<?, ?> defaults) {
        Map<String, String> names = new HashMap<>();
        properties.forEach((name, value) -> {
            if (!ComponentDetails.NOT_A_SETTING.matcher(name.toString()).matches()
                    && !value.equals(defaults.get(name))) {
                (value instanceof Object[] values ? Stream.of(values) : Stream.of(value))
                        .map(String::valueOf)
                        .filter(one -> one.length() >= SHORTEST)
                        .forEach(one -> names.put(one, "${" + name + "}"));
            }
        });
        if (names.isEmpty()) {
            return text;
        }
        String longestFirst = names.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return Pattern.compile(longestFirst)
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(names.get(found.group())));
    }
}
