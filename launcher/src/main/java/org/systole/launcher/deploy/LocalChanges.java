package org.systole.launcher.deploy;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.boot.NodePlugins.Origin;
import org.systole.launcher.deploy.Failure.Retry;
import org.systole.launcher.deploy.PendingSets.Item;

/** Turns the differences between {@code deploy} and the accepted files into changes. Used by the deployer's thread. */
final class LocalChanges {
    private final Directory directory;
    private final AcceptedFiles accepted;
    private final Deployment deployment;
    private final Duration quiet;
    private final PendingSets pending = new PendingSets();
    private Set<Item> differences = Set.of();
    private boolean loaded;

    /** The differences that the start of the node has found. */
    private Set<Item> atStart = Set.of();

    /** Whether those would replace a running bundle, and wait until they can be tried. */
    private boolean postponed;

    /** @param quiet files belong together until the directory has been unchanged for this long */
    LocalChanges(Directory directory, AcceptedFiles accepted, Deployment deployment, Duration quiet) {
        this.directory = directory;
        this.accepted = accepted;
        this.deployment = deployment;
        this.quiet = quiet;
    }

    /** Compares the files that the directory had when it was read last. */
    void compare() {
        if (!loaded) {
            accepted.load(Wanted.bySymbolicName(directory.plugIns()).values().stream()
                    .flatMap(List::stream)
                    .toList());
        }
        SortedMap<String, List<PlugInFile>> files = Wanted.bySymbolicName(directory.plugIns());
        Set<Item> found = new HashSet<>();
        files.forEach((name, ofOneName) -> addUpdates(name, ofOneName, found));
        accepted.all().stream()
                .filter(source -> !files.containsKey(source.name()) && !mayBeUnusable(source))
                .forEach(source -> found.add(new Item(source.name(), Optional.empty())));
        differences = directory.isKnown() ? found : Set.of();
        if (!loaded) {
            loaded = true;
            atStart = differences;
        }
    }

    /** The best file, and the next ones as far as it has failed. A broken update does not lead to a downgrade. */
    private void addUpdates(String name, List<PlugInFile> files, Set<Item> to) {
        Optional<Source> current = accepted.get(name);
        boolean keepsVersion = current.filter(this::mayBeUnusable).isPresent();
        for (PlugInFile file : files) {
            if (current.isPresent()
                    && (current.get().file().equals(accepted.identity(file))
                            || (keepsVersion
                                    && file.version()
                                                    .compareTo(
                                                            current.get().file().version())
                                            <= 0))) {
                return;
            }
            Item item = new Item(name, Optional.of(file));
            to.add(item);
            if (pending.failure(item).isEmpty()) {
                return;
            }
            keepsVersion = true;
        }
    }

    /** Whether its file may still be there, but truncated or not trusted. */
    private boolean mayBeUnusable(Source source) {
        List<PlugInFile> untrusted = directory.untrustedPlugIns();
        return directory.isUnreadable(source.file().path())
                || untrusted.stream().anyMatch(file -> file.symbolicName().equals(source.name()))
                || (accepted.isOnlyCopy(source) && !SettingsFile.is(source.file()) && directory.hasDamagedJar());
    }

    /** The accepted bundles whose files were deleted, unless that is a part of a larger change. */
    Set<String> deleted() {
        return differences.stream()
                        .allMatch(item ->
                                item.file().isEmpty() || pending.failure(item).isPresent())
                ? names(item -> item.file().isEmpty())
                : Set.of();
    }

    /** The names of the files that the start has found, and that are about to be tried. */
    Set<String> upcoming() {
        return postponed
                ? Set.of()
                : names(item -> atStart.contains(item)
                        && item.file().isPresent()
                        && pending.failure(item).isEmpty());
    }

    private Set<String> names(Predicate<Item> which) {
        return differences.stream().filter(which).map(Item::name).collect(Collectors.toSet());
    }

    /** Whether more files may be arriving. */
    boolean isSettling() {
        return !atStart.containsAll(differences) && !directory.isSettled(quiet);
    }

