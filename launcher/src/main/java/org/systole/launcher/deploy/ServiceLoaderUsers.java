package org.systole.launcher.deploy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.jar.JarFile;
import org.osgi.framework.Bundle;
import org.systole.boot.NodePlugins.Origin;

/**
 * Finds the running bundles that may get providers from a bundle through {@code ServiceLoader}, which leaves no wire.
 * They name one of the provided types, and an agent, a driver or a notifier depends on them. One thread.
 */
final class ServiceLoaderUsers {
    private final Collection<ActivePlugIn> active;
    private final Function<PlugInFile, Source> sources;
    private final Map<Bundle, List<ActivePlugIn>> found = new HashMap<>();

    ServiceLoaderUsers(Collection<ActivePlugIn> active, Function<PlugInFile, Source> sources) {
        this.active = active;
        this.sources = sources;
    }

    List<ActivePlugIn> of(Bundle provider) {
        return found.computeIfAbsent(provider, this::find);
    }

    private List<ActivePlugIn> find(Bundle provider) {
        List<String> types = ServiceLoaderMediator.providedTypes(provider);
        if (types.isEmpty()) {
            return List.of();
        }
        List<ActivePlugIn> serving = active.stream()
                .filter(plugIn -> Dependencies.servesCore(plugIn.installed()))
                .toList();
        return Dependencies.closure(
                        serving, active, (library, user) -> Dependencies.needs(user.installed(), library.installed()))
                .stream()
                .filter(plugIn -> plugIn.file().origin() != Origin.SHIPPED
                        && ServiceLoaderMediator.takesPart(plugIn.bundle())
                        && mentions(plugIn, types))
                .toList();
    }

    private boolean mentions(ActivePlugIn plugIn, List<String> types) {
        try (JarFile jar = new JarFile(sources.apply(plugIn.file()).content().toFile(), false)) {
            return JarContents.mentions(
                    jar, types.stream().map(type -> type.replace('.', '/')).toArray(String[]::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
