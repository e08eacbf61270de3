package org.systole.notify.command;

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

class CommandValidationTest {
    private final Notifier notifier = new CommandNotifier();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ops | program | /nonexistent | program
            ops | program | true | program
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
