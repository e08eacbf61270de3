package org.systole.core.controller.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.Members;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.LastFailures;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;

class LastRunningTest {
    private static final ResourceId WEB = new ResourceId("web");

    private static NodeRecord node(Known web) {
        ResourceRecord record =
                new ResourceRecord("ocf:sim:Service", web, IntentId.NONE, Optional.empty(), new TreeMap<>());
        return new NodeRecord(
                Members.SELF,
                Optional.empty(),
                Life.ONLINE,
                "",
                "",
                new TreeMap<>(Map.of(WEB, record)),
                new TreeMap<>(),
                NodeRecord.unseen(Members.SELF).capabilities(),
                LogLevel.FIRST,
                FencingEffect.UNKNOWN,
                LastFailures.NONE);
    }

    @Test
    void remembersAResourceUntilItIsKnownToBeStopped() {
        LastRunning running = new LastRunning();
        running.update(node(Known.UNHEARD));
        assertThat(running.isEmpty()).isTrue();

        running.update(node(Known.STARTED));
        running.update(NodeRecord.unseen(Members.SELF));
        running.update(node(Known.UNHEARD));
        assertThat(running.contains(WEB)).isTrue();

        running.update(node(Known.STOPPED));
        assertThat(running.isEmpty()).isTrue();
    }
}
