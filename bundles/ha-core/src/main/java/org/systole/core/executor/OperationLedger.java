package org.systole.core.executor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.support.OverflowDirectory;

/**
 * Which operations an agent is inside of now, as one small file each: what stands there when the process begins is what
 * an earlier one was killed in the middle of. Survives the end of the process, not that of the machine, and needs no
 * more: with the machine the programs end too. Thread-safe.
 */
public final class OperationLedger {
    private static final Logger log = LoggerFactory.getLogger(OperationLedger.class);

    private static final int NAME_LIMIT = 120;

    /** A record goes to the first of these that has space. */
    private final List<Path> directories;

    private final String process = UUID.randomUUID().toString();
    private final AtomicLong number = new AtomicLong();
    private final Set<String> underWayHere = ConcurrentHashMap.newKeySet();

    private OperationLedger(List<Path> directories) {
        this.directories = directories;
    }

    /** A ledger in this directory, which is made when missing. */
    public static OperationLedger in(Path directory) throws IOException {
        Files.createDirectories(directory);
        return new OperationLedger(List.of(directory));
    }

    /** The ledger in a node's {@code run/operations}, which uses the overflow directory while the disk is full. */
    public static OperationLedger ofNode(Path base) {
        return new OperationLedger(List.of(
                base.resolve("run/operations"), OverflowDirectory.of(base).resolve("run/operations")));
    }

    /** A ledger that remembers nothing: for one operation by hand, and for tests. */
    public static OperationLedger none() {
        return new OperationLedger(List.of());
    }

    /** One operation, under way until it is closed. */
    public final class Line implements AutoCloseable {
        private final String mark;

        private Line(String mark) {
            this.mark = mark;
        }

        /** Unique among all operations of all processes of this node. */
        public String mark() {
            return mark;
        }

        @Override
        public void close() {
            forget(mark);
            underWayHere.remove(mark);
        }
    }

    /**
     * Writes down that an operation begins.
     *
     * @param what the operation, for people
     * @param resource the resource it is for; its mark ends with that
     */
    public Line begin(String what, String resource) {
        Line line = new Line(process + "." + number.incrementAndGet() + "." + written(resource));
        underWayHere.add(line.mark);
        try {
            if (!directories.isEmpty()) {
                OverflowFiles.write(directories, line.mark, file -> Files.writeString(file, what + "\n"));
            }
        } catch (IOException e) {
            log.warn(
                    "SY-1402 Cannot record {} in {}; if this process is killed during the operation, the next"
                            + " one will not terminate its leftover processes: {}",
                    what,
                    directories.get(0),
                    e.toString());
        }
        return line;
    }

    /** Whether the operation of this mark was begun by this process and has not ended. */
    boolean isUnderWay(String mark) {
        return underWayHere.contains(mark);
    }

    /** The resource as it stands in marks, which are names of files too; others may be written alike. */
    static String written(String resource) {
        String plain = resource.replaceAll("[^\\w:-]", "_");
        return plain.length() <= NAME_LIMIT ? plain : plain.substring(0, NAME_LIMIT);
    }

    /** What {@link #written} made of the resource in a mark; empty for a mark without one. */
    static String resourceIn(String mark) {
        String[] parts = mark.split("\\.");
        return parts.length > 2 ? parts[2] : "";
    }

    /** What stands in the ledger: the mark of each operation, and what it was. */
    public SortedMap<String, String> underWay() throws IOException {
        SortedMap<String, String> all = new TreeMap<>();
        for (Path file : OverflowFiles.list(directories, "*")) {
            all.put(file.getFileName().toString(), Files.readString(file).strip());
        }
        return all;
    }

    /** Strikes an operation out. */
    public void forget(String mark) {
        directories.forEach(d -> {
            try {
                Files.deleteIfExists(d.resolve(mark));
            } catch (IOException e) {
                log.warn("SY-1403 Cannot remove {}; remove it manually: {}", d.resolve(mark), e.toString());
            }
        });
    }
}
