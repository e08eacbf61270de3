package org.systole.core.node.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.load.InitialOptions;
import org.systole.core.controller.event.Event;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.settings.NodeSettings;
import org.systole.core.state.machine.BackupState;
import org.systole.support.DaemonThreads;
import org.systole.support.InputLimit;

/** Looks for the configuration a new cluster begins with: among the files that were placed by hand on its nodes. */
public final class SeedSearch implements NodeServices.Service {
    private static final Logger log = LoggerFactory.getLogger(SeedSearch.class);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);

    private final NodeSettings settings;
    private final Supplier<NodeSnapshot> now;
    private final Dispatch dispatch;
    private final Consumer<Event> tell;
    private final Set<NodeId> silent = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    public SeedSearch(NodeSettings settings, Supplier<NodeSnapshot> now, Dispatch dispatch, Consumer<Event> tell) {
        this.settings = settings;
        this.now = now;
        this.dispatch = dispatch;
        this.tell = tell;
    }

    /** This node's file; empty if there is none. */
    public byte[] own() {
        return read(settings.base().resolve("cib.xml"));
    }

    /** A configuration may hold the passwords of fence devices. */
    public static void restrictToOwner(Path file) {
        try {
            if (Files.exists(file)
                    && !PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
                            .endsWith("------")) {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
                log.info("Changed the mode of {} to 0600, because it may contain secrets.", file);
            }
        } catch (IOException e) {
            log.warn("SY-2041 Other users can read {}, which may contain secrets: {}", file, e.toString());
        }
    }

    /** A damaged file would start the restored cluster without its users, secrets and plug-ins. */
    public static void checkRestoredState(Path base) throws IOException {
        Path file = base.resolve(BackupState.FILE);
        if (Files.exists(file)
                && backupState(InputLimit.CONFIGURATION.read(file)).isEmpty()) {
            throw new IOException(file + " is damaged; empty " + base + ", and run systole restore again");
        }
    }

    private Path restored() {
        return settings.base().resolve(BackupState.FILE);
    }

    private static byte[] read(Path file) {
        try {
            return Files.exists(file) ? InputLimit.CONFIGURATION.read(file) : new byte[0];
        } catch (IOException e) {
            log.warn(
                    "SY-1215 {} cannot be read and is not considered for the initial configuration: {}",
                    file,
                    e.getMessage());
            return new byte[0];
        }
    }

    /** Asks every present node for its hand-placed CIB; the highest version wins, of equals the first by name. */
    public void begin() {
        List<CompletableFuture<Optional<byte[]>>> asked = askAll(new byte[0]);
        List<CompletableFuture<Optional<byte[]>>> backups = askAll(new byte[] {1});
        CompletableFuture.allOf(Stream.concat(asked.stream(), backups.stream()).toArray(CompletableFuture[]::new))
                .thenRunAsync(
                        () -> {
                            if (Stream.concat(asked.stream(), backups.stream())
                                    .anyMatch(one -> one.join().isEmpty())) {
                                CompletableFuture.delayedExecutor(
                                                1, TimeUnit.SECONDS, DaemonThreads.perTask("systole-seed-search"))
                                        .execute(this::retry);
                                return;
                            }
                            // Most often every node has the same file, and looking one through is not cheap.
                            Set<ByteBuffer> different = new LinkedHashSet<>();
                            asked.forEach(one ->
                                    different.add(ByteBuffer.wrap(one.join().orElseThrow())));
                            Element best = Element.of("cib");
                            for (ByteBuffer one : different) {
                                best = Seeds.better(best, one.array());
                            }
                            // A restored cluster keeps its options, and does not get the defaults of a new one.
                            Element cib = backups.stream()
                                    .flatMap(one -> backupState(one.join().orElseThrow()).stream())
                                    .findFirst()
                                    .map(best::and)
                                    .orElse(InitialOptions.apply(
                                            best, settings.nodes().size()));
                            tell.accept(
                                    new Event.SeedFound(cib, UUID.randomUUID().toString()));
                        },
                        DaemonThreads.perTask("systole-seed-search"));
    }

    private void retry() {
        if (!closed && now.get().leadership().self() && !now.get().state().seeded()) {
            begin();
        }
    }

    private List<CompletableFuture<Optional<byte[]>>> askAll(byte[] request) {
        return now.get().view().members().keySet().stream()
                .map(node -> ask(node, request))
                .toList();
    }

    /** Empty if the node has not responded. It may have the only configuration, or the only backup. */
    private CompletableFuture<Optional<byte[]>> ask(NodeId node, byte[] request) {
        if (node.equals(settings.self())) {
            return CompletableFuture.completedFuture(Optional.of(answer(request)));
        }
        return dispatch.ask(node, Dispatch.SEED, request, ASK_TIMEOUT)
                .thenApply(Optional::of)
                .exceptionally(e -> {
                    if (silent.add(node)) {
                        log.warn(
                                "SY-1225 {} did not respond to the request for its initial configuration ({});"
                                        + " retrying",
                                node,
                                Dispatch.messageOf(e));
                    }
                    return Optional.empty();
                });
    }

    private byte[] answer(byte[] request) {
        return request.length == 0 ? own() : read(restored());
    }

    private static Optional<Element> backupState(byte[] response) {
        try {
            return Optional.of(Xml.parseStored(BackupState.FILE, new String(response, UTF_8)))
                    .filter(root -> root.name().equals(BackupState.ELEMENT));
        } catch (Xml.Malformed e) {
            return Optional.empty();
        }
    }

    @Override
    public void register(NodeServices services) {
        services.onQuery(Dispatch.SEED, this::answer);
        services.onClose(() -> closed = true);
        if (Files.exists(restored())) {
            services.repeatWhile("systole-restore", Duration.ofSeconds(10), () -> {
                if (now.get().state().seeded() && restored().toFile().delete()) {
                    log.info("The cluster exists, so {} was deleted.", restored());
                }
                return Files.exists(restored());
            });
        }
    }
}
