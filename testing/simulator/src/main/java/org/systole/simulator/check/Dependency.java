package org.systole.simulator.check;

/**
 * An order or a colocation between two resources, from a constraint or from a group.
 *
 * @param dependent the resource that starts later, or is placed with the other
 * @param dependentPromoted whether it concerns the dependent's promoted role
 * @param primaryPromoted the same for the primary
 */
public record Dependency(
        Kind kind, Resource dependent, boolean dependentPromoted, Resource primary, boolean primaryPromoted) {
    /** What it demands. */
    public enum Kind {
        /** The dependent starts after the primary, and stops before it. */
        ORDER,
        /** The dependent starts after the primary. */
        START_ORDER,
        TOGETHER,
        APART,
        /** An optional order, or a finite score. It demands nothing. */
        PREFERENCE
    }

    boolean isOrder() {
        return kind == Kind.ORDER || kind == Kind.START_ORDER;
    }

    /** Whether the two are clones whose instances depend only on those of their own node. */
    boolean isInterleaved() {
        return dependent.isCloned()
                && primary.isCloned()
                && (dependent.top().is("interleave")
                        || dependent.top().id().equals(primary.top().id()));
    }

    @Override
    public String toString() {
        String relation = switch (kind) {
            case ORDER, START_ORDER -> " after ";
            case TOGETHER -> " with ";
            case APART -> " apart from ";
            case PREFERENCE -> " preferably related to ";
        };
        return (dependentPromoted ? "promoted " : "")
                + dependent.id()
                + relation
                + (primaryPromoted ? "promoted " : "")
                + primary.id();
    }
}
