package org.systole.core.node.history;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.osgi.annotation.versioning.Version;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.Alterations;
import org.systole.core.command.ConfigurationVersions;
import org.systole.core.node.service.NodeServices;
import org.systole.core.state.ClusterState;
import org.systole.support.AtomicFile;
import org.systole.support.AtomicFile.Durability;
import org.systole.support.DaemonThreads;

/**
 * Keeps each version of the configuration in a file of its own, {@code var/versions/CLUSTER/ADMIN_EPOCH.EPOCH.gz}: a
 * first line that says who made it, when and why, then the configuration. A node that starts applies the end of its log
 * once more, and finds these versions written. The cluster does not depend on them: what cannot be written is told and
 * left out.
 */
public final class VersionFiles implements NodeServices.Service, ConfigurationVersions, AutoCloseable {
    /** So many are kept. */
    static final int KEPT = 1000;

    private static final Logger log = LoggerFactory.getLogger(VersionFiles.class);
    private static final Pattern NAME = Pattern.compile("(\\d{1,18})\\.(\\d{1,18})\\.gz");
    private static final long PATIENCE_SECONDS = 3;

    private final Path versions;
    /** Of this cluster: one that was begun anew counts from the beginning. */
    private volatile Path directory;

    private final Consumer<String> report;
    /** What comes after the end is not written. */
    private final ExecutorService thread = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            DaemonThreads.factory("systole-versions"),
            new ThreadPoolExecutor.DiscardPolicy());

    private ClusterState before = ClusterState.empty();

    /** What that directory holds; of the thread that writes. */
    private TreeSet<CibVersion> kept = new TreeSet<>();

    private Path listed;
    private final CompressedXml compressed = new CompressedXml();

    /** @param base the node's directory */
    public VersionFiles(Path base) {
        this(base, log::warn);
    }

    VersionFiles(Path base, Consumer<String> report) {
        this.versions = base.resolve("var").resolve("versions");
        this.directory = versions;
        this.report = report;
    }

    /** Takes in each state as it is applied; never waits. Called on the log's thread. */
    public void applied(ClusterState state) {
        if (state.seeded() && state.configuration() != before.configuration()) {
            ClusterState last = before;
            directory = versions.resolve(state.clusterId());
            thread.execute(() -> write(last, state));
            before = state;
        }
    }

    private void write(ClusterState last, ClusterState state) {
        Path file = file(state.version());
        Version version = version(last, state);
        try {
            if (Files.exists(file)
                    && header(file).filter(written -> same(written, version)).isPresent()) {
                return;
            }
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(
                        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            }
            byte[] content = compressed.of(Xml.compact(element(version)) + "\n", state.configuration());
            AtomicFile.writeOwnerOnly(file, directory.resolve("new.tmp"), content, Durability.NONE);
            removeOldest(version.version());
        } catch (IOException e) {
            report.accept("Version " + state.version() + " of the configuration could not be saved in " + file + " ("
                    + e + "); cluster operation is not affected, but systole config cannot restore this version");
        }
    }

    private void removeOldest(CibVersion added) throws IOException {
        if (!directory.equals(listed)) {
            kept = new TreeSet<>(versions());
            listed = directory;
        }
        kept.add(added);
        while (kept.size() > KEPT) {
            Files.deleteIfExists(file(kept.pollFirst()));
        }
    }

    /** What the state says of its last change: user, program, time and reason, with tabs between them. */
    public static Version version(ClusterState last, ClusterState state) {
        String[] change = state.lastChange().split("\t", 4);
        boolean told = change.length == 4 && change[2].matches("\\d{1,18}");
        return new Version(
                new CibVersion(state.version().adminEpoch(), state.version().epoch(), 0),
                told ? Long.parseLong(change[2]) : state.time(),
                told ? change[0] : "",
                told ? change[1] : "",
                told ? change[3] : "",
                last.seeded() ? what(last, state) : "");
    }

    /** Whether it is the same change; what it changed is not known to a node that has just started. */
    private static boolean same(Version one, Version other) {
        return one.version().equals(other.version())
                && one.at() == other.at()
                && one.user().equals(other.user())
                && one.client().equals(other.client())
                && one.reason().equals(other.reason());
    }

    private static String what(ClusterState last, ClusterState state) {
        return String.join(", ", Alterations.objects(last.configurationDocument(), state.configurationDocument()));
    }

    private Path file(CibVersion version) {
        return directory.resolve(version.adminEpoch() + "." + version.epoch() + ".gz");
    }

    private static Element element(Version v) {
        return Element.of(
                "version",
                "admin_epoch",
                String.valueOf(v.version().adminEpoch()),
                "epoch",
                String.valueOf(v.version().epoch()),
                "at",
                String.valueOf(v.at()),
                "user",
                v.user(),
                "client",
                v.client(),
                "reason",
                v.reason(),
                "what",
                v.what());
    }

    private List<CibVersion> versions() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(f -> NAME.matcher(f.getFileName().toString()))
                    .filter(Matcher::matches)
                    .map(m -> new CibVersion(Long.parseLong(m.group(1)), Long.parseLong(m.group(2)), 0))
                    .sorted(Comparator.naturalOrder())
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    @Override
    public List<Version> all() {
        try {
            return versions().stream().flatMap(v -> header(file(v)).stream()).toList();
        } catch (IOException e) {
            report.accept("The versions of the configuration cannot be read: " + e);
            return List.of();
        }
    }

    @Override
    public Optional<Element> configuration(CibVersion version) {
        return read(file(version), in -> {
            line(in);
            return Xml.parseStored(file(version).toString(), line(in));
        });
    }

    private Optional<Version> header(Path file) {
        return read(file, in -> {
            Element said = Xml.parse(file.toString(), line(in));
            return new Version(
                    CibVersion.of(said),
                    Long.parseLong(said.attribute("at", "0")),
                    said.attribute("user", ""),
                    said.attribute("client", ""),
                    said.attribute("reason", ""),
                    said.attribute("what", ""));
        });
    }

    /** Reads something from the lines of a file. */
    private interface Reading<T> {
        T of(BufferedReader in) throws IOException, Xml.Malformed;
    }

    private static String line(BufferedReader in) throws IOException {
        String line = in.readLine();
        if (line == null) {
            throw new IOException("unexpected end of file");
        }
        return line;
    }

    /** A file that was torn or edited is as good as none. */
    private static <T> Optional<T> read(Path file, Reading<T> reading) {
        try (BufferedReader in = new BufferedReader(
                new InputStreamReader(new GZIPInputStream(Files.newInputStream(file)), StandardCharsets.UTF_8))) {
            return Optional.of(reading.of(in));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | Xml.Malformed | IllegalArgumentException e) {
            String reason = e instanceof EOFException ? "it is truncated, as after a power cut" : e.getMessage();
            log.warn("SY-1212 Skipping {}, which cannot be read: {}", file, reason);
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                log.warn("SY-1213 versions of the configuration are still being written to {}", directory);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void register(NodeServices services) {
        services.onState(this::applied);
        services.onClose(this::close);
    }
}
