package org.systole.simulator.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.FencingDriver.PowerState;
import org.systole.api.fencing.FencingDriver.Request;
import org.systole.api.model.NodeId;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.FencingTopology;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DeviceReports;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.InterruptedUnfencings;

/**
 * The switches behind the configured fence devices. A switch executes the commands that it has accepted in their order,
 * even if their sender has died or given up.
 *
 * <p>A device uses the switch that its parameter {@code unit} names, or else the one with its own name. A machine needs
 * all its outlets, but only one of the {@link #FEEDS}. The switch {@code dead} never responds, and {@code bmc-NODE}
 * only while its machine has a supply. A device with {@code login} or {@code password} needs a password that begins
 * with {@code right-}.
 */
public final class FenceDevices {
    public static final String POWER = "simulated";

    /** Cuts a machine off from the storage. The configuration must declare that. */
    public static final String FABRIC = "san";

    /** The same, but its driver declares it, and a node must unfence itself. */
    public static final String RESERVATION = "reservation";

    public static final List<String> FEEDS = List.of("feed-a", "feed-b");

    private static final String BMC = "bmc-";
    private static final long REFUSAL_MILLIS = 2000;

    private final SimulatedCluster cluster;
    private final SortedMap<String, Fault> faults = new TreeMap<>();

    /** When the last accepted command for each switch and machine takes effect. */
    private final SortedMap<String, Long> pendingUntil = new TreeMap<>();

    private boolean down;
    private long switchMillis;
    private long lastFailure = -1;

    /** What can be wrong with a switch. */
    public enum Fault {
        UNREACHABLE,
        /** A command gets no response until its timeout, and has no effect. */
        HANGS,
        /** It responds, but does not switch. */
        IGNORES,
        /** It switches, but the state cannot be read back. */
        UNCONFIRMED
    }

    FenceDevices(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.switchMillis = cluster.setup.number("switch-ms", 300);
    }

    // ---- faults

    public void breakAll() {
        down = true;
    }

    public void breakOne(String unit, Fault fault) {
        faults.put(unit, fault);
    }

    public void slowDown(long millis) {
        switchMillis = millis;
    }

    /** A slow switch stays slow. */
    public void repair() {
        down = false;
        faults.clear();
    }

    public boolean hasFault() {
        return down || !faults.isEmpty();
    }

    /** The longest time until a command takes effect. */
    public long switchMillis() {
        return switchMillis;
    }

    /** Whether a call has failed since that time, other than to a switch that is dead by design. */
    public boolean hasFailedSince(long millis) {
        return lastFailure >= millis;
    }

    // ---- what the checks ask

    public boolean suppliesPower(Machine machine) {
        return machine.outletsOff.isEmpty() || !cutsPower(machine.outletsOff);
    }

    private static boolean cutsPower(Set<String> outlets) {
        return outlets.containsAll(FEEDS) || !FEEDS.containsAll(outlets);
    }

    /** Whether a device or its watchdog could fence the node now. True if it needs none and nothing is broken. */
    public boolean canFence(NodeId node) {
        ClusterState state = cluster.log.committed();
        boolean needsFencing = state.options().fencingEnabled()
                && !cluster.isWitness(node)
                && state.node(node).life() != Life.DOWN;
        return needsFencing ? (workingLevels(node).findAny().isPresent() || hasWatchdog(node)) : !hasFault();
    }

    /** Whether a device could switch the machine off now. */
    public boolean canCutPower(NodeId node) {
        return workingLevels(node).anyMatch(level -> level.stream().anyMatch(device -> !isFabric(device)));
    }

    /** Whether the cluster has a request that the devices cannot fulfil, and so never rests. */
    public boolean keepsFailing() {
        boolean takeoverFails = hasFault()
                && cluster.log.committed().layout().isTwoNodeMode()
                && cluster.voters().stream()
                        .anyMatch(node -> !cluster.machine(node).outletsOff.isEmpty());
        return takeoverFails
                || cluster.log.committed().fencing().demands().values().stream()
                        .anyMatch(demand -> demand.tries() > 0
                                && (hasFault()
                                        || workingLevels(demand.target())
                                                .findAny()
                                                .isEmpty()));
    }

