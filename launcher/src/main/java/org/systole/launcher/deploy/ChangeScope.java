package org.systole.launcher.deploy;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.systole.boot.NodePlugins.Origin;
import org.systole.boot.NodePlugins.Service;
import org.systole.boot.NodePlugins.State;

/** What a set of files changes: the settings after it, and the running bundles that it affects. One thread. */
final class ChangeScope {
    /** With the value {@link SettingsFile#STOP_FIRST}, the bundle never runs beside another version of itself. */
    private static final String UPDATE_HEADER = "Systole-Update";

    private final SortedMap<String, Optional<Source>> files;
    private final SortedMap<String, ActivePlugIn> active;
    private final SortedMap<String, SettingsFile> before;
    private final SortedMap<String, SettingsFile> after;
    private final Function<PlugInFile, Source> sources;
    private final SettingsReaders readers;
    private final ServiceLoaderUsers loading;
    private final Map<String, List<Service>> services = new TreeMap<>();
    private List<ActivePlugIn> replaced = List.of();

    /** All maps are by symbolic name, and none of them changes while this object is used. */
    ChangeScope(
            SortedMap<String, Optional<Source>> files,
            SortedMap<String, ActivePlugIn> active,
            SortedMap<String, SettingsFile> settings,
            Function<PlugInFile, Source> sources,
            SettingsReaders readers) {
        this.files = files;
        this.active = active;
        this.before = settings;
        this.after = new TreeMap<>(settings);
        this.sources = sources;
        this.readers = readers;
        this.loading = new ServiceLoaderUsers(active.values(), sources);
        after.keySet().removeIf(this::isRemoved);
    }

    private boolean isRemoved(String name) {
        return files.containsKey(name) && files.get(name).isEmpty();
    }

    /** Adds new settings, or returns why they are invalid. */
    Optional<Failure> read(Source source) {
        try {
            after.put(source.name(), SettingsFile.read(source));
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(new Failure(State.REFUSED, e.getMessage(), Failure.Retry.NEVER));
        } catch (IOException e) {
            return Optional.of(Failure.refused(RootCause.of(e)));
        }
    }

    /** Takes out the new settings that cannot be combined with others. */
    Map<String, Failure> dropConflicts() {
        Map<String, Failure> conflicts = new TreeMap<>();
        List<String> pids = after.values().stream().map(SettingsFile::pid).toList();
        after.forEach((name, file) -> SettingsReaders.conflict(file.pid(), pids)
                .filter(_ -> !before.containsKey(name))
                .ifPresent(cause -> conflicts.put(name, Failure.refused(cause))));
        after.keySet().removeAll(conflicts.keySet());
        return conflicts;
    }

    SortedMap<String, SettingsFile> settings() {
        return after;
    }

    private List<String> changedPids() {
        return Stream.concat(before.values().stream(), after.values().stream())
                .filter(file -> !values(before, file).equals(values(after, file)))
                .map(SettingsFile::pid)
                .toList();
    }

    private static Optional<Map<String, String>> values(Map<String, SettingsFile> all, SettingsFile file) {
        return Optional.ofNullable(all.get(file.file().symbolicName()))
                .map(it -> it.text().values());
    }

    /**
     * Finds the running bundles that the set replaces, that read its settings, would import its packages or load its
     * providers, and those that need one of them.
     *
     * @return those of them that are not in the set, and so need a new copy
     */
    List<Source> extend(List<Bundle> added) {
        List<String> pids = changedPids();
        List<ActivePlugIn> direct = active.values().stream()
                .filter(plugIn -> files.containsKey(plugIn.file().symbolicName())
                        || readers.reads(plugIn.installed(), pids)
                        || added.stream().anyMatch(it -> loading.of(it).contains(plugIn))
                        || (plugIn.file().origin() != Origin.SHIPPED
                                && added.stream().anyMatch(it -> Dependencies.wouldImport(plugIn.installed(), it))))
                .toList();
        replaced = withUsers(direct, active.values());
        replaced.forEach(plugIn -> services.put(plugIn.file().symbolicName(), plugIn.services()));
        return replaced.stream()
                .map(ActivePlugIn::file)
                .filter(file -> !files.containsKey(file.symbolicName()))
                .map(sources)
                .toList();
    }

    private List<ActivePlugIn> withUsers(List<ActivePlugIn> providers, Collection<ActivePlugIn> all) {
        return Dependencies.closure(
                providers,
                all,
                (user, provider) -> Dependencies.needs(user.installed(), provider.installed())
                        || loading.of(provider.bundle()).contains(user));
    }

    List<ActivePlugIn> replaced() {
        return replaced;
    }

    boolean changesWhatIsInUse() {
        return !replaced.isEmpty() || files.keySet().stream().anyMatch(name -> before.containsKey(name));
    }

    boolean hasSuccessors() {
        return replaced.stream().anyMatch(plugIn -> !isRemoved(plugIn.file().symbolicName()));
    }

    PlugInFile fileInUse(String name) {
        return active.get(name).file();
    }

    /** What the running bundle of this name provided when the change began. */
    List<Service> previousServices(String name) {
        return services.getOrDefault(name, List.of());
    }

    /** A new build must not wait for something instead of providing these. For a mere copy, the trial decides. */
    List<Service> servicesToKeep(PlugInFile candidate) {
        return files.containsKey(candidate.symbolicName()) ? previousServices(candidate.symbolicName()) : List.of();
    }

    /** The bundles that must not run beside their successors, and those that need them. */
    List<ActivePlugIn> stoppedFirst(Collection<Activation> candidates) {
        Set<String> names = Stream.concat(
                        after.values().stream().flatMap(SettingsFile::stoppedFirst),
                        Stream.concat(
                                        candidates.stream().map(Activation::installed),
                                        replaced.stream().map(ActivePlugIn::installed))
                                .filter(it -> SettingsFile.STOP_FIRST.equals(
                                        it.bundle().getHeaders("").get(UPDATE_HEADER)))
                                .map(it -> it.file().symbolicName()))
                .collect(Collectors.toSet());
        List<String> pids = changedPids();
        return withUsers(
                replaced.stream()
                        .filter(plugIn -> names.contains(plugIn.file().symbolicName())
                                || SettingsReaders.isManaged(plugIn.installed(), pids))
                        .toList(),
                replaced);
    }

    /** Any setting may be a secret, and a plug-in may quote it in the result of an operation. */
    String withoutSettings(String text) {
        String hidden = text;
        for (SettingsFile file : after.values()) {
            hidden = SettingValues.hide(hidden, file.text().values(), Map.of());
        }
        return hidden;
    }
}
