package org.systole.core.replication.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.systole.core.model.Position;
import org.systole.core.replication.storage.SpareSegments.Spare;
import org.systole.support.DiskSpace;
import org.systole.support.NoSpaceException;

/**
 * Appends batches to the newest segment and moves on to the next, which it takes from the {@link SpareSegments}. All
 * methods that touch a file are called on one thread.
 */
public final class LogWriter {
    private final Path directory;
    private final FileOperations files;
    private final UUID disk;
    private final SpareSegments spares;
    private final List<Segment.Header> live = new ArrayList<>();

    private FileOperations.Output active;
    private int nextSector;
    private long nextBatch = 1;

    /**
     * @param sectors length of an ordinary segment
     * @param found the segments that count, oldest first
     */
    LogWriter(Path directory, FileOperations files, UUID disk, int sectors, List<Segment> found) {
        this.directory = directory;
        this.files = files;
        this.disk = disk;
        this.spares = new SpareSegments(directory, files, sectors);
        for (Segment segment : found) {
            live.add(segment.header());
            nextSector = segment.nextSector();
            nextBatch = segment.nextBatch();
        }
    }

    /** Takes over the files that an earlier process left, and recycles those that no longer count. */
    void adopt() throws IOException {
        files.forceDirectory(directory);
        spares.adopt();
        recycleUnused();
    }

    /** Creates the spare segments that are missing, and returns whether there was space for all of them. */
    boolean replenish() throws IOException {
        return spares.replenish(live.size());
    }

    /**
     * Continues the newest segment. It is written again, because an earlier process may have failed to force it to
     * disk, and an unfinished batch at its end is erased.
     *
     * @throws NoSpaceException if the file system cannot overwrite it
     */
    void resume() throws IOException {
        Path file = directory.resolve(Segment.name(current().number()));
        byte[] content = files.read(file);
        Arrays.fill(content, nextSector * Sectors.SIZE, content.length, (byte) 0);
        try {
            files.overwrite(file, 0, content);
        } catch (IOException e) {
            throw DiskSpace.explains(e, files.usableSpace(directory)) ? new NoSpaceException(file, content.length) : e;
        }
        active = files.open(file, false);
    }

    /**
     * Begins with an empty segment after this entry, which is in the snapshot, and drops all earlier segments.
     *
     * @throws NoSpaceException if there is no space for it; the log is still consistent then
     */
    void beginAfter(Position base) throws IOException {
        dropUpTo(base.index());
        activate(spares.take(1), base, true);
        live.subList(0, live.size() - 1).clear();
        recycleUnused();
    }

    /**
     * Makes sure that a batch of this size can be appended, by moving on to a new segment if need be. What replaces
     * entries of an earlier segment needs a new one as well: the earlier one may go away before this one does.
     *
     * @param before the entry before the batch; the new segment's base
     * @throws NoSpaceException when it cannot; nothing is changed then
     */
    void reserve(int bytes, Position before) throws IOException {
        if (!hasRoom(bytes, before)) {
            activate(spares.take(Sectors.count(bytes) + 1), before, false);
        }
    }

    /** Whether such a batch fits the present segment; touches no file. */
    boolean hasRoom(int bytes, Position before) {
        boolean within = active != null && before.index() >= current().base().index();
        return within && nextSector + Sectors.count(bytes) <= current().sectors();
    }

    /** Whether the spares are running out, and a snapshot at this entry would return one; touches no file. */
    boolean needsSnapshotAt(long index) {
        return live.size() >= SpareSegments.FILES - 1 && live.get(1).base().index() <= index;
    }

    /** Appends a batch, for which there is room, and returns when it is on disk. */
    void append(byte[] batch) throws IOException {
        ByteBuffer encoded = Sectors.encode(batch, nextBatch, current().number(), nextSector);
        int count = encoded.remaining() / Sectors.SIZE;
        active.write(encoded, (long) nextSector * Sectors.SIZE);
        nextSector += count;
        nextBatch++;
        active.force();
    }

    /** Recycles the segments whose entries are all in the snapshot. */
    void dropUpTo(long index) throws IOException {
        int before = live.size();
        while (live.size() > 1 && live.get(1).base().index() <= index) {
            live.remove(0);
        }
        if (live.size() < before) {
            recycleUnused();
        }
    }

    void close() throws IOException {
        spares.close();
        if (active != null) {
            active.close();
        }
    }

    public static boolean isSegment(Path file) {
        return file.getFileName().toString().matches("log-[0-9a-f]{16}");
    }

    private Segment.Header current() {
        return live.get(live.size() - 1);
    }

    private void recycleUnused() throws IOException {
        List<Path> unused = files.list(directory).stream()
                .filter(file ->
                        isSegment(file) && Segment.number(file) < live.get(0).number())
                .toList();
        spares.recycle(unused, live.size());
    }

    /** The spare gets the segment's name only when its header is on disk. */
    private void activate(Spare space, Position base, boolean complete) throws IOException {
        if (active != null) {
            active.close();
        }
        long number = live.isEmpty() ? 1 : current().number() + 1;
        Segment.Header header = new Segment.Header(number, complete, base, nextBatch, space.sectors(), disk);
        active = files.open(space.file(), false);
        active.write(Sectors.encode(header.encode(), 0, number, 0), 0);
        active.force();
        files.rename(space.file(), directory.resolve(Segment.name(number)));
        files.forceDirectory(directory);
        live.add(header);
        nextSector = 1;
    }
}
