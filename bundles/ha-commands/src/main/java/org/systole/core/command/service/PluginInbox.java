package org.systole.core.command.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Terminal;
import org.systole.core.request.Caller;
import org.systole.support.TrustedWriters;

/**
 * Runs {@code systole plugin install} for the files that arrive together in {@code deploy/cluster}, on behalf of their
 * owner. They are renamed first, so that a jar that ends the process is not installed again at each start. Used by one
 * thread.
 */
final class PluginInbox {
    /** A file that is not a complete archive may still be arriving. */
    static final Duration INCOMPLETE_LIMIT = Duration.ofSeconds(30);

    /** Files are one set until none has changed for this long. */
    static final Duration QUIET = Duration.ofSeconds(1);

    static final String INSTALLING = ".installing";

    private static final Logger log = LoggerFactory.getLogger(PluginInbox.class);
    private static final String FAILED = ".failed";

    /** With these exit codes nothing was changed, and the cause will pass. */
    private static final Set<ExitCode> RETRIED = Set.of(ExitCode.NO_QUORUM, ExitCode.OLD, ExitCode.NOT_CONNECTED);

    private record Seen(long size, FileTime modified) {}

    private final Path directory;
    private final ClusterAccess cluster;
    private final BiFunction<List<String>, Terminal, ExitCode> commands;
    private final Set<String> administrators;
    private final LongSupplier nanos;
    private final Map<Path, String> reasons = new HashMap<>();
    private SortedMap<Path, String> reported = new TreeMap<>();
    private Map<Path, Seen> seen = Map.of();
    private long unchangedSince;

    /** @param administrators the operating system's users who may install plug-ins */
    PluginInbox(
            Path directory,
            ClusterAccess cluster,
            BiFunction<List<String>, Terminal, ExitCode> commands,
            Set<String> administrators,
            LongSupplier nanos) {
        this.directory = directory;
        this.cluster = cluster;
        this.commands = commands;
        this.administrators = administrators;
        this.nanos = nanos;
    }

    /**
     * Installs the files of one owner, if all are complete and the cluster is ready. Blocks during their rollout.
     *
     * @return whether the inbox held such files
     */
    boolean poll() throws IOException {
        List<Path> interrupted = files(INSTALLING).stream()
                .map(file ->
                        Path.of(file.toString().substring(0, file.toString().length() - INSTALLING.length())))
                .toList();
        if (!interrupted.isEmpty()) {
            reject(
                    interrupted,
                    "the node stopped during the installation, which may have completed; see systole plugin list");
        }
        List<Path> jars = files("");
        if (!jars.isEmpty() && haveArrived(jars) && isClusterReady()) {
            install(jars);
        }
        SortedMap<Path, String> rejected = rejected();
        if (!rejected.equals(reported)) {
            reported = rejected;
            cluster.pluginJars().ifPresent(store -> store.reportRejected(rejected));
        }
        return !jars.isEmpty();
    }

    /** The files of one set are one problem. */
    private SortedMap<Path, String> rejected() throws IOException {
        List<Path> failed = files(FAILED);
        reasons.keySet().retainAll(failed);
        SortedMap<Path, String> rejected = new TreeMap<>();
        failed.stream()
                .collect(Collectors.groupingBy(file -> reasons.getOrDefault(file, "see systole history audit")))
                .forEach((reason, files) -> rejected.put(
                        files.getFirst(),
                        files.size() == 1 ? reason : "it is one of " + files.size() + " such files: " + reason));
        return rejected;
    }

    private List<Path> files(String suffix) throws IOException {
        return entries().stream()
                .filter(file -> Stream.of(".jar", ".cfg", ".zip")
                        .anyMatch(type -> file.toString().endsWith(type + suffix)))
                .filter(file -> !file.getFileName().toString().startsWith("."))
                .toList();
    }

    private List<Path> entries() throws IOException {
        if (!directory.toFile().exists()) {
            return List.of(); // the usual case, and much cheaper than an exception
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    /** A file under a temporary name that is still growing belongs to the set too. */
    private boolean haveArrived(List<Path> jars) throws IOException {
        Map<Path, Seen> now = new HashMap<>();
        for (Path entry : entries()) {
            try {
                BasicFileAttributes file =
                        Files.readAttributes(entry, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                now.put(entry, new Seen(file.size(), file.lastModifiedTime()));
            } catch (NoSuchFileException renamed) {
                return false;
            }
        }
        if (!now.equals(seen)) {
            seen = now;
            unchangedSince = nanos.getAsLong();
        }
        long quiet = nanos.getAsLong() - unchangedSince;
        return quiet >= INCOMPLETE_LIMIT.toNanos()
                || (quiet >= QUIET.toNanos() && jars.stream().allMatch(PluginInbox::isComplete));
    }

    private static boolean isComplete(Path file) {
        return !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                || file.toString().endsWith(".cfg")
                || isArchive(file);
    }

    private static boolean isArchive(Path file) {
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            return jar.size() > 0;
        } catch (IOException e) {
            return false;
        }
    }

    private boolean isClusterReady() {
        ClusterAccess.Snapshot snapshot = cluster.snapshot();
        return snapshot.quorate()
                && snapshot.plugins().available()
                && snapshot.plugins().rolloutInProgress().isEmpty();
    }

    private void install(List<Path> waiting) throws IOException {
        String owner = owner(waiting.getFirst());
        List<Path> jars = new ArrayList<>();
        for (Path jar : waiting) {
            if (owner(jar).equals(owner)) {
                rename(jar, withSuffix(jar, INSTALLING));
                jars.add(jar);
            }
        }
        seen = Map.of();
        // Checked after the renaming, because the file may have been replaced before it.
        for (Path jar : jars) {
            if (!owner(withSuffix(jar, INSTALLING)).equals(owner)) {
                reject(jars, jar + " was replaced while it was taken");
                return;
            }
        }
        InboxTerminal terminal = new InboxTerminal(
                administrators.contains(owner) ? Caller.administrator(owner) : Caller.user(owner, List.of()),
                new TrustedWriters(administrators, true));
        List<String> line = new ArrayList<>(List.of("systole", "plugin", "install"));
        jars.forEach(jar -> line.add(jar.toString()));
        ExitCode code = commands.apply(line, terminal);
        if (code == ExitCode.OK) {
            for (Path jar : jars) {
                Files.deleteIfExists(withSuffix(jar, INSTALLING));
                Files.deleteIfExists(withSuffix(jar, FAILED));
            }
        } else if (RETRIED.contains(code) && jars.stream().noneMatch(Files::exists)) {
            for (Path jar : jars) {
                rename(withSuffix(jar, INSTALLING), jar);
            }
        } else {
            reject(jars, terminal.errors());
        }
    }

    private static String owner(Path file) throws IOException {
        return Files.getOwner(file, LinkOption.NOFOLLOW_LINKS).getName();
    }

    private void reject(List<Path> jars, String reason) throws IOException {
        log.warn(
                "SY-2005 {} was not installed: {}",
                jars.size() == 1 ? jars.getFirst() : "The set of " + jars.size() + " files in " + directory,
                reason);
        for (Path jar : jars) {
            reasons.put(rename(withSuffix(jar, INSTALLING), withSuffix(jar, FAILED)), reason);
        }
    }

    private static Path rename(Path from, Path to) throws IOException {
        return Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path withSuffix(Path jar, String suffix) {
        return jar.resolveSibling(jar.getFileName() + suffix);
    }
}
