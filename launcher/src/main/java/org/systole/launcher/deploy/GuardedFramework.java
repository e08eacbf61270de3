package org.systole.launcher.deploy;

import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.felix.framework.Felix;
import org.apache.felix.framework.HookRegistry;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;
import org.osgi.framework.BundleReference;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.connect.ModuleConnector;
import org.osgi.framework.startlevel.FrameworkStartLevel;
import org.osgi.framework.wiring.FrameworkWiring;
import org.slf4j.LoggerFactory;

/**
 * A framework that only the launcher can stop. It refuses the OSGi calls that would stop or restart the core, and the
 * hooks through which a bundle would change how all others are resolved, loaded and connected.
 */
@SuppressWarnings("unchecked") // Felix implements Bundle with raw types
public final class GuardedFramework extends Felix {
    private static final org.slf4j.Logger log = LoggerFactory.getLogger(GuardedFramework.class);

    private static final Set<String> REFUSED_METHODS =
            Set.of("setStartLevel", "setInitialBundleStartLevel", "refreshBundles");

    private static final Pattern HOOK = Pattern.compile(
            "org\\.osgi\\.framework\\.hooks\\..*|org\\.osgi\\.service\\.url\\..*|java\\.net\\.ContentHandler");

    private final Map<Bundle, String> attempts = Collections.synchronizedMap(new WeakHashMap<>());

    /** Takes the same arguments as {@link Felix}. */
    public GuardedFramework(Map<String, Object> settings, ModuleConnector connector) {
        super(settings, connector);
    }

    /** Begins to stop the framework. */
    public void shutDown() throws BundleException {
        super.stop();
    }

    @Override
    public void stop() throws BundleException {
        throw new BundleException(refuse("stop the OSGi framework"), BundleException.INVALID_OPERATION);
    }

    @Override
    public void update(InputStream ignored) throws BundleException {
        throw new BundleException(refuse("restart the OSGi framework"), BundleException.INVALID_OPERATION);
    }

    @Override
    public <A> A adapt(Class<A> type) {
        A adapted = super.adapt(type);
        if (type != FrameworkStartLevel.class && type != FrameworkWiring.class) {
            return adapted;
        }
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            if (REFUSED_METHODS.contains(method.getName())) {
                throw new SecurityException(refuse("call " + type.getSimpleName() + "." + method.getName()));
            }
            try {
                return method.invoke(adapted, args);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    /**
     * Call this before the first hook is registered. Felix takes hooks and URL handlers from a registry of their own,
     * which no hook can filter and no API can replace.
     */
    void acceptHooksOnlyOf(Predicate<Bundle> allowed) {
        HookRegistry filtered = new HookRegistry() {
            @Override
            public void addHooks(String[] names, Object service, ServiceReference<?> reference) {
                Optional<String> hook =
                        Stream.of(names).filter(HOOK.asMatchPredicate()).findFirst();
                Bundle owner = reference.getBundle();
                if (hook.isEmpty() || owner == null) {
                    return;
                }
                Optional<Bundle> foreign = allowed.test(owner) ? callingPlugIn() : Optional.of(owner);
                if (foreign.isEmpty()) {
                    super.addHooks(names, service, reference);
                } else {
                    refuse(foreign, "register the framework hook " + hook.get());
                }
            }
        };
        try {
            Field services = Felix.class.getDeclaredField("m_registry");
            Field hooks = services.getType().getDeclaredField("hookRegistry");
            services.setAccessible(true);
            hooks.setAccessible(true);
            hooks.set(services.get(this), filtered);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Felix has no ServiceRegistry.hookRegistry", e);
        }
    }

    /** What a bundle last tried in vain, such as "stop the OSGi framework". */
    Optional<String> refusedAttempt(Bundle bundle) {
        return Optional.ofNullable(attempts.get(bundle));
    }

    private String refuse(String attempt) {
        return refuse(callingPlugIn(), attempt);
    }

    private String refuse(Optional<Bundle> caller, String attempt) {
        caller.ifPresent(bundle -> attempts.put(bundle, attempt));
        log.warn(
                "SY-1019 Bundle {} tried to {}; the node refused.",
                caller.map(Bundle::getSymbolicName).orElse("(unknown)"),
                attempt);
        return "a plug-in must not " + attempt;
    }

    /** The innermost plug-in on the stack of this thread. */
    public static Optional<Bundle> callingPlugIn() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.map(frame -> frame.getDeclaringClass().getClassLoader())
                        .filter(BundleReference.class::isInstance)
                        .map(loader -> ((BundleReference) loader).getBundle())
                        .filter(Installed::isPlugIn)
                        .findFirst());
    }
}
