package org.systole.testbed.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;
import org.systole.testbed.Programs;
import org.systole.testbed.story.StoryCluster;
import org.systole.testbed.watch.Client;
import org.systole.testbed.watch.Operations;

/**
 * Measures how long a client is without its service, and with how many operations the cluster mends it or carries it
 * out: a killed daemon, a hung one, a changed parameter, a planned move, a lost node. All of them, one after the other,
 * on a freshly started cluster for each run. Exit codes: 0 all gave a figure, 1 not, 2 this machine cannot carry it.
 */
public final class InterruptionBenchmark {
    private static final Duration LIMIT = Duration.ofSeconds(150);

    /** So long after the first answer nothing may happen any more that belongs to it. */
    private static final Duration AFTERMATH = Duration.ofSeconds(4);

    /** What is done to a group; each to another one, since a log keeps lines back that come again within a minute. */
    private record Case(int group, BiConsumer<StoryCluster, Integer> blow) {}

    private final Map<String, Case> cases = new LinkedHashMap<>();
    private final Figures silence = new Figures();
    private final Map<String, Map<String, Integer>> operations = new LinkedHashMap<>();
    private int failures;

    private InterruptionBenchmark() {
        cases.put("daemon killed", new Case(0, (cluster, group) -> signal(cluster, group, "-KILL")));
        cases.put("daemon hung (SIGSTOP)", new Case(1, (cluster, group) -> signal(cluster, group, "-STOP")));
        cases.put(
                "parameter of the daemon changed",
                new Case(
                        2,
                        (cluster, group) -> type(
                                cluster, "-r", "server" + group + "_daemon", "-p", "pidfile", "-v", "/run/other.pid")));
        cases.put(
                "planned move of the group",
                new Case(3, (cluster, group) -> type(cluster, "-r", "server" + group, "--move", "-N", "node5")));
        cases.put(
                "processes of the node killed",
                new Case(
                        0,
                        (cluster, group) -> cluster.bed()
                                .killAll(cluster.serving(group)
                                        .orElseThrow(() -> new BedException("server" + group + " does not answer")))));
    }

    /** Argument: runs (5). */
    public static void main(String[] arguments) throws InterruptedException {
        Optional<String> obstacle = Bed.obstacle();
        if (obstacle.isPresent()) {
            System.err.println("interruptions: " + obstacle.get());
            System.exit(2);
        }
        System.exit(new InterruptionBenchmark().measure(arguments.length > 0 ? Integer.parseInt(arguments[0]) : 5));
    }

    private int measure(int runs) throws InterruptedException {
        for (int run = 0; run < runs; run++) {
            try (StoryCluster cluster = StoryCluster.create("bench/interruptions-" + run)) {
                cluster.client().measurePrecisely();
                cluster.startAll();
                if (!cluster.awaitAllServed(LIMIT)) {
                    throw new BedException("not all servers answer within " + LIMIT.toSeconds() + " s");
                }
                Operations log = new Operations(cluster.bed());
                for (String name : cases.keySet()) {
                    Thread.sleep(AFTERMATH.toMillis());
                    one(name, cluster, log);
                }
            } catch (BedException e) {
                failures++;
                System.out.println("run " + run + ": NO FIGURE: " + e.getMessage());
            }
        }
        System.out.println("\nSeconds without an answer, min / median / max; default settings");
        System.out.print(silence.table());
        System.out.println("Operations, and in how many runs");
        operations.forEach((name, seen) -> System.out.println("  " + name + ": " + seen));
        return failures == 0 ? 0 : 1;
    }

    private void one(String name, StoryCluster cluster, Operations log) throws InterruptedException {
        int group = cases.get(name).group();
        String address = cluster.address(group);
        String before = cluster.client().latest(address).orElseThrow().text();
        log.news();
        long from = System.nanoTime();
        cases.get(name).blow().accept(cluster, group);
        Optional<Client.Answer> answer = cluster.client()
                .awaitAnswer(address, from, given -> !given.text().equals(before), LIMIT);
        if (answer.isEmpty()) {
            throw new BedException(
                    name + ": no other server answers within " + LIMIT.toSeconds() + " s; " + cluster.status("node4"));
        }
        Thread.sleep(AFTERMATH.toMillis());
        double gap = cluster.client()
                        .longestGap(address, from, System.nanoTime())
                        .length()
                        .toNanos()
                / 1e9;
        List<String> begun = new ArrayList<>();
        log.news().forEach(operation -> begun.add(operation.name() + " " + operation.resource()));
        silence.add(name, gap);
        operations
                .computeIfAbsent(name, any -> new LinkedHashMap<>())
                .merge(begun.size() + " " + begun, 1, Integer::sum);
        System.out.printf(Locale.ROOT, "%-34s %7.3f s, %d operations%n", name, gap, begun.size());
    }

    /** To the daemon, which names its process, as its node counts them, in each answer. */
    private static void signal(StoryCluster cluster, int group, String signal) {
        String[] answer = cluster.client()
                .latest(cluster.address(group))
                .orElseThrow()
                .text()
                .split(" ");
        cluster.bed().exec(answer[2], "kill", signal, answer[1]);
    }

    private static void type(StoryCluster cluster, String... words) {
        List<String> command = new ArrayList<>(List.of("crm_resource"));
        command.addAll(List.of(words));
        Programs.Ended ended = cluster.bed().command(LIMIT, "node4", command);
        if (ended.exit() != 0) {
            throw new BedException(String.join(" ", command) + " ended with " + ended.exit() + ": " + ended.text());
        }
    }
}
