package org.systole.launcher.deploy;

import java.io.IOException;
import java.net.URL;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.wiring.BundleWiring;

/**
 * Finds the threads that a bundle started during its activation. The activation thread has an instance of this class as
 * its context class loader, which new threads inherit. It defines no classes, but finds those of the bundle and its
 * resources, which is where {@code ServiceLoader} and many libraries search.
 */
final class PlugInThreads extends ClassLoader {
    /** Idle threads of executors and timers have none of the plug-in's code on their stacks. */
    private static final Pattern DEFAULT_NAME = Pattern.compile("pool-\\d+-thread-\\d+|Timer-\\d+");

    static {
        registerAsParallelCapable(); // or the JVM would hold this loader's lock while it takes the bundle's
    }

    private volatile Optional<Bundle> bundle = Optional.empty();

    PlugInThreads() {
        super(PlugInThreads.class.getClassLoader());
    }

    void delegateTo(Bundle installed) {
        bundle = Optional.of(installed);
    }

    /** Empty after a removal. A shared thread of the JDK that has inherited this loader then uses the class path. */
    private Optional<ClassLoader> bundleLoader() {
        return bundle.filter(it -> it.getState() != Bundle.UNINSTALLED)
                .map(it -> it.adapt(BundleWiring.class))
                .map(BundleWiring::getClassLoader);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        try {
            return bundleLoader().orElse(getParent()).loadClass(name);
        } catch (ClassNotFoundException e) {
            return getParent().loadClass(name); // the JDK loads its own providers through the context class loader
        }
    }

    @Override
    public URL getResource(String name) {
        return bundleLoader().orElse(getParent()).getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return bundleLoader().orElse(getParent()).getResources(name);
    }

    /** Names of the live threads. Shared threads that the JDK or the framework created on demand are left out. */
    List<String> alive() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(entry -> equals(entry.getKey().getContextClassLoader()))
                .filter(entry -> belongsToPlugIn(entry) && !isOfRunningService(entry.getKey()))
                .map(entry -> entry.getKey().getName())
                .sorted()
                .toList();
    }

    private static boolean belongsToPlugIn(Map.Entry<Thread, StackTraceElement[]> thread) {
        return DEFAULT_NAME.matcher(thread.getKey().getName()).matches()
                || Stream.of(thread.getValue()).anyMatch(PlugInThreads::isPlugInCode);
    }

    /** A bundle with an activator, such as Felix Log, starts threads for its callers, and ends them when it stops. */
    private static boolean isOfRunningService(Thread thread) {
        Bundle owner = FrameworkUtil.getBundle(thread.getClass());
        return owner != null
                && owner.getState() == Bundle.ACTIVE
                && owner.getHeaders("").get(Constants.BUNDLE_ACTIVATOR) != null;
    }

    /** The JDK's classes are in modules, and the loader of the class path has a name; a bundle's loader has none. */
    static boolean isPlugInCode(StackTraceElement frame) {
        return frame.getModuleName() == null
                && frame.getClassLoaderName() == null
                && !frame.getClassName().startsWith("org.apache.felix.scr.")
                && !frame.getClassName().startsWith("org.systole.");
    }
}
