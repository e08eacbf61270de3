package org.systole.launcher.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodePlugins.Origin;
import org.systole.support.TrustedWriters;

/**
 * The local bundles and settings that have passed their trial. A node runs its copies of them, also after a restart,
 * whatever has become of the files in {@code deploy}. If a copy cannot be written, the file itself is used.
 */
final class AcceptedFiles {
    private static final Logger log = LoggerFactory.getLogger(AcceptedFiles.class);
    private static final String REFUSED = ".refused";

    /** Without this file the store is new, or was written by a release that kept no settings in it. */
    private static final String HAS_SETTINGS = ".has-settings";

    private final SortedMap<String, Source> files = new TreeMap<>();

    /** The files that were put back into {@code deploy}, each with the accepted one that it stands for. */
    private final Map<PlugInFile, PlugInFile> restored = new HashMap<>();

    private Optional<PlugInStore> store;

    /** @param directory empty in a process that is not a node */
    AcceptedFiles(Optional<Path> directory) {
        this.store = directory.map(PlugInStore::new);
    }

    /** Reads the copies. Each is known by the name of its file in {@code deploy}, if that still has this content. */
    void load(List<PlugInFile> deployed) {
        try {
            if (store.isPresent()) {
                load(store.get(), deployed);
            }
        } catch (IOException e) {
            warn(e);
        }
        Optional<Path> marker = store.map(it -> it.directory().resolve(HAS_SETTINGS));
        if (marker.filter(Files::exists).isEmpty()) {
            adoptSettings(deployed, marker);
        }
    }

    private void load(PlugInStore copies, List<PlugInFile> deployed) throws IOException {
        Optional<String> violation = Files.exists(copies.directory())
                ? TrustedWriters.NODE.violationOfEntry(copies.directory())
                : Optional.empty();
        if (violation.isPresent()) {
            store = Optional.empty();
            throw new IOException(copies.directory() + " is not trusted, because " + violation.get());
        }
        copies.recover();
        for (Path copy : PlugInStore.list(copies.directory())) {
            try {
                if (!copy.getFileName().toString().startsWith(".")) {
                    PlugInFile kept = read(copy);
                    PlugInFile known = deployed.stream()
                            .filter(file -> file.symbolicName().equals(kept.symbolicName())
                                    && file.sha256().equals(kept.sha256()))
                            .findFirst()
                            .orElse(kept);
                    files.put(kept.symbolicName(), new Source(known, copy));
                }
            } catch (IOException | PlugInFile.NotABundle e) {
                warn(e);
            }
        }
    }

    private static PlugInFile read(Path copy) throws IOException, PlugInFile.NotABundle {
        if (TrustedWriters.NODE.violationOfEntry(copy).isPresent()) {
            // Version 0.2.0 has run this jar, and gave the copy its owner and mode. This happens once.
            replace(copy, copy);
        }
        return describe(copy);
    }

    private static PlugInFile describe(Path file) throws IOException, PlugInFile.NotABundle {
        return file.toString().endsWith(SettingsFile.SUFFIX)
                ? SettingsFile.describe(file, Stamp.of(file))
                : PlugInFile.read(file, Stamp.of(file), Origin.LOCAL);
    }

    private void adoptSettings(List<PlugInFile> deployed, Optional<Path> marker) {
        SortedMap<String, Optional<PlugInFile>> settings = new TreeMap<>();
        deployed.stream()
                .filter(SettingsFile::isLocal)
                .forEach(file -> settings.put(file.symbolicName(), Optional.of(file)));
        commit(stage(settings), Set.of()).run();
        try {
            if (marker.isPresent()) {
                Files.createDirectories(marker.get().getParent());
                Files.createFile(marker.get());
            }
        } catch (IOException e) {
            warn(e);
        }
    }

    Collection<Source> all() {
        return files.values();
    }

    Optional<Source> get(String name) {
        return Optional.ofNullable(files.get(name));
    }

    /** The accepted file that a file in {@code deploy} stands for, or else that file. */
    PlugInFile identity(PlugInFile deployed) {
        return restored.getOrDefault(deployed, deployed);
    }

    /** Whether the node has not seen this version in {@code deploy} since it started. */
    boolean isOnlyCopy(Source source) {
        return store.filter(it -> source.file().path().startsWith(it.directory()))
                .isPresent();
    }

    private Optional<Path> copyOf(PlugInFile file) {
        if (SettingsFile.isLocal(file)) {
            return store.filter(_ -> !file.sha256().isEmpty())
                    .map(it -> it.directory().resolve(file.path().getFileName()));
        }
        return store.filter(_ -> PlugInStore.isValidName(file.symbolicName()))
                .map(it -> it.pathOf(file.symbolicName()));
    }

