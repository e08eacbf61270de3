package org.systole.itests.chaos;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.systole.itests.fixture.BackgroundTasks;
import org.systole.testbed.story.StoryCluster;

/** Asks every node for its status each second, and compares it with what the client and the machines show. */
final class StatusMonitor {
    private static final Duration TOLERANCE = Duration.ofSeconds(15);
    private static final Pattern HEALTHY = Pattern.compile("\\bHEALTHY\\b");
    private static final Pattern ONLINE = Pattern.compile("online (\\d+)/");

    private final StoryCluster story;
    private final Map<String, Long> lastPowered = new ConcurrentHashMap<>();
    /** When each server was last allowed to be down. */
    private final Map<Integer, Long> lastExcused = new ConcurrentHashMap<>();

    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final AtomicLong samples = new AtomicLong();
    private final AtomicLong samplesInOutages = new AtomicLong();

    StatusMonitor(StoryCluster story) {
        this.story = story;
    }

    static boolean isHealthy(String status) {
        return HEALTHY.matcher(status).find();
    }

    /** Call it when all groups are served. */
    @SuppressWarnings("FutureReturnValueIgnored") // the tasks end with the run
    void start(BackgroundTasks tasks) {
        notePower();
        tasks.repeat(Duration.ofMillis(200), this::notePower);
        story.bed().nodes().forEach(node -> tasks.repeat(Duration.ofSeconds(1), () -> sample(node)));
    }

    /** Call it often, with the servers whose absence the status must show. */
    void expect(IntPredicate expected) {
        IntStream.range(0, story.groups())
                .filter(expected.negate())
                .forEach(group -> lastExcused.put(group, System.nanoTime()));
    }

    private void notePower() {
        story.bed().nodes().stream()
                .filter(node -> story.bed().pid1(node).isPresent())
                .forEach(node -> lastPowered.put(node, System.nanoTime()));
    }

    private void sample(String node) {
        long since = System.nanoTime() - TOLERANCE.toNanos();
        String status = story.bed()
                .command(Duration.ofSeconds(3), node, List.of("systole", "status"))
                .output();
        Matcher online = ONLINE.matcher(status);
        if (!online.find()) {
            return;
        }
        samples.incrementAndGet();
        long powered = lastPowered.values().stream().filter(at -> at >= since).count();
        if (Integer.parseInt(online.group(1)) > powered) {
            violations.add(node + " shows a node as online that has been off for 15 s:\n" + status);
        }
        for (int group = 0; group < story.groups(); group++) {
            if (story.client().latest(story.address(group)).orElseThrow().answered() < since
                    && lastExcused.getOrDefault(group, since) <= since) {
                samplesInOutages.incrementAndGet();
                if (isHealthy(status)) {
                    violations.add(node + " reports HEALTHY after 15 s without server" + group + ":\n" + status);
                }
                return;
            }
        }
    }

    List<String> violations() {
        return List.copyOf(violations);
    }

    String summary() {
        return samples + " status samples, " + samplesInOutages + " of them after 15 s without a server";
    }
}
