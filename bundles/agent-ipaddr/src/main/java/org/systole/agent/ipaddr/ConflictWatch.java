package org.systole.agent.ipaddr;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.systole.agent.ipaddr.Neighbours.Heard;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.process.Deadline;
import org.systole.api.process.Ticker;
import org.systole.support.DaemonThreads;

/**
 * Finds a host that answers for an address of this node, and that would therefore prevent the next start. A check runs
 * on a thread of its own, so that a busy machine delays its result instead of making a monitor time out.
 */
final class ConflictWatch implements AutoCloseable {
    /** The time between checks while no other host answers. Otherwise each monitor checks. */
    private static final Duration INTERVAL = Duration.ofMinutes(5);

    private static final Duration WAIT_LIMIT = Duration.ofSeconds(1);

    private final Ticker ticker;
    private final Map<Address, Check> checks = new ConcurrentHashMap<>();

    /** One check, with the result of the check before it. A result is a hardware address, or empty. */
    private record Check(FutureTask<String> task, String previous, Deadline next) {
        String result(Duration wait) throws InterruptedException {
            try {
                return task.get(wait.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException | ExecutionException | CancellationException e) {
                return previous; // a check without a result says nothing about the address
            }
        }
    }

    ConflictWatch(Ticker ticker) {
        this.ticker = ticker;
    }

    /** The hardware address of the other host, according to the newest completed check. */
    Optional<String> otherHost(Settings settings, Place place, Neighbours neighbours, Deadline deadline)
            throws InterruptedException {
        Address address = settings.address();
        Check check = checks.get(address);
        String known = check == null ? "" : check.result(Duration.ZERO);
        if (check == null
                || (check.task().isDone() && (!known.isEmpty() || check.next().passed()))) {
            FutureTask<String> task = new FutureTask<>(() -> ask(neighbours, place, address, known));
            DaemonThreads.start(task, "check-" + address);
            check = new Check(task, known, Deadline.in(INTERVAL, ticker));
            checks.put(address, check);
        }
        Deadline limit = deadline.within(deadline.left().dividedBy(2));
        boolean onlyCall = settings.request().meta().containsKey(Request.ONCE);
        return Optional.of(check.result((onlyCall ? limit : limit.within(WAIT_LIMIT)).left()))
                .filter(host -> !host.isEmpty());
    }

    private static String ask(Neighbours neighbours, Place place, Address address, String known)
            throws InterruptedException {
        Heard heard = neighbours.ask(place.device(), address);
        if (!heard.note().isEmpty() || heard.owner().equals(known)) {
            return known;
        }
        return heard.owner().isEmpty() || ProxyDetection.isProxy(neighbours, place, address, heard.owner())
                ? ""
                : heard.owner();
    }

    /** The next monitor checks again. */
    void forget(Address address) {
        Check check = checks.remove(address);
        if (check != null) {
            check.task().cancel(true);
        }
    }

    @Override
    public void close() {
        checks.keySet().forEach(this::forget);
    }
}
