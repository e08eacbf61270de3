package org.systole.core.command.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.request.Verb;

class CrmTicketTest {
    private final FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));

    @Test
    void aLeaseRecordsHowTheLocalClockDiffersFromClusterTime() {
        long now = Instant.now().getEpochSecond();
        Typed.on(cluster, new FakeTerminal(), ("crm_ticket -t site -g -f -S expires -v " + (now + 600)).split(" "));

        Verb.ChangeTicket request = (Verb.ChangeTicket) cluster.asked().get(0);
        assertThat(now + Long.parseLong(request.change().set().getOrDefault("clock-offset", "0")))
                .isCloseTo(FakeCluster.CLOCK.instant().getEpochSecond(), within(60L));
    }
}
