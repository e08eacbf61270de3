package org.systole.notify.snmp;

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

class SnmpValidationTest {
    private final Notifier notifier = new SnmpNotifier();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            127.0.0.1:abc | snmp_version | 2c | recipient
            127.0.0.1:9 | snmp_version | 4 | snmp_version
            127.0.0.1:9 | snmp_version | 3 | user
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
