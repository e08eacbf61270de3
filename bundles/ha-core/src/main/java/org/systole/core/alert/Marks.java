package org.systole.core.alert;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Up to which event each recipient was told, by whichever node. They only move forward. Thread-safe. */
final class Marks {
    private static final Pattern LINE = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (\\d{1,18}) (.+)\n");

    private final Map<String, Mark> told = new TreeMap<>();

    synchronized boolean covers(String recipient, Mark event) {
        return told.containsKey(recipient) && told.get(recipient).compareTo(event) >= 0;
    }

    synchronized void advance(String recipient, Mark event) {
        if (!covers(recipient, event)) {
            told.put(recipient, event);
        }
    }

    synchronized String text() {
        return told.entrySet().stream()
                .map(e -> e.getValue().term() + " " + e.getValue().index() + " "
                        + e.getValue().number() + " " + e.getKey() + "\n")
                .collect(Collectors.joining());
    }

    /** Takes in a {@link #text}. What is damaged is passed over: rather a message too many. */
    void take(String text) {
        LINE.matcher(text)
                .results()
                .forEach(line -> advance(
                        line.group(4),
                        new Mark(
                                Long.parseLong(line.group(1)),
                                Long.parseLong(line.group(2)),
                                Long.parseLong(line.group(3)))));
    }
}
