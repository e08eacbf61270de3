package org.systole.launcher.deploy;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodePlugins.Origin;

/** Keeps the configurations of Config Admin equal to the {@code .cfg} files in {@code deploy}. One thread. */
final class ConfigurationFiles {
    static final String SUFFIX = ".cfg";

    private static final Logger log = LoggerFactory.getLogger(ConfigurationFiles.class);

    /** A file that is rewritten in place is empty or incomplete for a moment, and an editor may delete it first. */
    private static final Duration SETTLE = Duration.ofMillis(200);

    private static final Pattern PID = Pattern.compile("[\\w.$-]+(~[\\w.-]+)?");

    /** New settings would restart these components, and with them the node. */
    private static final Pattern RESERVED = Pattern.compile("org\\.systole\\..*|org\\.apache\\.felix\\.scr\\..*");

    private final Target target;
    private final LongSupplier nanos;
    private final SortedMap<Path, Known> known = new TreeMap<>();

    /** Receives the settings. Its methods throw {@link IllegalStateException} if they fail. */
    interface Target {
        /** Creates or replaces a configuration. The PID of a factory configuration is {@code FACTORY~NAME}. */
        void update(String pid, SortedMap<String, String> settings);

        void delete(String pid);
    }

    private static final class Known {
        /** Null while the file is absent. */
        Stamp stamp;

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
        files.keySet().forEach(file -> known.computeIfAbsent(file, unused -> new Known()));
        boolean changed = false;
        for (Path file : List.copyOf(known.keySet())) {
            Known state = known.get(file);
            if (!Objects.equals(state.stamp, files.get(file))) {
                state.stamp = files.get(file);
                state.since = now;
                state.pending = true;
            }
            if (state.pending && (state.applied == null || now - state.since >= SETTLE.toNanos())) {
                state.pending = false;
                changed |= apply(file, state);
            }
        }
        return changed;
    }

    private boolean apply(Path file, Known state) {
        String name = PlugInFile.shortName(file, Origin.LOCAL);
        String pid = file.getFileName().toString().replaceFirst("\\.cfg$", "");
        state.problem = "";
        try {
            if (state.stamp == null) {
                known.remove(file);
                if (state.applied != null) {
                    target.delete(pid);
                    log.info("Removed the settings of {}.", name);
                }
                return state.applied != null;
            }
            SortedMap<String, String> settings = read(pid, file);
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
        if (e instanceof CharacterCodingException) {
            return "it is not UTF-8 text";
        }
        return e instanceof IllegalArgumentException ? e.getMessage() : RootCause.of(e);
    }

    private static SortedMap<String, String> read(String pid, Path file) throws IOException {
        if (!PID.matcher(pid).matches()) {
            throw new IllegalArgumentException("its name is not PID.cfg or FACTORY-PID~NAME.cfg");
        }
        if (RESERVED.matcher(pid).matches()) {
            throw new IllegalArgumentException("the node's own components do not take settings from .cfg files");
        }
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException("it is not a regular file");
        }
        Properties properties = new Properties();
        // Editors on Windows begin the file with a byte order mark.
        properties.load(new StringReader(Files.readString(file).replaceFirst("^\\uFEFF", "")));
        SortedMap<String, String> settings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String key : properties.stringPropertyNames()) {
            if (settings.put(key, properties.getProperty(key)) != null) {
                throw new IllegalArgumentException("two of its keys differ only in case");
            }
        }
        return settings;
    }

    /** Whether a change waits for its file to settle. */
    boolean isPending() {
        return known.values().stream().anyMatch(state -> state.pending);
    }

    /** One sentence for each file that cannot be used. They quote neither keys nor values, which may be secret. */
    List<String> problems() {
        return known.values().stream()
                .map(state -> state.problem)
                .filter(problem -> !problem.isEmpty())
                .toList();
    }
}
