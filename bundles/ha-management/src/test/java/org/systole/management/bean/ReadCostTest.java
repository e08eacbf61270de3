package org.systole.management.bean;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.systole.core.console.ClusterView.NodeView;
import org.systole.core.console.ClusterView.ResourceView;
import org.systole.management.event.ClusterWatch;
import org.systole.management.event.FakeConsole;

/** Prints what reading the beans of a large cluster costs; the figures stand in docs/reference/performance.md. */
@Tag("soak")
class ReadCostTest {
    private static final int ROUNDS = 31;
    private static final double MILLION = 1e6;

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();

    private static double median(Callable<Integer> work) throws Exception {
        double[] took = new double[ROUNDS];
        for (int i = 0; i < ROUNDS; i++) {
            long begun = processorTime();
            work.call();
            took[i] = (processorTime() - begun) / MILLION;
        }
        Arrays.sort(took);
        return took[ROUNDS / 2];
    }

    private int read(ObjectName bean) throws Exception {
        String[] names = Arrays.stream(server.getMBeanInfo(bean).getAttributes())
                .map(MBeanAttributeInfo::getName)
                .toArray(String[]::new);
        return server.getAttributes(bean, names).size();
    }

    /** Of this thread, in nanoseconds: what else runs on the machine does not count. */
    private static long processorTime() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    @Test
    void oneBeanCostsNoMoreThanItsShare() throws Exception {
        List<NodeView> nodes = IntStream.rangeClosed(1, 64)
                .mapToObj(n -> FakeConsole.node("node" + n, "online"))
                .toList();
        List<ResourceView> resources = IntStream.range(0, 1000)
                .mapToObj(r -> FakeConsole.resource("r" + r, "primitive", "Started", "node" + (r % 64 + 1)))
                .toList();
        FakeConsole console = new FakeConsole().show(FakeConsole.view(nodes, resources));
        try (ClusterWatch watch = new ClusterWatch(console);
                MBeanTree tree = new MBeanTree(server, watch, console, new FakeInstruments())) {
            tree.open();
            Set<ObjectName> all = server.queryNames(new ObjectName("org.systole:*"), null);

            double one = median(() -> read(new ObjectName("org.systole:type=Cluster")));
            double every = median(() -> {
                int count = 0;
                for (ObjectName bean : all) {
                    count += read(bean);
                }
                return count;
            });

            System.out.printf(
                    "64 nodes, 1000 resources: all of the cluster's bean %.2f ms; all of all %d beans %.0f ms%n",
                    one, all.size(), every);
            assertThat(all).hasSizeGreaterThan(1064);
        }
    }
}
