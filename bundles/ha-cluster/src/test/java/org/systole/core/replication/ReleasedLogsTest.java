package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.model.Position;
import org.systole.core.replay.Replay;
import org.systole.core.replication.storage.FileOperations;
import org.systole.core.replication.storage.LogStore;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.EntryStamp;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.state.codec.StateCodec;

/** The Raft log that each release has left gives the same states as ever, after each of its entries. */
class ReleasedLogsTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "9beef32, de6848814fdb0971",
        "c0933ce, a21aa36c51df675d",
        "b6d9d5e, 47590d7c7b0afdb6",
        "bddd6b3, 61a0f3de4bd458ef",
        "3a5f6bf, c5876a8fba41534b"
    })
    void theDigestIsUnchanged(String release, String expected) throws Exception {
        unpack(Path.of("../../itests/src/test/released", release, "base.tar.gz"));
        States states = new States(MessageDigest.getInstance("SHA-256"));

        try (LogStore store =
                LogStore.open(directory.resolve("var/raft"), FileOperations.REAL, LogStore.Limits.NORMAL)) {
            LogMachine machine = new LogMachine(states);
            store.snapshot().ifPresent(machine::restore);
            for (long index = machine.position().index() + 1; index <= store.last(); index++) {
                LogStore.Entry entry = store.get(index);
                machine.apply(new Position(entry.term(), index), entry.body());
            }
        }

        assertThat(states.state.seeded()).isTrue();
        assertThat(HexFormat.of().formatHex(states.digest.digest(), 0, 8)).isEqualTo(expected);
    }

    private void unpack(Path archive) throws IOException, InterruptedException {
        Process tar = new ProcessBuilder("tar", "-xzf", archive.toString(), "-C", directory.toString(), "./var/raft")
                .redirectErrorStream(true)
                .start();
        assertThat(tar.waitFor()).isZero();
    }

    /** Adds each state to the digest. */
    private static final class States implements ReplicatedLog.StateMachine {
        private final MessageDigest digest;
        private ClusterState state = ClusterState.empty();

        States(MessageDigest digest) {
            this.digest = digest;
        }

        @Override
        public byte[] apply(Position position, byte[] encoded) {
            Entry entry = EntryCodec.decode(encoded);
            ClusterState next = Replay.apply(state, position, entry).state();
            state = Replay.recordOutages(state, next, position, entry, EntryStamp.of(encoded, entry));
            digest.update(snapshot());
            return new byte[0];
        }

        @Override
        public byte[] snapshot() {
            return StateCodec.encode(state);
        }

        @Override
        public void restore(Position position, byte[] snapshot) {
            state = StateCodec.decode(snapshot);
            digest.update(snapshot());
        }
    }
}
