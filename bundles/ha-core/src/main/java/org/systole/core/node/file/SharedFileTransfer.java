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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.command.SharedFiles;
import org.systole.core.model.SharedFileReport;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.core.state.StoredFiles;
import org.systole.support.InputLimit;

/** Asks other nodes which versions of a shared file they and their resources have, and fetches such a version. */
public final class SharedFileTransfer implements NodeServices.Service, SharedFiles {
    private static final Duration LIMIT = Duration.ofSeconds(15);

    private static final byte INSPECT = 'V';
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
        services.onRequest(Dispatch.FILES, (_, request) -> answer(request));
    }

    @Override
    public SortedMap<NodeId, Reply> inspect(Set<NodeId> nodes, String file) {
        byte[] request = request(INSPECT, file, new byte[0]);
        SortedMap<NodeId, CompletableFuture<Reply>> asked = new TreeMap<>();
        nodes.forEach(node -> asked.put(node, ask(node, request).handle(SharedFileTransfer::reply)));
        SortedMap<NodeId, Reply> replies = new TreeMap<>();
        asked.forEach((node, reply) -> replies.put(node, reply.join()));
        return replies;
    }

    @Override
    public StoredFiles stored() {
        return local.stored();
    }

    @Override
    public List<ResourceId> readers(String file) {
        return local.allReaders().getOrDefault(file, List.of());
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

    private static Reply reply(byte[] response, Throwable failure) {
        return failure == null
                ? new Reply(SharedFileReport.decode(new String(response, UTF_8)), "its response cannot be read")
                : new Reply(Optional.empty(), Dispatch.messageOf(failure));
    }

    private CompletableFuture<byte[]> ask(NodeId node, byte[] request) {
        return node.equals(self)
                ? answer(request).orTimeout(LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                : peers.ask(node, Dispatch.FILES, request, LIMIT);
    }

    private CompletableFuture<byte[]> answer(byte[] request) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return execute(ByteBuffer.wrap(request));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e.toString(), e);
                    }
                },
                local.threads());
    }

    private byte[] execute(ByteBuffer request) throws IOException {
        byte operation = request.get();
        byte[] path = new byte[Short.toUnsignedInt(request.getShort())];
        request.get(path);
        byte[] argument = new byte[request.remaining()];
        request.get(argument);
        Path file = Path.of(new String(path, UTF_8)).normalize();
        if (!file.isAbsolute()) {
            throw new IOException(file + " is not an absolute path");
        }
        return switch (operation) {
            case LOADED -> loadedCopy(file, new String(argument, UTF_8));
            case INSPECT -> local.report(file).encode().getBytes(UTF_8);
            default -> throw new IOException(self + " has another version of Systole; finish the upgrade first");
        };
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
