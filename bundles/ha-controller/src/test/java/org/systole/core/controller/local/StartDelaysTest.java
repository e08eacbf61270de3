package org.systole.core.controller.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.SELF;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.core.controller.Members;
import org.systole.core.controller.event.Effect;
import org.systole.core.state.LogLevel;

class StartDelaysTest {
    private final Members members = new Members("""
            <resources><primitive id='web' class='ocf' provider='x' type='Y'><operations>
              <op id='s' name='start' interval='0' start-delay='1m'/></operations></primitive></resources>
            """, "ocf:x:Y", "systole:node", LogLevel.WORD + LogLevel.NEWEST);
    private final Participant participant = new Participant(members.known);

    @BeforeEach
    void commitTheStart() {
        for (var node : Members.NODES) {
            members.intend("monitor", "web", node, 7);
            members.end(node, 7);
        }
        members.intend("start", "web", SELF, 0);
        assertThat(beginsAfter(0)).isFalse();
    }

    private boolean beginsAfter(long millis) {
        members.known.nowMillis += millis;
        participant.decide();
        return members.known.takeEffects().stream().anyMatch(Effect.Operate.class::isInstance);
    }

    @Test
    void anOperationBeginsOnceAfterItsDelay() {
        assertThat(beginsAfter(59_999)).isFalse();
        assertThat(beginsAfter(1)).isTrue();
        assertThat(beginsAfter(60_000)).isFalse();
    }

    @Test
    void aNodeThatLostQuorumDuringTheDelayDoesNotStart() {
        members.see(List.of(SELF));

        assertThat(beginsAfter(60_000)).isFalse();
        assertThat(participant.notBegun()).hasSize(1);
    }
}
