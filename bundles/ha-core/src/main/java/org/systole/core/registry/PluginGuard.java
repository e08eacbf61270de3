package org.systole.core.registry;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.systole.core.registry.CallResult.End;
import org.systole.support.DaemonThreads;

/** Tracks the calls into one kind of plug-in, limits those that never return, and finds faults. Thread-safe. */
public final class PluginGuard {
    /** With this many abandoned calls for one target, further calls start at growing intervals. */
    static final int ABANDONED_LIMIT = 8;

    /** This many failures in a row are a fault. */
    static final int FAILURE_LIMIT = 3;

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);

    /** Fencing is retried indefinitely, even at the cost of a thread for each attempt. */
    private static final Duration LONGEST_FENCING_PAUSE = Duration.ofMinutes(5);

    private static final Duration FAILURE_MEMORY = Duration.ofMinutes(10);

    private final Executor threads = Executors.newCachedThreadPool(DaemonThreads.factory("systole-plugin-call"));
    private final Set<PluginCall<?>> inProgress = ConcurrentHashMap.newKeySet();
    private final Map<CallTarget, Failures> failures = new ConcurrentHashMap<>();

    /** Those in progress that were abandoned; usually empty, so that admitting a call is cheap. */
    private final Set<PluginCall<?>> abandoned = ConcurrentHashMap.newKeySet();

    private volatile CallSupervisor supervisor = CallSupervisor.NONE;

    /** What is wrong with the plug-in that provides a type. */
    public record Fault(String kind, String type, String description) {}

    private record Failures(int count, String reason, long lastNanos) {}

    PluginGuard() {}

    /** Systole's own plug-ins are trusted like the core, and run scripts in other processes. */
    static boolean isSitePlugin(Class<?> provider) {
        return !provider.getName().startsWith("org.systole.");
    }

    public void superviseWith(CallSupervisor next) {
        supervisor = next;
    }

    /** The calls that have not returned, including the abandoned ones. */
    public List<PluginCall<?>> inProgress() {
        return List.copyOf(inProgress);
    }

    /** Whether there is no deadline to keep and no fault to find. */
    public boolean isIdle() {
        return inProgress.isEmpty() && failures.isEmpty();
    }

    /** Keeps the deadlines of {@link PluginCall#runWithin}; call it regularly. */
    public void interruptOverdue() {
        long now = System.nanoTime();
        inProgress.forEach(call -> call.interruptIfOverdue(now));
    }

    /** Returns false if no thread can be started. */
    boolean execute(Runnable task) {
        try {
            threads.execute(task);
            return true;
        } catch (OutOfMemoryError noThread) {
            return false;
        }
    }

    <T> Optional<CallResult<T>> refusal(PluginCall<T> call) {
        return suspension(call)
                .or(() -> congestion(call.target()).map(reason -> CallResult.without(End.NOT_STARTED, reason)));
    }

    <T> Optional<CallResult<T>> suspension(PluginCall<T> call) {
        Optional<String> reason = call.isSitePlugin() ? supervisor.suspension(call.target()) : Optional.empty();
        return reason.map(text -> CallResult.without(End.SUSPENDED, text));
    }

    /** The pause doubles with each abandoned call, so their number grows only with the logarithm of time. */
    private Optional<String> congestion(CallTarget target) {
        if (abandoned.size() < ABANDONED_LIMIT) {
            return Optional.empty();
        }
        long now = System.nanoTime();
        List<Long> ages = abandoned.stream()
                .filter(call -> call.target().equals(target))
                .map(call -> now - call.abandonedNanos())
                .sorted()
                .toList();
        if (ages.size() < ABANDONED_LIMIT) {
            return Optional.empty();
        }
        long pause = FIRST_PAUSE.toNanos() << Math.min(20, ages.size() - ABANDONED_LIMIT);
        if (target.operation().equals("off") || target.operation().equals("on")) {
            pause = Math.min(pause, LONGEST_FENCING_PAUSE.toNanos());
        }
        return ages.get(0) < pause ? Optional.of(ages.size() + " earlier calls have not returned") : Optional.empty();
    }

    void starting(PluginCall<?> call) throws InterruptedException {
        inProgress.add(call);
        if (call.isSitePlugin()) {
            supervisor.starting(call.target());
        }
    }

    /** Called while the call cannot end. */
    void abandoned(PluginCall<?> call) {
        abandoned.add(call);
    }

    /** Systole's own plug-ins time out because of the service or device, which is reported elsewhere. */
    void timedOut(PluginCall<?> call, String reason) {
        if (call.isSitePlugin()) {
            failed(call.target(), reason);
        }
    }

    void ended(PluginCall<?> call, CallResult<?> result, boolean bug) {
        inProgress.remove(call);
        abandoned.remove(call);
        if (!call.isAbandoned()) {
            // A lack of threads is the node's problem, and exhausting the heap ends the process.
            if (bug && !(result.failure().orElseThrow() instanceof OutOfMemoryError)) {
                failed(call.target(), result.reason());
            } else if (result.end() == End.RETURNED) {
                failures.remove(call.target());
            }
        }
        if (call.isSitePlugin()) {
            supervisor.ended(call.target());
        }
    }

    private void failed(CallTarget target, String reason) {
        failures.compute(
                target,
                (key, before) -> new Failures(before == null ? 1 : before.count() + 1, reason, System.nanoTime()));
    }

    /** The failures of a service that was removed do not count against its successor. */
    void forget(Set<String> types) {
        failures.keySet().removeIf(target -> types.contains(target.type()));
    }

    /** No later call can end the failures for a resource, device or alert that does not exist. */
    public void forgetSubjects(Predicate<String> isDeleted) {
        failures.keySet().removeIf(target -> !target.subject().isEmpty() && isDeleted.test(target.subject()));
    }

    /** The calls that keep failing, and those that ignore their interrupt, as of {@link System#nanoTime}. */
    public List<Fault> faults(long now) {
        List<Fault> faults = new ArrayList<>();
        failures.values().removeIf(streak -> now - streak.lastNanos() > FAILURE_MEMORY.toNanos());
        failures.forEach((target, streak) -> {
            if (streak.count() >= FAILURE_LIMIT) {
                faults.add(new Fault(target.kind(), target.type(), target + " keeps failing: " + streak.reason()));
            }
        });
        abandoned.stream()
                .filter(call -> call.isStuck(now))
                .map(PluginCall::target)
                .collect(Collectors.toSet())
                .forEach(target -> faults.add(
                        new Fault(target.kind(), target.type(), target + " was interrupted and has not returned")));
        return faults;
    }
}
