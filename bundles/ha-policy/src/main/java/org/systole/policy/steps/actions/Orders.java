package org.systole.policy.steps.actions;

import org.systole.cib.view.Order;

/** How binding Pacemaker takes orders to be, where that is not what they say. */
final class Orders {
    private Orders() {}

    /** Where some of those that act first are enough, the other one never acts without them, whatever the kind. */
    static Order ofSome(Order order) {
        return order.of(Order.Kind.MANDATORY);
    }
}
