package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.core.node.NodeExit.Left;

class NodeExitTest {
    @Test
    void theFirstReasonCounts() {
        NodeExit drained = new NodeExit(Optional::empty);
        drained.leave("drained");
        drained.fail("stalled");
        assertThat(drained.left()).isCompletedWithValue(new Left(0, "drained"));

        NodeExit failed = new NodeExit(Optional::empty);
        failed.fail("stalled");
        failed.leave("drained");
        assertThat(failed.left()).isCompletedWithValue(new Left(71, "stalled"));
    }

    @Test
    void aFailedDiskDecidesTheCode() {
        NodeExit drained = new NodeExit(() -> Optional.of("I/O error"));
        drained.leave("drained");
        assertThat(drained.left()).isCompletedWithValue(new Left(74, "I/O error"));

        NodeExit failed = new NodeExit(() -> Optional.of("I/O error"));
        failed.fail("stalled");
        assertThat(failed.left()).isCompletedWithValue(new Left(74, "stalled; I/O error"));
    }
}
