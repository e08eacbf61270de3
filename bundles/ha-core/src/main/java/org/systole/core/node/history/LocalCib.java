package org.systole.core.node.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.legacy.LegacyImport;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.bootstrap.Seeds;
import org.systole.core.node.service.NodeServices;
import org.systole.core.state.ClusterState;
import org.systole.support.AtomicFile;
import org.systole.support.AtomicFile.Durability;
import org.systole.support.CommandLines;
import org.systole.support.DaemonThreads;
import org.systole.support.InputLimit;
import org.systole.support.PeriodicExecutor;

/**
 * The configuration as a file, {@code var/cib.xml}, for people, backups and a cluster that must be begun anew. It only
 * follows the log: nothing is ever read from it into the cluster. Beside it stands its digest in the form of {@code
 * sha256sum}, so that a copy that was torn or edited is noticed, told, and written again. A hand-placed {@code cib.xml}
 * that is higher than what the cluster has is told as well, and not taken. Works on a thread of its own.
 */
public final class LocalCib implements NodeServices.Service, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(LocalCib.class);
    private static final long LOOK_SECONDS = 3;

    /**
     * A change is written when no other has followed it for this long: the Raft log needs the disk. During a longer
     * series, the regular look writes the newest.
     */
    private static final long APART_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** A large file is written less often, so that it takes a few percent of a core at most. */
    private static final long NANOS_PER_BYTE = 3000;

    private static final String BEFORE = "# before ";

    private final Path copy;
    private final Path digest;
    private final Path placed;
    private final Consumer<String> report;
    private final AtomicReference<ClusterState> newest = new AtomicReference<>();
    private final PeriodicExecutor thread = new PeriodicExecutor(
            DaemonThreads.factory("systole-local-cib"),
            // What comes after the end is not written.
            new ThreadPoolExecutor.DiscardPolicy());

    private final AtomicBoolean due = new AtomicBoolean();
    private volatile long changedNanos;
    private volatile long apartNanos = APART_NANOS;
    private Element written;
    private byte[] content;
    private String contentDigest = "";
    private String trouble = "";
    private byte[] placedSeen = new byte[0];
    private volatile Optional<String> higher = Optional.empty();

    /** @param base the node's directory */
    public LocalCib(Path base) {
        this(base, log::warn);
    }

    LocalCib(Path base, Consumer<String> report) {
        this.copy = base.resolve("var").resolve("cib.xml");
        this.digest = base.resolve("var").resolve("cib.xml.sha256");
        this.placed = base.resolve("cib.xml");
        this.report = report;
    }

    /** Begins to look after the copy. */
    public void start() {
        thread.scheduleWithFixedDelay(this::look, 0, LOOK_SECONDS, TimeUnit.SECONDS);
    }

    /** Takes the newest state in; never waits. */
    public void applied(ClusterState state) {
        ClusterState before = newest.getAndSet(state);
        boolean changed = before == null || before.configuration() != state.configuration();
        if (changed) {
            changedNanos = System.nanoTime();
            if (!due.getAndSet(true)) {
                var _ = thread.schedule(this::writeAfterPause, apartNanos, TimeUnit.NANOSECONDS);
            }
        }
    }

    private void writeAfterPause() {
        long left = changedNanos + apartNanos - System.nanoTime();
        if (left > 0) {
            var _ = thread.schedule(this::writeAfterPause, left, TimeUnit.NANOSECONDS);
        } else {
            due.set(false);
            look();
        }
    }

    /** What an operator should know, in sentences. */
    public List<String> problems() {
        return higher.stream().toList();
    }

    /** Compares copy, digest and log once, and mends what differs. */
    synchronized void look() {
        try {
            ClusterState state = newest.get();
            if (content == null) {
                checkFormer();
            } else {
                checkOwn();
            }
            if (state != null && state.seeded()) {
                follow(state);
                lookAtPlaced(state);
            }
            trouble = "";
        } catch (IOException e) {
            tellOnce(copy + " could not be updated (" + e + "); cluster operation is not affected");
        }
    }

    private void tellOnce(String text) {
        if (!text.equals(trouble)) {
            trouble = text;
            report.accept(text);
        }
    }

    /** What an earlier process left is looked at once; the log decides what stands there next. */
    private void checkFormer() throws IOException {
        content = new byte[0];
        Optional<byte[]> found = read(copy);
        if (found.isEmpty()) {
            return;
        }
        String said = read(digest)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElse("");
        if (said.lines().noneMatch(line -> line.replace(BEFORE, "").startsWith(digest(found.get()) + " "))) {
            report.accept(
                    copy + " differs from what this node wrote: it was edited, or only partly written when the machine"
                            + " went down. It is rewritten from the Raft log; to change the configuration use systole apply");
        }
    }

    private void checkOwn() throws IOException {
        if (content.length == 0) {
            return;
        }
        Optional<byte[]> found = read(copy);
        boolean same = found.filter(bytes -> Arrays.equals(bytes, content)).isPresent();
        boolean digestSame = read(digest)
                .filter(bytes -> new String(bytes, StandardCharsets.UTF_8).startsWith(contentDigest + " "))
                .isPresent();
        if (!same || !digestSame) {
            report.accept(
                    (same ? digest : copy) + (found.isEmpty() ? " was removed" : " was modified outside the cluster")
                            + "; it is rewritten from the Raft log. To change the configuration use systole apply");
            written = null;
        }
    }

    private void follow(ClusterState state) throws IOException {
        if (written != null && written == state.configuration()) {
            return;
        }
        Element document = state.configurationDocument()
                .with("crm_feature_set", LegacyImport.FEATURES)
                .with("validate-with", "pacemaker-3.9")
                .and(Element.of("status"));
        byte[] next = Xml.print(document).getBytes(StandardCharsets.UTF_8);
        String before = content.length == 0 ? "" : BEFORE + contentDigest + " \n";
        String nextDigest = digest(next);
        // First the digest, which still knows the former copy: in between either is as it should be.
        byte[] digests = (nextDigest + "  cib.xml\n" + before).getBytes(StandardCharsets.UTF_8);
        replace(digest, digests, Durability.FILE_AND_DIRECTORY);
        replace(copy, next, Durability.FILE);
        content = next;
        contentDigest = nextDigest;
        written = state.configuration();
        apartNanos = APART_NANOS + Math.min(TimeUnit.SECONDS.toNanos(LOOK_SECONDS), NANOS_PER_BYTE * next.length);
    }

    private void lookAtPlaced(ClusterState state) throws IOException {
        byte[] now = Files.exists(placed) ? InputLimit.CONFIGURATION.read(placed) : new byte[0];
        if (Arrays.equals(now, placedSeen) && higher.isEmpty()) {
            return;
        }
        Optional<String> told = Seeds.read(placed.toString(), now)
                .cib()
                .flatMap(cib -> difference(cib, state))
                .map(difference -> placed + difference + "; it is ignored, because an existing cluster is changed only"
                        + " with commands. To load it, run: systole apply --prune -f " + CommandLines.quote(placed)
                        + "; otherwise remove it");
        if (told.isPresent() && !Arrays.equals(now, placedSeen)) {
            report.accept(told.get());
        }
        higher = told;
        placedSeen = now;
    }

    /** Empty if the cluster may have started from this file. */
    private static Optional<String> difference(Element cib, ClusterState state) {
        CibVersion version = CibVersion.of(cib);
        // A new cluster counts its status updates from zero, whatever its initial file says.
        if (new CibVersion(version.adminEpoch(), version.epoch(), 0).compareTo(state.version()) > 0) {
            return Optional.of(" has version " + version + ", higher than the cluster's");
        }
        boolean unchanged = version.adminEpoch() == state.version().adminEpoch()
                && Math.max(1, version.epoch()) == state.version().epoch();
        return unchanged
                        && !resourceIds(state.configuration())
                                .containsAll(resourceIds(cib.childOrEmpty("configuration")))
                ? Optional.of(" has resources that the cluster was created without")
                : Optional.empty();
    }

    private static Set<String> resourceIds(Element configuration) {
        return configuration.childOrEmpty("resources").children().stream()
                .map(Element::id)
                .collect(Collectors.toSet());
    }

    private static Optional<byte[]> read(Path file) throws IOException {
        try {
            return Optional.of(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** Replaces a file in one step; readable by its owner only, because a configuration holds fencing secrets. */
    private static void replace(Path file, byte[] bytes, Durability durability) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        AtomicFile.writeOwnerOnly(file, temporary, bytes, durability);
    }

    private static String digest(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks the required SHA-256 algorithm", e);
        }
    }

    @Override
    public void close() {
        // A write that is waiting for its turn is made at once.
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        if (due.get()) {
            thread.execute(this::look);
        }
        thread.shutdown();
        try {
            // A disk that hangs must not keep the node from ending.
            if (!thread.awaitTermination(LOOK_SECONDS, TimeUnit.SECONDS)) {
                log.warn("SY-1209 {} is still being written", copy);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void register(NodeServices services) {
        services.onStart(this::start);
        services.onState(this::applied);
        services.reportProblems(ProblemCode.SETTINGS, this::problems);
        services.onClose(this::close);
    }
}
