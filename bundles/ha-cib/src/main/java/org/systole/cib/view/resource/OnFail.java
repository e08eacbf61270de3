package org.systole.cib.view.resource;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What a failed operation leads to (Pacemaker Explained, Resource Operations, {@code on-fail}). */
public enum OnFail {
    IGNORE,
    BLOCK,
    DEMOTE,
    STOP,
    RESTART,
    RESTART_CONTAINER,
    FENCE,
    STANDBY;

    /** The responses that last until a cleanup, from the mildest to the strictest. */
    private static final List<OnFail> LASTING = List.of(STOP, STANDBY, BLOCK, FENCE);

    /** Whether the response lasts until a cleanup. */
    public boolean isLasting() {
        return LASTING.contains(this);
    }

    /** Whether the response is lasting, and stricter than that to a later failure, which must not replace it. */
    public boolean outlasts(OnFail later) {
        return LASTING.indexOf(this) > LASTING.indexOf(later);
    }

    /** The word in the configuration; empty for a word that is none. */
    static Optional<OnFail> of(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "ignore", "nothing" -> Optional.of(IGNORE);
            case "block" -> Optional.of(BLOCK);
            case "demote" -> Optional.of(DEMOTE);
            case "stop" -> Optional.of(STOP);
            case "restart" -> Optional.of(RESTART);
            case "restart-container" -> Optional.of(RESTART_CONTAINER);
            case "fence" -> Optional.of(FENCE);
            case "standby" -> Optional.of(STANDBY);
            default -> Optional.empty();
        };
    }
}
