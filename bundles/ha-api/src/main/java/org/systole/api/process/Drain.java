package org.systole.api.process;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Reads a stream to its end on a thread of its own, so that a full pipe never blocks the program. */
final class Drain {
    /** Of more output than twice this, only the beginning and the end are kept: what matters comes first or last. */
    private static final int HALF_BYTES = 128 * 1024;

    /** Threads wait a while for the next program: beginning two for each costs as much as a small program does. */
    private static final Executor READERS =
            new ThreadPoolExecutor(0, Integer.MAX_VALUE, 5, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                Thread thread = new Thread(task, "command-output");
                thread.setDaemon(true);
                thread.setContextClassLoader(null); // which would keep a plug-in that is gone
                return thread;
            });

    private final ByteArrayOutputStream head = new ByteArrayOutputStream();
    private byte[] tail = new byte[0];
    private long behindHead;
    private final CountDownLatch ended = new CountDownLatch(1);

    Drain(InputStream stream) {
        READERS.execute(() -> read(stream));
    }

    private void read(InputStream stream) {
        byte[] buffer = new byte[8192];
        try (stream) {
            for (int n = stream.read(buffer); n >= 0; n = stream.read(buffer)) {
                keep(buffer, n);
            }
        } catch (IOException e) {
            keep(buffer, 0); // closed under us when the program was killed: what was read so far counts
        } finally {
            ended.countDown();
        }
    }

    private synchronized void keep(byte[] buffer, int n) {
        int first = Math.min(n, HALF_BYTES - head.size());
        head.write(buffer, 0, first);
        if (first < n && tail.length == 0) {
            tail = new byte[HALF_BYTES];
        }
        for (int i = first; i < n; i++) {
            tail[(int) (behindHead++ % HALF_BYTES)] = buffer[i];
        }
    }

    /** What was read, waiting for the end of the stream until this moment of {@link System#nanoTime} at the latest. */
    String text(long untilNanos) throws InterruptedException {
        ended.await(untilNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        return soFar();
    }

    /** What was read until now. */
    synchronized String soFar() {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(head.toByteArray());
        int kept = (int) Math.min(behindHead, HALF_BYTES);
        if (behindHead > HALF_BYTES) {
            all.writeBytes(("\n[" + (behindHead - HALF_BYTES) + " bytes are omitted here]\n")
                    .getBytes(StandardCharsets.US_ASCII));
        }
        for (long i = behindHead - kept; i < behindHead; i++) {
            all.write(tail[(int) (i % HALF_BYTES)]);
        }
        return all.toString(StandardCharsets.UTF_8);
    }
}
