package org.systole.cib.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LiteralsTest {
    @ParameterizedTest
    @CsvSource({
        "30, 30000", "+30, 30000", "30S, 30000", "' 30 s ', 30000", "5 seconds, 5000", "2MIN, 120000", "1.5h, 5400000",
        "5., 5000", "0.29s, 290", "2500us, 2", "PT5M, 300000", "pt5m, 300000", "P10S, 10000", "PT1.5S, 1500",
        "P1M, 2592000000", "P1DT1M, 86460000", "P1W, 604800000", "9999999999999999999h, 1000000000000000"
    })
    void durations(String text, long millis) {
        assertThat(Literals.duration(text)).contains(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3O", "-5", "PT-5S", "P", "PT", "abc", "5 days", "5 milliseconds", "INFINITY", "1e3"})
    void otherTextIsNoDuration(String text) {
        assertThat(Literals.duration(text)).isEmpty();
    }

    @Test
    void readsWhatTheJdkWrites() {
        Random random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            Duration duration = Duration.ofMillis(random.nextLong(1L << (1 + random.nextInt(40))));
            assertThat(Literals.duration(duration.toString())).contains(duration);
            assertThat(Literals.duration(duration.toString().toLowerCase(Locale.ROOT)))
                    .contains(duration);
            assertThat(Literals.duration(duration.toMillis() + "ms")).contains(duration);
        }
    }

    @Test
    void noTextThrowsOrGivesANegativeDuration() {
        Random random = new Random(2);
        String alphabet = "0123456789999PTYMWDHSms.+- ";
        int accepted = 0;
        for (int i = 0; i < 20_000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(12), 0, alphabet.length()).forEach(at -> text.append(alphabet.charAt(at)));
            Duration read = Literals.duration(text.toString()).orElse(Duration.ZERO);
            assertThat(read.isNegative()).as(text.toString()).isFalse();
            accepted += read.isZero() ? 0 : 1;
        }
        assertThat(accepted).isGreaterThan(500);
    }
}
