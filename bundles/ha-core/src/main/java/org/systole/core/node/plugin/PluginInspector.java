package org.systole.core.node.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.systole.api.model.NodeId;
import org.systole.boot.PluginDetails;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.registry.PluginCallStatistics;
import org.systole.support.DaemonThreads;

/** Describes a plug-in of this node, or asks another node to. Secrets are masked before they leave their node. */
final class PluginInspector implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int WAITING = 32;

    private final NodeId self;
    private final Function<String, Optional<PluginDetails>> details;
    private final PluginCallStatistics statistics;
    private final JarTransfer.Peers peers;

    /** The framework may wait for a lock that a hanging component holds, which must not block the messenger. */
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            0,
            1,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING),
            DaemonThreads.factory("systole-plugin-inspect"));

    PluginInspector(
            NodeId self,
            Function<String, Optional<PluginDetails>> details,
            PluginCallStatistics statistics,
            JarTransfer.Peers peers) {
        this.self = self;
        this.details = details;
        this.statistics = statistics;
        this.peers = peers;
    }

    Element describe(NodeId node, String name) throws IOException, InterruptedException {
        byte[] request = name.getBytes(UTF_8);
        CompletableFuture<byte[]> response = node.equals(self) ? answer(request) : peers.ask(node, request, TIMEOUT);
        try {
            byte[] xml = response.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return Xml.parseStored("the response of " + node, new String(xml, UTF_8));
        } catch (ExecutionException e) {
            throw new IOException(Dispatch.messageOf(e.getCause()), e);
        } catch (TimeoutException e) {
            throw new IOException("it did not respond within " + TIMEOUT.toSeconds() + " s", e);
        } catch (Xml.Malformed e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The request is the symbolic name. Does not block. */
    CompletableFuture<byte[]> answer(byte[] request) {
        try {
            return CompletableFuture.supplyAsync(
                    () -> Xml.compact(describeLocal(new String(request, UTF_8))).getBytes(UTF_8), thread);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(new IOException("it is busy with earlier inspections", e));
        }
    }

    private Element describeLocal(String name) {
        return details.apply(name)
                .map(found -> PluginDescription.of(found, statistics.ofBundle(found.bundleId())))
                .orElseGet(() -> Element.of("inspection", "active", "false"));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
