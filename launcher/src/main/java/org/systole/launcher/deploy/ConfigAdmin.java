package org.systole.launcher.deploy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;

/** The shipped Config Admin. It is started on first use, so that a node without plug-ins starts faster. */
public final class ConfigAdmin implements ConfigurationFiles.Target {
    /** The bundle that the platform installs but does not start. */
    public static final String SYMBOLIC_NAME = "org.apache.felix.configadmin";

    /** Framework properties. Configurations stay in memory, because the files are their source and may hold secrets. */
    public static final Map<String, String> PROPERTIES = Map.of("felix.cm.pm", "memory");

    /** Every bundle may read the configuration; during an update, two versions of a plug-in do. */
    private static final String ANY_LOCATION = "?";

    private static final String LISTENER = "org.osgi.service.cm.ConfigurationListener";

    private final BundleContext context;
    private final Map<String, SortedMap<String, String>> current = new HashMap<>();

    ConfigAdmin(BundleContext context) {
        this.context = context;
    }

    /** Starts the bundle unless it is active. */
    void start() {
        for (Bundle bundle : context.getBundles()) {
            if (SYMBOLIC_NAME.equals(bundle.getSymbolicName())) {
                try {
                    bundle.start();
                } catch (BundleException e) {
                    throw new IllegalStateException("Config Admin failed to start", e);
                }
            }
        }
    }

    @Override
    public void update(String pid, SortedMap<String, String> settings) {
        if (!settings.equals(current.get(pid))) { // settings that were tried must not restart their components again
            configuration(pid).call("update", FrameworkUtil.asDictionary(settings));
            current.put(pid, settings);
        }
    }

    /** The settings that this PID has now. */
    Optional<SortedMap<String, String>> current(String pid) {
        return Optional.ofNullable(current.get(pid));
    }

    @Override
    public void delete(String pid) {
        configuration(pid).call("delete");
        current.remove(pid);
    }

    /**
     * Completes when the components have been told of all earlier changes. Config Admin sends its events in order,
     * so this waits for the event of a configuration that exists only for that purpose.
     */
    CompletableFuture<Void> delivered() {
        String marker = "org.systole.marker." + UUID.randomUUID();
        ForeignService configuration = configuration(marker);
        CompletableFuture<Void> delivered = new CompletableFuture<>();
        InvocationHandler listener = (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(marker, arguments);
            }
            if (marker.equals(new ForeignService(method.getParameterTypes()[0], arguments[0]).call("getPid"))) {
                delivered.complete(null);
            }
            return null;
        };
        ClassLoader loader = configuration.type().getClassLoader();
        try {
            Class<?>[] types = {loader.loadClass(LISTENER)};
            ServiceRegistration<?> registration =
                    context.registerService(LISTENER, Proxy.newProxyInstance(loader, types, listener), null);
            configuration.call("delete");
            return delivered.thenRun(registration::unregister);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("Config Admin lacks " + LISTENER, e);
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
