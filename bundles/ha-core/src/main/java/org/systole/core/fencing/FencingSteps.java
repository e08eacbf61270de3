package org.systole.core.fencing;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.PowerState;
import org.systole.api.model.NodeId;
import org.systole.core.fencing.FencingWorker.Job;
import org.systole.core.fencing.FencingWorker.Orders;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.RebootMethod;
import org.systole.core.state.Fencing;

/**
 * The commands and waits of one fencing attempt. Each step schedules the next through {@link DeviceAccess}, so this
 * class has no thread and no clock, and the simulator runs it too.
 */
final class FencingSteps {
    /** How long a rebooted node stays without power if the device sets no {@code dwell}: what supplies can buffer. */
    private static final Duration DWELL = Duration.ofSeconds(5);

    private static final int SWITCH_ON_ATTEMPTS = 3;
    private static final Duration POLL = Duration.ofMillis(100);

    private static final Logger log = LoggerFactory.getLogger(FencingWorker.class);

    private final DeviceAccess calls;
    private final Job job;
    private final Orders orders;
    private final BooleanSupplier disabled;
    private final BiConsumer<Fencing.Outcome, String> report;
    private final Runnable finished;

    private record DeviceResult(Device device, Fencing.Outcome outcome, String text) {}

    /**
     * @param report receives the outcome once, and then {@code PENDING} for each device that fails to switch on
     * @param finished called after the last command
     */
    FencingSteps(
            DeviceAccess calls,
            Job job,
            BooleanSupplier disabled,
            BiConsumer<Fencing.Outcome, String> report,
            Runnable finished) {
        this.calls = calls;
        this.job = job;
        this.orders = job.orders();
        this.disabled = disabled;
        this.report = report;
        this.finished = finished;
    }

    void fence(boolean alreadyOff) {
        Runnable afterOff = job.attempt().how().equals("reboot") ? this::finishReboot : finished;
        after(Duration.ZERO, () -> {
            if (alreadyOff) {
                report.accept(Fencing.Outcome.CONFIRMED, "confirmed during the two-node takeover");
            }
            await(job.delay(), () -> !orders.mayCut(), elapsed -> {
                if (!job.attempt().cuts()) {
                    switchAll(Kind.ON, finished);
                } else if (alreadyOff) {
                    afterOff.run();
                } else {
                    switchAll(Kind.OFF, afterOff);
                }
            });
        });
    }

    void powerOff() {
        after(Duration.ZERO, () -> switchAll(Kind.OFF, finished));
    }

    void awaitWatchdog() {
        // A majority that was lost and is back again does not make up for the time.
        after(
                Duration.ZERO,
                () -> await(job.timeout(), () -> !orders.mayCut(), elapsed -> {
                    if (elapsed && orders.mayCut()) {
                        report.accept(
                                Fencing.Outcome.CONFIRMED,
                                "reset by its watchdog: " + job.timeout().toSeconds()
                                        + " s have passed without contact with the cluster");
                    } else {
                        fail("the wait for the watchdog was aborted: this node lost quorum");
                    }
                }));
    }

    private void fail(String reason) {
        report.accept(Fencing.Outcome.FAILED, reason);
        finished.run();
    }

    /** @param confirmed runs if every device confirms; otherwise the attempt is finished */
    private void switchAll(Kind kind, Runnable confirmed) {
        List<Device> conditions = job.devices().stream()
                .filter(device -> device.isHeuristic() && kind == Kind.OFF)
                .toList();
        conflictWithTraits()
                .ifPresentOrElse(
                        conflict -> fail("not started: " + conflict),
                        () -> test(conditions, () -> switchConcurrently(kind, confirmed)));
    }

    private void test(List<Device> conditions, Runnable passed) {
        if (conditions.isEmpty()) {
            passed.run();
            return;
        }
        command(conditions.get(0), Kind.OFF, result -> {
            if (result.outcome() == Fencing.Outcome.CONFIRMED) {
                test(conditions.subList(1, conditions.size()), passed);
            } else {
                fail("not started: " + result.device().id() + ": " + result.text());
            }
        });
    }