    /** Whether the node may get no resources, because a device cannot unfence it. */
    public boolean cannotUnfence(NodeId node) {
        return FencingDevices.on(node, cluster.log.committed()).all().stream()
                .filter(FenceDevices::isFabric)
                .anyMatch(device -> !works(device) || lacksPassword(node, device));
    }

    /** See the limits of the workers' key in docs/reference/security.md. */
    private boolean lacksPassword(NodeId node, Device device) {
        return cluster.hasWorkersKey(node)
                && device.type().equals(RESERVATION)
                && device.parameters().containsKey("password");
    }

    private Stream<List<Device>> workingLevels(NodeId node) {
        FencingDevices configured = FencingDevices.on(node, cluster.log.committed());
        return FencingTopology.of(configured, DeviceReports.NONE).of(node).levels().stream()
                .map(FencingTopology.Level::devices)
                .filter(level -> level.stream().allMatch(this::works))
                .filter(level -> !level.stream().allMatch(FenceDevices::isFabric) || !mayBeUnfencedLate(node));
    }

    /** Whether a lost node may still send a command that reconnects this one; see docs/reference/fencing.md. */
    private boolean mayBeUnfencedLate(NodeId node) {
        ClusterState state = cluster.log.committed();
        return !state.node(node).idle()
                && InterruptedUnfencings.of(state).stream()
                        .anyMatch(attempt -> attempt.target().equals(node)
                                && !state.node(attempt.executor()).online());
    }

    /** The exceptions are those of docs/reference/fencing.md. */
    private boolean hasWatchdog(NodeId node) {
        ClusterState state = cluster.log.committed();
        NodeRecord record = state.node(node);
        return state.options().reliesOnWatchdogs()
                && !state.layout().isTwoNodeMode()
                && !state.isWorker(node)
                && record.incarnation()
                        .filter(life -> record.agents().contains(Capabilities.WATCHDOG_BOOT + life.boot()))
                        .isPresent()
                && !record.capabilities().feedsAlone()
                && record.resources().values().stream()
                        .noneMatch(resource -> resource.known().brought());
    }

    private boolean works(Device device) {
        return refusal(device).isEmpty() && !faults.containsKey(unit(device));
    }

    static boolean isFabric(Device device) {
        return !device.type().equals(POWER);
    }

    private static String unit(Device device) {
        return device.parameters().getOrDefault("unit", device.id());
    }

    // ---- calls

    private Optional<String> refusal(Device device) {
        String unit = unit(device);
        if (down || isDeadByDesign(unit) || faults.get(unit) == Fault.UNREACHABLE || faults.get(unit) == Fault.HANGS) {
            return Optional.of(unit + " does not respond");
        }
        return Optional.of("the login was refused").filter(_ -> hasWrongPassword(device));
    }

    private static boolean hasWrongPassword(Device device) {
        return Stream.of("login", "password")
                        .anyMatch(name -> device.parameters().containsKey(name))
                && !device.parameters().getOrDefault("password", "").startsWith("right-");
    }

    /** Whether some device lacks the password that it needs on this node. */
    public boolean refusesLogin(NodeId node) {
        return FencingDevices.on(node, cluster.log.committed()).all().stream().anyMatch(FenceDevices::hasWrongPassword);
    }

    public boolean isDeadByDesign(String unit) {
        if (!unit.startsWith(BMC)) {
            return unit.equals("dead");
        }
        Machine machine = cluster.machine(new NodeId(unit.substring(BMC.length())));
        Set<String> others = new TreeSet<>(machine.outletsOff);
        others.remove(unit);
        return machine.broken || cutsPower(others);
    }

    private Outcome failed(Device device, Outcome outcome) {
        if (!isDeadByDesign(unit(device))) {
            lastFailure = cluster.agenda.now();
        }
        return outcome;
    }

    /** A request that switches nothing. Plugs are named like their machines. */
    Outcome read(Device device, Kind kind, List<String> plugs) {
        List<String> wanted = kind == Kind.LIST
                ? cluster.machines().stream()
                        .map(machine -> machine.node.value())
                        .toList()
                : plugs;
        return refusal(device)
                .map(reason -> failed(device, new Outcome.Failed(reason, List.of())))
                .orElseGet(() -> new Outcome.Confirmed(states(device, wanted), List.of()));
    }

