package org.systole.simulator.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.simulator.story.Story;

/** A daemon's agent may need the file system to tell whether the daemon runs. The checks excuse both resources then. */
class InconclusiveDependentTest {
    private static final String STORY = """
            seed 5
            configure property set stonith-enabled=false
            configure resource create fs ocf:sim:Service op monitor interval=4s --group g
            configure resource create daemon ocf:sim:Service op monitor interval=60s --group g
            configure constraint location g prefers node1=100
            idle: remove-program node1 daemon
            then: root@node2$ systole resource refresh daemon
            idle: crash node1 fs 1
            """;

    @Test
    void theFailedPrerequisiteIsRestarted() {
        List<String> trace = new ArrayList<>();

        Run.Outcome outcome = Run.of(Story.parse(STORY.lines().toList()), Optional.of(trace::add));

        assertThat(outcome.violations()).isEmpty();
        assertThat(trace.stream().dropWhile(line -> !line.endsWith("node1 died fs crashed")))
                .anyMatch(line -> line.endsWith("node1 started fs"));
    }
}
