package org.systole.core.node.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.command.SharedFiles;
import org.systole.core.model.SharedFileReport;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.support.InputLimit;

/** Sends shared files directly between nodes. They may contain passwords, so they never enter the Raft log. */
public final class SharedFileTransfer implements NodeServices.Service, SharedFiles {
    private static final Logger LOG = LoggerFactory.getLogger(SharedFileTransfer.class);
    private static final Duration LIMIT = Duration.ofSeconds(15);

    /** Limits the memory that the copies of a large file take. */
    private static final int NODES_AT_ONCE = 32;

    private static final byte INSPECT = 'I';
    private static final byte INSTALL = 'W';
    private static final byte LOADED = 'L';

    private final NodeId self;
    private final LocalSharedFiles local;
    private final Peers peers;

    /** Sends a request to another node. */
    public interface Peers {
        CompletableFuture<byte[]> ask(NodeId node, byte kind, byte[] request, Duration timeout);
    }

    public SharedFileTransfer(NodeId self, LocalSharedFiles local, Peers peers) {
        this.self = self;
        this.local = local;
        this.peers = peers;
    }

    @Override
    public void register(NodeServices services) {
        services.onRequest(Dispatch.FILES, this::answer);
    }

    @Override
    public SortedMap<NodeId, Reply> inspect(Set<NodeId> nodes, String file) {
        return askAll(nodes, request(INSPECT, file, new byte[0]));
    }

    @Override
    public SortedMap<NodeId, Reply> install(Set<NodeId> nodes, String file, byte[] content) {
        return askAll(nodes, request(INSTALL, file, content));
    }

    @Override
    public Optional<byte[]> loaded(NodeId node, String file, String version) {
        return ask(node, request(LOADED, file, version.getBytes(UTF_8)))
                .thenApply(Optional::of)
                .exceptionally(failure -> Optional.empty())
                .join()
                .filter(content -> SharedFileReport.version(content).equals(version));
    }

    private static byte[] request(byte operation, String file, byte[] argument) {
        byte[] path = file.getBytes(UTF_8);
        return ByteBuffer.allocate(1 + Short.BYTES + path.length + argument.length)
                .put(operation)
                .putShort((short) path.length)
                .put(path)
                .put(argument)
                .array();
    }

    private SortedMap<NodeId, Reply> askAll(Set<NodeId> nodes, byte[] request) {
        List<NodeId> all = List.copyOf(new TreeSet<>(nodes));
        SortedMap<NodeId, Reply> replies = new TreeMap<>();
        for (int first = 0; first < all.size(); first += NODES_AT_ONCE) {
            SortedMap<NodeId, CompletableFuture<Reply>> asked = new TreeMap<>();
            for (NodeId node : all.subList(first, Math.min(all.size(), first + NODES_AT_ONCE))) {
                asked.put(node, ask(node, request).handle(SharedFileTransfer::reply));
            }
            asked.forEach((node, reply) -> replies.put(node, reply.join()));
        }
        return replies;
    }

    private static Reply reply(byte[] response, Throwable failure) {
        return failure == null
                ? new Reply(SharedFileReport.decode(new String(response, UTF_8)), "its response cannot be read")
                : new Reply(Optional.empty(), Dispatch.messageOf(failure));
    }

    private CompletableFuture<byte[]> ask(NodeId node, byte[] request) {
        return node.equals(self)
                ? answer(self, request).orTimeout(LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                : peers.ask(node, Dispatch.FILES, request, LIMIT);
    }

    private CompletableFuture<byte[]> answer(NodeId from, byte[] request) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return execute(from, ByteBuffer.wrap(request));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e.toString(), e);
                    }
                },
                local.threads());
    }

    private byte[] execute(NodeId from, ByteBuffer request) throws IOException {
        byte operation = request.get();
        byte[] path = new byte[Short.toUnsignedInt(request.getShort())];
        request.get(path);
        byte[] argument = new byte[request.remaining()];
        request.get(argument);
        Path file = Path.of(new String(path, UTF_8)).normalize();
        if (!file.isAbsolute()) {
            throw new IOException(file + " is not an absolute path");
        }
        switch (operation) {
            case LOADED -> {
                return loadedCopy(file, new String(argument, UTF_8));
            }
            case INSTALL -> {
                FileReplacement.install(file, InputLimit.SETTINGS.check(file.toString(), argument));
                LOG.info("Installed {} as {} has sent it.", file, from);
            }
            case INSPECT -> LOG.debug("{} asks for the version of {}.", from, file);
            default -> throw new IOException("unknown request " + operation + " for a shared file");
        }
        return local.report(file).encode().getBytes(UTF_8);
    }

    private byte[] loadedCopy(Path file, String version) throws IOException {
        List<Path> copies = local.readers(file).stream()
                .flatMap(use -> Stream.of(use.declaration().loadedCopy(), file))
                .distinct()
                .toList();
        for (Path copy : copies) {
            byte[] content = Files.exists(copy) ? InputLimit.SETTINGS.read(copy) : new byte[0];
            if (SharedFileReport.version(content).equals(version)) {
                return content;
            }
        }
        throw new IOException(self + " does not have that version of " + file);
    }
}
