package org.systole.core.node.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.Notifier.Delivery;
import org.systole.api.notify.Notifier.Request;
import org.systole.core.command.TestMessages.Told;
import org.systole.core.node.alert.AlertMessage.Reader;
import org.systole.core.node.alert.AlertMessage.Writer;

class AlertMessageTest {
    private static final Request REQUEST = new Request(
            new ClusterEvent(
                    "7.1.0",
                    Instant.ofEpochSecond(5, 6),
                    ClusterEvent.Kind.NODE_LOST,
                    "n1",
                    "",
                    "a\0<b>\n",
                    "\u00e4".repeat(70_000),
                    Map.of("", "=", "group", "")),
            "ana",
            Map.of("token", " x "),
            Duration.ofMillis(1500));

    @Test
    void everythingArrivesAsItWasSent() {
        List<Told> results = List.of(new Told("a", "", true, "delivered"), new Told("b", "c", false, "no"));
        List<Delivery> deliveries = List.of(
                new Delivery.Delivered(), new Delivery.Refused("no"), new Delivery.TryAgain("", Duration.ofHours(2)));
        Writer writer = new Writer().request(REQUEST).results(results);
        deliveries.forEach(writer::delivery);

        Reader reader = new Reader(writer.bytes());

        assertThat(reader.request()).isEqualTo(REQUEST);
        assertThat(reader.results()).isEqualTo(results);
        assertThat(List.of(reader.delivery(), reader.delivery(), reader.delivery()))
                .isEqualTo(deliveries);
    }

    @Test
    void aTruncatedMessageIsRejected() {
        byte[] whole = new Writer().request(REQUEST).bytes();

        for (int length : List.of(0, 3, 100, whole.length - 1)) {
            assertThatIllegalArgumentException().isThrownBy(new Reader(Arrays.copyOf(whole, length))::request);
        }
    }
}
