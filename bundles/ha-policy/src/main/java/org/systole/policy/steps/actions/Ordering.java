package org.systole.policy.steps.actions;

import java.util.List;
import org.systole.cib.view.Order;

/**
 * One act before another.
 *
 * @param object id of the order or group
 * @param event what the first ones do, as a reason names it
 * @param first those that act first
 * @param needed how many of them must have acted for the other to be possible; all where it equals their number
 * @param renewal whether the second is renewed with the first
 * @param inGroup whether both are members of one group, in which nothing passes a member that cannot move
 * @param symmetrical whether the opposite acts are bound the other way round, which makes this more than an order
 */
public record Ordering(
        String object,
        Event event,
        List<ResourceActions> first,
        int needed,
        Act firstAct,
        ResourceActions then,
        Act thenAct,
        Order.Kind kind,
        Renewal renewal,
        boolean inGroup,
        boolean symmetrical) {
    public Ordering {
        first = List.copyOf(first);
    }

    /** When something that needs another has to start again with it. */
    public enum Renewal {
        /** Whenever the first acts. */
        ALWAYS,
        /** When the first acts, or undoes its act, on the node of the second. */
        NEARBY,
        /** Not at all: enough others remain. */
        NEVER,
        /** Not at all: the second leaves the node of the first, which it needs until it has left. */
        LEAVING
    }

    /** What a cause names: the order, or in a group or the like the member that acts first. */
    String responsible() {
        return inGroup ? first.get(0).toString() : object;
    }

    /** Whether the second must start again with this one of the first. */
    public boolean renewsWith(ResourceActions work) {
        if (!isDependency() || !work.renews(firstAct)) {
            return false;
        }
        boolean near = work.assignment.assigned()
                && then.places.stream()
                        .anyMatch(
                                place -> place.index() == work.assignment.node().index());
        return !then.migrates() && (renewal == Renewal.ALWAYS || (renewal == Renewal.NEARBY && near));
    }

    /** Whether the second needs the first for as long as it runs. */
    public boolean isDependency() {
        return mandatory() && symmetrical && firstAct.up() && thenAct.up();
    }

    public boolean mandatory() {
        return kind == Order.Kind.MANDATORY;
    }

    /** Whether the first cannot stop unless the second has. */
    public boolean bindsStops() {
        return mandatory() || renewal == Renewal.LEAVING;
    }
}
