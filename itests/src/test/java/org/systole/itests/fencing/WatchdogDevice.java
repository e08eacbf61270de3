package org.systole.itests.fencing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.systole.testbed.Programs;

/**
 * Stands in for a machine's watchdog: a pipe that the node writes to, and a thread that resets the machine when nothing
 * came in time. As with the real one, closing it without a V does not stop it.
 */
public final class WatchdogDevice implements AutoCloseable {
    private final Path pipe;
    private final Runnable reset;
    private final Duration timeout;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile long fedAt;
    private volatile boolean runs;

    private WatchdogDevice(Path pipe, Duration timeout, Runnable reset) {
        this.pipe = pipe;
        this.timeout = timeout;
        this.reset = reset;
    }

    public static WatchdogDevice install(Path pipe, Duration timeout, Runnable reset) {
        Programs.Ended made = Programs.run(List.of("mkfifo", pipe.toString()));
        if (made.exit() != 0) {
            throw new IllegalStateException(made.text());
        }
        WatchdogDevice device = new WatchdogDevice(pipe, timeout, reset);
        daemon(device::read);
        daemon(device::watch);
        return device;
    }

    private static void daemon(Runnable work) {
        Thread thread = new Thread(work, "watchdog-device");
        thread.setDaemon(true);
        thread.start();
    }

    private void read() {
        while (closed.getCount() > 0) {
            try (InputStream in = Files.newInputStream(pipe)) {
                for (int letter = in.read(); letter >= 0; letter = in.read()) {
                    fedAt = System.nanoTime();
                    runs = letter != 'V';
                }
            } catch (IOException e) {
                return; // the machine was taken away, with its pipe
            }
        }
    }

    private void watch() {
        try {
            while (!closed.await(100, TimeUnit.MILLISECONDS)) {
                if (runs && System.nanoTime() - fedAt > timeout.toNanos()) {
                    runs = false;
                    reset.run();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops the timer, as a loss of power does. */
    public void stop() {
        runs = false;
    }

    /** Whether the node has started it. */
    public boolean runs() {
        return runs;
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
