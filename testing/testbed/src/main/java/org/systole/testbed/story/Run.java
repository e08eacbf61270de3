package org.systole.testbed.story;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;
import org.systole.testbed.Programs;

/**
 * What {@code ./run} starts once everything is built: the cluster to look at, or with {@code --story} the story. Exit
 * codes: 0 done, 1 something was not as it should be, 2 this machine cannot carry the cluster.
 */
public final class Run {
    private Run() {}

    /** Runs it; no argument, {@code --story} or {@code --nodes N}. */
    public static void main(String[] arguments) throws InterruptedException, IOException {
        Optional<String> obstacle = Bed.obstacle();
        if (obstacle.isPresent()) {
            System.err.println("run: " + obstacle.get());
            System.exit(2);
        }
        boolean story = List.of(arguments).contains("--story");
        int nodes = arguments.length == 2 ? Integer.parseInt(arguments[1]) : 5;
        Optional<Path> server = story ? Optional.empty() : InstalledServer.find();
        server.ifPresent(path -> System.out.println("Every node runs the locally installed " + path + "."));
        int exit;
        try (StoryCluster cluster = server.isPresent()
                ? StoryCluster.createReal("run", nodes)
                : StoryCluster.create(story ? "story" : "run", nodes, StoryCluster.TWO_NETWORKS)) {
            exit = story ? tell(cluster) : show(cluster);
        } catch (BedException e) {
            System.err.println("run: " + e.getMessage());
            exit = 1;
        }
        System.exit(exit);
    }

    private static int tell(StoryCluster cluster) throws InterruptedException {
        long start = System.nanoTime();
        int missing = new Story(cluster, System.out).play();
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
                """
                .formatted(bed);
    }

    private static int commands(StoryCluster cluster) throws IOException, InterruptedException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        long start = System.nanoTime();
        System.out.print("> ");
        String line = input.readLine();
        for (; line != null && !line.strip().equals("quit"); line = input.readLine()) {
            command(cluster, line.strip(), start);
            System.out.print("> ");
        }
        if (line == null) {
            // No terminal: stay until a signal comes, whose hook removes the bed.
            new CountDownLatch(1).await();
        }
        return 0;
    }

    private static void command(StoryCluster cluster, String line, long start) {
        if (line.equals("seen")) {
            System.out.println("serving the client: " + cluster.served() + "\n"
                    + String.join("\n", cluster.watcher().log(start)) + "\nactive on two nodes at once: "
                    + cluster.doublings());
        } else if (!line.isEmpty()) {
            String bed = cluster.bed().directory().resolve("bed").toString();
            System.out.println(
                    Programs.run(Duration.ofSeconds(120), List.of("bash", "-c", "exec \"$0\" " + line, bed), "")
                            .text());
        }
    }
}
