package org.systole.pvfs2.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class Pvfs2SetupTest {
    @Test
    void anAbbreviatedPlanStillShowsTheStopOfAnotherResource() {
        List<String> plan = IntStream.rangeClosed(1, 100)
                .mapToObj(step -> "  " + step + ". " + (step == 50 ? "stop web" : "start pvfs2-s" + step) + " on node1")
                .toList();

        assertThat(Pvfs2Setup.abbreviate(plan))
                .contains("  50. stop web on node1")
                .hasSizeLessThan(40);
    }
}
