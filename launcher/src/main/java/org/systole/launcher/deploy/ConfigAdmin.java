package org.systole.launcher.deploy;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.hooks.service.EventListenerHook;

/**
 * The shipped Config Admin. It is started on first use, so that a node without plug-ins starts faster.
 *
 * <p>Declarative Services is not told when the settings of a file change. A component thus keeps the settings with
 * which its bundle was started, while a second copy of the bundle is tried with the new ones.
 */
public final class ConfigAdmin {
    /** The bundle that the platform installs but does not start. */
    public static final String SYMBOLIC_NAME = "org.apache.felix.configadmin";

    /** Framework properties. Configurations stay in memory, because the files are their source and may hold secrets. */
    public static final Map<String, String> PROPERTIES = Map.of("felix.cm.pm", "memory");

    static final String MANAGED_SERVICE = "org.osgi.service.cm.ManagedService";

    /** Every bundle may read the configuration; during an update, two versions of a plug-in do. */
    private static final String ANY_LOCATION = "?";

    private static final String LISTENER = "org.osgi.service.cm.ConfigurationListener";

    private final BundleContext context;
    private final Map<String, SortedMap<String, String>> current = new HashMap<>();
    private final Set<String> fromFiles = ConcurrentHashMap.newKeySet();
    private volatile Bundle started;

    ConfigAdmin(BundleContext context) {
        this.context = context;
    }

    /** Starts the bundle unless it is active. */
    synchronized void start() {
        for (Bundle bundle : started == null ? context.getBundles() : new Bundle[0]) {
            if (SYMBOLIC_NAME.equals(bundle.getSymbolicName())) {
                started = bundle;
                context.registerService(EventListenerHook.class, this::hideComponentListener, null);
                try {
                    bundle.start();
                } catch (BundleException e) {
                    throw new IllegalStateException("Config Admin failed to start", e);
                }
                register(LISTENER, Map.of(), this::forward);
            }
        }
    }

    private void hideComponentListener(ServiceEvent event, Map<BundleContext, ?> listeners) {
        if (isComponentListener(event.getServiceReference())) {
            listeners.clear();
        }
    }

    /** Declarative Services registers its listener in the name of Config Admin's bundle. */
    private boolean isComponentListener(ServiceReference<?> service) {
        return started.equals(service.getBundle())
                && List.of((String[]) service.getProperty(Constants.OBJECTCLASS))
                        .contains(LISTENER);
    }

    /** Passes on the events of configurations that plug-ins have created themselves. */
    private void forward(Method method, Object event) {
        String pid = (String) new ForeignService(method.getParameterTypes()[0], event).call("getPid");
        if (!fromFiles.contains(pid)) {
            Stream.of(started.getRegisteredServices())
                    .filter(this::isComponentListener)
                    .forEach(listener -> new ForeignService(method.getDeclaringClass(), context.getService(listener))
                            .call(method.getName(), event));
        }
    }

    /** Makes these the settings that a starting bundle gets. Throws {@link IllegalStateException} if that fails. */
    synchronized void set(Collection<SettingsFile> files) {
        for (String pid : List.copyOf(current.keySet())) {
            if (files.stream().noneMatch(file -> file.pid().equals(pid))) {
                configuration(pid).call("delete");
                current.remove(pid);
            }
        }
        for (SettingsFile file : files) {
            SortedMap<String, String> values = file.text().values();
            if (!values.equals(current.get(file.pid()))) {
                fromFiles.add(file.pid());
                configuration(file.pid()).call("update", FrameworkUtil.asDictionary(values));
                current.put(file.pid(), values);
            }
        }
    }

    /** Config Admin calls managed services in order, so this waits for one that exists only for that purpose. */
    void awaitManagedServices() throws InterruptedException {
        CountDownLatch called = new CountDownLatch(1);
        Map<String, String> properties = Map.of(Constants.SERVICE_PID, "org.systole.marker." + UUID.randomUUID());
        ServiceRegistration<?> marker = register(MANAGED_SERVICE, properties, (_, _) -> called.countDown());
        try {
            called.await();
        } finally {
            marker.unregister();
        }
    }

    /** Registers a service of an interface that has one method, with one parameter. */
    private ServiceRegistration<?> register(
            String name, Map<String, String> properties, BiConsumer<Method, Object> service) {
        try {
            Class<?> type = started.loadClass(name);
            Object proxy = Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, values) -> {
                if (method.getDeclaringClass() == Object.class) {
                    return method.invoke(service, values);
                }
                service.accept(method, values[0]);
                return null;
            });
            return context.registerService(name, proxy, FrameworkUtil.asDictionary(properties));
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("Config Admin lacks " + name, e);
        }
    }

    private ForeignService configuration(String pid) {
        start();
        ForeignService admin = ForeignService.find(context, "org.osgi.service.cm.ConfigurationAdmin")
                .orElseThrow(() -> new IllegalStateException("Config Admin is not running"));
        String[] parts = pid.split("~", 2);
        return parts.length == 1
                ? admin.callForObject("getConfiguration", pid, ANY_LOCATION)
                : admin.callForObject("getFactoryConfiguration", parts[0], parts[1], ANY_LOCATION);
    }
}
