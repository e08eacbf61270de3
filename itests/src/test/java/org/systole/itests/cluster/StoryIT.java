package org.systole.itests.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.testbed.story.Pvfs2Programs;
import org.systole.testbed.story.Story;
import org.systole.testbed.story.StoryCluster;
import org.systole.testbed.story.Workspace;

/** The founding document's story: configured in today's words on two networks, and in those of 2006 on one. */
@Tag("cluster")
@Tag("exclusive")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class StoryIT {
    @Test
    @Tag("gate")
    void everyStepIsObserved() throws InterruptedException {
        play("cib-pvfs2.xml", StoryCluster.TWO_NETWORKS);
    }

    @Test
    void everyStepIsObservedWithAHeartbeatConfiguration() throws InterruptedException {
        play("cib-pvfs2-heartbeat.xml", List.of());
    }

    private static void play(String example, List<String> settings) throws InterruptedException {
        Pvfs2Programs programs = Pvfs2Programs.installedOrStandIn(Workspace.find());
        System.out.println(programs.description());
        try (StoryCluster cluster = StoryCluster.create("story-" + example, 5, example, settings, programs)) {
            ByteArrayOutputStream report = new ByteArrayOutputStream();
            int missing = new Story(cluster, new PrintStream(report, true, UTF_8)).play();
            assertThat(missing)
                    .as("steps not observed:%n%s", report.toString(UTF_8))
                    .isZero();
        }
    }
}
