package org.systole.core.controller.fencing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.api.model.NodeId;
import org.systole.cib.view.FenceAgentClass;
import org.systole.core.controller.event.FencingMethods;
import org.systole.core.controller.fencing.FencingReport.DeviceUse;
import org.systole.core.fencing.config.DeviceOptions;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.FencingRound.Try;
import org.systole.core.fencing.config.FencingTopology.Level;
import org.systole.core.fencing.config.FencingTopology.Levels;
import org.systole.core.fencing.config.SharedOutlets;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.View;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.DeviceReports;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.NodeRecord;

/** Judges from the configuration and the device checks whether the attempts of a {@link FencingRound} would succeed. */
public final class FencingReadiness {
    private static final String CORRECT_OUTLET =
            "Correct pcmk_host_map, the address of the device, or the cabling. Then run: systole fencing drill";

    private final ClusterState state;
    private final DeviceReports reports;
    private final FencingMethods methods;
    private final Map<String, List<DeviceReport>> checks = new TreeMap<>();
    private final Map<NodeId, Levels> levels = new TreeMap<>();
    private final List<SortedSet<NodeId>> sharedOutlets;
    private final boolean anyReadAsOff;

    /**
     * Whether a failed node could be fenced.
     *
     * @param verified whether the executor has passed a check of all devices, or a watchdog is used
     * @param method the devices and the time that they need; empty if there is an obstacle
     */
    public record Coverage(Optional<Problem> obstacle, boolean verified, String method) {
        public static Coverage none(Problem obstacle) {
            return new Coverage(Optional.of(obstacle), false, "");
        }
    }

    public FencingReadiness(FencingMethods methods) {
        this.methods = methods;
        this.state = methods.state();
        this.reports = state.fencing().reports();
        FencingDevices devices = methods.devices();
        devices.all().forEach(device -> checks.putIfAbsent(device.id(), reports.on(device.id(), device.digest())));
        state.nodes().keySet().forEach(node -> levels.put(node, methods.levels(node)));
        this.anyReadAsOff =
                reports.all().stream().anyMatch(report -> !report.readAsOff().isEmpty());
        this.sharedOutlets = SharedOutlets.find(devices, state.nodes().keySet());
    }

    private Levels levels(NodeId target) {
        return levels.containsKey(target) ? levels.get(target) : methods.levels(target);
    }

    public List<DeviceUse> devices(NodeId target) {
        List<DeviceUse> uses = new ArrayList<>();
        List<Level> levels = levels(target).levels();
        for (int index = 0; index < levels.size(); index++) {
            for (Device device : levels.get(index).devices()) {
                Map<Boolean, List<DeviceReport>> checks = reports.on(device.id(), device.digest()).stream()
                        .filter(report -> !report.node().equals(target))
                        .collect(Collectors.partitioningBy(report -> passed(report, target)));
                List<String> executors = state.nodes().values().stream()
                        .filter(node ->
                                methods.layout().operatesDevices(node.node(), target) && device.canBeOperatedBy(node))
                        .map(node -> node.node().value())
                        .toList();
                uses.add(new DeviceUse(
                        index + 1,
                        device.id(),
                        device.type(),
                        device.plugsOf(target),
                        executors,
                        checks.get(true),
                        checks.get(false)));
            }
        }
        return uses;
    }

    /** A check that failed at another outlet still lists the target. */
    private static boolean passed(DeviceReport report, NodeId target) {
        return report.ok() || report.nodes().contains(target);
    }

