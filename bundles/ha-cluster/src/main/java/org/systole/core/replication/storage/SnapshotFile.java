package org.systole.core.replication.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.systole.core.model.Position;
import org.systole.support.ReservedFile;

/**
 * The newest snapshot and the position it stands for, in a {@link ReservedFile}: a header with the length of the data,
 * the data, zeros, and a checksum of all that at the end of the file.
 */
public final class SnapshotFile {
    private static final long MAGIC = 0x5359_5353_4E41_3031L; // SYSSNA01
    private static final int HEADER = Long.BYTES * 6;

    private final Path file;
    private final FileOperations files;
    private final ReservedFile slots;
    private int length;

    /** @param unit space is reserved in multiples of this many bytes */
    SnapshotFile(Path directory, FileOperations files, int unit) {
        this.file = directory.resolve("snapshot");
        this.files = files;
        this.slots = new ReservedFile(file, unit, files);
    }

    /** A state and the position of the last entry in it. */
    public record Snapshot(Position position, byte[] data) {}

    boolean exists() {
        return Files.exists(file);
    }

    Optional<Snapshot> load(UUID disk) throws IOException {
        Optional<byte[]> stored = slots.read();
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        byte[] content = stored.get();
        if (content.length < HEADER + Integer.BYTES) {
            throw new LogDamaged(file, content.length, "the snapshot is truncated");
        }
        CRC32C crc = new CRC32C();
        crc.update(content, 0, content.length - Integer.BYTES);
        ByteBuffer bytes = ByteBuffer.wrap(content);
        if (bytes.getInt(content.length - Integer.BYTES) != (int) crc.getValue() || bytes.getLong() != MAGIC) {
            throw new LogDamaged(file, 0, "checksum mismatch in the snapshot");
        }
        UUID owner = new UUID(bytes.getLong(), bytes.getLong());
        if (!owner.equals(disk)) {
            throw new LogDamaged(file, Long.BYTES, "the snapshot belongs to a different Raft log (" + owner + ")");
        }
        Position position = new Position(bytes.getLong(), bytes.getLong());
        byte[] data = new byte[(int) bytes.getLong()];
        bytes.get(data);
        length = HEADER + data.length + Integer.BYTES;
        return Optional.of(new Snapshot(position, data));
    }

    void save(Snapshot snapshot, UUID disk) throws IOException {
        length = HEADER + snapshot.data().length + Integer.BYTES;
        slots.write(length, size -> encode(snapshot, disk, size));
    }

    /** Reserves space for snapshots of twice the last one's size, and returns whether all of it was available. */
    boolean reserve() throws IOException {
        return slots.reserve(length);
    }

    private static byte[] encode(Snapshot snapshot, UUID disk, int size) {
        ByteBuffer content = ByteBuffer.allocate(size)
                .putLong(MAGIC)
                .putLong(disk.getMostSignificantBits())
                .putLong(disk.getLeastSignificantBits())
                .putLong(snapshot.position().term())
                .putLong(snapshot.position().index())
                .putLong(snapshot.data().length)
                .put(snapshot.data());
        CRC32C crc = new CRC32C();
        crc.update(content.array(), 0, size - Integer.BYTES);
        return content.putInt(size - Integer.BYTES, (int) crc.getValue()).array();
    }

    /** Removes what an earlier version left of an unfinished snapshot. */
    void discardUnfinished() throws IOException {
        files.delete(file.resolveSibling("snapshot.tmp"));
    }
}
