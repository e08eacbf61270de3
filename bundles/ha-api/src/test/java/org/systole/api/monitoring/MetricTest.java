package org.systole.api.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricTest {
    @ParameterizedTest
    @CsvSource({
        "'a b',GAUGE,1,not a valid metric name",
        "'',GAUGE,1,not a valid metric name",
        "systole_quorum_margin,GAUGE,1,reserved prefix",
        "ha_cluster_x,GAUGE,1,reserved prefix",
        "chat_total,GAUGE,1,reserves the suffix",
        "chat_created_total,COUNTER,1,reserves the suffix",
        "chat,COUNTER,1,must end in _total",
        "chat_total,COUNTER,-1,must not be negative",
        "chat_total,COUNTER,NaN,must not be negative"
    })
    void rejectsWhatPrometheusWouldNotAccept(String name, Metric.Type type, double value, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Metric(name, type, "", Map.of(), value))
                .withMessageContaining(reason);
    }

    @Test
    void aLabelHasAValidNameAndAnyValue() {
        Metric plain = Metric.counter("chat_total", "Messages", 0);

        assertThat(plain.withLabel("a", "\"\n").withLabel("b", "").labels()).isEqualTo(Map.of("a", "\"\n", "b", ""));
        assertThatIllegalArgumentException().isThrownBy(() -> plain.withLabel("__name__", "x"));
    }
}
