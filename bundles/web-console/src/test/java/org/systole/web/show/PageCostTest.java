package org.systole.web.show;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.systole.core.command.service.NodeInsight;
import org.systole.support.Json;

/** Prints what a page of a large cluster costs its node; the figures stand in docs/reference/performance.md. */
@Tag("soak")
class PageCostTest {
    private static final int ROUNDS = 21;
    private static final double MILLION = 1e6;

    private final LargeCluster cluster = new LargeCluster(64, 500);
    private final NodeInsight insight = new NodeInsight(cluster);

    private String seen(Changes changes) {
        return Json.HTML_SAFE.write(
                changes.to(Board.of(insight.overview(), Outlook.Known.NOTHING).seenBy(true)));
    }

    /** Of this thread, in nanoseconds: what else runs on the machine does not count. */
    private static long processorTime() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    @Test
    void aChangeOfOneServiceSendsLittle() {
        Changes changes = new Changes();
        int whole = seen(changes).length();
        double[] took = new double[ROUNDS];
        int update = 0;
        for (int i = 0; i < ROUNDS; i++) {
            cluster.move(i % 2 + 1);
            long begun = processorTime();
            update = seen(changes).length();
            took[i] = (processorTime() - begun) / MILLION;
        }
        Arrays.sort(took);

        System.out.printf(
                "64 nodes, 1000 resources: a page begins with %d kB; a change takes %.0f ms and %.1f kB%n",
                whole / 1000, took[ROUNDS / 2], update / 1000.0);
        assertThat(update).isLessThan(whole / 20);
    }
}
