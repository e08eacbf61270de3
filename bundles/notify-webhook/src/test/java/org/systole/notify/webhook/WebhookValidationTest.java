package org.systole.notify.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.Notifier;
import org.systole.api.notify.ParameterException;

class WebhookValidationTest {
    private final Notifier notifier = new WebhookNotifier();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http://127.0.0.1:9/ | format | slak | format
            127.0.0.1/hook | format | slack | recipient
            http://ana:pw@127.0.0.1:9/ | format | json | recipient
            room | secret_url | 127.0.0.1/hook | secret_url
            https://127.0.0.1:9/ | ca_file | /nonexistent | ca_file
            """)
    void itFindsWhatADeliveryWouldRefuse(String recipient, String name, String value, String faulty) throws Exception {
        ClusterEvent event =
                new ClusterEvent("1", Instant.EPOCH, ClusterEvent.Kind.NODE_LOST, "n1", "", "Lost", "", Map.of());
        Notifier.Request request = new Notifier.Request(event, recipient, Map.of(name, value), Duration.ofSeconds(20));

        ParameterException fault = catchThrowableOfType(ParameterException.class, () -> notifier.validate(request));

        assertThat(fault.parameter()).isEqualTo(faulty);
        assertThat(notifier.deliver(request)).isEqualTo(new Notifier.Delivery.Refused(fault.getMessage()));
    }
}
