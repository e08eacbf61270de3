package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.model.Position;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.state.codec.StateCodec;

class LogMachineTest {
    private static final NodeId NODE = new NodeId("n1");

    private final LogMachine machine = new LogMachine((position, state) -> {});
    private long index;

    private void apply(Entry entry) {
        machine.apply(new Position(1, ++index), EntryCodec.encode(entry));
    }

    private void seed(int level) {
        apply(new Entry.Barrier(1, NODE, 1));
        apply(new Entry.Seed("id", Element.of("cib"), List.of(NODE), 1, level));
        apply(new Entry.Barrier(1, NODE, 1));
    }

    @Test
    void wantsOneSnapshotAfterTheLastEntryOfAnEarlierLevel() {
        seed(LogLevel.FIRST);
        assertThat(machine.wantsSnapshot()).isFalse();

        apply(new Entry.Barrier(1, NODE, 1, false, LogLevel.NEWEST));
        assertThat(machine.wantsSnapshot()).isTrue();
        assertThat(StateCodec.decode(machine.snapshot()).level()).isEqualTo(LogLevel.NEWEST);

        apply(new Entry.Barrier(1, NODE, 1));
        assertThat(machine.wantsSnapshot()).isFalse();
    }

    @Test
    void aNewClusterNeedsNone() {
        seed(LogLevel.NEWEST);

        assertThat(machine.wantsSnapshot()).isFalse();
    }
}
