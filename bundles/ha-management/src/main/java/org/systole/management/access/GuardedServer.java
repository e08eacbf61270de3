package org.systole.management.access;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import javax.management.InstanceNotFoundException;
import javax.management.MBeanServer;
import javax.management.ObjectInstance;
import javax.management.ObjectName;
import javax.management.remote.MBeanServerForwarder;
import org.systole.management.bean.CallingUser;
import org.systole.management.event.ClusterWatch;

/**
 * Stands before the MBean server for remote JMX, and lets through what {@link AccessRules} allows. A bean that nobody
 * outside may read is not there at all, as clients ask for beans that not every JVM has, and do without them.
 */
final class GuardedServer implements InvocationHandler {
    /** The connector itself asks for the last of these; no client can. */
    private static final Set<String> ABOUT_ALL =
            Set.of("getDefaultDomain", "getDomains", "getMBeanCount", "getClassLoaderRepository");

    private static final Set<String> READING = Set.of(
            "getAttribute",
            "getAttributes",
            "getMBeanInfo",
            "getObjectInstance",
            "isInstanceOf",
            "addNotificationListener",
            "removeNotificationListener",
            "getClassLoaderFor");

    /** The connector makes none of these calls for a notification, so they may wait for the watch. */
    private static final Set<String> WITH_VIEW = Set.of(
            "queryNames", "queryMBeans", "isRegistered", "getMBeanInfo", "getAttribute", "getAttributes", "invoke");

    private MBeanServer server;
    private final ClusterWatch watch;

    private final Predicate<String> reader;

    private GuardedServer(ClusterWatch watch, Predicate<String> reader) {
        this.watch = watch;
        this.reader = reader;
    }

    /** @param reader whether the user of this name may still see the cluster: connections last longer than rights */
    static MBeanServerForwarder forwarder(ClusterWatch watch, Predicate<String> reader) {
        return (MBeanServerForwarder) Proxy.newProxyInstance(
                GuardedServer.class.getClassLoader(),
                new Class<?>[] {MBeanServerForwarder.class},
                new GuardedServer(watch, reader));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getDeclaringClass() == Object.class) {
            return method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(this, arguments);
        }
        switch (method.getName()) {
            case "getMBeanServer":
                return server;
            case "setMBeanServer":
                server = (MBeanServer) arguments[0];
                return null;
            case "queryNames", "queryMBeans":
                return visible((Set<?>) pass(method, arguments));
            case "isRegistered":
                return AccessRules.readable((ObjectName) arguments[0]) && (Boolean) pass(method, arguments);
            default:
                refuseUnlessAllowed(method.getName(), arguments);
                return pass(method, arguments);
        }
    }

    private static Set<Object> visible(Set<?> found) {
        Set<Object> out = new HashSet<>();
        for (Object one : found) {
            ObjectName name = one instanceof ObjectInstance instance ? instance.getObjectName() : (ObjectName) one;
            if (AccessRules.readable(name)) {
                out.add(one);
            }
        }
        return out;
    }

    private static void refuseUnlessAllowed(String method, Object[] arguments) throws InstanceNotFoundException {
        boolean allowed = ABOUT_ALL.contains(method);
        if (arguments != null && arguments.length > 0 && arguments[0] instanceof ObjectName name) {
            if (!AccessRules.readable(name)) {
                throw new InstanceNotFoundException(name + " is not accessible from outside this process");
            }
            allowed = READING.contains(method)
                    || method.equals("invoke") && AccessRules.invocable(name, (String) arguments[1]);
        }
        if (!allowed) {
            String what = arguments == null || arguments.length == 0 ? "" : " of " + arguments[0];
            throw new SecurityException(method + what + " is not allowed from outside this process");
        }
    }

    private Object pass(Method method, Object[] arguments) throws Throwable {
        String user = CallingUser.name();
        if (!user.equals("local") && !reader.test(user)) {
            throw new SecurityException(user + " no longer has permission to read this cluster, or has a new password");
        }
        try {
            return WITH_VIEW.contains(method.getName())
                    ? watch.serve(() -> method.invoke(server, arguments))
                    : method.invoke(server, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
