package org.systole.testbed.story;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;

/**
 * What {@code ./run} starts once everything is built: the cluster to look at, or with {@code --story} the story. Exit
 * codes: 0 done, 1 something was not as it should be, 2 this machine cannot carry the cluster.
 */
public final class Run {
    private Run() {}

    /** Takes {@code --loopback}, and then {@code --story} or {@code --nodes N}; all are optional. */
    public static void main(String[] arguments) throws InterruptedException {
        List<String> options = List.of(arguments);
        boolean story = options.contains("--story");
        Optional<Integer> nodes = options.contains("--nodes")
                ? Optional.of(Integer.parseInt(options.get(options.indexOf("--nodes") + 1)))
                : Optional.empty();
        try {
            System.exit(
                    options.contains("--loopback")
                            ? LoopbackDemo.run(nodes.orElse(3), story)
                            : runInNamespaces(nodes.orElse(5), story));
        } catch (BedException | IOException e) {
            System.err.println("run: " + e.getMessage());
            System.exit(1);
        }
    }

    private static int runInNamespaces(int nodes, boolean story) throws InterruptedException, IOException {
        Optional<String> obstacle = Bed.obstacle();
        if (obstacle.isPresent()) {
            System.err.println("run: " + obstacle.get() + "; or use ./run --loopback");
            return 2;
        }
        Pvfs2Programs programs = Pvfs2Programs.installedOrStandIn(Workspace.find());
        System.out.println(programs.description());
        try (StoryCluster cluster = StoryCluster.create(
                story ? "story" : "run", nodes, "cib-pvfs2.xml", StoryCluster.TWO_NETWORKS, programs)) {
            return story ? tell(cluster) : show(cluster);
        }
    }

    private static int tell(StoryCluster cluster) throws InterruptedException {
        long start = System.nanoTime();
        cluster.client().measurePrecisely();
        return conclude(new Story(cluster, System.out).play(), start);
    }

    /** Prints the result of a failover demo, and returns the exit code. */
    static int conclude(int missing, long start) {
        System.out.printf(
                Locale.ROOT,
                "%n%s in %.1f s%n",
                missing == 0 ? "Every step of the failover demo was observed" : missing + " steps were NOT observed",
                (System.nanoTime() - start) / 1e9);
        return missing == 0 ? 0 : 1;
    }

    private static int show(StoryCluster cluster) throws InterruptedException, IOException {
        System.out.println(
                "Starting Systole on " + String.join(", ", cluster.bed().nodes()) + " ...");
        cluster.startAll();
        boolean all = cluster.awaitAllServed(Duration.ofSeconds(90));
        System.out.println(cluster.status("node1"));
        System.out.println(
                all
                        ? "All four servers respond to the client: " + cluster.served()
                        : "Not all servers respond to the client yet, only " + cluster.served() + "; logs are in "
                                + cluster.bed().directory());
        System.out.println(hints(cluster));
        System.out.println(DemoAccess.open(cluster.bed()).description());
        return commands(cluster);
    }

    private static String hints(StoryCluster cluster) {
        String bed = cluster.bed().directory().resolve("bed").toString();
        return """

                Run these commands in another terminal, or at this prompt without the prefix '%1$s':
                  %1$s on node1 crm_mon -r -1                   show the cluster status
                  %1$s on node1 systole why server1             explain the placement of server1
                  %1$s on node2 crm_resource -r server0 -p target_role -v stopped
                  %1$s on node1 cibadmin -Q                     show the configuration and status
                  %1$s cut node2                                cut the power of node2; its server fails over
                  %1$s start node2                              start node2 again
                  %1$s --help                                   list all commands and faults
                At this prompt, 'seen' shows which nodes serve the client, and when each node held which resource.
                Ctrl-C or 'quit' stops the cluster and removes everything.
                """.formatted(bed);
    }

    private static int commands(StoryCluster cluster) throws IOException, InterruptedException {
        long start = System.nanoTime();
        String bed = cluster.bed().directory().resolve("bed").toString();
        DemoPrompt.read(line -> line.equals("seen") ? observations(cluster, start) : DemoPrompt.execute(bed, line));
        return 0;
    }

    private static String observations(StoryCluster cluster, long start) {
        return "serving the client: " + cluster.served() + "\n"
                + String.join("\n", cluster.watcher().log(start)) + "\nactive on two nodes at once: "
                + cluster.doublings();
    }
}