    private void switchConcurrently(Kind kind, Runnable confirmed) {
        List<Device> devices =
                job.devices().stream().filter(device -> !device.isHeuristic()).toList();
        AtomicReferenceArray<DeviceResult> results = new AtomicReferenceArray<>(devices.size());
        AtomicInteger pending = new AtomicInteger(devices.size());
        if (devices.isEmpty()) {
            conclude(List.of(), confirmed);
        }
        IntStream.range(0, devices.size())
                .forEach(index -> command(devices.get(index), kind, result -> {
                    results.set(index, result);
                    if (pending.decrementAndGet() == 0) {
                        conclude(
                                IntStream.range(0, devices.size())
                                        .mapToObj(results::get)
                                        .toList(),
                                confirmed);
                    }
                }));
    }

    /** If the devices disagree, the node is neither certainly fenced nor certainly untouched. */
    private void conclude(List<DeviceResult> results, Runnable confirmed) {
        boolean alike = results.stream().map(DeviceResult::outcome).distinct().count() == 1;
        Fencing.Outcome outcome = alike ? results.get(0).outcome() : Fencing.Outcome.UNKNOWN;
        report.accept(
                outcome,
                results.stream()
                        .map(result ->
                                (results.size() == 1 ? "" : result.device().id() + ": ") + result.text())
                        .collect(Collectors.joining("; ")));
        (outcome == Fencing.Outcome.CONFIRMED ? confirmed : finished).run();
    }

    /** The order may have been decided before any node had published the traits of these drivers. */
    private Optional<String> conflictWithTraits() {
        Fencing attempt = job.attempt();
        boolean cutsPower = false;
        boolean unfencesOnTarget = false;
        try {
            for (Device device : job.devices()) {
                Set<FencingDriver.Trait> traits = calls.traits(device);
                cutsPower |= !device.leavesPowerOn(traits);
                unfencesOnTarget |= traits.contains(FencingDriver.Trait.ON_TARGET);
            }
        } catch (DriverUnavailableException e) {
            return Optional.of(e.getMessage());
        }
        if (attempt.order().effect().excludesFabricOnly() && !cutsPower) {
            return Optional.of("this attempt must cut the power, which " + job.devices() + " cannot do");
        }
        // fence_scsi would give this node the target's key, and fencing this node would then leave its access intact.
        if (!attempt.cuts() && !attempt.executor().equals(attempt.target()) && unfencesOnTarget) {
            return Optional.of("with " + job.devices() + ", " + attempt.target() + " must unfence itself");
        }
        return Optional.empty();
    }

    /** This node may resolve the device differently than the coordinator did, or from a newer configuration. */
    private void command(Device device, Kind kind, Consumer<DeviceResult> then) {
        NodeId target = job.attempt().target();
        if (!device.anyNode() && !device.names(target)) {
            then.accept(new DeviceResult(
                    device, Fencing.Outcome.FAILED, "not started: " + device + " has no plug for " + target));
            return;
        }
        boolean ownReboot = job.attempt().how().equals("reboot") && method(device) == RebootMethod.OWN_REBOOT;
        send(
                job.call(device, kind, ownReboot),
                () -> !disabled.getAsBoolean() && orders.mayCut(),
                job.unwanted(),
                then);
    }

    private void send(DeviceAccess.Call call, BooleanSupplier wanted, String unwanted, Consumer<DeviceResult> then) {
        PowerState state = call.kind() == Kind.ON ? PowerState.ON : PowerState.OFF;
        calls.command(
                call,
                wanted,
                unwanted,
                outcome -> step(() -> then.accept(new DeviceResult(
                        call.device(), FencingWorker.judge(outcome, state), FencingWorker.describe(outcome)))));
    }

    private RebootMethod method(Device device) {
        long plugs = job.devices().stream()
                .filter(other -> !other.isHeuristic())
                .mapToLong(other -> other.plugsOf(job.attempt().target()).size())
                .sum();
        return calls.rebootMethod(device, plugs == 1);
    }

