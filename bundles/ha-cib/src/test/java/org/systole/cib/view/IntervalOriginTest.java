package org.systole.cib.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.view.rule.IsoTime;

class IntervalOriginTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2030-05-05T12:00+02:00");

    @ParameterizedTest
    @CsvSource({
        "02:10, 2030-05-05T00:10:00Z",
        "02:10:30Z, 2030-05-05T02:10:30Z",
        "T0210, 2030-05-05T00:10:00Z",
        "2009-W01-1, 2008-12-28T22:00:00Z",
        "2020-01-01 02:00:00 +00:00, 2020-01-01T02:00:00Z",
        "25:00,",
        "10,",
        "tonight,"
    })
    void readsMomentsAndTimesOfDayInTheClustersZone(String text, Instant expected) {
        assertThat(IsoTime.instantOrTimeOfDay(text, NOW)).isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void everyTimeOfDayIsReadAndADamagedOneIsRejected() {
        Random random = new Random(1);
        for (int i = 0; i < 1000; i++) {
            LocalTime time = LocalTime.ofSecondOfDay(random.nextInt(86_400));
            StringBuilder text = new StringBuilder(time.toString());
            assertThat(IsoTime.instantOrTimeOfDay(text.toString(), NOW))
                    .contains(NOW.with(time).toInstant());

            text.setCharAt(random.nextInt(text.length()), "x/,%".charAt(random.nextInt(4)));
            assertThat(IsoTime.instantOrTimeOfDay(text.toString(), NOW))
                    .as("%s", text)
                    .isEmpty();
        }
    }
}
