package org.systole.core.state.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.core.state.report.TargetReport.Result;
import org.systole.core.state.report.TargetReport.Status;

class TargetReportTest {
    private static final String[] PIECES = {"|", " ", "\n", "\t", "\0", "\u001b[1m", "web", "FAILED", "é", "<"};

    private static String noise(Random random) {
        return random.ints(random.nextInt(12), 0, PIECES.length)
                .mapToObj(i -> PIECES[i])
                .collect(Collectors.joining());
    }

    @Test
    void anyReasonSurvivesEncodingAndAnyTextCanBeDecoded() {
        Random random = new Random(55);
        for (int i = 0; i < 2000; i++) {
            SortedMap<ResourceId, Result> results = new TreeMap<>();
            for (Status status : Status.values()) {
                results.put(new ResourceId("r" + random.nextInt(9)), new Result(status, noise(random)));
            }
            TargetReport report = new TargetReport("1.2.3", results);
            assertThat(report.encode()).doesNotContainPattern("\\p{Cntrl}");
            assertThat(TargetReport.decode(report.encode())).isEqualTo(report);
            assertThat(TargetReport.decode(noise(random)).results().values())
                    .allMatch(result -> result.status() == Status.FAILED);
        }
    }

    @Test
    void aLargeReportKeepsAllFailuresAndAFewReasons() {
        SortedMap<ResourceId, Result> results = new TreeMap<>();
        for (int i = 0; i < 10_000; i++) {
            results.put(
                    new ResourceId("resource" + i),
                    new Result(i % 5 == 4 ? Status.FAILED : Status.INCONCLUSIVE, "x".repeat(1000)));
        }
        String text = new TargetReport("", results).encode();
        assertThat(text.length()).isLessThanOrEqualTo(TargetReport.MAX_CHARACTERS);
        TargetReport decoded = TargetReport.decode(text);
        assertThat(decoded.with(Status.FAILED)).hasSize(2000);
        assertThat(decoded.results().values().stream()
                        .filter(result -> !result.reason().isEmpty()))
                .hasSize(TargetReport.MAX_REASONS)
                .allMatch(result -> result.status() == Status.FAILED);
    }
}
