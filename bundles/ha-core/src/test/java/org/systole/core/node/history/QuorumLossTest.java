package org.systole.core.node.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.node.service.NodeServices;

class QuorumLossTest {
    private boolean quorate;
    private long millis;

    @Test
    void onlyTheStepThatEndsQuorumCounts() {
        List<Long> seen = new ArrayList<>();
        try (NodeServices services = new NodeServices(new NodeId("n1"))) {
            QuorumLoss loss = services.add(new QuorumLoss(() -> quorate, () -> millis));
            for (boolean next : List.of(false, true, false, false, true, false)) {
                quorate = next;
                millis++;
                services.stepped();
                seen.add(loss.at());
            }
        }

        assertThat(seen).containsExactly(0L, 0L, 3L, 3L, 3L, 6L);
    }
}
