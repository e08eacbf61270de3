package org.systole.launcher.deploy;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.hooks.bundle.EventHook;
import org.osgi.framework.hooks.bundle.FindHook;
import org.osgi.framework.hooks.resolver.ResolverHook;
import org.osgi.framework.hooks.resolver.ResolverHookFactory;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.framework.wiring.BundleWiring;

/**
 * Framework hooks that keep plug-ins from changing the distribution's bundles. Those are wired only to each other,
 * their packages take precedence, and a plug-in neither finds them nor gets their events. Only they can register hooks.
 * A plug-in is wired to another one only while that one is active. Thread-safe.
 */
final class BundleIsolation implements ResolverHook, FindHook, EventHook {
    private final Set<Bundle> distribution = ConcurrentHashMap.newKeySet();
    private final Set<Bundle> active = ConcurrentHashMap.newKeySet();
    private final Set<Bundle> mediator = ConcurrentHashMap.newKeySet();
    private final Set<Bundle> mediated = ConcurrentHashMap.newKeySet();

    BundleIsolation(Collection<Bundle> platform) {
        distribution.addAll(platform);
    }

    void register(BundleContext context) {
        if (context.getBundle() instanceof GuardedFramework framework) {
            framework.acceptHooksOnlyOf(this::isOfDistribution);
        }
        context.registerService(ResolverHookFactory.class, triggers -> this, null);
        context.registerService(new String[] {FindHook.class.getName(), EventHook.class.getName()}, this, null);
    }

    /** The platform and the shipped plug-ins; not what was deployed, nor what a deployed bundle has installed. */
    boolean isOfDistribution(Bundle bundle) {
        return distribution.contains(bundle);
    }

    void addShipped(Bundle bundle) {
        distribution.add(bundle);
    }

    /** Adds a bundle of the {@link ServiceLoaderMediator}. The libraries among them are not offered to plug-ins. */
    void addMediator(Bundle bundle) {
        mediator.add(bundle);
        distribution.add(bundle);
    }

    /** Shows a deployed bundle to the mediator, which sees no other. */
    void addMediated(Bundle bundle) {
        mediated.add(bundle);
    }

    /** Lets other plug-ins use what the bundle exports. */
    void addActive(Bundle bundle) {
        active.add(bundle);
    }

    void remove(Bundle bundle) {
        active.remove(bundle);
    }

    /** Forgets the plug-ins that were uninstalled. */
    void prune() {
        distribution.removeIf(bundle -> bundle.getState() == Bundle.UNINSTALLED);
        mediated.removeIf(bundle -> bundle.getState() == Bundle.UNINSTALLED);
    }

    /** Whether a bundle uses a library bundle that has since been updated or removed. */
    boolean isStale(Bundle bundle) {
        BundleWiring wiring = bundle.adapt(BundleWiring.class);
        return wiring != null
                && Stream.ofNullable(wiring.getRequiredWires(null))
                        .flatMap(List::stream)
                        .anyMatch(wire -> !mayUse(bundle, wire.getProvider().getBundle()));
    }

    /** The capabilities in a namespace that a bundle may be wired to. */
    List<BundleCapability> available(Bundle requirer, String namespace) {
        return Stream.of(distribution, active, Set.of(requirer))
                .flatMap(Set::stream)
                .filter(provider -> mayUse(requirer, provider))
                .flatMap(provider -> Stream.ofNullable(provider.adapt(BundleRevision.class)))
                .flatMap(revision -> revision.getDeclaredCapabilities(namespace).stream())
                .toList();
    }

    private boolean mayUse(Bundle requirer, Bundle provider) {
        if (mediator.contains(provider) && !ServiceLoaderMediator.SYMBOLIC_NAME.equals(provider.getSymbolicName())) {
            return mediator.contains(requirer);
        }
        if (provider.equals(requirer) || distribution.contains(provider)) {
            return true;
        }
        // A new version must not import its own packages from the version that it replaces.
        return !distribution.contains(requirer)
                && active.contains(provider)
                && !provider.getSymbolicName().equals(requirer.getSymbolicName());
    }

    @Override
    public void filterMatches(BundleRequirement requirement, Collection<BundleCapability> candidates) {
        Bundle requirer = requirement.getRevision().getBundle();
        candidates.removeIf(
                candidate -> !mayUse(requirer, candidate.getRevision().getBundle()));
        if (candidates.stream().anyMatch(this::isOfDistribution)) {
            candidates.removeIf(candidate -> !isOfDistribution(candidate));
        }
    }

    private boolean isOfDistribution(BundleCapability capability) {
        return distribution.contains(capability.getRevision().getBundle());
    }

    /** During an update, two versions of a singleton are resolved at the same time. */
    @Override
    public void filterSingletonCollisions(BundleCapability singleton, Collection<BundleCapability> collisions) {
        collisions.clear();
    }

    @Override
    public void filterResolvable(Collection<BundleRevision> candidates) {
        // Every bundle may be resolved.
    }

    @Override
    public void end() {
        // No state is kept for one resolution.
    }

    @Override
    public void find(BundleContext context, Collection<Bundle> bundles) {
        bundles.removeIf(bundle -> !maySee(context, bundle));
    }

    @Override
    public void event(BundleEvent event, Collection<BundleContext> contexts) {
        contexts.removeIf(context -> !maySee(context, event.getBundle()));
    }

    private boolean maySee(BundleContext context, Bundle bundle) {
        Bundle viewer;
        try {
            viewer = context.getBundle();
        } catch (IllegalStateException stopped) {
            return false;
        }
        if (mediator.contains(viewer)) {
            return mediated.contains(bundle);
        }
        return distribution.contains(viewer) || bundle.getBundleId() == 0 || !distribution.contains(bundle);
    }
}
