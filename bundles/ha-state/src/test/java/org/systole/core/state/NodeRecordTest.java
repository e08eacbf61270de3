package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;

class NodeRecordTest {
    private static final NodeRecord NODE = NodeRecord.unseen(new NodeId("node2"))
            .joined(new Incarnation("uuid", "boot-7", 1), Life.ONLINE, true)
            .withAgents(new TreeSet<>(
                    Set.of("ocf:heartbeat:IPaddr", "systole:sbd:boot-7:45fb", "systole:sbd:boot-7:77aa")));

    @Test
    void aWatchdogCountsInTheBootInWhichItWasReported() {
        NodeRecord guarded = NODE.withAgents(
                new TreeSet<>(Set.of(Capabilities.WATCHDOG + "21000", Capabilities.WATCHDOG_BOOT + "boot-7")));
        assertThat(guarded.certainlyOffMillis()).hasValue(21_000);
        assertThat(guarded.joined(new Incarnation("uuid", "boot-8", 3), Life.ONLINE, true)
                        .certainlyOffMillis())
                .isEmpty();
        assertThat(NODE.withAgents(new TreeSet<>(Set.of(Capabilities.WATCHDOG + "21000")))
                        .certainlyOffMillis())
                .as("said by an earlier version")
                .hasValue(21_000);
        assertThat(NODE.certainlyOffMillis()).isEmpty();
    }

    @Test
    void sbdCountsInTheBootInWhichItWasReported() {
        assertThat(NODE.watchedBySbd()).containsExactly("45fb", "77aa");
        assertThat(NODE.joined(new Incarnation("uuid", "boot-7", 2), Life.ONLINE, false)
                        .watchedBySbd())
                .containsExactly("45fb", "77aa");
        assertThat(NODE.joined(new Incarnation("uuid", "boot-8", 3), Life.ONLINE, true)
                        .watchedBySbd())
                .isEmpty();
        assertThat(NodeRecord.unseen(new NodeId("node3")).watchedBySbd()).isEmpty();
    }
}
