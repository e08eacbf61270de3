package org.systole.launcher.log;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Where log lines go. Callers only queue; one daemon thread writes to standard error and, once it is known where, to a
 * file, the same line once a minute; details go to the file alone. When the queue is full, because the pipe or the disk
 * takes nothing, lines are dropped and counted.
 */
public final class LogSink {
    private static final int QUEUE_LIMIT = 20_000;
    private static final int BACKLOG_CHARS = 1 << 20;

    /** How often it is looked whether something that was kept back is to be told. */
    private static final long LOOK_SECONDS = 1;

    private final BlockingQueue<Entry> queue = new ArrayBlockingQueue<>(QUEUE_LIMIT);
    private final AtomicLong dropped = new AtomicLong();
    private final PrintStream console;
    private final LongSupplier ticker;
    private final StateMessages states = new StateMessages();
    private final Repeats repeats = new Repeats();

    /** Of what is for the file alone. */
    private final Repeats details = new Repeats();

    private volatile LogBacklog file;

    /**
     * Text to write, or a mark that somebody waits for.
     *
     * @param time empty if it is no line of a logger
     * @param detail whether it is for the file alone
     */
    private record Entry(String time, String text, boolean detail, CountDownLatch mark) {}

    /** @param console gets every line */
    public LogSink(PrintStream console) {
        this(console, System::nanoTime);
    }

    /** @param ticker nanoseconds that only grow */
    LogSink(PrintStream console, LongSupplier ticker) {
        this.console = console;
        this.ticker = ticker;
        Thread thread = new Thread(this::run, "systole-log");
        thread.setDaemon(true);
        thread.start();
    }

    /** Writes to this file as well from now on. If it cannot be opened now, later writes try again. */
    public void alsoTo(Path path, long limitBytes, int kept) throws IOException {
        RotatingFile target = new RotatingFile(path, limitBytes, kept);
        try {
            target.prepare();
        } finally {
            file = new LogBacklog(target::write, BACKLOG_CHARS, console::println);
        }
    }

    /** Queues one entry, which may hold several lines; never waits. */
    public void write(String text) {
        write("", text, false);
    }

    /**
     * Queues a logger's line, which is written once a minute however often it comes; never waits.
     *
     * @param detail whether it is for the file alone
     */
    void write(String time, String text, boolean detail) {
        if (!queue.offer(new Entry(time, text, detail, null))) {
            dropped.incrementAndGet();
        }
    }

    /** Waits until what was queued so far is written, but no longer than this; answers whether it is. */
    public boolean flush(Duration limit) throws InterruptedException {
        Entry mark = new Entry("", "", false, new CountDownLatch(1));
        long until = System.nanoTime() + limit.toNanos();
        return queue.offer(mark, limit.toNanos(), TimeUnit.NANOSECONDS)
                && mark.mark().await(until - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    private void run() {
        try {
            while (true) {
                LogBacklog backlog = file;
                boolean behind = backlog != null && !backlog.isEmpty();
                boolean more = behind || repeats.hasMore() || details.hasMore();
                Entry entry = more ? queue.poll(LOOK_SECONDS, TimeUnit.SECONDS) : queue.take();
                if (behind) {
                    backlog.flush();
                }
                tell(repeats.due(ticker.getAsLong()), false);
                tell(details.due(ticker.getAsLong()), true);
                if (entry == null) {
                    continue;
                }
                long lost = dropped.getAndSet(0);
                if (lost > 0) {
                    put(lost + " log lines were dropped: they could not be written fast enough", false);
                }
                if (entry.mark() == null) {
                    write(entry);
                } else {
                    tell(repeats.rest(), false);
                    tell(details.rest(), true);
                    console.flush();
                    entry.mark().countDown();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(Entry entry) {
        states.record(entry.text()).ifPresent(superseded -> {
            tell(repeats.forget(superseded), false);
            tell(details.forget(superseded), true);
        });
        Repeats before = entry.detail() ? details : repeats;
        if (entry.time().isEmpty() || before.isNews(entry.time(), entry.text(), ticker.getAsLong())) {
            put(entry.time() + entry.text(), entry.detail());
        }
    }

    private void tell(List<String> keptBack, boolean detail) {
        keptBack.forEach(text -> put(LineLogger.now() + text, detail));
    }

    private void put(String text, boolean detail) {
        if (!detail) {
            console.println(text);
        }
        LogBacklog target = file;
        if (target != null) {
            target.write(text);
        }
    }
}
