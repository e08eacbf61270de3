package org.systole.itests.vm;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.itests.fixture.BackgroundTasks;
import org.systole.testbed.Bed;

/** Polls the run state of the guest's QEMU on every node, through a monitor that libvirt does not use. */
final class RunStates implements AutoCloseable {
    static final String SOCKET = "/var/tmp/qmp";
    static final String RUNNING = "running";

    private static final Pattern STATE = Pattern.compile("\"return\".*\"status\": \"([a-z-]+)\"");
    private static final String QUERY = "{\"execute\":\"qmp_capabilities\"}\n{\"execute\":\"query-status\"}\n";
    private static final String ABSENT = "absent";

    private final Bed bed;
    private final BackgroundTasks tasks = new BackgroundTasks();
    private final List<String> history = new CopyOnWriteArrayList<>();
    private volatile Map<String, String> latest = Map.of();
    private volatile boolean ranTwice;

    RunStates(Bed bed) {
        this.bed = bed;
        tasks.repeat(Duration.ofMillis(50), this::poll);
    }

    /** The nodes that have a QEMU process, with its state, such as {@code running} or {@code inmigrate}. */
    Map<String, String> latest() {
        return latest;
    }

    boolean ranTwice() {
        return ranTwice;
    }

    /** Each change so far, with its time. */
    String history() {
        return String.join("\n", history);
    }

    private void poll() {
        Map<String, String> states = new TreeMap<>();
        bed.nodes().forEach(node -> states.put(node, query(node)));
        states.values().removeIf(ABSENT::equals);
        List<String> running = states.keySet().stream()
                .filter(node -> states.get(node).equals(RUNNING))
                .toList();
        // The guest may have moved between two queries, so the first node must still be running it.
        if (running.size() > 1 && query(running.get(0)).equals(RUNNING)) {
            ranTwice = true;
        }
        if (!states.equals(latest)) {
            history.add(LocalTime.now(ZoneId.systemDefault()) + " " + states);
        }
        latest = states;
    }

    private String query(String node) {
        try (SocketChannel monitor = SocketChannel.open(UnixDomainSocketAddress.of(bed.inside(node, SOCKET)))) {
            monitor.write(StandardCharsets.UTF_8.encode(QUERY));
            return new BufferedReader(Channels.newReader(monitor, StandardCharsets.UTF_8))
                    .lines()
                    .map(STATE::matcher)
                    .filter(Matcher::find)
                    .map(state -> state.group(1))
                    .findFirst()
                    .orElse(ABSENT);
        } catch (IOException | UncheckedIOException e) {
            return ABSENT;
        }
    }

    @Override
    public void close() {
        tasks.close();
    }
}
