package org.systole.management.access;

import java.util.regex.Pattern;
import javax.management.ObjectName;
import org.jolokia.server.core.service.api.Restrictor;
import org.jolokia.server.core.util.HttpMethod;
import org.jolokia.server.core.util.RequestType;

/** Keeps Jolokia to {@link AccessRules}. Public, with a public constructor, because Jolokia makes it by name. */
public final class SystoleRestrictor implements Restrictor {
    /** The origin of a page, or its address, which older browsers send. */
    private static final Pattern LOOPBACK =
            Pattern.compile("https?://(localhost|127(\\.[0-9]{1,3}){3}|\\[::1])(:[0-9]{1,5})?(/.*)?");

    @Override
    public boolean isHttpMethodAllowed(HttpMethod method) {
        return true;
    }

    @Override
    public boolean isTypeAllowed(RequestType type) {
        return type != RequestType.WRITE;
    }

    @Override
    public boolean isAttributeReadAllowed(ObjectName name, String attribute) {
        return AccessRules.readable(name);
    }

    @Override
    public boolean isAttributeWriteAllowed(ObjectName name, String attribute) {
        return false;
    }

    @Override
    public boolean isOperationAllowed(ObjectName name, String operation) {
        return AccessRules.invocable(name, operation) || isNotificationStore(name);
    }

    /** The site says where the socket listens, and the password is asked for. */
    @Override
    public boolean isRemoteAccessAllowed(String... hostOrAddress) {
        return true;
    }

    /**
     * Programs name no origin; a web page does, and none of another site may use an operator's browser to get here. One
     * that comes from loopback is a tool on the operator's own machine, such as hawtio.
     */
    @Override
    public boolean isOriginAllowed(String origin, boolean onlyStrict) {
        return origin == null || LOOPBACK.matcher(origin).matches();
    }

    /** Jolokia cannot see that a {@link LenientPostExchange} came over TLS, and all allowed origins are local. */
    @Override
    public boolean ignoreScheme() {
        return true;
    }

    @Override
    public boolean isObjectNameHidden(ObjectName name) {
        return !AccessRules.readable(name) && !isNotificationStore(name);
    }

    /** Its only operation, {@code pull}, needs the random id that a client got when it registered. */
    private static boolean isNotificationStore(ObjectName name) {
        return name.getDomain().equals("jolokia") && "NotificationStore".equals(name.getKeyProperty("type"));
    }
}
