package org.systole.core.fencing;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.FencingDriver.PowerState;
import org.systole.api.fencing.MailboxDriver;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.RebootMethod;
import org.systole.core.registry.Offers;
import org.systole.core.state.Fencing;

/**
 * Drives fencing devices from this node. A node counts as fenced only when every one of its plugs on every device of
 * the attempt was read as exactly off; only then is any switched on again, and a failure there undoes nothing. A reboot
 * switches on only devices that are known to cut power; {@link RebootMethod} has the rule.
 */
public final class FencingWorker implements AutoCloseable {
    private final DeviceAccess calls;

    private volatile boolean disabled;

    public FencingWorker(Offers<FencingDriver> drivers) {
        this(new DeviceCalls(drivers));
    }

    public FencingWorker(DeviceAccess calls) {
        this.calls = calls;
    }

    /**
     * Whether a command may still be given: switches cannot check terms, so an isolated node must fall silent by
     * itself.
     */
    public interface Orders {
        /** Whether the log still wants this very attempt, and this node follows a leader with a majority. */
        boolean mayCut();

        /** Whether a majority has recorded the result and is still present, so that every later attempt is known. */
        boolean maySwitchOn();

        /** Whether no majority can exist without the target, so that none can have ordered a later attempt. */
        default boolean targetIsNeededForQuorum() {
            return false;
        }

        /** Whether a later attempt at the same node was decided, so that this one has nothing to say any more. */
        boolean overtaken();
    }

    /**
     * One attempt.
     *
     * @param devices all that the attempt names
     * @param watched the mailboxes that the target is known to watch
     * @param delay how long to wait before the first command
     * @param orders asked before every command to a device, and while it is carried out
     */
    public record Job(Fencing attempt, List<Device> devices, SortedSet<String> watched, Duration delay, Orders orders) {
        public Job {
            devices = List.copyOf(devices);
        }

        Duration timeout() {
            return Duration.ofMillis(attempt.order().timeoutMillis());
        }

        DeviceAccess.Call call(Device configured, Kind kind, boolean ownReboot) {
            Device device = attempt.how().equals("reboot") ? configured.forReboot() : configured;
            Map<String, String> about = about(device, attempt.target());
            about.put(MailboxDriver.ARMED, String.join(" ", watched));
            boolean reboot =
                    attempt.how().equals("reboot") && !configured.options().staysOff();
            about.put(MailboxDriver.REBOOT, String.valueOf(reboot));
            Duration limit = device.options().timeout(kind).orElse(timeout());
            return new DeviceAccess.Call(device, kind, device.plugsOf(attempt.target()), limit, about, ownReboot);
        }

        String unwanted() {
            return orders.overtaken()
                    ? "not started: superseded by a later attempt"
                    : "not started: no longer needed, or this node has lost quorum";
        }
    }

    /**
     * Carries one attempt out; returns at once.
     *
     * @param then told the outcome once, by a thread of the worker
     */
    public void fence(Job job, BiConsumer<Fencing.Outcome, String> then) {
        fence(job, false, then, () -> {});
    }

    /**
     * The same for a target that these devices may have just confirmed as off.
     *
     * @param finished called after the last command, which for a reboot is later than the outcome
     */
    public void fence(Job job, boolean alreadyOff, BiConsumer<Fencing.Outcome, String> then, Runnable finished) {
        new FencingSteps(calls, job, () -> disabled, then, finished).fence(alreadyOff);
    }

    /** Ends all fencing by this node, whose own reset is pending: it could take the surviving node with it. */
    public void disable() {
        disabled = true;
    }

    /** Only the first half of {@link #fence}, without a delay: the target stays off even if the job is a reboot. */
    public void powerOff(Job job, BiConsumer<Fencing.Outcome, String> then) {
        new FencingSteps(calls, job, () -> disabled, then, () -> {}).powerOff();
    }

    /**
     * Waits until the target's own watchdog has certainly reset it; returns at once. The order says how long that is.
     * Whether this node could have heard of the target all the while is asked again at the end.
     */
    public void awaitWatchdog(Fencing attempt, Orders orders, BiConsumer<Fencing.Outcome, String> then) {
        Job job = new Job(attempt, List.of(), new TreeSet<>(), Duration.ZERO, orders);
        new FencingSteps(calls, job, () -> disabled, then, () -> {}).awaitWatchdog();
    }

    /** Runs a task that may block, on a thread of the worker. */
    public void execute(Runnable task) {
        calls.after(Duration.ZERO, task);
    }