    private SortedMap<String, PowerState> states(Device device, List<String> plugs) {
        SortedMap<String, PowerState> states = new TreeMap<>();
        for (String plug : plugs) {
            Machine machine = cluster.machine(new NodeId(plug));
            boolean on = isFabric(device) ? machine.storage : !machine.outletsOff.contains(unit(device));
            boolean unclear = faults.get(unit(device)) == Fault.UNCONFIRMED
                    || pendingUntil.getOrDefault(unit(device) + " " + plug, -1L) >= cluster.agenda.now();
            states.put(plug, unclear ? PowerState.OTHER : on ? PowerState.ON : PowerState.OFF);
        }
        return states;
    }

    /** Switches one plug, and reads it back. */
    void command(Device device, Request request, Consumer<Outcome> then) {
        Fault fault = faults.get(unit(device));
        Optional<String> refusal = refusal(device)
                .or(() -> Optional.of("the plug has not switched").filter(any -> fault == Fault.IGNORES));
        if (refusal.isPresent()) {
            Outcome outcome = failed(device, new Outcome.Failed(refusal.get(), List.of()));
            long millis = Math.min(
                    fault == Fault.HANGS ? Long.MAX_VALUE : REFUSAL_MILLIS,
                    request.timeout().toMillis() - 1);
            cluster.agenda.after(millis, () -> then.accept(outcome));
            return;
        }
        Machine machine = cluster.machine(new NodeId(request.plugs().get(0)));
        boolean on = request.kind() == Kind.ON;
        String key = unit(device) + " " + machine.node;
        long now = cluster.agenda.now();
        boolean repeated = (fault == Fault.UNCONFIRMED || keepsFailing())
                && on == (isFabric(device) ? machine.storage : !machine.outletsOff.contains(unit(device)));
        if (!repeated) {
            cluster.record(
                    Observation.Kind.FENCE_COMMAND,
                    machine.node,
                    "",
                    isFabric(device) ? (on ? "connect" : "disconnect") : on ? "on" : "off");
        }
        long due = now + switchMillis / 3 + cluster.agenda.pick((int) (2 * switchMillis / 3) + 1);
        long delay = pendingUntil.merge(key, due, Math::max) - now;
        cluster.busyWithin(delay, delay, () -> {
            if (!repeated || !isFabric(device)) { // else the operator would reboot the machine after each retry
                apply(device, machine, on);
            }
            cluster.busyWithin(5, 500, () -> then.accept(readBack(device, request)));
        });
    }

    private Outcome readBack(Device device, Request request) {
        SortedMap<String, PowerState> states = states(device, request.plugs());
        return states.containsValue(request.kind() == Kind.ON ? PowerState.ON : PowerState.OFF)
                ? new Outcome.Confirmed(states, List.of())
                : failed(device, new Outcome.Unknown("the plug does not show the state", List.of(), states));
    }

    private void apply(Device device, Machine machine, boolean on) {
        if (isFabric(device)) {
            connect(machine, on);
        } else if (on) {
            boolean wasOff = !suppliesPower(machine);
            machine.outletsOff.remove(unit(device));
            if (wasOff || unit(device).startsWith(BMC)) {
                cluster.boot(machine.node);
            }
        } else {
            machine.outletsOff.add(unit(device));
            if (isDeadByDesign(BMC + machine.node)) {
                machine.outletsOff.remove(BMC + machine.node); // it has no state without its supply
            }
            if (!suppliesPower(machine)) {
                cluster.cutPower(machine.node, "fencing");
            }
        }
    }

    /** An operator reboots a machine that was cut off, sooner or later. */
    private void connect(Machine machine, boolean on) {
        if (machine.storage != on) {
            machine.storage = on;
            cluster.record(Observation.Kind.STORAGE, machine.node, "", on ? "connected" : "disconnected");
        }
        int boot = machine.boot;
        if (!on && machine.power) {
            cluster.busyWithin(2000, cluster.agenda.chance(0.3) ? 60_000 : 10_000, () -> {
                if (machine.boot == boot && machine.power && !machine.storage) {
                    cluster.reset(machine.node, "operator");
                }
            });
        }
    }
}
