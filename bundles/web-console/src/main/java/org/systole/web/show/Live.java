package org.systole.web.show;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.console.Accounts.Account;
import org.systole.core.console.Insight;
import org.systole.core.console.Insight.Overview;
import org.systole.support.DaemonThreads;
import org.systole.support.Json;

/**
 * Keeps the newest board for those who look. Its two threads run only while somebody does, and nobody who looks keeps
 * them, or each other, waiting.
 */
public final class Live implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Live.class);

    /** The shortest pause between two looks at the cluster. */
    private static final long LOOK_MILLIS = 250;

    private static final long OUTLOOK_MILLIS = 1000;

    /** A page that has heard nothing for some of these knows that something is wrong. */
    private static final Duration TICK = Duration.ofSeconds(3);

    private final Insight insight;
    private final boolean guests;
    private final Semaphore signal = new Semaphore(0);
    private Board board;
    private Outlook.Known known = Outlook.Known.NOTHING;
    private Overview overview;
    private long lookedAt;
    private int viewers;
    private Thread looking;
    private Thread reckoning;
    private boolean closed;

    /** @param guests whether people who are not logged in may look */
    public Live(Insight insight, boolean guests) {
        this.insight = insight;
        this.guests = guests;
    }

    /** The way to one page. */
    public interface Page {
        /** @param event its name, then its data as JSON */
        void send(String event, String data) throws IOException;
    }

    /**
     * Tells a page everything once, then what changes, and every few seconds that nothing does. Returns when the
     * user's account changes, so that the page asks again.
     *
     * @param brief for a page behind a proxy that hands on only whole answers: returns after a few seconds
     */
    public void tell(Supplier<Optional<Account>> account, boolean brief, Page page)
            throws IOException, InterruptedException {
        Optional<Account> viewer = account.get();
        boolean all = viewer.filter(Account::readsAll).isPresent();
        Changes changes = new Changes();
        come();
        try {
            Board seen = null;
            long end = System.nanoTime() + TICK.toNanos() / 2;
            while (account.get().equals(viewer) && !closed()) {
                Board now = await(seen, TICK);
                Map<String, Object> message = Json.object("now", System.currentTimeMillis(), "age", age());
                if (now != seen) {
                    message.putAll(changes.to(all || guests ? now.seenBy(all) : Map.of()));
                }
                page.send(now == seen ? "tick" : "change", Json.HTML_SAFE.write(message));
                seen = now;
                if (brief && seen != null && System.nanoTime() - end > 0) {
                    return;
                }
            }
        } finally {
            go();
        }
    }

    /** Something that a page shows may have changed. Each page is told, and asks again for what it shows. */
    public void changed() {
        // The controller's thread calls this, so it takes no lock.
        if (signal.availablePermits() == 0) {
            signal.release();
        }
    }

    private synchronized boolean closed() {
        return closed;
    }

    /** How old the newest look is, in milliseconds; -1 before the first. */
    private synchronized long age() {
        return lookedAt == 0 ? -1 : (System.nanoTime() - lookedAt) / 1_000_000;
    }

    /** Somebody looks from now on. */
    synchronized void come() {
        viewers++;
        if (looking == null && !closed) {
            looking = begin("systole-console-look", this::look);
            reckoning = begin("systole-console-outlook", this::reckon);
        }
    }

    /** And no longer. */
    synchronized void go() {
        viewers--;
        if (viewers == 0) {
            stop();
        }
    }

    private void stop() {
        if (looking != null) {
            looking.interrupt();
            reckoning.interrupt();
        }
        looking = null;
        reckoning = null;
        overview = null;
        board = null;
        lookedAt = 0;
    }

    private static Thread begin(String name, Runnable work) {
        Thread thread = DaemonThreads.create(work, name);
        thread.setPriority(Thread.MIN_PRIORITY);
        thread.start();
        return thread;
    }

    /** The newest board; after the given time the one that was seen already, which is null at first. */
    synchronized Board await(Board seen, Duration limit) throws InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        while (board == null || board == seen) {
            long left = (end - System.nanoTime()) / 1_000_000;
            if (left <= 0 || closed) {
                return seen;
            }
            wait(left);
        }
        return board;
    }

    private void look() {
        boolean failing = false;
        while (!Thread.currentThread().isInterrupted()) {
            long start = System.nanoTime();
            try {
                boolean news = signal.drainPermits() > 0;
                Overview now = insight.overview();
                synchronized (this) {
                    if (looking == Thread.currentThread()) {
                        lookedAt = System.nanoTime();
                        if (news || now != overview) {
                            overview = now;
                            post();
                        }
                    }
                }
                failing = false;
            } catch (RuntimeException e) {
                if (!failing) {
                    log.warn(
                            "SY-1824 Cannot read the cluster state; open console pages show the age of their data.", e);
                }
                failing = true;
            }
            // A look at a large cluster takes its time, which the cluster may need more.
            if (!rested(Math.max(LOOK_MILLIS, Outlook.REST * (System.nanoTime() - start) / 1_000_000))) {
                return;
            }
        }
    }

    /** Even without a signal it looks once per tick, so that pages can tell a quiet node from a stuck one. */
    private boolean rested(long millis) {
        try {
            Thread.sleep(millis);
            if (signal.tryAcquire(TICK.toMillis(), TimeUnit.MILLISECONDS)) {
                signal.release(); // the next look takes it
            }
            return true;
        } catch (InterruptedException e) {
            return false; // nobody looks any more
        }
    }

    private void reckon() {
        Outlook outlook = new Outlook(insight, Thread::sleep);
        Overview last = null;
        try {
            while (true) {
                Overview now = next(last);
                last = now;
                try {
                    outlook.look(now, known(), this::tell);
                } catch (RuntimeException e) {
                    log.warn("SY-1825 Cannot compute the failover forecast.", e);
                }
                Thread.sleep(OUTLOOK_MILLIS);
            }
        } catch (InterruptedException e) {
            log.debug("Stopped updating the console.");
        }
    }

    private synchronized Overview next(Overview last) throws InterruptedException {
        while (overview == null || overview == last) {
            wait();
        }
        return overview;
    }

    private synchronized Outlook.Known known() {
        return known;
    }

    private synchronized void tell(Outlook.Known news) {
        if (overview != null && !news.equals(known)) {
            known = news;
            post();
        }
    }

    private void post() {
        board = Board.of(overview, known);
        notifyAll();
    }

    @Override
    public synchronized void close() {
        closed = true;
        stop();
        notifyAll();
    }
}
