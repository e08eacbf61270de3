package org.systole.core.fencing;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.FencingDriver.Request;
import org.systole.api.fencing.MailboxDriver;
import org.systole.api.fencing.RebootingDriver;
import org.systole.api.process.Deadline;
import org.systole.api.process.Ticker;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.FencingParameters;
import org.systole.core.fencing.config.FencingParameters.Problem;
import org.systole.core.fencing.config.RebootMethod;
import org.systole.core.registry.CallResult;
import org.systole.core.registry.MaskedFailure;
import org.systole.core.registry.Offers;
import org.systole.core.registry.Offers.Lease;
import org.systole.core.registry.PluginCall;
import org.systole.core.thread.EssentialThread;

/**
 * Calls drivers: for each device no more than it takes at a time, each call no longer than it may last and no longer
 * than it is wanted. Looks at a device give way to fencing with it.
 */
final class DeviceCalls implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration METADATA = Duration.ofSeconds(30);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);
    private static final String STATUS_TIMEOUT = "pcmk_status_timeout";

    private static final Logger log = LoggerFactory.getLogger(DeviceCalls.class);

    private final Offers<FencingDriver> drivers;
    private final Map<String, Turns> turns = new ConcurrentHashMap<>();
    private final Map<String, PluginCall<Outcome>> looks = new ConcurrentHashMap<>();
    private final Set<PluginCall<Outcome>> inProgress = ConcurrentHashMap.newKeySet();

    DeviceCalls(Offers<FencingDriver> drivers) {
        this.drivers = drivers;
    }

    static Thread daemon(Runnable task, String name) {
        return EssentialThread.factory(name).newThread(task);
    }

    private interface Action {
        Outcome run(Request request) throws InterruptedException;
    }

    private record Turns(int limit, Semaphore free) {}

    /**
     * One call.
     *
     * @param about what the cluster knows of the node concerned, told to the driver beside the device's parameters
     * @param ownReboot whether the request goes to {@link RebootingDriver#reboot}
     */
    record Call(
            Device device,
            Kind kind,
            List<String> plugs,
            Duration timeout,
            Map<String, String> about,
            boolean ownReboot) {
        /** One that concerns no node. */
        Call(Device device, Kind kind, List<String> plugs, Duration timeout) {
            this(device, kind, plugs, timeout, Map.of(), false);
        }
    }

    private Semaphore turns(Device device) {
        int limit = device.options().limit();
        return turns.compute(
                        device.id(),
                        (id, now) -> now != null && now.limit() == limit
                                ? now
                                : new Turns(limit, new Semaphore(limit, true)))
                .free();
    }

    /**
     * Waits for the device to be free, and calls its driver.
     *
     * @param wanted asked before the device is told anything, and all the while: an order dies with its request
     * @param unwanted what is said where it was no longer wanted before it began
     */
    Outcome command(Call call, BooleanSupplier wanted, String unwanted) {
        Optional.ofNullable(looks.get(call.device().id())).ifPresent(PluginCall::cancel);
        Semaphore free = turns(call.device());
        try {
            while (wanted.getAsBoolean()) {
                if (free.tryAcquire(POLL.toMillis(), TimeUnit.MILLISECONDS)) {
                    try {
                        return wanted.getAsBoolean() ? drive(call, wanted) : new Outcome.Failed(unwanted, List.of());
                    } finally {
                        free.release();
                    }
                }
            }
            return new Outcome.Failed(unwanted, List.of());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Outcome.Failed("not started: the node is stopping", List.of());
        }
    }

    /**
     * Asks a device something that changes nothing.
     *
     * @return empty if a node is fenced with it meanwhile, which tells more than a look would, or if its checks are
     *     suspended: a failure could prevent fencing with it
     */
    Optional<Outcome> look(Call call) {
        Semaphore free = turns(call.device());
        try {
            if (!free.tryAcquire(call.timeout().toMillis(), TimeUnit.MILLISECONDS)) {
                return Optional.empty();
            }
            try {
                return Optional.of(drive(call, () -> true));
            } finally {
                looks.remove(call.device().id());
                free.release();
            }
        } catch (CancellationException e) {
            log.debug("The device check of {} was not completed: {}", call.device(), e.getMessage());
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    boolean hasMailboxes(String type) {
        return drivers.provides(type, MailboxDriver.class);
    }

    /** Without a driver to ask, nothing shows that the device cuts power. */
    RebootMethod rebootMethod(Device device, boolean onlyPlug) {
        return drivers.call(
                        device.type(),
                        "metadata",
                        METADATA,
                        driver -> RebootMethod.of(
                                device, driver.metadata().traits(), driver instanceof RebootingDriver, onlyPlug))
                .flatMap(result -> {
                    result.failure().ifPresent(cause -> reportBug(cause, Map.of()));
                    return result.value();
                })
                .orElse(RebootMethod.OFF_ONLY);
    }

    /** Empty if the driver is missing or fails. Each call to its devices then fails, and says why. */
    Optional<FencingDriver.Metadata> metadata(String type) {
        return drivers.call(type, "metadata", METADATA, FencingDriver::metadata).flatMap(CallResult::value);
    }

    /** For decisions in which unknown traits must not count as none. */
    Set<FencingDriver.Trait> traits(Device device) throws DriverUnavailableException {
        CallResult<FencingDriver.Metadata> result = drivers.call(
                        device.type(), "metadata", METADATA, FencingDriver::metadata)
                .orElseThrow(
                        () -> new DriverUnavailableException(noDriver(device).reason()));
        return result.value()
                .orElseThrow(() -> new DriverUnavailableException(explain(result)))
                .traits();
    }

    /**
     * A request with the time that the driver needs for it.
     *
     * @param unknown the device's parameters that the driver does not know
     */
    private record Prepared(List<Problem> unknown, Request request, Duration limit) {}

    private Outcome drive(Call call, BooleanSupplier wanted) {
        Optional<CallResult<Prepared>> result =
                drivers.call(call.device().type(), "metadata", METADATA, driver -> prepare(call, driver));
        if (result.isEmpty()) {
            return noDriver(call.device());
        }
        return result.get()
                .value()
                .map(prepared -> prepared.unknown().isEmpty()
                        ? drive(call, prepared.request(), prepared.limit(), wanted)
                        : new Outcome.Failed(notAsked(prepared.unknown()), List.of()))
                .orElseGet(() -> new Outcome.Failed("not started: " + explain(result.get()), List.of()));
    }

    private static Prepared prepare(Call call, FencingDriver driver) {
        Device device = call.device();
        FencingDriver.Metadata said = driver.metadata();
        List<Problem> unknown = FencingParameters.unknown(device.type(), said, device.parameters());
        Map<String, String> told = FencingParameters.told(said, device.parameters());
        told.putAll(call.about());
        if (!(driver instanceof MailboxDriver)) {
            told.keySet().removeAll(List.of(MailboxDriver.ARMED, MailboxDriver.REBOOT));
        }
        // Drivers get one spelling of the duration.
        told.remove(STATUS_TIMEOUT);
        device.options().timeout(Kind.STATUS).ifPresent(t -> told.put(STATUS_TIMEOUT, t.toMillis() + "ms"));
        Request request = new Request(call.kind(), call.plugs(), told, call.timeout());
        Duration limit = unknown.isEmpty() ? driver.timeLimit(request) : Duration.ZERO;
        return new Prepared(unknown, request, Duration.ofNanos(limit.toNanos())); // a bad limit fails in the guard
    }

    /** Takes a lease of its own, because the time limit is known only after the driver was asked. */
    private Outcome drive(Call call, Request request, Duration limit, BooleanSupplier wanted) {
        Device device = call.device();
        Optional<Lease<FencingDriver>> lease = drivers.lease(device.type(), limit);
        if (lease.isEmpty()) {
            return noDriver(device);
        }
        try (Lease<FencingDriver> held = lease.get()) {
            int tries = device.options().tries(request.kind());
            if (call.ownReboot() && !(held.service() instanceof RebootingDriver)) {
                return new Outcome.Failed("not started: the driver for " + device + " was replaced", List.of());
            }
            Action action = call.ownReboot() ? ((RebootingDriver) held.service())::reboot : held.service()::fence;
            PluginCall<Outcome> guarded = held.prepare(
                    request.kind().name().toLowerCase(Locale.ROOT),
                    device.id(),
                    driver -> withRetries(action, request, tries, wanted));
            boolean look = request.kind() != Kind.OFF && request.kind() != Kind.ON;
            if (look) {
                looks.put(device.id(), guarded);
            }
            inProgress.add(guarded);
            try {
                return outcome(guarded.await(limit, wanted), request, look);
            } finally {
                inProgress.remove(guarded);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Outcome.Unknown("the node is stopping", List.of());
        }
    }

    /** Only a call that never started has certainly failed. */
    private static Outcome outcome(CallResult<Outcome> result, Request request, boolean look) {
        if (look && (result.end() == CallResult.End.CANCELLED || result.end() == CallResult.End.SUSPENDED)) {
            throw new CancellationException(result.reason());
        }
        return switch (result.end()) {
            case RETURNED -> result.value().orElseThrow();
            case THREW -> new Outcome.Unknown(
                    reportBug(result.failure().orElseThrow(), request.parameters()), List.of());
            case TIMED_OUT, CANCELLED -> new Outcome.Unknown(result.reason(), List.of());
            case SUSPENDED, NOT_STARTED -> new Outcome.Failed("not started: " + result.reason(), List.of());
        };
    }

    private static Outcome.Failed noDriver(Device device) {
        return new Outcome.Failed("no driver for " + device + " is deployed on this node", List.of());
    }

    /**
     * All tries share the request's timeout, and none begins in its last third. A retry that fails does not replace an
     * earlier outcome, which may say that the command could have worked.
     */
    private static Outcome withRetries(Action action, Request request, int tries, BooleanSupplier wanted)
            throws InterruptedException {
        // The driver's metadata may have taken any time, and a late "on" could undo a later fencing.
        if (!wanted.getAsBoolean()) {
            return new Outcome.Failed("not started: no longer needed, or this node has lost quorum", List.of());
        }
        Deadline deadline = Deadline.in(request.timeout(), Ticker.system());
        Duration least = request.timeout().dividedBy(3).plus(RETRY_PAUSE);
        Outcome outcome = checked(action.run(request), request);
        for (int tried = 1; tried < tries; tried++) {
            if (outcome instanceof Outcome.Confirmed || deadline.left().compareTo(least) < 0) {
                break;
            }
            Ticker.system().pause(RETRY_PAUSE);
            Duration left = deadline.left();
            if (left.isZero() || !wanted.getAsBoolean()) {
                break;
            }
            Outcome next = checked(
                    action.run(new Request(request.kind(), request.plugs(), request.parameters(), left)), request);
            outcome = next instanceof Outcome.Failed ? outcome : next;
        }
        return outcome;
    }

    /** Counts the plugs, because a driver may spell their names differently. */
    private static Outcome checked(Outcome outcome, Request request) {
        Objects.requireNonNull(outcome, "the driver returned no outcome");
        boolean incomplete = request.kind() == Kind.OFF
                && outcome instanceof Outcome.Confirmed
                && outcome.observed().size() < Set.copyOf(request.plugs()).size();
        return incomplete
                ? new Outcome.Unknown(
                        "of the plugs " + request.plugs() + ", the driver reported only " + outcome.observed(),
                        outcome.steps(),
                        outcome.observed())
                : outcome;
    }

    private static String explain(CallResult<?> result) {
        return result.failure()
                .map(cause -> reportBug(cause, Map.of()))
                .orElseGet(() -> "the driver did not provide its metadata: " + result.reason());
    }

    /** Logs a driver's exception, and returns the text for the outcome. */
    private static String reportBug(Throwable cause, Map<String, String> parameters) {
        log.error("SY-1502 A fencing driver failed; this is a bug in the driver.", MaskedFailure.of(cause, parameters));
        return "the driver failed with " + cause.getClass().getName();
    }

    /** A parameter that nobody reads may be the one that says which outlet is meant. */
    private static String notAsked(List<Problem> unknown) {
        return "the device was not contacted, because "
                + unknown.stream().map(Problem::sentence).collect(Collectors.joining(", and "))
                + "; run systole verify for suggested corrections";
    }

    @Override
    public void close() {
        inProgress.forEach(PluginCall::cancel);
    }
}
