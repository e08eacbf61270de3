package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BooleansTest {
    @Test
    void parsesEveryDocumentedWordInAnyCase() {
        for (String text : List.of("true", "ON", "Yes", "y", "1", " true ")) {
            assertThat(Booleans.parse(text)).as(text).contains(true);
        }
        for (String text : List.of("false", "OFF", "No", "n", "0")) {
            assertThat(Booleans.parse(text)).as(text).contains(false);
        }
    }

    @Test
    void otherTextsHaveTheDefaultValue() {
        assertThat(Booleans.parse("ture")).isEmpty();
        assertThat(Booleans.parse("ture", true)).isTrue();
        assertThat(Booleans.isTrue("")).isFalse();
    }

    @Test
    void anEmptyTextIsNotInvalid() {
        assertThat(Booleans.isInvalid("")).isFalse();
        assertThat(Booleans.isInvalid("no")).isFalse();
        assertThat(Booleans.isInvalid("ture")).isTrue();
    }
}
