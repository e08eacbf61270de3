package org.systole.launcher.deploy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.osgi.framework.BundleContext;
import org.systole.boot.NodePlugins;

/**
 * What activations and removals work with.
 *
 * @param context of the system bundle
 * @param limit how long a bundle may take to start or to stop
 * @param onProgress called on any thread when a change or a removal has ended
 */
record PlugInRuntime(
        BundleContext context,
        BundleIsolation isolation,
        ServiceGate gate,
        VersionSeparation separation,
        ConfigAdmin configAdmin,
        Duration limit,
        Runnable onProgress,
        AtomicReference<NodePlugins.UpdateCheck> updateCheck,
        AtomicReference<BooleanSupplier> checkReady) {
    /** Treats the bundles that are installed now as the platform. Does not register the hooks yet. */
    static PlugInRuntime of(BundleContext context, Duration limit, Runnable onProgress) {
        BundleIsolation isolation = new BundleIsolation(List.of(context.getBundles()));
        return new PlugInRuntime(
                context,
                isolation,
                new ServiceGate(context, isolation::isOfDistribution),
                new VersionSeparation(),
                new ConfigAdmin(context),
                limit,
                onProgress,
                new AtomicReference<>((previous, candidates) -> Optional.empty()),
                new AtomicReference<>(() -> false));
    }
}
