package org.systole.core.fencing;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.FencingDriver.PowerState;
import org.systole.api.fencing.MailboxDriver;
import org.systole.api.model.NodeId;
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
    /**
     * How long a rebooted node stays without power if the device does not set {@code dwell}: what supplies can buffer.
     */
    static final Duration DWELL = Duration.ofSeconds(5);

    private static final int SWITCH_ON_ATTEMPTS = 3;
    private static final Duration POLL = Duration.ofMillis(100);

    private static final Logger log = LoggerFactory.getLogger(FencingWorker.class);

    private final DeviceCalls calls;
    private final ExecutorService attempts =
            Executors.newCachedThreadPool(r -> DeviceCalls.daemon(r, "systole-fencing"));

    private volatile boolean disabled;

    public FencingWorker(Offers<FencingDriver> drivers) {
        this.calls = new DeviceCalls(drivers);
    }

    /**
     * Whether a command may still be given: switches cannot check terms, so an isolated node must fall silent by
     * itself.
     */
    public interface Orders {
        /** Whether the log still wants this very attempt, and this node follows a leader with a majority. */
        boolean mayCut();

        /** Whether this node follows a leader with a majority, so that it knows of every later attempt. */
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

        private Duration timeout() {
            return Duration.ofMillis(attempt.order().timeoutMillis());
        }

        private DeviceCalls.Call call(Device configured, Kind kind, boolean ownReboot) {
            Device device = attempt.how().equals("reboot") ? configured.forReboot() : configured;
            Map<String, String> about = about(device, attempt.target());
            about.put(MailboxDriver.ARMED, String.join(" ", watched));
            boolean reboot =
                    attempt.how().equals("reboot") && !configured.options().staysOff();
            about.put(MailboxDriver.REBOOT, String.valueOf(reboot));
            Duration limit = device.options().timeout(kind).orElse(timeout());
            return new DeviceCalls.Call(device, kind, device.plugsOf(attempt.target()), limit, about, ownReboot);
        }

        private String unwanted() {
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
        attempts.execute(() -> {
            try {
                execute(job, alreadyOff, then);
            } finally {
                finished.run();
            }
        });
    }

    private void execute(Job job, boolean alreadyOff, BiConsumer<Fencing.Outcome, String> then) {
        if (alreadyOff) {
            then.accept(Fencing.Outcome.CONFIRMED, "confirmed during the two-node takeover");
        }
        awaitOrElse(job.delay(), () -> !job.orders().mayCut());
        if (!job.attempt().cuts()) {
            all(job, Kind.ON, PowerState.ON, then);
        } else if ((alreadyOff || all(job, Kind.OFF, PowerState.OFF, then))
                && job.attempt().how().equals("reboot")) {
            switchOn(job);
        }
    }

    /** Ends all fencing by this node, whose own reset is pending: it could take the surviving node with it. */
    public void disable() {
        disabled = true;
    }

    /** Only the first half of {@link #fence}, without a delay: the target stays off even if the job is a reboot. */
    public void powerOff(Job job, BiConsumer<Fencing.Outcome, String> then) {
        attempts.execute(() -> all(job, Kind.OFF, PowerState.OFF, then));
    }

    /**
     * Waits until the target's own watchdog has certainly reset it; returns at once. The order says how long that is.
     * Whether this node could have heard of the target all the while is asked again at the end.
     */
    public void awaitWatchdog(Fencing attempt, Orders orders, BiConsumer<Fencing.Outcome, String> then) {
        attempts.execute(() -> {
            Duration time = Duration.ofMillis(attempt.order().timeoutMillis());
            // A majority that was lost and is back again does not make up for the time.
            if (awaitOrElse(time, () -> !orders.mayCut()) && orders.mayCut()) {
                then.accept(
                        Fencing.Outcome.CONFIRMED,
                        "reset by its watchdog: " + time.toSeconds()
                                + " s have passed without contact with the cluster");
            } else {
                then.accept(Fencing.Outcome.FAILED, "the wait for the watchdog was aborted: this node lost quorum");
            }
        });
    }

    /** The parameters that tell a driver which node is meant. */
    static Map<String, String> about(Device device, NodeId target) {
        Map<String, String> about = new TreeMap<>();
        if (device.plugs().size() != 1 || !device.parameters().containsKey("nodename")) {
            about.put("nodename", target.value());
        }
        return about;
    }

    /** What came of it at one device. */
    private record At(Device device, Fencing.Outcome outcome, String said) {}

    /** @return whether every device confirms */
    private boolean all(Job job, Kind kind, PowerState wanted, BiConsumer<Fencing.Outcome, String> then) {
        Optional<String> conflict = conflictWithTraits(job);
        if (conflict.isPresent()) {
            then.accept(Fencing.Outcome.FAILED, "not started: " + conflict.get());
            return false;
        }
        for (Device device : job.devices()) {
            if (device.isHeuristic() && kind == Kind.OFF) {
                Outcome condition = command(job, device, kind);
                if (judge(condition, wanted) != Fencing.Outcome.CONFIRMED) {
                    then.accept(Fencing.Outcome.FAILED, "not started: " + device.id() + ": " + describe(condition));
                    return false;
                }
            }
        }
        List<CompletableFuture<At>> under = job.devices().stream()
                .filter(device -> !device.isHeuristic())
                .map(device -> CompletableFuture.supplyAsync(
                        () -> {
                            Outcome o = command(job, device, kind);
                            return new At(device, judge(o, wanted), describe(o));
                        },
                        attempts))
                .toList();
        List<At> ended = under.stream().map(CompletableFuture::join).toList();
        Fencing.Outcome outcome = together(ended.stream().map(At::outcome).toList());
        then.accept(
                outcome,
                ended.size() == 1
                        ? ended.get(0).said()
                        : ended.stream()
                                .map(a -> a.device().id() + ": " + a.said())
                                .collect(Collectors.joining("; ")));
        return outcome == Fencing.Outcome.CONFIRMED;
    }

    /** The order may have been decided before any node had published the traits of these drivers. */
    private Optional<String> conflictWithTraits(Job job) {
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
    private Outcome command(Job job, Device device, Kind kind) {
        NodeId target = job.attempt().target();
        boolean ownReboot = job.attempt().how().equals("reboot") && method(job, device) == RebootMethod.OWN_REBOOT;
        return device.anyNode() || device.names(target)
                ? calls.command(
                        job.call(device, kind, ownReboot),
                        () -> !disabled && job.orders().mayCut(),
                        job.unwanted())
                : new Outcome.Failed("not started: " + device + " has no plug for " + target, List.of());
    }

    /** Half done is neither done nor certainly not done. */
    static Fencing.Outcome together(List<Fencing.Outcome> outcomes) {
        boolean alike = outcomes.stream().distinct().count() == 1;
        return alike ? outcomes.get(0) : Fencing.Outcome.UNKNOWN;
    }

    /**
     * Whether the device answers: what a fencing resource's start and monitor ask. Gives way to fencing with it, which
     * then tells more than a look would.
     *
     * @return why not; empty if it does, or is just needed
     */
    public Optional<String> reach(Device device, Duration timeout) {
        Duration limit = device.options().timeout(Kind.MONITOR).orElse(timeout);
        return calls.look(new DeviceCalls.Call(device, Kind.MONITOR, List.of(), limit))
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
        return calls.look(new DeviceCalls.Call(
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
        attempts.execute(() -> then.accept(prove(device, cluster)));
    }

    /** Reports once, on a thread of the worker, which of the nodes a device shows as off. Switches nothing. */
    public void readPower(
            Supplier<Optional<Device>> device, Collection<NodeId> nodes, Consumer<SortedSet<NodeId>> then) {
        attempts.execute(() -> {
            SortedSet<NodeId> off = new TreeSet<>();
            try {
                device.get().ifPresent(found -> off.addAll(PowerStatus.offNodes(calls, found, nodes)));
            } finally {
                then.accept(off);
            }
        });
    }

    /** What a driver says of itself; empty if there is none of this type. */
    public Optional<FencingDriver.Metadata> metadata(String type) {
        return calls.metadata(type);
    }

    private RebootMethod method(Job job, Device device) {
        long plugs = job.devices().stream()
                .filter(other -> !other.isHeuristic())
                .mapToLong(other -> other.plugsOf(job.attempt().target()).size())
                .sum();
        return calls.rebootMethod(device, plugs == 1);
    }

    /** The second half of a reboot. */
    private void switchOn(Job job) {
        long confirmed = System.nanoTime();
        Map<Device, RebootMethod> back = new LinkedHashMap<>();
        for (Device device : job.devices()) {
            RebootMethod method = method(job, device);
            if (method.hasSecondCommand()) {
                back.put(device, method);
            } else if (method == RebootMethod.OFF_ONLY && !device.isHeuristic()) {
                log.info(
                        "{} stays switched off at {} until it is unfenced.",
                        job.attempt().target(),
                        List.of(device));
            }
        }
        awaitOrElse(longest(List.copyOf(back.keySet()), FencingWorker::dwell), () -> false);
        // After a long pause of this node, an operator may have switched the target on, and a majority may exist.
        long until = confirmed
                + longest(job.devices(), FencingWorker::dwell)
                        .plus(job.timeout().multipliedBy(back.size()))
                        .toNanos();
        BooleanSupplier allowed = () -> job.orders().maySwitchOn()
                || (System.nanoTime() - until < 0 && job.orders().targetIsNeededForQuorum());
        back.forEach((device, method) -> switchOn(job, device, method == RebootMethod.OFF_THEN_OWN_REBOOT, allowed));
    }

    /** Asked again at each device: waiting for it may have taken longer than others need to decide anew. */
    private void switchOn(Job job, Device device, boolean ownReboot, BooleanSupplier allowed) {
        Orders orders = job.orders();
        Outcome on = new Outcome.Failed("not started", List.of());
        // A reboot command must not be repeated.
        int remaining = ownReboot ? 1 : SWITCH_ON_ATTEMPTS;
        while (remaining > 0 && !orders.overtaken() && !Thread.currentThread().isInterrupted()) {
            awaitOrElse(null, () -> orders.overtaken() || allowed.getAsBoolean());
            on = calls.command(
                    job.call(device, Kind.ON, ownReboot),
                    () -> !orders.overtaken() && allowed.getAsBoolean(),
                    "not started: this node has lost quorum");
            if (on instanceof Outcome.Confirmed) {
                remaining = 0;
            } else if (allowed.getAsBoolean() && --remaining > 0) {
                awaitOrElse(dwell(device), orders::overtaken);
            }
        }
        if (orders.overtaken()) {
            log.info(
                    "This node does not switch {} on again: a later attempt supersedes this one.",
                    job.attempt().target());
        } else if (judge(on, PowerState.ON) != Fencing.Outcome.CONFIRMED) {
            log.warn(
                    "SY-1503 {} was fenced, but could not be switched on again with {}: {}. {}",
                    job.attempt().target(),
                    device,
                    describe(on),
                    ownReboot
                            ? "The device is not known to cut power, so switch it on only if the machine is off."
                            : "Switch it on manually.");
        }
    }

    private static Duration longest(List<Device> devices, Function<Device, Duration> time) {
        return devices.stream().map(time).reduce(Duration.ZERO, (a, b) -> a.compareTo(b) > 0 ? a : b);
    }

    /**
     * Waits that long, for ever if no time is given, or until the condition holds or the worker is closed.
     *
     * @return whether the whole time is over
     */
    private static boolean awaitOrElse(Duration time, BooleanSupplier condition) {
        long until = time == null ? Long.MAX_VALUE : System.nanoTime() + time.toNanos();
        try {
            while (time == null || until - System.nanoTime() > 0) {
                if (condition.getAsBoolean()) {
                    return false;
                }
                long left = time == null ? Long.MAX_VALUE : until - System.nanoTime();
                TimeUnit.NANOSECONDS.sleep(Math.min(POLL.toNanos(), left));
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static Duration dwell(Device device) {
        String text = device.parameters().getOrDefault("dwell", "");
        return text.matches("[0-9]+(\\.[0-9]+)?") ? Duration.ofMillis((long) (Double.parseDouble(text) * 1000)) : DWELL;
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
        attempts.shutdownNow();
        calls.close();
    }
}
