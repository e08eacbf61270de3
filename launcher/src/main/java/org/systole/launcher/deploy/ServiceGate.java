package org.systole.launcher.deploy;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collection;
import java.util.Dictionary;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.hooks.service.EventListenerHook;
import org.osgi.framework.hooks.service.FindHook;
import org.osgi.framework.hooks.service.ListenerHook.ListenerInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodePlugins;

/**
 * Service hooks that decide what the node's bundles see of other bundles: only services of the plug-in API, and those
 * only after they were instantiated on another thread. Config Admin also sees the services that ask it for settings. In
 * the other direction, other bundles learn of a new service of the node on a separate thread. Thread-safe.
 */
final class ServiceGate implements EventListenerHook, FindHook {
    private static final Logger log = LoggerFactory.getLogger(ServiceGate.class);

    /** The only listener context that gets the event which this thread is delivering. */
    private static final ThreadLocal<BundleContext> RECIPIENT = new ThreadLocal<>();

    /** Config Admin calls these on a thread that neither the node nor Declarative Services waits for. */
    private static final Set<String> SETTINGS_RECEIVERS =
            Set.of("org.osgi.service.cm.ManagedService", "org.osgi.service.cm.ManagedServiceFactory");

    private final BundleContext context;
    private final Predicate<Bundle> ofNode;
    private final Map<Bundle, Guarded> guarded = new ConcurrentHashMap<>();

    private static final class Guarded {
        final Set<ServiceReference<?>> visible = ConcurrentHashMap.newKeySet();
        final Set<ServiceReference<?>> probing = ConcurrentHashMap.newKeySet();
        /** The threads that run the bundle's code after its activation, with their start times. */
        final Map<Thread, Long> tasks = new ConcurrentHashMap<>();

        volatile boolean open;

        /** The context class loader for the bundle's code. */
        volatile ClassLoader loader = ServiceGate.class.getClassLoader();
    }

    /** @param ofNode whether a bundle is part of the distribution */
    ServiceGate(BundleContext context, Predicate<Bundle> ofNode) {
        this.context = context;
        this.ofNode = ofNode;
    }

    void register() {
        context.registerService(new String[] {EventListenerHook.class.getName(), FindHook.class.getName()}, this, null);
    }

    /** Hides all services that the bundle will register. */
    void guard(Bundle bundle, ClassLoader loader) {
        Guarded state = new Guarded();
        state.loader = loader;
        guarded.put(bundle, state);
    }

    /** Shows the services that were checked; others are checked in the background, now and in future. */
    void open(Installed plugIn, Collection<ServiceReference<?>> checked) {
        Guarded state = guarded.get(plugIn.bundle());
        state.probing.addAll(checked);
        state.open = true;
        checked.stream().filter(ServiceGate::isOfApi).forEach(service -> show(state, service));
        state.probing.removeAll(checked);
        plugIn.references().forEach(service -> probe(state, service));
    }

    /** Shows no further services of the bundle. */
    void close(Bundle bundle) {
        Guarded state = guarded.get(bundle);
        if (state != null) {
            state.open = false;
            state.tasks.keySet().forEach(Thread::interrupt);
        }
    }

    /** Call this when the bundle is uninstalled. */
    void forget(Bundle bundle) {
        guarded.remove(bundle);
    }

    boolean isVisible(ServiceReference<?> service) {
        Guarded state = stateOf(service);
        return state == null ? isOfNode(service) : state.visible.contains(service);
    }

    /** The allow list: whether the node finds a service when it searches with this interface name or filter. */
    private boolean isAllowed(ServiceReference<?> service, String query) {
        return isOfNode(service)
                || namedInterfaces(service, query)
                        .anyMatch(name -> SETTINGS_RECEIVERS.contains(name)
                                || (name.startsWith(Installed.API_PACKAGES) && isVisible(service)));
    }

    private static Stream<String> namedInterfaces(ServiceReference<?> service, String query) {
        return Stream.of((String[]) service.getProperty(Constants.OBJECTCLASS)).filter(query::contains);
    }

    private static boolean isOfApi(ServiceReference<?> service) {
        return !Installed.apiInterfaces(service).isEmpty();
    }

    /** Whether a component of an active bundle has been activating for longer than the limit. */
    boolean hangs(Bundle bundle, Duration limit) {
        Guarded state = guarded.get(bundle);
        long now = System.nanoTime();
        return state != null && state.tasks.values().stream().anyMatch(since -> now - since > limit.toNanos());
    }

    /** Unregisters the services of a bundle that does not stop; each may block, so each gets a thread. */
    void withdraw(Installed plugIn) {
        for (ServiceReference<?> service : plugIn.references()) {
            inBackground(new Guarded(), "withdraw", registration(service)::unregister);
        }
    }

    private Guarded stateOf(ServiceReference<?> service) {
        Bundle owner = service.getBundle();
        return owner == null ? null : guarded.get(owner);
    }