    /** Copies the new files, so that what is tried is what is kept. An empty value is a removal. */
    SortedMap<String, Optional<Source>> stage(SortedMap<String, Optional<PlugInFile>> change) {
        discard();
        SortedMap<String, Optional<Source>> staged = new TreeMap<>();
        change.forEach((name, file) -> staged.put(name, file.map(this::stage)));
        return staged;
    }

    private Source stage(PlugInFile file) {
        Optional<Path> copy = copyOf(file);
        try {
            if (copy.isPresent()) {
                return new Source(
                        file,
                        store.orElseThrow().stage(file.path(), copy.get(), Files.getPosixFilePermissions(file.path())));
            }
        } catch (IOException e) {
            warn(e);
        }
        return Source.of(file);
    }

    /**
     * Stores the staged files, except those that have failed. Any thread may call it while the deployer's thread does
     * not change this object.
     *
     * @return what the deployer's thread must run afterwards
     */
    Runnable commit(SortedMap<String, Optional<Source>> staged, Set<String> failed) {
        SortedMap<String, Optional<Source>> kept = new TreeMap<>(staged);
        kept.keySet().removeAll(failed);
        try {
            for (String name : store.isPresent() ? staged.keySet() : Set.<String>of()) {
                prepare(name, staged.get(name), failed.contains(name));
            }
            if (store.isPresent()) {
                store.get().commit();
            }
            kept.replaceAll((_, source) -> source.map(it -> isStaged(it) ? stored(it) : it));
        } catch (IOException e) {
            warn(e);
            kept.replaceAll((_, source) -> source.map(it -> Source.of(it.file())));
        }
        return () -> kept.forEach((name, source) -> {
            restored.keySet().removeIf(file -> file.symbolicName().equals(name));
            source.ifPresentOrElse(it -> files.put(name, it), () -> files.remove(name));
        });
    }

    private void prepare(String name, Optional<Source> source, boolean failed) throws IOException {
        boolean isCopied = !failed && source.filter(AcceptedFiles::isStaged).isPresent();
        Optional<Path> copy = source.or(() -> get(name)).flatMap(it -> copyOf(it.file()));
        if (!isCopied && copy.isPresent()) {
            store.orElseThrow().unstage(copy.get());
            if (!failed) {
                store.orElseThrow().stageRemoval(copy.get());
            }
        }
    }

    private static boolean isStaged(Source source) {
        return !source.content().equals(source.file().path());
    }

    private Source stored(Source staged) {
        return new Source(staged.file(), copyOf(staged.file()).orElseThrow());
    }

    void discard() {
        try {
            if (store.isPresent()) {
                store.get().recover();
            }
        } catch (IOException e) {
            warn(e);
        }
    }

    /** Renames a refused file, unless it has been replaced again, and puts the accepted one of its name back. */
    void revert(String name, Optional<PlugInFile> refused, String cause) {
        Optional<Source> working = get(name).filter(source -> isStaged(source) || isOnlyCopy(source));
        try {
            if (refused.isPresent()) {
                Path path = refused.get().path();
                String sha256 = refused.get().sha256();
                if (store.isEmpty()
                        || !Checksums.orEmpty(path).equals(sha256)
                        || working.filter(it -> it.file().sha256().equals(sha256))
                                .isPresent()) {
                    return;
                }
                Files.writeString(hidden(Path.of(path + REFUSED)), cause);
                Files.move(path, Path.of(path + REFUSED), StandardCopyOption.ATOMIC_MOVE);
            }
            Optional<Path> target = working.flatMap(it -> (isOnlyCopy(it) ? refused : Optional.of(it.file())))
                    .map(PlugInFile::path)
                    .filter(Files::notExists);
            if (target.isPresent()) {
                replace(working.orElseThrow().content(), target.get());
                restored.put(describe(target.get()), working.orElseThrow().file());
            }
        } catch (IOException | PlugInFile.NotABundle e) {
            warn(e);
        }
    }

    /** Why the file was refused, beginning with a verb; empty for any other file. */
    static Optional<String> reason(Path file) {
        try {
            return file.toString().endsWith(REFUSED)
                    ? Optional.of("was refused, because " + Files.readString(hidden(file))
                            + "; delete the file to clear this problem")
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static void replace(Path from, Path to) throws IOException {
        PlugInStore.copy(from, hidden(to), Files.getPosixFilePermissions(from));
        Files.move(hidden(to), to, StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path hidden(Path file) {
        return file.resolveSibling("." + file.getFileName() + ".systole");
    }

    private static void warn(Exception e) {
        log.warn("SY-2040 Cannot keep or restore the working version of a file in deploy/: {}", e.toString());
    }
}
