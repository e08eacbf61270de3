package org.systole.launcher.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodePlugins;
import org.systole.boot.NodePlugins.Origin;

/**
 * Keeps the configurations of Config Admin equal to the {@code .cfg} files; a local one takes precedence. One thread.
 */
final class ConfigurationFiles {
    static final String SUFFIX = ".cfg";

    private static final Logger log = LoggerFactory.getLogger(ConfigurationFiles.class);

    /** A file that is rewritten in place is empty or incomplete for a moment, and an editor may delete it first. */
    private static final Duration SETTLE = Duration.ofMillis(200);

    private final Target target;
    private final LongSupplier nanos;
    private final SortedMap<String, Known> known = new TreeMap<>();
    private volatile List<NodePlugins.Plugin> local = List.of();

    /** Receives the settings. Its methods throw {@link IllegalStateException} if they fail. */
    interface Target {
        /** Creates or replaces a configuration. The PID of a factory configuration is {@code FACTORY~NAME}. */
        void update(String pid, SortedMap<String, String> settings);

        void delete(String pid);
    }

    private static final class Known {
        /** Null while the file is absent. */
        Stamp stamp;

        Path file;
        long since;
        boolean pending;
        /** Null until settings were applied. */
        SortedMap<String, String> applied;

        String problem = "";
    }

    ConfigurationFiles(Target target, LongSupplier nanos) {
        this.target = target;
        this.nanos = nanos;
    }

    /** Applies what has changed, and returns whether any settings have. A new file is applied at once. */
    boolean update(Map<Path, Stamp> files) {
        long now = nanos.getAsLong();
        Map<String, Path> byPid = new TreeMap<>();
        files.keySet().forEach(file -> byPid.merge(SettingsJar.pid(file), file, (a, b) -> isLocal(a) ? a : b));
        byPid.forEach((pid, file) -> known.computeIfAbsent(pid, _ -> new Known()).file = file);
        boolean changed = false;
        for (String pid : List.copyOf(known.keySet())) {
            Known state = known.get(pid);
            if (!Objects.equals(state.stamp, files.get(state.file))) {
                state.stamp = files.get(state.file);
                state.since = now;
                state.pending = true;
            }
            if (state.pending && (state.applied == null || now - state.since >= SETTLE.toNanos())) {
                state.pending = false;
                changed |= apply(pid, state);
                local = known.values().stream()
                        .filter(it -> it.applied != null && isLocal(it.file))
                        .map(ConfigurationFiles::describe)
                        .toList();
            }
        }
        return changed;
    }

    private static boolean isLocal(Path file) {
        return file.toString().endsWith(SUFFIX);
    }

    private static NodePlugins.Plugin describe(Known state) {
        String checksum =
                UUID.nameUUIDFromBytes(state.applied.toString().getBytes(UTF_8)).toString();
        return new NodePlugins.Plugin(
                SettingsJar.symbolicName(SettingsJar.pid(state.file)),
                SettingsJar.VERSION,
                checksum,
                state.file,
                Origin.LOCAL,
                NodePlugins.State.ACTIVE,
                List.of(),
                Optional.empty());
    }

    /** The local files that are in use. Thread-safe. */
    List<NodePlugins.Plugin> local() {
        return local;
    }

    private boolean apply(String pid, Known state) {
        String name = PlugInFile.shortName(state.file, isLocal(state.file) ? Origin.LOCAL : Origin.CLUSTER);
        state.problem = "";
        try {
            if (state.stamp == null) {
                known.remove(pid);
                if (state.applied != null) {
                    target.delete(pid);
                    log.info("Removed the settings of {}.", name);
                }
                return state.applied != null;
            }
            SettingsText text = SettingsText.parse(pid, read(state.file));
            state.problem = text.ambiguity().map(cause -> name + ": " + cause).orElse("");
            SortedMap<String, String> settings = text.values();
            if (settings.equals(state.applied)) {
                return false;
            }
            target.update(pid, settings);
            state.applied = settings;
            log.info("Applied the settings of {}.", name);
            return true;
        } catch (IOException | IllegalArgumentException | IllegalStateException e) {
            state.problem = name + " is not used" + (state.applied == null ? "" : ", so the previous settings stay")
                    + ": " + reason(e);
            return false;
        }
    }

    private static String reason(Exception e) {
        return e instanceof IllegalArgumentException ? e.getMessage() : RootCause.of(e);
    }

    private static byte[] read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException("it is not a regular file");
        }
        if (!isLocal(file)) {
            return SettingsJar.content(file);
        }
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(SettingsText.MAX_BYTES + 1);
        }
    }

    /** The PIDs whose settings are in use. */
    List<String> pids() {
        return known.keySet().stream()
                .filter(pid -> known.get(pid).applied != null)
                .toList();
    }

    /** Whether a change waits for its file to settle. */
    boolean isPending() {
        return known.values().stream().anyMatch(state -> state.pending);
    }

    /** One sentence for each file that cannot be used. They quote neither keys nor values, which may be secret. */
    List<String> problems() {
        List<String> pids = pids();
        return Stream.concat(
                        known.values().stream().map(state -> state.problem).filter(problem -> !problem.isEmpty()),
                        pids.stream().flatMap(pid -> SettingsReaders.conflict(pid, pids).stream()))
                .distinct()
                .toList();
    }
}
