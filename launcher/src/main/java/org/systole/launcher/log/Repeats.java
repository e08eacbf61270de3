package org.systole.launcher.log;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps back lines that say the same again within a minute. The first is written at once; when its minute is over, one
 * line tells how often it came again, and when last. Texts are the same only if every character is: a number that
 * differs may be the news. A limited number of texts is remembered, the newest. Of one thread at a time.
 */
final class Repeats {
    static final Duration QUIET = Duration.ofMinutes(1);

    /** Texts that are remembered, and how long they may be: what is beyond is written each time. */
    static final int MOST = 1000;

    private static final int LONGEST = 10_000;

    private final Map<String, Said> said = new LinkedHashMap<>();

    /** How many texts came again and are still to be told of. */
    private int keptBack;

    /** A text that was written, and what came of it since. */
    private static final class Said {
        private final long nanos;
        private int again;
        private String last = "";

        Said(long nanos) {
            this.nanos = nanos;
        }
    }

    /**
     * Whether the line is to be written now.
     *
     * @param time when it was said, for people
     * @param text everything but the time
     */
    boolean isNews(String time, String text, long nanos) {
        Said before = said.get(text);
        if (before == null) {
            if (text.length() <= LONGEST) {
                said.put(text, new Said(nanos));
            }
            return true;
        }
        keptBack += before.again == 0 ? 1 : 0;
        before.again++;
        before.last = time;
        return false;
    }

    /** What is to be written about texts whose minute is over, or for which there is no room, oldest first. */
    List<String> due(long nanos) {
        List<String> due = new ArrayList<>();
        while (!said.isEmpty()) {
            Map.Entry<String, Said> eldest = said.entrySet().iterator().next();
            boolean over = nanos - eldest.getValue().nanos >= QUIET.toNanos();
            if (!over && said.size() <= MOST) {
                break;
            }
            said.remove(eldest.getKey());
            Optional<String> sentence = sentence(eldest.getKey(), eldest.getValue());
            sentence.ifPresent(due::add);
            keptBack -= sentence.isPresent() ? 1 : 0;
            if (over && sentence.isPresent()) {
                said.put(eldest.getKey(), new Said(nanos)); // it was written just now
            }
        }
        return due;
    }

    /** Makes the text count as new again, and returns the summary of its suppressed repetitions, if it had any. */
    List<String> forget(String text) {
        Optional<String> summary = Optional.ofNullable(said.remove(text)).flatMap(one -> sentence(text, one));
        keptBack -= summary.isPresent() ? 1 : 0;
        return summary.stream().toList();
    }

    /** Whether something was kept back that is still to be told. */
    boolean hasMore() {
        return keptBack > 0;
    }

    /** What was kept back, before its minute is over. */
    List<String> rest() {
        List<String> rest = new ArrayList<>();
        said.forEach((text, one) -> {
            sentence(text, one).ifPresent(rest::add);
            one.again = 0;
        });
        keptBack = 0;
        return rest;
    }

    /** Without the trace that may stand below the first line. */
    private static Optional<String> sentence(String text, Said one) {
        String line = text.lines().findFirst().orElse("");
        return one.again == 0
                ? Optional.empty()
                : Optional.of(line + (one.again == 1 ? " (again at " : " (" + one.again + " times more, the last at ")
                        + one.last + ")");
    }
}