    @Override
    public void find(
            BundleContext finder, String name, String filter, boolean all, Collection<ServiceReference<?>> services) {
        if (isOfNode(finder)) {
            String query = name + " " + filter;
            services.removeIf(service -> !isAllowed(service, query));
        }
    }

    @Override
    public void event(ServiceEvent event, Map<BundleContext, Collection<ListenerInfo>> listeners) {
        ServiceReference<?> service = event.getServiceReference();
        BundleContext recipient = RECIPIENT.get();
        if (recipient != null) {
            RECIPIENT.remove(); // later events of this thread are caused by the recipient
            listeners.keySet().retainAll(Set.of(recipient));
            return;
        }
        Guarded state = stateOf(service);
        if (event.getType() == ServiceEvent.UNREGISTERING) {
            if (state != null) {
                state.visible.remove(service);
            }
        } else if (isOfNode(service)) {
            if (event.getType() == ServiceEvent.REGISTERED) {
                listeners.forEach((to, its) -> deliverLater(service, to, its));
                listeners.keySet().removeIf(to -> !isOfNode(to));
            }
        } else {
            listeners.forEach((to, its) -> {
                if (isOfNode(to)) {
                    its.removeIf(listener -> !isAllowed(service, String.valueOf(listener.getFilter())));
                }
            });
            if (state != null) {
                probe(state, service);
            }
        }
    }

    private boolean isOfNode(ServiceReference<?> service) {
        Bundle owner = service.getBundle();
        return owner != null && ofNode.test(owner);
    }

    private boolean isOfNode(BundleContext other) {
        return ofNode.test(bundleOf(other));
    }

    /** The system bundle stands for a bundle that has just stopped. */
    private Bundle bundleOf(BundleContext other) {
        try {
            return other.getBundle();
        } catch (IllegalStateException stopped) {
            return context.getBundle();
        }
    }

    /** Only to a deployed bundle that waits for one of the service's interfaces. */
    private void deliverLater(ServiceReference<?> service, BundleContext to, Collection<ListenerInfo> listeners) {
        Guarded state = guarded.get(bundleOf(to));
        if (state != null
                && listeners.stream()
                        .flatMap(listener -> namedInterfaces(service, String.valueOf(listener.getFilter())))
                        .findAny()
                        .isPresent()) {
            inBackground(state, "bind", () -> {
                RECIPIENT.set(to);
                announce(service, service.getProperties());
            });
        }
    }

    private void probe(Guarded state, ServiceReference<?> service) {
        if (state.open && isOfApi(service) && !state.visible.contains(service) && state.probing.add(service)) {
            inBackground(state, "probe", () -> {
                try {
                    if (ServiceProbe.defect(context, service).isEmpty() && state.open) {
                        // Threads that the core starts when it binds the service are not the plug-in's.
                        Thread.currentThread().setContextClassLoader(ServiceGate.class.getClassLoader());
                        show(state, service);
                    }
                } finally {
                    state.probing.remove(service);
                }
            });
        }
    }

    private void show(Guarded state, ServiceReference<?> service) {
        Dictionary<String, Object> properties = service.getProperties();
        properties.put(
                NodePlugins.REPLACES,
                Stream.ofNullable(service.getBundle())
                        .flatMap(this::olderCopies)
                        .toList());
        state.visible.add(service);
        try {
            announce(service, properties);
        } catch (IllegalStateException unregistered) {
            state.visible.remove(service);
        }
    }

    private Stream<Long> olderCopies(Bundle bundle) {
        return Stream.of(context.getBundles())
                .filter(other -> bundle.getSymbolicName().equals(other.getSymbolicName()))
                .map(Bundle::getBundleId)
                .filter(id -> id < bundle.getBundleId());
    }

    /** Causes a MODIFIED event. Service trackers and components bind a service that is new to them on that event. */
    private static void announce(ServiceReference<?> service, Dictionary<String, Object> properties) {
        registration(service).setProperties(properties);
    }

    /** OSGi has no API that repeats an event or unregisters another bundle's service, so this uses Felix's class. */
    private static ServiceRegistration<?> registration(ServiceReference<?> service) {
        try {
            Method getter = service.getClass().getDeclaredMethod("getRegistration");
            getter.setAccessible(true);
            return (ServiceRegistration<?>) getter.invoke(service);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Felix has no ServiceReferenceImpl.getRegistration()", e);
        }
    }

    private static void inBackground(Guarded state, String job, Runnable task) {
        Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (IllegalStateException e) {
                        log.debug("A service was unregistered during its {}.", job, e);
                    } finally {
                        state.tasks.remove(Thread.currentThread());
                    }
                },
                "systole-plugin-" + job);
        thread.setDaemon(true);
        thread.setContextClassLoader(state.loader);
        state.tasks.put(thread, System.nanoTime());
        thread.start();
    }
}
