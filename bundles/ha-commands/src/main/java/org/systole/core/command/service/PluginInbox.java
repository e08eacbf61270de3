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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Terminal;
import org.systole.core.request.Caller;
import org.systole.support.TrustedWriters;

/**
 * Runs {@code systole plugin install} for each jar in {@code deploy/cluster}, on behalf of the file's owner. The file
 * is renamed first, so that a jar that ends the process is not installed again at each start. Used by one thread.
 */
final class PluginInbox {
    /** A file that is not a complete archive may still be arriving. */
    static final Duration INCOMPLETE_LIMIT = Duration.ofSeconds(30);

    private static final Logger log = LoggerFactory.getLogger(PluginInbox.class);
    private static final String INSTALLING = ".installing";
    private static final String FAILED = ".failed";

    /** With these exit codes nothing was changed, and the cause will pass. */
    private static final Set<ExitCode> RETRIED = Set.of(ExitCode.NO_QUORUM, ExitCode.OLD, ExitCode.NOT_CONNECTED);

    private record Seen(long size, FileTime modified, long sinceNanos) {}

    private final Path directory;
    private final ClusterAccess cluster;
    private final BiFunction<List<String>, Terminal, ExitCode> commands;
    private final Set<String> administrators;
    private final LongSupplier nanos;
    private final Map<Path, Seen> seen = new HashMap<>();
    private final Map<Path, String> reasons = new HashMap<>();
    private SortedMap<Path, String> reported = new TreeMap<>();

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
     * Installs the first jar by name, if it is complete and the cluster is ready. Blocks during its rollout.
     *
     * @return whether the inbox held a jar
     */
    boolean poll() throws IOException {
        for (Path interrupted : files(INSTALLING)) {
            String name = interrupted.getFileName().toString();
            reject(
                    interrupted,
                    directory.resolve(name.substring(0, name.length() - INSTALLING.length())),
                    "the node stopped during the installation, which may have completed; see systole plugin list");
        }
        List<Path> jars = files("");
        seen.keySet().retainAll(jars);
        if (!jars.isEmpty() && hasArrived(jars.get(0)) && isClusterReady()) {
            install(jars.get(0));
        }
        SortedMap<Path, String> rejected = new TreeMap<>();
        files(FAILED).forEach(file -> rejected.put(file, reasons.getOrDefault(file, "see systole history audit")));
        reasons.keySet().retainAll(rejected.keySet());
        if (!rejected.equals(reported)) {
            reported = rejected;
            cluster.pluginJars().ifPresent(store -> store.reportRejected(rejected));
        }
        return !jars.isEmpty();
    }

    private List<Path> files(String suffix) throws IOException {
        if (!directory.toFile().exists()) {
            return List.of(); // the usual case, and much cheaper than an exception
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".jar" + suffix)
                            || file.toString().endsWith(".cfg" + suffix))
                    .filter(file -> !file.getFileName().toString().startsWith("."))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    private boolean hasArrived(Path jar) throws IOException {
        BasicFileAttributes file = Files.readAttributes(jar, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        Seen before = seen.get(jar);
        if (before == null || before.size() != file.size() || !before.modified().equals(file.lastModifiedTime())) {
            seen.put(jar, new Seen(file.size(), file.lastModifiedTime(), nanos.getAsLong()));
            return false;
        }
        return !file.isRegularFile()
                || isArchive(jar)
                || (jar.toString().endsWith(".cfg")
                        && nanos.getAsLong() - before.sinceNanos()
                                >= Duration.ofSeconds(1).toNanos())
                || nanos.getAsLong() - before.sinceNanos() >= INCOMPLETE_LIMIT.toNanos();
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

    private void install(Path jar) throws IOException {
        Path taken = rename(jar, withSuffix(jar, INSTALLING));
        String owner = Files.getOwner(taken, LinkOption.NOFOLLOW_LINKS).getName();
        InboxTerminal terminal = new InboxTerminal(
                administrators.contains(owner) ? Caller.administrator(owner) : Caller.user(owner, List.of()),
                taken,
                new TrustedWriters(administrators, true));
        ExitCode code = commands.apply(List.of("systole", "plugin", "install", jar.toString()), terminal);
        if (code == ExitCode.OK) {
            Files.deleteIfExists(taken);
            Files.deleteIfExists(withSuffix(jar, FAILED));
        } else if (RETRIED.contains(code) && !Files.exists(jar)) {
            rename(taken, jar);
        } else {
            reject(taken, jar, terminal.errors());
        }
    }

    private void reject(Path taken, Path jar, String reason) throws IOException {
        log.warn("SY-2005 {} was not installed: {}", jar, reason);
        reasons.put(rename(taken, withSuffix(jar, FAILED)), reason);
    }

    private static Path rename(Path from, Path to) throws IOException {
        return Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path withSuffix(Path jar, String suffix) {
        return jar.resolveSibling(jar.getFileName() + suffix);
    }
}
