package org.systole.launcher.deploy;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.hooks.resolver.ResolverHook;
import org.osgi.framework.hooks.resolver.ResolverHookFactory;
import org.osgi.framework.hooks.service.EventListenerHook;
import org.osgi.framework.hooks.service.FindHook;
import org.osgi.framework.hooks.service.ListenerHook.ListenerInfo;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleRevision;

/**
 * Framework hooks that keep the new bundles of a change and those that they replace from using each other's packages,
 * services and {@code ServiceLoader} providers. No other bundle is wired to a new one before the change has ended.
 * Thread-safe.
 */
final class VersionSeparation implements ResolverHook, FindHook, EventListenerHook {
    private record Sides(Set<Bundle> replaced, Set<Bundle> candidates) {}

    private final List<Sides> changes = new CopyOnWriteArrayList<>();
    private volatile Set<Bundle> untried = Set.of();

    void register(BundleContext context) {
        context.registerService(ResolverHookFactory.class, _ -> this, null);
        context.registerService(new String[] {EventListenerHook.class.getName(), FindHook.class.getName()}, this, null);
        context.registerService(org.osgi.framework.hooks.bundle.FindHook.class, this::hideProviders, null);
    }

    /** SPI Fly lists the bundles for each {@code ServiceLoader}. Only the stack shows on whose behalf it does. */
    private void hideProviders(BundleContext finder, Collection<Bundle> providers) {
        if (!ServiceLoaderMediator.SYMBOLIC_NAME.equals(finder.getBundle().getSymbolicName())) {
            return;
        }
        List<Bundle> callers = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.map(frame -> FrameworkUtil.getBundle(frame.getDeclaringClass()))
                        .filter(bundle -> bundle != null && Installed.isPlugIn(bundle))
                        .toList());
        providers.removeIf(provider -> callers.stream().anyMatch(caller -> areSeparated(caller, provider)));
        Set<Bundle> hidden = untried;
        if (callers.stream().noneMatch(hidden::contains)) {
            providers.removeIf(hidden::contains);
        }
    }

    /** Separates the two sides until one of them is uninstalled. */
    void begin(Collection<Bundle> replaced, Collection<Bundle> candidates) {
        untried = Set.copyOf(candidates);
        changes.add(new Sides(Set.copyOf(replaced), untried));
    }

    void endTrial() {
        untried = Set.of();
    }

    void prune() {
        changes.removeIf(sides -> isGone(sides.replaced()) || isGone(sides.candidates()));
    }

    private static boolean isGone(Set<Bundle> bundles) {
        return bundles.stream().allMatch(bundle -> bundle.getState() == Bundle.UNINSTALLED);
    }

    boolean areSeparated(Bundle one, Bundle other) {
        return changes.stream()
                .anyMatch(sides ->
                        (sides.replaced().contains(one) && sides.candidates().contains(other))
                                || (sides.replaced().contains(other)
                                        && sides.candidates().contains(one)));
    }

    private boolean isHidden(ServiceReference<?> service, BundleContext from) {
        Bundle owner = service.getBundle();
        try {
            return owner != null && areSeparated(owner, from.getBundle());
        } catch (IllegalStateException stopped) {
            return false;
        }
    }

    @Override
    public void find(
            BundleContext finder, String name, String filter, boolean all, Collection<ServiceReference<?>> services) {
        if (!changes.isEmpty()) {
            services.removeIf(service -> isHidden(service, finder));
        }
    }

    @Override
    public void event(ServiceEvent event, Map<BundleContext, Collection<ListenerInfo>> listeners) {
        if (!changes.isEmpty()) {
            listeners.keySet().removeIf(listener -> isHidden(event.getServiceReference(), listener));
        }
    }

    @Override
    public void filterMatches(BundleRequirement requirement, Collection<BundleCapability> candidates) {
        Bundle requirer = requirement.getRevision().getBundle();
        Set<Bundle> hidden = untried.contains(requirer) ? Set.of() : untried;
        candidates.removeIf(candidate -> hidden.contains(candidate.getRevision().getBundle())
                || areSeparated(requirer, candidate.getRevision().getBundle()));
    }

    @Override
    public void filterSingletonCollisions(BundleCapability singleton, Collection<BundleCapability> collisions) {
        // BundleIsolation decides that.
    }

    @Override
    public void filterResolvable(Collection<BundleRevision> candidates) {
        // Every bundle may be resolved.
    }

    @Override
    public void end() {
        // No state is kept for one resolution.
    }
}
