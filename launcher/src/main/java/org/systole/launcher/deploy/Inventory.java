package org.systole.launcher.deploy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodePlugins.Origin;
import org.systole.boot.NodePlugins.Plugin;
import org.systole.boot.NodePlugins.Service;
import org.systole.boot.NodePlugins.State;

/** Publishes the state of the deployment to other threads, as a list of plug-ins and problems, and logs what is new. */
final class Inventory {
    private static final Logger log = LoggerFactory.getLogger(Inventory.class);

    private static final Comparator<Entry> ORDER = Comparator.comparing(
            Entry::plugin,
            Comparator.comparing(Plugin::symbolicName)
                    .thenComparing(Plugin::origin)
                    .thenComparing(Plugin::state)
                    .thenComparing(Plugin::file));

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final Map<Content, String> checksums = new ConcurrentHashMap<>();
    private Set<String> logged = Set.of();
    private volatile List<Entry> entries = List.of();
    private volatile List<String> problems = List.of();
    private volatile List<Installed> bundles = List.of();
    private volatile List<Plugin> localSettings = List.of();

    private record Content(Path path, Stamp stamp) {}

    /** The checksum of the plug-in is empty if it has not been computed. */
    private record Entry(Plugin plugin, Stamp stamp) {
        Content content() {
            return new Content(plugin.file(), stamp);
        }
    }

    /**
     * Called by the deployer's thread.
     *
     * @param failures why a file is not in use, or why one that was removed still is
     * @param others problems that concern no plug-in file
     */
    void publish(
            Deployment deployment,
            SortedMap<String, List<PlugInFile>> files,
            Function<PlugInFile, Optional<Failure>> failures,
            List<Directory.Rejected> rejected,
            List<String> others) {
        List<Entry> now = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        deployment.allActive().forEach(it -> now.add(inUse(it.file(), it.services(), it.problem(), failures)));
        deployment.allSettings().forEach(it -> now.add(inUse(it.file(), List.of(), it.problem(), failures)));
        files.values().forEach(ofOneName -> addInactive(deployment, ofOneName, failures, now, notes));
        rejected.forEach(file -> now.add(rejectedEntry(deployment, file)));
        now.sort(ORDER);
        List<String> all = Stream.concat(now.stream().flatMap(e -> e.plugin().problem().stream()), others.stream())
                .distinct()
                .toList();
        all.stream().filter(text -> !logged.contains(text)).forEach(text -> log.warn("SY-1910 {}", text));
        notes.stream().filter(text -> !logged.contains(text)).forEach(text -> log.info("{}", text));
        logged = new HashSet<>(all);
        logged.addAll(notes);
        problems = all;
        bundles = deployment.allActive().stream().map(ActivePlugIn::installed).toList();
        List<Plugin> previousSettings = localSettings;
        localSettings = deployment.allSettings().stream()
                .filter(settings -> SettingsFile.isLocal(settings.file()))
                .map(SettingsFile::asLocalPlugin)
                .toList();
        // The checksum of such a file would allow guessing its secrets.
        now.removeIf(entry -> entry.plugin().origin() == Origin.LOCAL
                && entry.plugin().file().toString().endsWith(SettingsFile.SUFFIX));
        if (!now.equals(entries) || !localSettings.equals(previousSettings)) {
            entries = List.copyOf(now);
            checksums.keySet().retainAll(now.stream().map(Entry::content).toList());
            listeners.forEach(Inventory::notifyListener);
        }
    }

    private static void notifyListener(Runnable listener) {
        try {
            listener.run();
        } catch (RuntimeException e) {
            log.warn("SY-1021 A listener for plug-in changes failed.", e);
        }
    }

    private static Entry inUse(
            PlugInFile file,
            List<Service> services,
            Optional<String> problem,
            Function<PlugInFile, Optional<Failure>> failures) {
        Optional<String> stays = failures.apply(file)
                .map(failure -> file.label() + " was removed, but stays in use: " + failure.cause());
        return entry(file, State.ACTIVE, services, stays.or(() -> problem));
    }

    private static void addInactive(
            Deployment deployment,
            List<PlugInFile> files,
            Function<PlugInFile, Optional<Failure>> failures,
            List<Entry> to,
            List<String> notes) {
        Optional<PlugInFile> active = deployment.inUse(files.get(0).symbolicName());
        Optional<PlugInFile> preferred = Optional.empty();
        for (PlugInFile file : files) {
            Optional<Failure> failure = failures.apply(file);
            if (active.filter(file::equals).isPresent()) {
                preferred = preferred.or(() -> active);
            } else if (failure.isPresent() && (preferred.isEmpty() || isUpdate(file, active))) {
                String problem = failure.get().problem(file.label(), active.isPresent());
                to.add(entry(file, failure.get().state(), List.of(), Optional.of(problem)));
            } else if (deployment.isStarting(file)) {
                preferred = preferred.or(() -> Optional.of(file));
                to.add(entry(file, State.STARTING, List.of(), Optional.empty()));
            } else {
                to.add(entry(file, State.OVERRIDDEN, List.of(), Optional.empty()));
                preferred
                        .or(() -> active)
                        .ifPresent(better -> notes.add(file.label() + " is not used: " + better.shortName() + " ("
                                + better.version() + ") takes precedence"));
            }
        }
    }

    private static boolean isUpdate(PlugInFile file, Optional<PlugInFile> active) {
        return active.filter(it -> it.origin() == file.origin()).isPresent();
    }

    private static Entry rejectedEntry(Deployment deployment, Directory.Rejected file) {
        String stays = deployment
                .filesInUse()
                .filter(active -> active.path().equals(file.path())
                        || (active.origin() == file.origin()
                                && file.symbolicName().equals(Optional.of(active.symbolicName()))))
                .map(active -> "; the previous version (" + active.nameAndVersion() + ") stays active")
                .findFirst()
                .orElse("");
        String name = file.path().getFileName().toString();
        Optional<String> problem = Optional.of(file.problem() + stays);
        return new Entry(
                new Plugin(name, "", "", file.path(), file.origin(), State.REFUSED, List.of(), problem), file.stamp());
    }

    private static Entry entry(PlugInFile file, State state, List<Service> services, Optional<String> problem) {
        String version = file.version().toString();
        return new Entry(
                new Plugin(
                        file.symbolicName(),
                        version,
                        file.sha256(),
                        file.path(),
                        file.origin(),
                        state,
                        services,
                        problem),
                file.stamp());
    }

    /** Computes the missing checksums on the caller's thread. */
    List<Plugin> list() {
        return entries.stream().map(this::withChecksum).toList();
    }

    private Plugin withChecksum(Entry entry) {
        Plugin p = entry.plugin();
        if (!p.sha256().isEmpty()) {
            return p;
        }
        String sha256 = checksums.get(entry.content());
        if (sha256 == null) {
            sha256 = Checksums.orEmpty(p.file());
            checksums.put(entry.content(), sha256);
        }
        return new Plugin(
                p.symbolicName(), p.version(), sha256, p.file(), p.origin(), p.state(), p.services(), p.problem());
    }

    Optional<Installed> active(String symbolicName) {
        return bundles.stream()
                .filter(plugIn -> plugIn.file().symbolicName().equals(symbolicName))
                .filter(plugIn -> plugIn.bundle().getState() != Bundle.UNINSTALLED)
                .findFirst();
    }

    List<Plugin> localSettings() {
        return localSettings;
    }

    List<String> problems() {
        return problems;
    }

    void addListener(Runnable listener) {
        listeners.add(listener);
    }

    void removeListener(Runnable listener) {
        listeners.remove(listener);
    }
}
