package org.systole.core.replication.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.model.Position;
import org.systole.core.replication.FaultyFiles;
import org.systole.core.replication.storage.LogStore.Entry;
import org.systole.core.replication.storage.SnapshotFile.Snapshot;

/** The log on a disk on which no file can be created or grow. */
class RecycledLogTest {
    private static final LogStore.Limits SMALL = new LogStore.Limits(8 * 1024, 1000, 1 << 20, 5);

    @TempDir
    private Path directory;

    @Test
    @Tag("extended")
    void powerCutsOnAFullDiskLoseNothingAndReviveNothing() throws IOException {
        long segments = 0;
        int cuts = 0;
        for (int seed = 0; seed < Integer.getInteger("log.seeds", 40); seed++) {
            Random random = new Random(seed);
            FaultyFiles files = new FaultyFiles(random);
            Path place = directory.resolve("seed" + seed);
            LogStore.open(place, files, SMALL).close();
            files.full(true);
            Workload workload = new Workload(random, "seed " + seed);
            for (int boot = 0; boot < 15; boot++) {
                // Short periods interrupt the recovery from the previous cut.
                files.cutPowerIn(random.nextInt(random.nextBoolean() ? 25 : 250));
                try (LogStore store = LogStore.open(place, files, SMALL)) {
                    workload.run(store);
                } catch (LogDamaged e) {
                    throw new AssertionError("seed " + seed, e);
                } catch (IOException | LogFailed e) {
                    cuts++;
                }
                files.restart(place);
            }
            try (LogStore store = LogStore.open(place, files, SMALL)) {
                workload.check(store);
                assertThat(store.hasCompleteReserve()).as("seed %d", seed).isTrue();
            }
            segments += files.list(place).stream()
                    .filter(LogWriter::isSegment)
                    .mapToLong(Segment::number)
                    .max()
                    .orElseThrow();
        }
        assertThat(cuts).isGreaterThan(400);
        assertThat(segments).as("segments used").isGreaterThan(40L * 3 * SpareSegments.FILES);
    }

    @Test
    void theReserveFollowsTheStateAndIsCompletedWhenSpaceReturns() throws IOException {
        FaultyFiles files = new FaultyFiles(new Random(1));
        try (LogStore store = LogStore.open(directory, files, SMALL)) {
            assertThat(store.installSnapshot(new Snapshot(new Position(1, 1), new byte[20_000])))
                    .isTrue();
            files.full(true);
            for (int index = 2; index < 6; index++) {
                assertThat(store.installSnapshot(new Snapshot(new Position(1, index), new byte[40_000])))
                        .isTrue();
            }
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !store.hasCompleteReserve());

            files.full(false);
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(store::hasCompleteReserve);
            files.full(true);
            for (int index = 6; index < 10; index++) {
                assertThat(store.installSnapshot(new Snapshot(new Position(1, index), new byte[80_000])))
                        .isTrue();
            }
        }
    }

    @Test
    void aRecycledSegmentKeepsNoOldEntry() throws IOException {
        byte[] secret = new byte[3000];
        Arrays.fill(secret, (byte) 's');
        try (LogStore store = LogStore.open(directory, FileOperations.REAL, SMALL)) {
            store.append(1, List.of(new Entry(1, secret)));
            store.installSnapshot(new Snapshot(new Position(2, 5), new byte[1]));
        }

        List<Path> spares = FileOperations.REAL.list(directory).stream()
                .filter(SpareSegments::isSpare)
                .toList();
        assertThat(spares).hasSize(SpareSegments.FILES - 1);
        for (Path spare : spares) {
            assertThat(Files.readAllBytes(spare)).isEqualTo(new byte[SMALL.segmentBytes()]);
        }
    }

    /** Appends, replaces, compacts and installs at random, and knows which logs a power cut may leave. */
    private static final class Workload {
        private final Random random;
        private final String name;
        private List<List<Entry>> possible = List.of(List.of());
        private int committed;
        private long term;

        Workload(Random random, String name) {
            this.random = random;
            this.name = name;
        }

        void run(LogStore store) {
            check(store);
            for (int step = 0; step < 60; step++) {
                if (store.snapshotIsDue() || (random.nextInt(30) == 0 && committed > covered(store))) {
                    assertThat(store.keepSnapshot(snapshot(possible.get(0), committed)))
                            .as(name)
                            .isTrue();
                }
                if (random.nextInt(25) == 0) {
                    install(store);
                } else {
                    append(store);
                }
            }
        }

        private static long covered(LogStore store) {
            return store.snapshot().map(snapshot -> snapshot.position().index()).orElse(0L);
        }

        /** The data of a snapshot is the body of its last entry. */
        private static Snapshot snapshot(List<Entry> log, int index) {
            Entry last = log.get(index - 1);
            return new Snapshot(new Position(last.term(), index), last.body());
        }

        /** Each entry has its own term, so that none can pass for another. */
        private List<Entry> extended(int keep, int count) {
            List<Entry> log = new ArrayList<>(possible.get(0).subList(0, keep));
            for (int i = 0; i < count; i++) {
                byte[] body = new byte[random.nextInt(1500)];
                random.nextBytes(body);
                log.add(new Entry(++term, body));
            }
            return log;
        }

        private void append(LogStore store) {
            List<Entry> before = possible.get(0);
            int keep = random.nextInt(5) == 0 ? committed : before.size();
            List<Entry> after = extended(keep, 1 + random.nextInt(2));
            List<Entry> added = after.subList(keep, after.size());
            possible = List.of(before, before.subList(0, keep), after);
            long bytes = added.stream().mapToLong(entry -> entry.body().length).sum();
            assertThat(store.reserve(keep + 1, added.size(), bytes)).as(name).isTrue();
            store.append(keep + 1, added);
            possible = List.of(after);
            committed = Math.max(committed, after.size() - random.nextInt(3));
            store.commit(committed);
        }

        private void install(LogStore store) {
            List<Entry> after = extended(committed, 1 + random.nextInt(5));
            possible = List.of(possible.get(0), after);
            assertThat(store.installSnapshot(snapshot(after, after.size())))
                    .as(name)
                    .isTrue();
            possible = List.of(after);
            committed = after.size();
        }

        void check(LogStore store) {
            possible = possible.stream()
                    .filter(log -> matches(store, log))
                    .limit(1)
                    .toList();
            assertThat(possible)
                    .as("%s: entries %d to %d", name, store.first(), store.last())
                    .isNotEmpty();
            committed = Math.max(committed, (int) store.committed());
            store.commit(committed);
        }

        private static boolean matches(LogStore store, List<Entry> log) {
            if (store.last() != log.size() || store.first() > covered(store) + 1) {
                return false;
            }
            for (long index = store.first(); index <= store.last(); index++) {
                Entry expected = log.get((int) index - 1);
                if (store.get(index).term() != expected.term()
                        || !Arrays.equals(store.get(index).body(), expected.body())) {
                    return false;
                }
            }
            return store.snapshot().stream()
                    .allMatch(found -> Arrays.equals(
                            found.data(),
                            snapshot(log, (int) found.position().index()).data()));
        }
    }
}
