package org.systole.launcher.log;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tracks the latest message about each state of this node. A return to an earlier state has the same text as before,
 * but must not be suppressed as a repetition: the log would show the wrong state. Cluster events need no tracking,
 * because their text includes an index of the Raft log. Not thread-safe.
 */
final class StateMessages {
    private enum State {
        VIEW,
        QUORUM,
        WATCHDOG
    }

    private static final Pattern LEVEL_LOGGER_AND_CODE = Pattern.compile(" +[A-Z]+ \\S+: SY-(\\d{4}) ");

    private static final Map<String, State> STATES_BY_CODE = Map.of(
            "1012", State.QUORUM,
            "1013", State.VIEW,
            "1014", State.QUORUM,
            "1015", State.QUORUM,
            "1508", State.WATCHDOG,
            "1509", State.WATCHDOG);

    private final Map<State, String> latest = new EnumMap<>(State.class);

    /** Records a log line without its time, and returns the line that it supersedes. */
    Optional<String> record(String line) {
        Matcher prefix = LEVEL_LOGGER_AND_CODE.matcher(line);
        State state = prefix.lookingAt() ? STATES_BY_CODE.get(prefix.group(1)) : null;
        if (state == null) {
            return Optional.empty();
        }
        return Optional.ofNullable(latest.put(state, line)).filter(previous -> !previous.equals(line));
    }
}
