package org.systole.core.command.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.Element;
import org.systole.core.command.program.Typed;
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

    @ParameterizedTest
    @CsvSource({"true, 0, true", "false, 0, false", "true, 600, false"})
    void theStatusWarnsOfAGrantedManualTicket(String granted, long leaseSeconds, boolean warns) {
        long now = FakeCluster.NOW.getEpochSecond();
        Element ticket = Element.of("ticket_state", "id", "shop", "granted", granted)
                .with("last-granted", Long.toString(now))
                .with("expires", Long.toString(now + leaseSeconds));
        Element cib = FakeCluster.document("/commands/healthy.xml");
        Element status =
                cib.childOrEmpty("status").replacing(Element.of("tickets").withChildren(List.of(ticket)));

        FakeTerminal terminal = new FakeTerminal();
        Typed.on(FakeCluster.of(cib.replacing(status)), terminal, "systole", "status");

        assertThat(terminal.out().contains("NOTE   ticket shop does not expire"))
                .as(terminal.out())
                .isEqualTo(warns);
    }
}
