package org.systole.core.registry;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.systole.core.registry.PluginGuard.Fault;

/** Finds site plug-ins with too many threads. A thread inherits its context class loader from the call. */
public final class ThreadLeaks {
    static final int LIMIT = 200;

    private ThreadLeaks() {}

    /** Whether there is a site plug-in. */
    public static boolean arePossible(List<Offers<?>> registries) {
        return registries.stream()
                .anyMatch(registry -> !registry.siteProviders().isEmpty());
    }

    /** One fault for each such plug-in. Does not stop the threads of the JVM. */
    public static List<Fault> find(List<Offers<?>> registries) {
        Map<ClassLoader, Long> counts = Arrays.stream(allThreads())
                .map(Thread::getContextClassLoader)
                .filter(Objects::nonNull)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        List<Fault> faults = new ArrayList<>();
        for (Offers<?> registry : registries) {
            registry.siteProviders().forEach((type, loader) -> {
                if (counts.getOrDefault(loader, 0L) > LIMIT) {
                    counts.remove(loader);
                    faults.add(new Fault(registry.kind(), type, "it leaks threads: more than " + LIMIT + " are alive"));
                }
            });
        }
        return faults;
    }

    private static Thread[] allThreads() {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] threads = new Thread[2 * root.activeCount()];
        return Arrays.copyOf(threads, root.enumerate(threads));
    }
}
