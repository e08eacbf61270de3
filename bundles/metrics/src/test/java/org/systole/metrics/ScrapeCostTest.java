package org.systole.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prints what a scrape of a large cluster costs; the figures stand in docs/reference/performance.md. */
@Tag("soak")
class ScrapeCostTest {
    private static final int ROUNDS = 31;
    private static final double MILLION = 1e6;

    private static double median(Runnable work) {
        double[] took = new double[ROUNDS];
        for (int i = 0; i < ROUNDS; i++) {
            long begun = processorTime();
            work.run();
            took[i] = (processorTime() - begun) / MILLION;
        }
        Arrays.sort(took);
        return took[ROUNDS / 2];
    }

    /** Of this thread, in nanoseconds: what else runs on the machine does not count. */
    private static long processorTime() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    @Test
    void aScrapeOfAThousandResourcesIsCheap() {
        FakeCluster cluster = new FakeCluster().nodes(64).groups(500);
        Watch watch = new Watch(cluster, Clock.systemUTC());
        watch.refresh();
        int size = watch.scrape(Sheet.Format.PROMETHEUS, true).length;

        double scrape = median(() -> watch.scrape(Sheet.Format.PROMETHEUS, true));
        double change = median(() -> {
            Watch other = new Watch(cluster, Clock.systemUTC());
            other.refresh();
            other.scrape(Sheet.Format.PROMETHEUS, true);
            other.close();
        });

        System.out.printf(
                "64 nodes, 1000 resources: a scrape %.1f ms and %d kB; the first after a change of the configuration %.0f ms%n",
                scrape, size / 1000, change);
        assertThat(scrape).isLessThan(change / 5);
    }
}
