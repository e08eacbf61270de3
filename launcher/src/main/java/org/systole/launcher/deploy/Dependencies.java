package org.systole.launcher.deploy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.framework.wiring.BundleWire;
import org.osgi.framework.wiring.BundleWiring;

/** How bundles depend on each other, as the framework reports it. Runs none of their code. */
final class Dependencies {
    private Dependencies() {}

    private static Stream<BundleWire> wires(Bundle user) {
        return Stream.ofNullable(user.adapt(BundleWiring.class))
                .flatMap(wiring -> Stream.ofNullable(wiring.getRequiredWires(null)))
                .flatMap(List::stream);
    }

    /** Whether the user imports a package or another capability of the provider. */
    static boolean isWired(Bundle user, Bundle provider) {
        return !user.equals(provider)
                && wires(user).anyMatch(wire -> wire.getProvider().getBundle().equals(provider));
    }

    /** Whether the user's services for the core may behave differently without the provider. */
    static boolean needs(Installed user, Installed provider) {
        return isWired(user.bundle(), provider.bundle())
                || (servesCore(user)
                        && provider.references().stream()
                                .flatMap(service -> Stream.ofNullable(service.getUsingBundles()))
                                .anyMatch(users -> List.of(users).contains(user.bundle())));
    }

    /** Whether a restart would give the user's services for the core an optional package that they lack now. */
    static boolean wouldImport(Installed user, Bundle provider) {
        BundleRevision offered = provider.adapt(BundleRevision.class);
        BundleRevision own = user.bundle().adapt(BundleRevision.class);
        return own != null
                && servesCore(user)
                && own.getDeclaredRequirements(PackageNamespace.PACKAGE_NAMESPACE).stream()
                        .filter(it -> Constants.RESOLUTION_OPTIONAL.equals(
                                it.getDirectives().get(Constants.RESOLUTION_DIRECTIVE)))
                        .filter(it -> offered.getDeclaredCapabilities(it.getNamespace()).stream()
                                .anyMatch(it::matches))
                        .anyMatch(it -> wires(user.bundle()).noneMatch(wire -> it.equals(wire.getRequirement())));
    }

    static boolean servesCore(Installed plugIn) {
        return plugIn.references().stream()
                .anyMatch(service -> !Installed.apiInterfaces(service).isEmpty());
    }

    /** The roots, and each element that is linked to one that is included already. */
    static <T> List<T> closure(Collection<T> roots, Collection<T> all, BiPredicate<T, T> isLinkedTo) {
        List<T> included = new ArrayList<>(roots);
        for (int i = 0; i < included.size(); i++) {
            T member = included.get(i);
            included.addAll(all.stream()
                    .filter(other -> !included.contains(other) && isLinkedTo.test(other, member))
                    .toList());
        }
        return included;
    }

    /** Each bundle after those that it is wired to, and providers for {@code ServiceLoader} as early as possible. */
    static <T> List<T> providersFirst(Collection<T> all, Function<T, Bundle> bundle) {
        List<T> sorted = new ArrayList<>();
        Set<T> visited = new HashSet<>();
        all.stream()
                .filter(each ->
                        !ServiceLoaderMediator.providedTypes(bundle.apply(each)).isEmpty())
                .forEach(each -> visit(each, all, bundle, visited, sorted));
        all.forEach(each -> visit(each, all, bundle, visited, sorted));
        return sorted;
    }

    private static <T> void visit(T user, Collection<T> all, Function<T, Bundle> bundle, Set<T> visited, List<T> to) {
        if (visited.add(user)) {
            all.stream()
                    .filter(provider -> isWired(bundle.apply(user), bundle.apply(provider)))
                    .forEach(provider -> visit(provider, all, bundle, visited, to));
            to.add(user);
        }
    }
}
