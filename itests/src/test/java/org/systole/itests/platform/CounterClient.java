package org.systole.itests.platform;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Queries the server of {@link SampleBundles#counterAgent} every 20 ms, and records failures and gaps. */
final class CounterClient implements AutoCloseable {
    private final int port;
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
    private final ScheduledFuture<?> queries;
    private final Gaps answers = new Gaps();
    private final Gaps monitors = new Gaps();
    private int lastCount;

    private static final class Gaps {
        private long last = System.nanoTime();
        private long longest;

        synchronized void mark() {
            longest = longest().toNanos();
            last = System.nanoTime();
        }

        synchronized Duration longest() {
            return Duration.ofNanos(Math.max(longest, System.nanoTime() - last));
        }
    }

    CounterClient(int port) {
        this.port = port;
        queries = executor.scheduleWithFixedDelay(this::record, 0, 20, TimeUnit.MILLISECONDS);
    }

    static int query(int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(10_000);
            return new DataInputStream(socket.getInputStream()).readInt();
        }
    }

    private void record() {
        try {
            int count = query(port);
            answers.mark();
            if (count != lastCount) {
                monitors.mark();
            }
            lastCount = count;
        } catch (IOException e) {
            failures.add(e.toString());
        }
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    Duration longestGapBetweenAnswers() {
        return answers.longest();
    }

    Duration longestGapBetweenMonitors() {
        return monitors.longest();
    }

    @Override
    public void close() {
        queries.cancel(false);
        executor.shutdown();
    }
}
