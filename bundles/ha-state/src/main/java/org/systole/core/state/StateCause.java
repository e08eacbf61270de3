package org.systole.core.state;

/** The reasons for a node's state on which decisions depend. They are stored as the text {@link NodeRecord#why}. */
public enum StateCause {
    /** It has shut down after everything on it had stopped. */
    DRAINED("drained"),
    /** A device or its watchdog has fenced it. The reason for the fencing follows the text. */
    FENCED("fenced: "),
    /** It is unseen, and the last voter of two had shut down, so that it cannot have fenced that voter. */
    PEER_RESTARTED("has not joined since the last voter was restarted"),
    OTHER("");

    public final String text;

    StateCause(String text) {
        this.text = text;
    }

    static StateCause of(String why) {
        for (StateCause cause : values()) {
            if (cause == FENCED ? why.startsWith(cause.text) : why.equals(cause.text)) {
                return cause;
            }
        }
        return OTHER;
    }
}
