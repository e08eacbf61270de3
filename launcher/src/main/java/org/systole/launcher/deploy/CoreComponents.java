package org.systole.launcher.deploy;

import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.framework.BundleContext;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.systole.boot.Drainable;

/** Checks that the core has started. Declarative Services only logs a component that it cannot activate. */
public final class CoreComponents {
    /** The level of {@code bundle/20-core}. The node does not depend on the management bundles above it. */
    private static final int CORE_LEVEL = 20;

    private CoreComponents() {}

    /** Why the process has no complete node, once every service that the core needs is registered. */
    public static Optional<String> failure(BundleContext context) {
        var states = Stream.of(context.getBundles())
                .filter(bundle -> bundle.getLocation().startsWith("file:")
                        && bundle.adapt(BundleStartLevel.class).getStartLevel() == CORE_LEVEL)
                .map(bundle -> ComponentStates.of(context, bundle))
                .toList();
        return Stream.concat(
                        states.stream().flatMap(state -> state.failed().stream()),
                        states.stream().flatMap(state -> state.waiting().stream()))
                .findFirst()
                .or(() -> context.getServiceReference(Drainable.class) == null
                        ? Optional.of("no bundle provides the node")
                        : Optional.empty());
    }

    /** The node; empty if its component is not active. */
    public static Optional<Drainable> node(BundleContext context) {
        return ForeignService.reference(context, Drainable.class.getName())
                .map(reference -> (Drainable) context.getService(reference));
    }
}
