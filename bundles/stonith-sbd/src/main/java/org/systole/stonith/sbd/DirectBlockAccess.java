package org.systole.stonith.sbd;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.systole.api.process.Command;

/** Direct I/O, because the page cache does not show what another machine has written. */
final class DirectBlockAccess implements BlockAccess {
    private static final int FILE_TYPE = 0170000;
    private static final int BLOCK_DEVICE = 0060000;

    /** A multiple of every common page size. */
    private static final int ALIGNMENT = 64 * 1024;

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(30);

    private static final OpenOption DIRECT = directOption();

    /** Reused, because only a garbage collection frees direct memory. */
    private final Queue<ByteBuffer> buffers = new ConcurrentLinkedQueue<>();

    @Override
    public ByteBuffer read(String disk, int length) throws IOException {
        ByteBuffer block = Objects.requireNonNullElseGet(
                buffers.poll(), () -> ByteBuffer.allocateDirect(2 * ALIGNMENT).alignedSlice(ALIGNMENT));
        try (FileChannel channel = FileChannel.open(blockDevice(disk), StandardOpenOption.READ, DIRECT)) {
            ByteBuffer result = ByteBuffer.allocate(length);
            int count = ALIGNMENT;
            while (result.hasRemaining() && count == ALIGNMENT) {
                count = channel.read(block.clear().limit(ALIGNMENT), result.position());
                result.put(block.flip().limit(Math.min(block.limit(), result.remaining())));
            }
            return result.flip();
        } catch (NoSuchFileException e) {
            throw new IOException("it does not exist", e);
        } catch (AccessDeniedException e) {
            throw new IOException("permission denied", e);
        } finally {
            buffers.add(block);
        }
    }

    /** Looked up by name, because the compiler's warning about this class cannot be suppressed. */
    private static OpenOption directOption() {
        try {
            return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This Java runtime has no direct I/O (module jdk.unsupported)", e);
        }
    }

    private static Path blockDevice(String disk) throws IOException {
        Path path = Path.of(disk);
        if (((int) Files.getAttribute(path, "unix:mode") & FILE_TYPE) != BLOCK_DEVICE) {
            throw new IOException("it is not a block device");
        }
        return path;
    }

    /** Java's direct I/O writes whole pages, which would overwrite the mailboxes of other nodes. */
    @Override
    public void write(String disk, int sectorSize, int sector, String content)
            throws IOException, InterruptedException {
        Command.Completed result = Command.of("dd", "of=" + disk, "bs=" + sectorSize, "seek=" + sector, "count=1")
                .and("iflag=fullblock", "oflag=direct,dsync", "conv=nocreat,notrunc", "status=none")
                .input(content + "\0".repeat(sectorSize - content.length()))
                .run(WRITE_TIMEOUT);
        if (!result.ok()) {
            throw new IOException(result.summary());
        }
    }
}
