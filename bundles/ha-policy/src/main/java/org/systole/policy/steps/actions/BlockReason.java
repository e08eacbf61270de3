package org.systole.policy.steps.actions;

/**
 * Why something stops, or cannot be done. What else follows depends on the kind and the event; the words are for the
 * transition summary only.
 */
public record BlockReason(Kind kind, Event event) {
    /** How the event is a cause. */
    public enum Kind {
        /** There is none. */
        NONE(""),
        /** Its own place, failure or definition, or the node it is on. */
        ITSELF(""),
        /** Nodes that are not a majority. */
        QUORUM(""),
        /** What it must be near cannot start. */
        COLOCATION("colocation with "),
        /** It goes with something that acts. */
        REQUIRED("required "),
        /** It needs something that cannot be done. */
        UNRUNNABLE("unrunnable "),
        /** It could migrate, but for something that moves with a stop. */
        UNMIGRATABLE("unmigrateable ");

        private final String prefix;

        Kind(String prefix) {
            this.prefix = prefix;
        }
    }

    public static final BlockReason NONE = new BlockReason(Kind.NONE, Event.named(""));
    public static final BlockReason NO_QUORUM = new BlockReason(Kind.QUORUM, Event.named("no quorum"));
    static final BlockReason FROZEN = new BlockReason(Kind.QUORUM, Event.named("quorum freeze"));
    public static final BlockReason NO_FENCING = new BlockReason(Kind.QUORUM, Event.named("fencing needs quorum"));

    /** A cause of its own in so many words; no cause if there are none. */
    public static BlockReason itself(String words) {
        return words.isEmpty() ? NONE : new BlockReason(Kind.ITSELF, Event.named(words));
    }

    static BlockReason colocation(String with) {
        return new BlockReason(Kind.COLOCATION, Event.named(with));
    }

    public static BlockReason required(Event event) {
        return new BlockReason(Kind.REQUIRED, event);
    }

    public static BlockReason unrunnable(Event event) {
        return new BlockReason(Kind.UNRUNNABLE, event);
    }

    static BlockReason unmigratable(Event event) {
        return new BlockReason(Kind.UNMIGRATABLE, event);
    }

    public boolean none() {
        return kind == Kind.NONE;
    }

    public boolean is(Kind other) {
        return kind == other;
    }

    /** Whether something it needs will not be: something else cannot act, and not merely its stop or the answer. */
    public boolean lack() {
        boolean waits = event.is(Event.What.STOP) || event.is(Event.What.MONITOR);
        return kind == Kind.COLOCATION || kind == Kind.UNRUNNABLE && !waits;
    }

    /** As the transition summary words it; empty for none. */
    @Override
    public String toString() {
        return kind.prefix + event;
    }
}
