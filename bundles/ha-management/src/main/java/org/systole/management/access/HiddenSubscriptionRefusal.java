package org.systole.management.access;

import org.jolokia.server.core.request.JolokiaNotificationRequest;
import org.jolokia.server.core.request.JolokiaRequest;
import org.jolokia.server.core.request.notification.AddCommand;
import org.jolokia.server.core.service.request.AbstractRequestHandler;

/** Refuses subscriptions to hidden MBeans, about which Jolokia does not ask its restrictor. */
final class HiddenSubscriptionRefusal extends AbstractRequestHandler {
    /** After {@link TargetRefusal}, and before every handler of Jolokia's own. */
    private static final int ORDER = 1;

    HiddenSubscriptionRefusal() {
        super("subscriptions", ORDER);
    }

    @Override
    public boolean canHandle(JolokiaRequest request) {
        return request instanceof JolokiaNotificationRequest notification
                && notification.getCommand() instanceof AddCommand add
                && !AccessRules.readable(add.getObjectName());
    }

    @Override
    public <R extends JolokiaRequest> Object handleRequest(R request, Object previous) {
        throw new SecurityException(
                "This MBean is not accessible from outside this process; subscribe to one in the domain org.systole");
    }
}
