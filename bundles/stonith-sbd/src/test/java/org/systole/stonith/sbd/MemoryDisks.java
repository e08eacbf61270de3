package org.systole.stonith.sbd;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The disks /a, /b and /c with a msgwait of 20 s. {@link SbdProgramTest} checks the format against the real one. */
final class MemoryDisks implements BlockAccess, AutoCloseable {
    final Map<String, byte[]> contents = new ConcurrentHashMap<>();
    final Set<String> hanging = ConcurrentHashMap.newKeySet();
    final Set<String> readOnly = ConcurrentHashMap.newKeySet();
    final Set<String> discardingWrites = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    MemoryDisks() {
        List.of("/a", "/b", "/c").forEach(disk -> contents.put(disk, formatted(disk.hashCode())));
    }

    static byte[] formatted(long uuid) {
        return ByteBuffer.allocate(9 * 512)
                .put("SBD_SBD_\2\4".getBytes(StandardCharsets.US_ASCII))
                .putInt(12, 512)
                .putInt(28, 20)
                .put(32, (byte) 1)
                .putLong(33, uuid)
                .array();
    }

    @Override
    public ByteBuffer read(String disk, int length) throws IOException {
        if (hanging.contains(disk)) {
            closed.join();
        }
        if (!contents.containsKey(disk)) {
            throw new IOException("I/O error");
        }
        return ByteBuffer.wrap(contents.get(disk).clone());
    }

    @Override
    public void write(String disk, int sectorSize, int sector, String content) throws IOException {
        if (readOnly.contains(disk)) {
            throw new IOException("read-only");
        }
        if (discardingWrites.contains(disk)) {
            return;
        }
        ByteBuffer.wrap(contents.get(disk))
                .put(sector * sectorSize, Arrays.copyOf(content.getBytes(StandardCharsets.US_ASCII), sectorSize));
    }

    @Override
    public void close() {
        closed.complete(null);
    }
}
