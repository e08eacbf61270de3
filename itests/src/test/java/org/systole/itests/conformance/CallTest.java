package org.systole.itests.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CallTest {
    static Call call(String subject, String action, int begin, int end, Map<String, String> values) {
        return new Call("resource", subject, action, "node1", "0", values, new Call.Span(begin, end, begin));
    }

    @Test
    void aPatternMatchesWholeWordsFromTheBeginning() {
        Call call = call("a", "start", 0, 1, Map.of());

        assertThat(List.of("a start", "b stop|a start", "a start node1 0")).allMatch(call::matches);
        assertThat(List.of("a st", "start", "a start node2")).noneMatch(call::matches);
    }
}