    /** Takes the view and the coordinator after the loss. Without quorum, it is the survivor of two nodes. */
    public Coverage of(NodeId target, View view, NodeId self) {
        Optional<Problem> shared = sharedOutlets.stream()
                .filter(nodes -> nodes.contains(target))
                .findFirst()
                .map(FencingReadiness::sharedOutlet);
        if (shared.isPresent()) {
            return Coverage.none(shared.get());
        }
        Optional<String> ambiguous = DuplicateMachines.fencingObstacle(state, target);
        if (ambiguous.isPresent()) {
            return Coverage.none(ProblemCode.FAILOVER_NO_FENCING.of(target, ambiguous.get()));
        }
        Levels levels = levels(target);
        TakeoverFencing takeover = new TakeoverFencing(methods);
        boolean takesOver = methods.layout().needsTakeover(view.members().keySet());
        List<Try> tries = new FencingAttempts(methods, view, self)
                .round(target, levels, Kind.OFF, state.options().fencingAction())
                .tries();
        List<Try> usable = tries.stream()
                .filter(attempt ->
                        !takesOver || attempt.level().devices().stream().anyMatch(takeover::cutsPower))
                .toList();
        Optional<Try> working = usable.stream()
                .filter(attempt -> failure(attempt, target).isEmpty())
                .findFirst();
        if (working.isEmpty()) {
            String cause = usable.isEmpty()
                    ? withoutAttempt(target, levels)
                    : target + " cannot be fenced: "
                            + failure(usable.get(usable.size() - 1), target).orElseThrow();
            return Coverage.none(ProblemCode.FAILOVER_NO_FENCING.of(target, cause + withoutWatchdog(target)));
        }
        // Such a level would confirm at once, so no later one would be tried.
        Optional<String> misread = readAsOff(working.get().level(), target);
        if (misread.isPresent()) {
            return Coverage.none(
                    ProblemCode.FAILOVER_NO_FENCING.of(target, misread.get()).withRemedy(CORRECT_OUTLET));
        }
        return new Coverage(
                Optional.empty(),
                usable.stream().anyMatch(attempt -> failure(attempt, target).isEmpty() && isVerified(attempt)),
                method(
                        target,
                        tries.subList(0, tries.indexOf(working.get()) + 1),
                        takesOver ? takeover.delays().of(state.node(self), true) : null));
    }

    /** The problem if all power devices of the level show a running member as off, by their newest checks. */
    private Optional<String> readAsOff(Level level, NodeId target) {
        if (!state.node(target).online() || !anyReadAsOff) {
            return Optional.empty();
        }
        List<Device> power =
                level.devices().stream().filter(methods::mayCutPower).toList();
        boolean off = !power.isEmpty()
                && power.stream()
                        .allMatch(device -> checks.getOrDefault(device.id(), List.of()).stream()
                                .filter(report -> state.node(report.node()).online() && passed(report, target))
                                .max(Comparator.comparingLong(DeviceReport::at))
                                .filter(report -> report.readAsOff().contains(target))
                                .isPresent());
        return off
                ? Optional.of(target + " is running, but its outlet reads as off at "
                        + power.stream().map(Device::id).collect(Collectors.joining(" and "))
                        + ", so a fencing would leave it running")
                : Optional.empty();
    }

    /** The devices that do not work for a member, whether or not another level covers that member. */
    public List<Problem> brokenDevices(NodeId target) {
        List<Problem> all = new ArrayList<>();
        for (Level level : levels(target).levels()) {
            readAsOff(level, target)
                    .map(cause -> ProblemCode.FENCE_DEVICE.of(target, cause).withRemedy(CORRECT_OUTLET))
                    .ifPresent(all::add);
            level.devices().stream()
                    .filter(device -> device.agentClass() != FenceAgentClass.EVIDENCE)
                    .filter(device -> failsEverywhere(device, target))
                    .forEach(device -> all.add(ProblemCode.FENCE_DEVICE
                            .of(device.id(), device.id() + " fails its device check on all nodes that would use it")
                            .withRemedy("To see the reason: systole fencing check")));
        }
        return all;
    }

    private boolean failsEverywhere(Device device, NodeId target) {
        if (checks.getOrDefault(device.id(), List.of()).stream().allMatch(DeviceReport::ok)) {
            return false;
        }
        List<NodeId> executors = state.fullMembers().stream()
                .filter(node -> state.node(node).online() && device.canBeOperatedBy(state.node(node)))
                .filter(node -> methods.layout().operatesDevices(node, target))
                .toList();
        return !executors.isEmpty()
                && executors.stream()
                        .allMatch(node -> check(device, node)
                                .filter(report -> !passed(report, target))
                                .isPresent());
    }

    private static String withoutAttempt(NodeId target, Levels levels) {
        return levels.levels().isEmpty()
                ? target
                        + " has no fence device: if it fails, its resources cannot be recovered. Add it to pcmk_host_map or"
                        + " pcmk_host_list of a device, or add one with: systole stonith create"
                : target
                        + " cannot be fenced: no other online node has the drivers for a whole fencing level and may use them";
    }

    private String withoutWatchdog(NodeId target) {
        return methods.layout().reliesOnWatchdogOf(target)
                ? ". Its watchdog is not running, or needs longer than stonith-watchdog-timeout"
                : "";
    }

    private Optional<String> failure(Try attempt, NodeId target) {
        List<Device> level = attempt.level().devices();
        if (level.stream().allMatch(device -> device.agentClass() == FenceAgentClass.EVIDENCE)) {
            return Optional.of(level.get(0) + " cannot stop a node; add a fencing level with a power device");
        }
        return level.stream()
                .flatMap(device -> failure(device, attempt.executor(), target).stream())
                .findFirst();
    }

