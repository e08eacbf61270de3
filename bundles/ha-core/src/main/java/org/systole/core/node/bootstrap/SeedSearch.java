package org.systole.core.node.bootstrap;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.load.InitialOptions;
import org.systole.core.controller.Event;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.settings.NodeSettings;

/** Looks for the configuration a new cluster begins with: among the files that were placed by hand on its nodes. */
public final class SeedSearch implements NodeServices.Service {
    private static final Logger log = LoggerFactory.getLogger(SeedSearch.class);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);

    private final NodeSettings settings;
    private final Supplier<NodeSnapshot> now;
    private final Dispatch dispatch;
    private final Consumer<Event> tell;

    public SeedSearch(NodeSettings settings, Supplier<NodeSnapshot> now, Dispatch dispatch, Consumer<Event> tell) {
        this.settings = settings;
        this.now = now;
        this.dispatch = dispatch;
        this.tell = tell;
    }

    /** This node's file; empty if there is none. */
    public byte[] own() {
        Path file = settings.base().resolve("cib.xml");
        try {
            return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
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
        List<CompletableFuture<byte[]>> asked = new ArrayList<>();
        for (NodeId node : now.get().view().members().keySet()) {
            asked.add(
                    node.equals(settings.self())
                            ? CompletableFuture.completedFuture(own())
                            : dispatch.ask(node, Dispatch.SEED, new byte[0], ASK_TIMEOUT)
                                    .exceptionally(e -> new byte[0]));
        }
        CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)).thenRunAsync(() -> {
            // Most often every node has the same file, and looking one through is not cheap.
            Set<ByteBuffer> different = new LinkedHashSet<>();
            asked.forEach(one -> different.add(ByteBuffer.wrap(one.join())));
            Element best = Element.of("cib");
            for (ByteBuffer one : different) {
                best = Seeds.better(best, one.array());
            }
            tell.accept(new Event.SeedFound(
                    InitialOptions.apply(best, settings.nodes().size()),
                    UUID.randomUUID().toString()));
        });
    }

    @Override
    public void register(NodeServices services) {
        services.onQuery(Dispatch.SEED, body -> own());
    }
}
