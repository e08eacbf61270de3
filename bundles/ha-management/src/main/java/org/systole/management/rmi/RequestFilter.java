package org.systole.management.rmi;

import java.io.ObjectInputFilter;
import java.util.function.BooleanSupplier;
import org.systole.management.login.RequestSize;

/** What a JMX client may send after its login: open types, names, queries and notification filters. */
record RequestFilter(BooleanSupplier administrator) implements ObjectInputFilter {
    private static final int MAX_ELEMENTS = 10_000;

    private static final ObjectInputFilter CLASSES = ObjectInputFilter.Config.createFilter(String.join(
            ";",
            "maxdepth=20;maxrefs=100000",
            "!javax.management.BadAttributeValueExpException",
            "java.lang.*;java.math.*;java.rmi.MarshalledObject;javax.security.auth.Subject",
            "java.util.ArrayList;java.util.Arrays$ArrayList;java.util.Vector;java.util.Date;java.util.TreeMap",
            "javax.management.*;javax.management.openmbean.*;javax.management.relation.MBeanServerNotificationFilter",
            "!*"));

    @Override
    public Status checkInput(FilterInfo info) {
        RequestQuota quota = ClientSocket.current().quota();
        quota.allowOrdinary();
        long length = info.arrayLength();
        boolean fits = info.serialClass() == byte[].class
                ? length < RequestSize.ORDINARY - RequestSize.BEFORE_LOGIN
                        || (length <= RequestSize.LARGE && administrator.getAsBoolean() && quota.allowLarge())
                : length <= MAX_ELEMENTS;
        return fits ? CLASSES.checkInput(info) : Status.REJECTED;
    }
}
