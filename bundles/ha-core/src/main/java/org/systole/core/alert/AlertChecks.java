package org.systole.core.alert;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.systole.cib.verify.AlertFault;
import org.systole.cib.view.Alert;

/** Finds the alerts that this node cannot deliver, before an event is lost. */
final class AlertChecks {
    /** Files change without notice, so they are checked again after this time. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Executor thread;
    private final AtomicBoolean running = new AtomicBoolean();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile Set<String> faults = Set.of();

    // Guarded by running.
    private List<Destination> checked = List.of();
    private Set<String> checkedTypes = Set.of();
    private long checkedAt;

    /** @param thread may block, as a file system may hang */
    AlertChecks(Executor thread) {
        this.thread = thread;
    }

    /** The faults that the last check found, as {@link AlertFault#word} names them. */
    Set<String> faults() {
        return faults;
    }

    void onChange(Runnable changed) {
        listeners.add(changed);
    }

    /** Starts a check if its inputs changed or one is due; never waits. Returns when to call it. */
    Optional<Duration> update(List<Destination> destinations, Set<String> notifierTypes, long nowNanos) {
        if (running.getAndSet(true)) {
            return Optional.of(Duration.ZERO);
        }
        boolean due = !destinations.isEmpty() && nowNanos - checkedAt >= INTERVAL.toNanos();
        if (!due && destinations.equals(checked) && notifierTypes.equals(checkedTypes)) {
            Duration left = INTERVAL.minusNanos(nowNanos - checkedAt);
            running.set(false);
            return destinations.isEmpty() ? Optional.empty() : Optional.of(left);
        }
        checked = destinations;
        checkedTypes = Set.copyOf(notifierTypes);
        checkedAt = nowNanos;
        thread.execute(() -> {
            try {
                check(destinations, notifierTypes);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                running.set(false);
            }
        });
        return destinations.isEmpty() ? Optional.empty() : Optional.of(INTERVAL);
    }

    private void check(List<Destination> destinations, Set<String> notifierTypes) throws InterruptedException {
        Set<String> found = new TreeSet<>();
        for (Alert alert :
                destinations.stream().map(Destination::alert).distinct().toList()) {
            Optional<AlertFault> fault = alert.filter().enabled() ? fault(alert, notifierTypes) : Optional.empty();
            fault.ifPresent(f -> found.add(f.word(alert)));
        }
        if (!found.equals(faults)) {
            faults = Set.copyOf(found);
            listeners.forEach(Runnable::run);
        }
    }

    private static Optional<AlertFault> fault(Alert alert, Set<String> notifierTypes) throws InterruptedException {
        boolean hasNotifier = notifierTypes.contains(alert.notifierType());
        if (!alert.path().startsWith("/")) {
            return hasNotifier ? Optional.empty() : Optional.of(AlertFault.NO_NOTIFIER);
        }
        Optional<AlertFault> ofProgram = AlertAgents.fault(alert.path(), AgentUser.lookUp());
        if (hasNotifier) {
            return ofProgram.isEmpty() ? Optional.of(AlertFault.SHADOWED) : Optional.empty();
        }
        return ofProgram;
    }
}
