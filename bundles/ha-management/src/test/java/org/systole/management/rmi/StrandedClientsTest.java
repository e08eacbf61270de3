package org.systole.management.rmi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.management.bean.FakeInstruments;
import org.systole.management.event.FakeConsole;

class StrandedClientsTest {
    private static final String CONNECTION = "192.0.2.100,192.0.2.7,40000";

    private final FakeInstruments instruments = new FakeInstruments();
    private final List<Subscriber> reset = new ArrayList<>();
    private List<Subscriber> own = List.of();
    private boolean hasAddress;
    private int updates;

    private final StrandedClients clients = new StrandedClients(instruments, new StrandedClients.Port() {
        @Override
        public List<Subscriber> subscribers() {
            return own;
        }

        @Override
        public boolean reset(Subscriber subscriber) {
            return hasAddress && reset.add(subscriber);
        }
    });

    private void commit() {
        updates++;
        clients.seen(FakeConsole.view(List.of(), List.of(), List.of(), true, "0.1." + updates), List.of());
    }

    @Test
    void theConnectionOfAFencedNodeIsResetOnceWhenItsAddressArrives() {
        instruments.jmxSubscribers().put("node2", CONNECTION + " name,192.0.2.7,1 ::1,::1,70000 ,,");
        commit();
        instruments.jmxSubscribers().clear();
        commit();
        assertThat(reset).isEmpty();

        hasAddress = true;
        commit();
        commit();

        assertThat(Subscriber.format(reset)).isEqualTo(CONNECTION);
    }

    @Test
    void aConnectionThatHasEndedIsForgotten() {
        instruments.jmxSubscribers().put("node2", CONNECTION);
        commit();
        instruments.jmxSubscribers().put("node2", Subscriber.format(List.of()));
        hasAddress = true;
        commit();

        assertThat(reset).isEmpty();
    }

    @Test
    void aNodePublishesOnlyOnceItHasASubscriberAndNeverResetsItsOwn() {
        hasAddress = true;
        commit();
        assertThat(instruments.jmxSubscribers()).isEmpty();

        own = Subscriber.parse(CONNECTION);
        commit();
        commit();
        assertThat(instruments.jmxSubscribers()).containsEntry("node1", CONNECTION);

        own = List.of();
        commit();
        assertThat(instruments.jmxSubscribers()).containsEntry("node1", "none");
        assertThat(reset).isEmpty();
    }
}
