package org.systole.policy.steps.actions;

import java.util.List;
import org.systole.cib.view.Order;

/** What several relations of one order have in common. */
record Bond(
        String object, Event event, Act firstAct, Act thenAct, Order.Kind kind, boolean inGroup, boolean symmetrical) {
    static Bond of(Order order, Act firstAct, Act thenAct, Event event) {
        return new Bond(order.id(), event, firstAct, thenAct, order.kind(), false, order.symmetrical());
    }

    Bond called(Event name) {
        return new Bond(object, name, firstAct, thenAct, kind, inGroup, symmetrical);
    }

    /** The same, where only the order counts and nothing follows from it. */
    Bond loose() {
        return new Bond(object, event, firstAct, thenAct, Order.Kind.OPTIONAL, inGroup, symmetrical);
    }

    static Bond within(String object, ResourceActions first, Act act, Order.Kind kind) {
        return new Bond(object, Event.of(first, act), act, act, kind, kind == Order.Kind.MANDATORY, true);
    }

    /** Binds one to several of which so many must have acted; what is among these itself is not bound. */
    void bind(
            List<ResourceActions> first,
            int needed,
            ResourceActions then,
            Ordering.Renewal renewal,
            List<Ordering> relations) {
        if (!first.isEmpty() && !first.contains(then)) {
            relations.add(new Ordering(
                    object, event, first, needed, firstAct, then, thenAct, kind, renewal, inGroup, symmetrical));
        }
    }

    /** Binds one to another, with which it is renewed. */
    void bind(ResourceActions first, ResourceActions then, List<Ordering> relations) {
        bind(List.of(first), 1, then, Ordering.Renewal.ALWAYS, relations);
    }
}