    /** The parameters that tell a driver which node is meant. */
    static Map<String, String> about(Device device, NodeId target) {
        Map<String, String> about = new TreeMap<>();
        if (device.plugs().size() != 1 || !device.parameters().containsKey("nodename")) {
            about.put("nodename", target.value());
        }
        return about;
    }

    /**
     * Whether the device answers: what a fencing resource's start and monitor ask. Gives way to fencing with it, which
     * then tells more than a look would.
     *
     * @return why not; empty if it does, or is just needed
     */
    public Optional<String> reach(Device device, Duration timeout) {
        Duration limit = device.options().timeout(Kind.MONITOR).orElse(timeout);
        return calls.look(new DeviceAccess.Call(device, Kind.MONITOR, List.of(), limit))
                .filter(o -> !(o instanceof Outcome.Confirmed))
                .map(FencingWorker::describe);
    }

    /**
     * Looks at a device and changes nothing.
     *
     * @param kind {@code STATUS} reads all plugs that the configuration names
     * @return empty if a node is just fenced with it
     */
    public Optional<Outcome> look(Device device, Kind kind, Duration timeout) {
        List<String> plugs = kind == Kind.STATUS
                ? device.plugs().values().stream()
                        .flatMap(List::stream)
                        .distinct()
                        .toList()
                : List.of();
        return calls.look(new DeviceAccess.Call(
                device, kind, plugs, device.options().timeout(kind).orElse(timeout)));
    }

    /**
     * Proves that a device lets this node in; switches nothing. Waits for what the device says.
     *
     * @return empty if a node is just fenced with it
     */
    public Optional<DeviceProof> prove(Device device, Collection<NodeId> cluster) {
        boolean readable = metadata(device.type())
                .map(m -> !m.traits().contains(FencingDriver.Trait.CANNOT_BE_READ))
                .orElse(true);
        if (calls.hasMailboxes(device.type())) {
            return DeviceProof.ofMailboxes(device, cluster, kind -> look(device, kind, DeviceProof.limit()));
        }
        return DeviceProof.of(device, cluster, readable, kind -> look(device, kind, DeviceProof.limit()));
    }

    /** The same, on a thread of the worker. */
    public void prove(Device device, Collection<NodeId> cluster, Consumer<Optional<DeviceProof>> then) {
        execute(() -> then.accept(prove(device, cluster)));
    }

    /** Reports once, on a thread of the worker, which of the nodes a device shows as off. Switches nothing. */
    public void readPower(
            String id, Supplier<Optional<Device>> device, Collection<NodeId> nodes, Consumer<Event.PowerRead> then) {
        execute(() -> {
            Event.PowerRead result = new Event.PowerRead(id, new TreeSet<>(), new TreeSet<>(nodes));
            try {
                result = device.get()
                        .map(found -> PowerStatus.read(calls, found, nodes))
                        .orElse(result);
            } finally {
                then.accept(result);
            }
        });
    }

    /** What a driver says of itself; empty if there is none of this type. */
    public Optional<FencingDriver.Metadata> metadata(String type) {
        return calls.metadata(type);
    }

    /** Only exactly the wanted state of every plug confirms. */
    static Fencing.Outcome judge(Outcome outcome, PowerState wanted) {
        if (outcome instanceof Outcome.Confirmed c) {
            boolean all =
                    !c.observed().isEmpty() && c.observed().values().stream().allMatch(s -> s == wanted);
            return all ? Fencing.Outcome.CONFIRMED : Fencing.Outcome.UNKNOWN;
        }
        return outcome instanceof Outcome.Failed ? Fencing.Outcome.FAILED : Fencing.Outcome.UNKNOWN;
    }

    static String describe(Outcome outcome) {
        if (outcome instanceof Outcome.Confirmed c) {
            if (c.observed().isEmpty()) {
                return c.verified() ? "the device responded" : "unverified, an exit code was accepted";
            }
            return (c.verified() ? "read back: " : "unverified, an exit code was accepted: ")
                    + String.join(
                            ", ",
                            c.observed().entrySet().stream()
                                    .map(plug -> "plug " + plug.getKey() + " is " + stateText(plug.getValue()))
                                    .toList());
        }
        return outcome instanceof Outcome.Failed f ? f.reason() : ((Outcome.Unknown) outcome).reason();
    }

    private static String stateText(PowerState state) {
        return switch (state) {
            case ON -> "on";
            case OFF -> "off";
            case OTHER -> "in an unknown state";
        };
    }

    @Override
    public void close() {
        calls.close();
    }
}