    /** The second half of a reboot. */
    private void finishReboot() {
        long confirmed = calls.nanoTime();
        Map<Device, RebootMethod> back = new LinkedHashMap<>();
        for (Device device : job.devices()) {
            RebootMethod method = method(device);
            if (method.hasSecondCommand()) {
                back.put(device, method);
            } else if (method == RebootMethod.OFF_ONLY && !device.isHeuristic()) {
                log.info(
                        "{} stays switched off at {} until it is unfenced.",
                        job.attempt().target(),
                        List.of(device));
            }
        }
        // After a long pause of this node, an operator may have switched the target on, and a majority may exist.
        long until = confirmed
                + longestDwell(job.devices())
                        .plus(job.timeout().multipliedBy(back.size()))
                        .toNanos();
        BooleanSupplier allowed =
                () -> orders.maySwitchOn() || (calls.nanoTime() - until < 0 && orders.targetIsNeededForQuorum());
        after(longestDwell(back.keySet()), () -> switchOn(List.copyOf(back.entrySet()), allowed));
    }

    private void switchOn(List<Map.Entry<Device, RebootMethod>> devices, BooleanSupplier allowed) {
        if (devices.isEmpty()) {
            finished.run();
            return;
        }
        boolean ownReboot = devices.get(0).getValue() == RebootMethod.OFF_THEN_OWN_REBOOT;
        // A reboot command must not be repeated.
        switchOn(
                job.call(devices.get(0).getKey(), Kind.ON, ownReboot),
                ownReboot ? 1 : SWITCH_ON_ATTEMPTS,
                allowed,
                () -> switchOn(devices.subList(1, devices.size()), allowed));
    }

    /** Checks again at each device: waiting for it may have taken longer than others need to order a new attempt. */
    private void switchOn(DeviceAccess.Call call, int attempts, BooleanSupplier allowed, Runnable next) {
        if (orders.overtaken()) {
            log.info(
                    "This node does not switch {} on again: a later attempt supersedes this one.",
                    job.attempt().target());
            finished.run();
            return;
        }
        if (!allowed.getAsBoolean()) {
            after(POLL, () -> switchOn(call, attempts, allowed, next));
            return;
        }
        BooleanSupplier wanted = () -> !orders.overtaken() && allowed.getAsBoolean();
        send(call, wanted, "not started: this node has lost quorum", result -> {
            if (result.outcome() == Fencing.Outcome.CONFIRMED) {
                next.run();
            } else if (!wanted.getAsBoolean()) {
                switchOn(call, attempts, allowed, next);
            } else if (attempts > 1) {
                await(dwell(call.device()), orders::overtaken, elapsed -> switchOn(call, attempts - 1, allowed, next));
            } else {
                log.warn(
                        "SY-1503 {} was fenced, but could not be switched on again with {}: {}. {}",
                        job.attempt().target(),
                        call.device(),
                        result.text(),
                        call.ownReboot()
                                ? "The device is not known to cut power, so switch it on only if the machine is off."
                                : "Switch it on manually.");
                report.accept(
                        Fencing.Outcome.PENDING, "not switched on again with " + call.device() + ": " + result.text());
                next.run();
            }
        });
    }

    private static Duration longestDwell(Collection<Device> devices) {
        return devices.stream()
                .map(FencingSteps::dwell)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    private static Duration dwell(Device device) {
        String text = device.parameters().getOrDefault("dwell", "");
        return text.matches("[0-9]+(\\.[0-9]+)?") ? Duration.ofMillis((long) (Double.parseDouble(text) * 1000)) : DWELL;
    }

    /** Waits that long, or until the condition holds. The consumer learns whether the whole time has elapsed. */
    private void await(Duration time, BooleanSupplier condition, Consumer<Boolean> then) {
        awaitUntil(calls.nanoTime() + time.toNanos(), condition, then);
    }

    private void awaitUntil(long until, BooleanSupplier condition, Consumer<Boolean> then) {
        long left = until - calls.nanoTime();
        if (left <= 0 || condition.getAsBoolean()) {
            then.accept(left <= 0);
        } else {
            after(Duration.ofNanos(Math.min(POLL.toNanos(), left)), () -> awaitUntil(until, condition, then));
        }
    }

    private void after(Duration delay, Runnable task) {
        calls.after(delay, () -> step(task));
    }

    /** A bug must not keep the node's shutdown waiting for this attempt. */
    private void step(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            finished.run();
            throw e;
        }
    }
}
