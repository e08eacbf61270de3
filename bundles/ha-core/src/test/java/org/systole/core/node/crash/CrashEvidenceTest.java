package org.systole.core.node.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.status.PluginCrash;
import org.systole.core.status.PluginCrash.Evidence;

class CrashEvidenceTest {
    private static final NodeId ONE = new NodeId("node1");
    private static final NodeId TWO = new NodeId("node2");
    private static final Incarnation FIRST = new Incarnation("u1", "b1", 1);
    private static final Incarnation SECOND = new Incarnation("u2", "b2", 1);
    private static final PluginCrash CALL = SuspensionRulesTest.crash("notifier", "deliver", "p", Evidence.CRASH);
    private static final CallReport BUSY = new CallReport(List.of(CALL), false, List.of());

    private final PeerCalls peers = new PeerCalls();

    @BeforeEach
    void join() {
        peers.viewChanged(Map.of(ONE, FIRST, TWO, SECOND), 0, 0);
    }

    private void report(int sequence, CallReport report) {
        peers.receive(ONE, FIRST + "\n" + sequence + "\n" + report.format());
    }

    private List<Evidence> loseOne(long nanos) {
        return peers.viewChanged(Map.of(TWO, SECOND), nanos, 0).stream()
                .map(PluginCrash::evidence)
                .toList();
    }

    @Test
    void aClosedConnectionShowsACrash() {
        report(1, BUSY);
        peers.exited(ONE, 0);
        assertThat(loseOne(1)).containsExactly(Evidence.CRASH);
    }

    @Test
    void aConnectionThatClosedLongAgoDoesNot() {
        report(1, BUSY);
        peers.exited(ONE, 0);
        assertThat(loseOne(PeerCalls.EXIT_MEMORY.toNanos())).containsExactly(Evidence.SILENCE);
    }

    @Test
    void silenceWithAFullHeapIsACrash() {
        report(1, new CallReport(List.of(CALL), true, List.of()));
        assertThat(loseOne(1)).containsExactly(Evidence.CRASH);
    }

    @Test
    void aDelayedReportDoesNotReviveACall() {
        report(2, CallReport.EMPTY);
        report(1, BUSY);
        peers.exited(ONE, 0);
        assertThat(loseOne(1)).isEmpty();
    }

    @Test
    void aPartitionBlamesNothing() {
        report(1, BUSY);
        assertThat(peers.viewChanged(Map.of(), 1, 0)).isEmpty();
    }

    @Test
    void theJournalKeepsItsSizeAndCountsOnlyInItsBoot(@TempDir Path run) throws IOException {
        Path file = run.resolve("calls");
        CallJournal journal = new CallJournal(file, "b1");
        journal.write(CallReport.EMPTY);
        long size = Files.size(file);
        journal.write(BUSY);

        assertThat(file).hasSize(size);
        assertThat(new CallJournal(file, "b1").read()).isEqualTo(BUSY);
        assertThat(new CallJournal(file, "b2").read()).isEqualTo(CallReport.EMPTY);
    }

    @Test
    void aLateReportDoesNotUndoAResume() {
        CrashRecords records = new CrashRecords();
        records.stored(PluginCrash.format(List.of(CALL)) + " unreadable %zz");
        assertThat(records.all()).containsExactly(CALL);
        records.stored("");
        records.add(List.of(CALL.with(Evidence.CRASH, 5)));
        assertThat(records.all()).isEmpty();
    }
}
