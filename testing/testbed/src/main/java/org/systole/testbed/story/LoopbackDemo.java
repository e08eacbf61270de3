package org.systole.testbed.story;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.systole.testbed.BedException;
import org.systole.testbed.loopback.LoopbackCluster;
import org.systole.testbed.loopback.ManagementPorts;

/** What {@code ./run} does on a machine that cannot create namespaces. */
final class LoopbackDemo {
    private LoopbackDemo() {}

    /** Returns the exit code. */
    static int run(int nodes, boolean story) throws IOException, InterruptedException {
        System.out.println("Starting " + nodes
                + " nodes on loopback addresses. This mode cannot show the failover of IP addresses and mounts.");
        Workspace workspace = Workspace.find();
        Path distribution = workspace
                .distribution()
                .orElseThrow(() -> new BedException("the distribution is not built; run mvn package"));
        long start = System.nanoTime();
        try (LoopbackCluster cluster = LoopbackCluster.start(nodes, distribution, workspace.powerStripClassPath())) {
            Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
            if (story) {
                return Run.conclude(new LoopbackStory(cluster, System.out).play(), start);
            }
            if (!StoryCluster.await(
                    Duration.ofMinutes(2), Duration.ofMillis(200), () -> LoopbackStory.isReady(cluster))) {
                throw new BedException("the cluster did not start within two minutes\n" + cluster.logs());
            }
            describe(cluster);
            DemoPrompt.read(line -> DemoPrompt.execute(cluster.script(), line));
            return 0;
        }
    }

    private static void describe(LoopbackCluster cluster) {
        String password = cluster.createUser();
        System.out.println(cluster.command("node1", "systole", "status").output());
        String row = "%-6s %-23s %-31s %-15s %s%n";
        System.out.printf(row, "", "Console", "Jolokia", "JMX", "Metrics");
        for (String node : cluster.nodes()) {
            ManagementPorts ports = cluster.management(node);
            System.out.printf(
                    row, node, ports.consoleUrl(), ports.jolokiaUrl(), "127.0.0.1:" + ports.jmx(), ports.metricsUrl());
        }
        System.out.printf("""

                Login     %s, password %s
                Service   %s responds with its node and process ID
                Plug-ins  %4$s/node1/deploy, and likewise for the other nodes

                Type these commands at this prompt:
                  on node1 systole status     show the cluster status
                  on node1 systole why web    explain the placement of the service
                  cut node1                   kill all processes of node1; it is fenced and restarted
                  freeze node1                suspend Systole on node1, but not its services
                To use systole and crm_mon in another terminal, first run:
                  . %4$s/env
                Ctrl-C or 'quit' stops the cluster and removes everything.
                """, LoopbackCluster.USER, password, cluster.serviceUrl(), cluster.directory());
    }
}
