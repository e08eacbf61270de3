package org.systole.core.fencing;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.FencingDriver.Request;
import org.systole.api.fencing.MailboxDriver;
import org.systole.api.fencing.RebootingDriver;
import org.systole.api.process.Ticker;
import org.systole.core.command.LocalAgents.Call;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.FencingParameters;
import org.systole.core.fencing.config.FencingParameters.Problem;
import org.systole.core.fencing.config.RebootMethod;
import org.systole.core.registry.CallResult;
import org.systole.core.registry.MaskedFailure;
import org.systole.core.registry.Offers;
import org.systole.core.registry.Offers.Lease;
import org.systole.core.registry.PluginCall;
import org.systole.core.state.KeptSecrets;
import org.systole.core.thread.EssentialThread;

/**
 * Calls drivers: for each device no more than it takes at a time, each call no longer than it may last and no longer
 * than it is wanted. Looks at a device give way to fencing with it.
 */
final class DeviceCalls implements DeviceAccess {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration METADATA = Duration.ofSeconds(30);
    private static final String STATUS_TIMEOUT = "pcmk_status_timeout";

    private static final Logger log = LoggerFactory.getLogger(DeviceCalls.class);

    private final Offers<FencingDriver> drivers;
    private final Map<String, Turns> turns = new ConcurrentHashMap<>();
    private final Map<String, PluginCall<Outcome>> looks = new ConcurrentHashMap<>();
    private final Set<PluginCall<Outcome>> inProgress = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            1,
            TimeUnit.MINUTES,
            new SynchronousQueue<>(),
            EssentialThread.factory("systole-fencing"),
            new ThreadPoolExecutor.DiscardPolicy());

    DeviceCalls(Offers<FencingDriver> drivers) {
        this.drivers = drivers;
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void after(Duration delay, Runnable task) {
        threads.execute(() -> {
            try {
                Ticker.system().pause(delay);
                task.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private interface Action {
        Outcome run(Request request) throws InterruptedException;
    }

    private record Turns(int limit, Semaphore free) {}

    private Semaphore turns(Device device) {
        int limit = device.options().limit();
        return turns.compute(
                        device.id(),
                        (id, now) -> now != null && now.limit() == limit
                                ? now
                                : new Turns(limit, new Semaphore(limit, true)))
                .free();
    }

    @Override
    public void command(Call call, BooleanSupplier wanted, String unwanted, Consumer<Outcome> then) {
        threads.execute(() -> then.accept(command(call, wanted, unwanted)));
    }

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

    @Override
    public Optional<Outcome> look(Call call) {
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

    @Override
    public boolean hasMailboxes(String type) {
        return drivers.provides(type, MailboxDriver.class);
    }

    @Override
    public RebootMethod rebootMethod(Device device, boolean onlyPlug) {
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

    @Override
    public Optional<FencingDriver.Metadata> metadata(String type) {
        return drivers.call(type, "metadata", METADATA, FencingDriver::metadata).flatMap(CallResult::value);
    }

    @Override
    public Set<FencingDriver.Trait> traits(Device device) throws DriverUnavailableException {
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
        Optional<String> missing = KeptSecrets.firstMissing(call.device().parameters());
        if (missing.isPresent()) {
            return new Outcome.Failed(
                    "the device was not contacted, because its secret " + missing.get()
                            + " is not stored; run systole secret set "
                            + call.device().id() + " " + missing.get(),
                    List.of());
        }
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
            case RETURNED -> RedactedOutcome.of(result.value().orElseThrow(), request.parameters());
            case THREW ->
                new Outcome.Unknown(reportBug(result.failure().orElseThrow(), request.parameters()), List.of());
            case TIMED_OUT, CANCELLED -> new Outcome.Unknown(result.reason(), List.of());
            case SUSPENDED, NOT_STARTED -> new Outcome.Failed("not started: " + result.reason(), List.of());
        };
    }

    private static Outcome.Failed noDriver(Device device) {
        return new Outcome.Failed("no driver for " + device + " is deployed on this node", List.of());
    }

    private static Outcome withRetries(Action action, Request request, int tries, BooleanSupplier wanted)
            throws InterruptedException {
        // The driver's metadata may have taken any time, and a late "on" could undo a later fencing.
        if (!wanted.getAsBoolean()) {
            return new Outcome.Failed("not started: no longer needed, or this node has lost quorum", List.of());
        }
        DeviceRetries retries = new DeviceRetries(request, tries, System::nanoTime);
        Optional<Request> next = Optional.of(request);
        while (next.isPresent() && retries.isDueAfter(action.run(next.get()))) {
            Ticker.system().pause(DeviceRetries.PAUSE);
            next = retries.next().filter(any -> wanted.getAsBoolean());
        }
        return retries.outcome();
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
        threads.shutdownNow();
        inProgress.forEach(PluginCall::cancel);
    }
}
