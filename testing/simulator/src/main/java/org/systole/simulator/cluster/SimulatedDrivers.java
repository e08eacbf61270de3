package org.systole.simulator.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.fencing.FencingDriver.Metadata;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.FencingDriver.Request;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.core.command.LocalAgents.Call;
import org.systole.core.fencing.DeviceAccess;
import org.systole.core.fencing.DeviceRetries;
import org.systole.core.fencing.DriverUnavailableException;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.RebootMethod;

/** The fencing drivers of one process, on the virtual clock. */
final class SimulatedDrivers implements DeviceAccess {
    private static final List<Parameter> PARAMETERS = List.of(
            Parameter.optional("unit", "", "The switch; by default the one with the name of the device."),
            Parameter.optional("login", "", "The user."),
            Parameter.optionalSecret("password", "The user's password."),
            Parameter.optional("note", "", "Has no effect."));

    static final SortedMap<String, Metadata> TYPES = new TreeMap<>(Map.of(
            FenceDevices.POWER,
            new Metadata("A power switch", PARAMETERS),
            FenceDevices.FABRIC,
            new Metadata("A storage switch", PARAMETERS),
            FenceDevices.RESERVATION,
            new Metadata("Reservations on a disk", PARAMETERS, Set.of(Trait.UNFENCES, Trait.ON_TARGET))));

    private static final Duration POLL = Duration.ofMillis(100);
    private static final long REFUSAL_MILLIS = 2000;

    private final SimulatedCluster cluster;
    private final NodeProcess process;
    private final SortedMap<String, Integer> inProgress = new TreeMap<>();
    private long blockedMillis;

    SimulatedDrivers(SimulatedCluster cluster, NodeProcess process) {
        this.cluster = cluster;
        this.process = process;
    }

    @Override
    public long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(cluster.agenda.now());
    }

    /** Without quorum, a task can wait indefinitely, so it does not keep the cluster busy. */
    @Override
    public void after(Duration delay, Runnable task) {
        long millis = Math.max(1, delay.toMillis());
        if (process.controller().quorate()) {
            cluster.busyWithin(millis, millis, () -> process.run(task));
        } else {
            process.after(millis, task);
        }
    }

    @Override
    public void command(Call call, BooleanSupplier wanted, String unwanted, Consumer<Outcome> then) {
        String id = call.device().id();
        if (!wanted.getAsBoolean()) {
            after(Duration.ZERO, () -> then.accept(new Outcome.Failed(unwanted, List.of())));
        } else if (inProgress.getOrDefault(id, 0) >= call.device().options().limit()) {
            after(POLL, () -> command(call, wanted, unwanted, then));
        } else {
            inProgress.merge(id, 1, Integer::sum);
            new Command(call, wanted, outcome -> {
                        inProgress.merge(id, -1, Integer::sum);
                        then.accept(outcome);
                    })
                    .start();
        }
    }

    /** A call that is interrupted at its time limit, or when it is no longer wanted. */
    private final class Command {
        private final Call call;
        private final BooleanSupplier wanted;
        private final Consumer<Outcome> then;
        private final Request request;
        private final DeviceRetries retries;
        private final long deadline;
        private boolean ended;

        Command(Call call, BooleanSupplier wanted, Consumer<Outcome> then) {
            this.call = call;
            this.wanted = wanted;
            this.then = then;
            this.request = new Request(call.kind(), call.plugs(), call.device().parameters(), call.timeout());
            this.retries = new DeviceRetries(
                    request, call.device().options().tries(call.kind()), SimulatedDrivers.this::nanoTime);
            this.deadline = cluster.agenda.now() + call.timeout().toMillis();
        }

        void start() {
            send(request);
            after(POLL, this::watch);
        }

        private void send(Request next) {
            cluster.devices.command(call.device(), next, outcome -> process.run(() -> returned(outcome)));
        }

        private void returned(Outcome outcome) {
            if (!retries.isDueAfter(outcome)) {
                end(retries.outcome());
                return;
            }
            after(
                    DeviceRetries.PAUSE,
                    () -> retries.next()
                            .filter(any -> !ended && wanted.getAsBoolean())
                            .ifPresentOrElse(this::send, () -> end(retries.outcome())));
        }

        private void watch() {
            if (cluster.agenda.now() >= deadline) {
                end(new Outcome.Unknown("no response within " + call.timeout().toMillis() + " ms", List.of()));
            } else if (!wanted.getAsBoolean()) {
                end(new Outcome.Unknown("cancelled: no longer needed", List.of()));
            } else if (!ended) {
                after(POLL, this::watch);
            }
        }

        private void end(Outcome outcome) {
            if (!ended) {
                ended = true;
                cluster.trace(() -> process.node() + " has sent " + call.kind() + " " + call.plugs() + " to "
                        + call.device().id() + ": " + outcome.getClass().getSimpleName());
                then.accept(outcome);
            }
        }
    }

    /** Reads the device at once. The caller delays the result by {@link #takeBlockedMillis}. */
    @Override
    public Optional<Outcome> look(Call call) {
        if (inProgress.getOrDefault(call.device().id(), 0) > 0) {
            return Optional.empty();
        }
        Outcome outcome = cluster.devices.read(call.device(), call.kind(), call.plugs());
        blockedMillis += outcome instanceof Outcome.Confirmed ? 50 : REFUSAL_MILLIS;
        return Optional.of(outcome);
    }

    /** How long the calls of {@link #look} would have blocked, since this was last asked. */
    long takeBlockedMillis() {
        long millis = blockedMillis;
        blockedMillis = 0;
        return millis;
    }

    @Override
    public boolean hasMailboxes(String type) {
        return false;
    }

    @Override
    public RebootMethod rebootMethod(Device device, boolean onlyPlug) {
        return RebootMethod.of(device, TYPES.get(device.type()).traits(), false, onlyPlug);
    }

    @Override
    public Optional<Metadata> metadata(String type) {
        return Optional.ofNullable(TYPES.get(type));
    }

    @Override
    public Set<Trait> traits(Device device) throws DriverUnavailableException {
        return metadata(device.type())
                .orElseThrow(() -> new DriverUnavailableException("no driver for " + device))
                .traits();
    }

    @Override
    public void close() {
        inProgress.clear();
    }
}
