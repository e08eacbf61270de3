package org.systole.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RefusedConnectionsTest {
    @Test
    void logsEachAddressOnceAMinuteAndLimitsTheLines() {
        List<String> lines = new ArrayList<>();
        AtomicLong nanos = new AtomicLong();
        RefusedConnections refused = new RefusedConnections(lines::add, nanos::get);

        IntStream.range(0, 200).forEach(count -> refused.wrongKey("10.0.0." + count / 2));
        assertThat(lines).hasSize(RefusedConnections.MAX_LINES_PER_MINUTE).doesNotHaveDuplicates();

        lines.clear();
        nanos.set(Duration.ofMinutes(1).toNanos());
        refused.wrongKey("10.0.0.0");
        assertThat(lines).singleElement().asString().contains("from 10.0.0.0 ");
    }
}
