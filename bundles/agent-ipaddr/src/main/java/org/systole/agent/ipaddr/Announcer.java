package org.systole.agent.ipaddr;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.support.DaemonThreads;

/**
 * Announces addresses in the background, one daemon thread per address while it lasts. Stopping an address ends its
 * announcements first: one that came later would draw the neighbours away from the node that took the address over.
 */
final class Announcer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Announcer.class);
    private static final Duration END_LIMIT = Duration.ofSeconds(2);

    private final Map<Address, Announcement> running = new ConcurrentHashMap<>();
    private final Set<Address> deferred = ConcurrentHashMap.newKeySet();

    /** A thread, and a latch that opens when it has sent its last packet. */
    private record Announcement(Thread thread, CountDownLatch ended) {}

    /** Work that tells the neighbours; answers why it could not, or an empty string. */
    interface Telling {
        String tell() throws InterruptedException;
    }

    /** Remembers that the address must be announced when its device has a carrier again. */
    void defer(Address address) {
        deferred.add(address);
    }

    /** Whether an announcement was deferred. It is then the caller's to make. */
    boolean takeDeferred(Address address) {
        return deferred.remove(address);
    }

    /** Begins to announce; announcements of the same address that still go on are ended. */
    void begin(Address address, Telling telling) throws InterruptedException {
        end(address);
        CountDownLatch ended = new CountDownLatch(1);
        Thread thread = DaemonThreads.create(() -> tell(address, telling, ended), "announce-" + address);
        running.put(address, new Announcement(thread, ended));
        thread.start();
    }

    private void tell(Address address, Telling telling, CountDownLatch ended) {
        try {
            String trouble = telling.tell();
            if (!trouble.isEmpty()) {
                log.warn(
                        "SY-1411 Cannot announce address {} to its neighbours, so clients may take half a minute to"
                                + " reach it: {}",
                        address,
                        trouble);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            log.debug("announcements of {} ended early", address);
        } finally {
            running.computeIfPresent(address, (key, current) -> current.ended() == ended ? null : current);
            ended.countDown();
        }
    }

    /** Ends the announcements of the address, if there are any, and waits until nothing more is sent. */
    void end(Address address) throws InterruptedException {
        deferred.remove(address);
        Announcement announcement = running.remove(address);
        if (announcement != null) {
            announcement.thread().interrupt();
            announcement.ended().await(END_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Ends them all; the addresses stay. */
    @Override
    public void close() {
        running.values().forEach(announcement -> announcement.thread().interrupt());
        running.clear();
    }
}
