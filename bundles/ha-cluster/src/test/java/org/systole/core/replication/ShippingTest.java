package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.raft.util.CommitTable;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.model.Position;
import org.systole.core.replication.storage.FileOperations;
import org.systole.core.replication.storage.LogStore;
import org.systole.core.replication.storage.SnapshotFile;

class ShippingTest {
    private static final Address FOLLOWER = new UUID(1, 2);

    @TempDir
    Path directory;

    private final List<Long> sent = new ArrayList<>();
    private long millis;
    private long inTransitUntil;

    /** What a follower without an answer is sent, each 50 ms a chance to. */
    private void ship(LogStore store, CommitTable.Entry known, long until) {
        Shipping shipping = shipping(store);
        for (millis = 0; millis < until; millis += 50) {
            shipping.send(FOLLOWER, known, 0, TimeUnit.MILLISECONDS.toNanos(millis));
        }
    }

    private Shipping shipping(LogStore store) {
        return new Shipping(store, new Shipping.Wire() {
            @Override
            public void entries(Address to, long first, long last) {
                sent.add(millis);
            }

            @Override
            public void snapshot(Address to, SnapshotFile.Snapshot snapshot) {
                sent.add(millis);
            }

            @Override
            public void committed(Address to) {}

            @Override
            public boolean isInTransit(Address to) {
                return millis <= inTransitUntil;
            }
        });
    }

    @Test
    void aFollowerThatIsTooBusyToAnswerIsNotBuriedUnderTheSameEntries() throws IOException {
        try (LogStore store = LogStore.open(directory, FileOperations.REAL, LogStore.Limits.NORMAL)) {
            store.append(1, List.of(new LogStore.Entry(1, new byte[5_000])));
            ship(store, new CommitTable.Entry(1), 60_000);
        }
        assertThat(sent).startsWith(0L, 150L, 450L).hasSizeBetween(10, 20);
        assertThat(sent.get(sent.size() - 1)).as("it goes on").isGreaterThan(50_000);
    }

    @Test
    void aFollowerThatIsOneEntryBehindIsSentItAgainOnlyWhenItGetsOnNoMore() throws IOException {
        try (LogStore store = LogStore.open(directory, FileOperations.REAL, LogStore.Limits.NORMAL)) {
            Shipping shipping = shipping(store);
            shipping.remind(FOLLOWER, new CommitTable.Entry(1), 0, 0);
            for (millis = 100; millis <= 1300; millis += 100) {
                if (millis <= 1000) {
                    store.append(store.last() + 1, Collections.nCopies(2, new LogStore.Entry(1, new byte[1])));
                }
                shipping.remind(
                        FOLLOWER, new CommitTable.Entry(store.last()), 0, TimeUnit.MILLISECONDS.toNanos(millis));
            }
        }
        assertThat(sent).containsExactly(1200L);
    }

    @Test
    void aLargeBatchIsRepeatedOnlyAfterItHasArrivedAndCouldBeApplied() throws IOException {
        inTransitUntil = 20_000;
        try (LogStore store = LogStore.open(directory, FileOperations.REAL, LogStore.Limits.NORMAL)) {
            store.append(1, List.of(new LogStore.Entry(1, new byte[500_000])));
            ship(store, new CommitTable.Entry(1), 23_000);
        }
        assertThat(sent).containsExactly(0L, 22_000L);
    }

    @Test
    void aSnapshotIsNotRepeatedWhileItIsInTransit() throws IOException {
        inTransitUntil = 20_000;
        try (LogStore store = LogStore.open(directory, FileOperations.REAL, LogStore.Limits.NORMAL)) {
            store.installSnapshot(new SnapshotFile.Snapshot(new Position(1, 9), new byte[500_000]));
            ship(store, new CommitTable.Entry(1), 23_000);
        }
        assertThat(sent).containsExactly(0L, 22_000L);
    }

    @Test
    void onlyAnAcknowledgementOrARejectionOfALargeBatchReleasesTheNextOne() throws IOException {
        inTransitUntil = Long.MAX_VALUE;
        try (LogStore store = LogStore.open(directory, FileOperations.REAL, LogStore.Limits.NORMAL)) {
            store.append(1, Collections.nCopies(6, new LogStore.Entry(1, new byte[50_000])));
            Shipping shipping = shipping(store);
            shipping.send(FOLLOWER, new CommitTable.Entry(2), 0, 0);

            shipping.send(FOLLOWER, new CommitTable.Entry(1), 0, 0);
            assertThat(sent).as("entries 2 to 4 were rejected").hasSize(2);
            shipping.send(FOLLOWER, new CommitTable.Entry(2).matchIndex(1), 0, 0);
            assertThat(sent)
                    .as("entry 1 arrived by multicast; 1 to 3 are in transit")
                    .hasSize(2);
            shipping.send(FOLLOWER, new CommitTable.Entry(4).matchIndex(3), 0, 0);
            assertThat(sent).as("entries 1 to 3 were acknowledged").hasSize(3);
        }
    }

    @Test
    void aFollowerIsUpToDateOnlyIfItHasAcknowledgedEveryEntryAndKnowsTheCommitIndex() {
        assertThat(Shipping.isUpToDate(follower(5, 6, 5), 5, 5)).isTrue();
        assertThat(Shipping.isUpToDate(follower(4, 6, 5), 5, 5)).isFalse();
        assertThat(Shipping.isUpToDate(follower(5, 5, 5), 5, 5)).isFalse();
        assertThat(Shipping.isUpToDate(follower(5, 6, 4), 5, 5)).isFalse();
    }

    private static CommitTable.Entry follower(long match, long next, long committed) {
        return new CommitTable.Entry(next).matchIndex(match).commitIndex(committed);
    }
}
