package org.systole.cib.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueTypeTest {
    @ParameterizedTest
    @CsvSource({
        "boolean, Yes, maybe",
        "duration, PT1M, -1",
        "signed duration, -1, -abc",
        "duration by node, node1:5s;node2:0, node1:soon",
        "duration by node, 5s, ''",
        "score, red, lots",
        "integer, -1, 1.5",
        "count, 0, -1",
        "limit, INFINITY, -INFINITY",
        "percentage, 80%, high",
        "percentage, 10000%, -1%",
        "{stop panic}, PANIC, reboot"
    })
    void acceptsOneAndRefusesTheOther(String name, String valid, String invalid) {
        ValueType type = ValueType.parse(name);

        assertThat(type.accepts(valid)).isTrue();
        assertThat(type.accepts(invalid)).isFalse();
        assertThat(type.remedy(invalid)).isNotBlank();
    }

    @ParameterizedTest
    @CsvSource({
        "boolean, yes, TRUE, off",
        "duration, 60, 1min, 61",
        "signed duration, -1, -5s, 1",
        "{stop panic}, stop, Stop, panic"
    })
    void comparesMeanings(String name, String value, String same, String other) {
        assertThat(ValueType.parse(name).equivalent(value, same)).isTrue();
        assertThat(ValueType.parse(name).equivalent(value, other)).isFalse();
    }

    @Test
    void anUnknownTypeIsAProgrammingError() {
        assertThatIllegalArgumentException().isThrownBy(() -> ValueType.parse("bool"));
    }
}
