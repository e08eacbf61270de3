package org.systole.simulator.story;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.simulator.cluster.Observation;

/**
 * When a step happens, counted from the beginning of the previous one.
 *
 * @param count which occurrence of the trigger
 * @param delayMillis how long after that
 */
public record Timing(Trigger trigger, int count, long delayMillis) {
    public static final Timing IDLE = new Timing(Trigger.IDLE, 1, 0);

    private static final Pattern TEXT = Pattern.compile("([a-z]+)(?: #(\\d{1,4}))?(?: \\+(\\d{1,9})ms)?");

    /** What a step waits for. If that does not come, the step happens when the cluster is quiet. */
    public enum Trigger {
        /** The cluster has settled, and the checks have passed. */
        IDLE,
        /** Nothing. */
        THEN,
        /** A call to an agent, other than a probe. */
        OPERATION,
        PROBE,
        /** A command to a fence device. */
        FENCING,
        /** The start of a node's process. */
        JOIN;

        public boolean matches(Observation seen) {
            return switch (this) {
                case IDLE, THEN -> false;
                case OPERATION ->
                    seen.kind() == Observation.Kind.CALLED && !seen.detail().equals("probe");
                case PROBE -> seen.is(Observation.Kind.CALLED, "probe");
                case FENCING -> seen.kind() == Observation.Kind.FENCE_COMMAND;
                case JOIN -> seen.kind() == Observation.Kind.PROCESS_STARTED;
            };
        }
    }

    static Timing parse(String text) {
        Matcher parts = TEXT.matcher(text);
        Optional<Trigger> trigger = Stream.of(Trigger.values())
                .filter(one -> parts.matches() && one.name().equalsIgnoreCase(parts.group(1)))
                .findFirst();
        if (trigger.equals(Optional.of(Trigger.IDLE)) && !text.equals("idle")) {
            throw new IllegalArgumentException("'idle' takes no number and no delay; use the step 'wait SECONDS'");
        }
        return new Timing(
                trigger.orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not a timing; write idle, or"
                        + " then, operation, probe, fencing or join, as in 'operation #2 +30ms'")),
                parts.group(2) == null ? 1 : Integer.parseInt(parts.group(2)),
                parts.group(3) == null ? 0 : Long.parseLong(parts.group(3)));
    }

    public boolean isIdle() {
        return trigger == Trigger.IDLE;
    }

    @Override
    public String toString() {
        return trigger.name().toLowerCase(Locale.ROOT)
                + (count == 1 ? "" : " #" + count)
                + (delayMillis == 0 ? "" : " +" + delayMillis + "ms");
    }
}