    private Optional<String> failure(Device device, NodeId executor, NodeId target) {
        if (FencingDevices.isSbd(device.type())
                && state.node(target).armedMailboxes().isEmpty()) {
            return Optional.of("it does not watch its SBD slot");
        }
        if (TakeoverFencing.isKdump(device)) {
            return Optional.of(device + " confirms only after a kernel crash; give it a fencing level of its own");
        }
        NodeRecord node = state.node(executor);
        boolean lacksStatus = !FencingDevices.isSbd(device.type())
                && node.capabilities().hasTrait(Trait.CANNOT_BE_READ, device.type());
        return FenceAgentClass.whyUnconfirmed(device.type(), device.parameters(), lacksStatus)
                .map(reason -> device.id() + " can never confirm: " + reason)
                .or(() -> check(device, executor)
                        .filter(report -> !passed(report, target) && !device.isHeuristic())
                        .map(report -> device.id() + " failed its device check on " + executor + ": " + report.said()));
    }

    /** The parameters for a reboot have another digest than the configured ones. */
    private Optional<DeviceReport> check(Device device, NodeId executor) {
        return checks.getOrDefault(device.id(), List.of()).stream()
                .filter(report -> report.node().equals(executor))
                .findFirst();
    }

    private boolean isVerified(Try attempt) {
        return isWatchdog(attempt)
                || attempt.level().devices().stream()
                        .allMatch(device -> check(device, attempt.executor()).isPresent());
    }

    private static boolean isWatchdog(Try attempt) {
        return attempt.level().devices().get(0).type().equals(NodeRecord.WATCHDOG_DEVICE);
    }

    /** The last attempt succeeds. Only the first has a delay; that of a takeover, unless null, replaces it. */
    private static String method(NodeId target, List<Try> tries, Duration takeoverDelay) {
        ToLongFunction<BiFunction<DeviceOptions, NodeId, Duration>> delay =
                setting -> tries.get(0).level().devices().stream()
                        .mapToLong(device -> Objects.requireNonNullElse(
                                        takeoverDelay, setting.apply(device.options(), target))
                                .toSeconds())
                        .max()
                        .orElse(0);
        Try last = tries.get(tries.size() - 1);
        long least = delay.applyAsLong(DeviceOptions::delay)
                + (isWatchdog(last) ? last.timeout().toSeconds() : 0);
        long most = delay.applyAsLong(DeviceOptions::longestDelay)
                + tries.stream()
                        .mapToLong(attempt -> attempt.timeout().toSeconds())
                        .sum();
        return "fenced by " + last.level().devices().stream().map(Device::id).collect(Collectors.joining(" and "))
                + (least == 0 ? " within " : least == most ? " in " : " in " + least + " to ") + most + " s";
    }

    private static Problem sharedOutlet(SortedSet<NodeId> nodes) {
        return ProblemCode.SHARED_OUTLET.of(
                nodes.first(),
                nodes.stream().map(NodeId::value).collect(Collectors.joining(" and "))
                        + " have the same outlet, so a fencing could switch off the wrong node and leave its target running");
    }

    /** Mistakes that matter even if another level covers the node. */
    public List<Problem> problems() {
        List<Problem> all = new ArrayList<>(
                sharedOutlets.stream().map(FencingReadiness::sharedOutlet).toList());
        state.nodes().values().stream()
                .filter(node -> node.online() && !node.witness())
                .forEach(node -> all.addAll(ProblemCode.FENCE_DEVICE.each(
                        node.node(), levels(node.node()).unusable())));
        checks.forEach((device, checked) -> checked.stream()
                .filter(report -> state.node(report.node()).online())
                .flatMap(report -> report.warning().stream())
                .findFirst()
                .ifPresent(warning -> all.add(ProblemCode.FENCE_DEVICE.of(device, device + ": " + warning))));
        Predicate<Device> delays =
                device -> device.parameters().getOrDefault("delay", "").strip().matches("0*[1-9].*");
        if (methods.layout().isTwoNodeMode()) {
            methods.devices().all().stream()
                    .filter(delays)
                    .filter(device -> !methods.layout().establishedMembers().stream()
                            .allMatch(node -> device.covers(node, reports)))
                    .forEach(device -> all.add(ProblemCode.TWO_NODE
                            .of(
                                    device.id(),
                                    "the parameter delay of " + device.id()
                                            + " can cancel the survivor's head start, so both nodes could lose power")
                            .withRemedy("Replace delay with pcmk_delay_base.")));
        }
        return all;
    }
}