    /** Begins the next change, if there is one. */
    void begin(boolean canTry) {
        if (isSettling()) {
            return;
        }
        pending.update(differences);
        List<Item> due = pending.due();
        boolean mayWait = !canTry
                && atStart.containsAll(due)
                && due.stream()
                        .allMatch(item -> accepted.get(item.name())
                                .flatMap(source -> deployment.failure(source.file()))
                                .isEmpty());
        if (due.isEmpty() || (postponed && mayWait)) {
            return;
        }
        SortedMap<String, Optional<PlugInFile>> files = new TreeMap<>();
        Wanted.bySymbolicName(due.stream().flatMap(item -> item.file().stream()).toList())
                .forEach((name, ofOneName) -> files.put(name, Optional.of(ofOneName.getFirst())));
        due.forEach(item -> files.putIfAbsent(item.name(), item.file()));
        begin(files, mayWait ? Change.Mode.ONLY_ADDITIONS : Change.Mode.LOCAL);
    }

    private void begin(SortedMap<String, Optional<PlugInFile>> files, Change.Mode mode) {
        List<Item> items = files.entrySet().stream()
                .map(entry -> new Item(entry.getKey(), entry.getValue()))
                .toList();
        SortedMap<String, Optional<Source>> staged = accepted.stage(files);
        Map<String, Failure> objections = new TreeMap<>();
        items.forEach(item -> pending.failure(item)
                .filter(failure -> failure.retry() == Retry.NEVER)
                .or(() -> staged.get(item.name()).flatMap(LocalChanges::changedMeanwhile))
                .ifPresent(failure -> objections.put(item.name(), failure)));
        AtomicReference<Runnable> afterCommit = new AtomicReference<>(accepted::discard);
        deployment.begin(
                new Change.Request(
                        mode,
                        deployment.effectOf(Origin.LOCAL, staged),
                        objections,
                        Set.of(),
                        failed -> afterCommit.set(accepted.commit(staged, failed))),
                result -> {
                    afterCommit.get().run();
                    finish(items, result);
                });
    }

    private static Optional<Failure> changedMeanwhile(Source source) {
        return source.file().sha256().isEmpty()
                        || Checksums.orEmpty(source.content())
                                .equals(source.file().sha256())
                ? Optional.empty()
                : Optional.of(Failure.of("it was modified or deleted while it was being read"));
    }

    private void finish(List<Item> items, Change.Result result) {
        postponed = result.end() == Change.End.POSTPONED;
        if (result.end() == Change.End.COMMITTED) {
            for (Item item : items) {
                Optional.ofNullable(result.failures().get(item.name())).ifPresent(failure -> {
                    pending.separate(item, failure);
                    revertIfTried(List.of(item), failure, result);
                });
            }
        } else if (!postponed) {
            reject(items, result);
        }
    }

    private void reject(List<Item> items, Change.Result result) {
        Failure failure = result.refusal().orElseThrow();
        Optional<Item> culprit = items.stream()
                .filter(item -> item.file().isPresent() && result.failures().containsKey(item.name()))
                .findFirst();
        // Whether the files that a start finds have arrived together is unknown, so a new one fails alone.
        if (culprit.filter(item ->
                        atStart.contains(item) && accepted.get(item.name()).isEmpty())
                .isPresent()) {
            pending.separate(culprit.get(), failure);
            return;
        }
        if (!pending.isCombined(items)) {
            revertIfTried(items, failure, result);
        }
        pending.failed(items, culprit, failure);
    }

    private void revertIfTried(List<Item> items, Failure failure, Change.Result result) {
        if (result.refusedByTrial().contains(failure)
                && items.stream().anyMatch(item -> item.file().isPresent())) {
            items.forEach(item -> accepted.revert(item.name(), item.file(), failure.cause()));
        }
    }

    void retry(Predicate<Failure> which) {
        pending.retry(which);
    }

    /** The files for the inventory. One that waits for its first attempt is left out. */
    Stream<PlugInFile> files() {
        return directory.plugIns().stream()
                .filter(file -> !differences.contains(item(file))
                        || deployment.isStarting(file)
                        || failure(file).isPresent())
                .map(accepted::identity);
    }

    /** Why a file in {@code deploy} is not in use, or why a deleted one still is. */
    Optional<Failure> failure(PlugInFile file) {
        Item removal = new Item(file.symbolicName(), Optional.empty());
        return Stream.of(item(file), removal)
                .filter(item -> file.origin() == Origin.LOCAL && differences.contains(item))
                .flatMap(item -> pending.failure(item).stream())
                .findFirst();
    }

    private static Item item(PlugInFile file) {
        return new Item(file.symbolicName(), Optional.of(file));
    }
}
