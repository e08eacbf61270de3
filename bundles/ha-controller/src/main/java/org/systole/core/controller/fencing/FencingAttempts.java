package org.systole.core.controller.fencing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.FencingAges;
import org.systole.core.controller.event.FencingMethods;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.FencingRound;
import org.systole.core.fencing.config.FencingTimes;
import org.systole.core.fencing.config.FencingTopology.Level;
import org.systole.core.fencing.config.FencingTopology.Levels;
import org.systole.core.model.Incarnation;
import org.systole.core.model.View;
import org.systole.core.state.ClusterLayout;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.InterruptedUnfencings;
import org.systole.core.state.machine.NodesChanges;

/** By which executors, devices and watchdog a node could be fenced in one state and view, or why it could not. */
public final class FencingAttempts {
    private final FencingMethods methods;
    private final ClusterState state;
    private final ClusterLayout layout;
    private final View view;
    private final NodeId self;

    /** Takes the view of the node that decides. */
    public FencingAttempts(FencingMethods methods, View view, NodeId self) {
        this.methods = methods;
        this.state = methods.state();
        this.layout = methods.layout();
        this.view = view;
        this.self = self;
    }

    /** The attempts in the order in which they are made. */
    FencingRound round(NodeId target, Levels levels, Kind kind, String action) {
        List<Level> configured = levels.levels().stream()
                .map(level -> action.equals("reboot") ? level.forReboot() : level)
                .map(level -> kind == Kind.ON ? WorkerUnfencing.nextAttempt(state, state.node(target), level) : level)
                .toList();
        FencingRound devices = FencingRound.of(
                configured,
                level -> executors(target, level, kind),
                kind,
                FencingTimes.limited(state.options().fencingTimeout()));
        NodeRecord me = state.node(self);
        // The state machine refuses the attempt of a coordinator that may not fence.
        boolean mayWait =
                kind != Kind.ON && me.incarnation().filter(me::mayFence).isPresent();
        Optional<Duration> watchdog = mayWait ? watchdogWait(target) : Optional.empty();
        return watchdog.map(w -> devices.thenWatchdog(self, w)).orElse(devices);
    }

    /**
     * The levels whose effect no late {@code on} can undo. A fabric device must not fence a node that such a command
     * could connect again, with its services still running.
     */
    Levels irreversible(NodeId target, Levels levels, FencingAges ages) {
        Optional<Fencing> open = InterruptedUnfencings.of(state).stream()
                .filter(attempt -> attempt.target().equals(target) && mayStillBeSent(attempt, ages))
                .findFirst();
        if (open.isEmpty() || state.node(target).idle()) {
            return levels;
        }
        List<Level> usable = levels.levels().stream()
                .filter(level -> level.devices().stream().anyMatch(methods::cutsPower))
                .toList();
        List<String> reasons = new ArrayList<>(levels.unusable());
        if (usable.size() < levels.levels().size()) {
            reasons.add("fabric devices and those of unknown kind are not used, because "
                    + open.get().executor() + " may still send an earlier command to unfence " + target);
        }
        return new Levels(usable, reasons);
    }

    private boolean mayStillBeSent(Fencing attempt, FencingAges ages) {
        NodeRecord executor = state.node(attempt.executor());
        if (executor.online() && view.members().containsKey(executor.node())) {
            // It runs, so it cancels the command, or the command times out.
            return ages.millisSince(attempt) <= attempt.order().timeoutMillis();
        }
        boolean left = executor.incarnation().filter(executor::drained).isPresent();
        return !left && !(executor.life() == Life.DOWN && lostPowerAfter(attempt));
    }

    private boolean lostPowerAfter(Fencing attempt) {
        return state.fencingHistory().stream()
                .filter(later -> later.id().compareTo(attempt.id()) > 0 && later.cuts())
                .filter(later -> later.target().equals(attempt.executor()))
                .filter(later -> later.outcome() == Fencing.Outcome.CONFIRMED)
                .filter(later -> !attempt.devices().containsAll(later.devices()))
                .anyMatch(methods::endedBoot);
    }

    /** Why no attempt to fence a member could begin until an operator acts. A missing driver may be about to load. */
    public Optional<String> lastingObstacle(NodeId target) {
        if (watchdogCovers(target)) {
            return Optional.empty();
        }
        if (methods.levels(target).levels().isEmpty()) {
            return Optional.of(target + " cannot be fenced, because no device covers it. Add it to pcmk_host_list or"
                    + " pcmk_host_map of a device, or stop it with: systole drain " + target);
        }
        return view.members().keySet().stream().noneMatch(node -> layout.operatesDevices(node, target))
                ? Optional.of(target + " cannot be fenced, because no other voter is running, and a node cannot confirm"
                        + " its own fencing. Start another voter, or stop it with: systole drain " + target)
                : Optional.empty();
    }

    /** Whether only SBD or a watchdog could fence the member, and it has declared neither. */
    public boolean needsDeclaration(NodeId target) {
        List<Level> levels = methods.levels(target).levels();
        if (watchdogCovers(target)) {
            return false;
        }
        return levels.isEmpty()
                ? layout.reliesOnWatchdogOf(target)
                : state.node(target).armedMailboxes().isEmpty()
                        && levels.stream()
                                .allMatch(level -> level.devices().stream()
                                        .anyMatch(device -> FencingDevices.isSbd(device.type())));
    }

    public String whyNoAttempt(NodeId target, Levels levels, Kind kind) {
        if (kind == Kind.OFF && watchdogCovers(target)) {
            return target + " must be fenced, and no device can do that; waiting for its watchdog to reset it. If it"
                    + " is not reset, switch it off and run: systole fence confirm " + target;
        }
        if (kind == Kind.OFF && runsAsAnotherMachine(target)) {
            return target + " has started with other hardware, such as a new network card, or with a new installation,"
                    + " so it counts as another machine. It joins when the previous one is known to be off, and no"
                    + " node can fence that now. If it is the same machine and has rebooted, or the previous one has"
                    + " no power, run: systole fence confirm " + target + " --is-off";
        }
        return whyNoExecutor(target, levels, kind) + watchdogObstacle(target);
    }

    private boolean runsAsAnotherMachine(NodeId node) {
        Incarnation present = view.members().get(node);
        return present != null
                && state.node(node)
                        .incarnation()
                        .filter(recorded -> !recorded.uuid().equals(present.uuid()))
                        .isPresent();
    }

    /**
     * Nodes that can drive all devices of a level: members before those to be fenced themselves, this node first; never
     * the target, which could not say what came of it. A node switches itself on where the driver requires it or
     * no other node can.
     */
    private List<NodeId> executors(NodeId target, Level level, Kind kind) {
        List<NodeRecord> able = others(target).stream()
                .filter(n -> kind == Kind.ON || layout.maySwitchOff(n.node(), target))
                .filter(n -> level.devices().stream().allMatch(d -> d.canBeOperatedBy(n)))
                .toList();
        if (kind == Kind.ON
                && (able.isEmpty() || level.devices().stream().anyMatch(d -> WorkerUnfencing.isOnTarget(state, d)))) {
            NodeRecord itself = state.node(target);
            boolean drivesAll = itself.online()
                    && view.members().containsKey(target)
                    && level.devices().stream()
                            .allMatch(d -> d.canBeOperatedBy(itself) && !WorkerUnfencing.lacksSecret(state, itself, d));
            return drivesAll ? List.of(target) : List.of();
        }
        List<NodeRecord> members = able.stream().filter(NodeRecord::online).toList();
        return (members.isEmpty() ? able : members)
                .stream()
                        .map(NodeRecord::node)
                        .sorted(Comparator.comparing((NodeId n) -> !n.equals(self)))
                        .toList();
    }

    private List<NodeRecord> others(NodeId target) {
        return view.members().keySet().stream()
                .filter(n -> layout.operatesDevices(n, target))
                .map(state::node)
                .filter(n -> n.mayFence(view.members().get(n.node())))
                .toList();
    }

    /** Why nobody can fence the target, and what to do. */
    private String whyNoExecutor(NodeId target, Levels levels, Kind kind) {
        if (kind == Kind.ON) {
            return target + " must be unfenced, but no available node can do that with the devices "
                    + levels.levels().stream()
                            .flatMap(l -> l.devices().stream())
                            .toList();
        }
        String byHand = "make sure that it is off and run: systole fence confirm " + target;
        String left = levels.unusable().isEmpty() ? "" : " (" + String.join("; ", levels.unusable()) + ")";
        if (levels.levels().isEmpty()) {
            return target + " must be fenced, but no device covers it" + left
                    + "; its resources are not recovered. Configure a stonith resource for it, or " + byHand;
        }
        List<Device> devices =
                levels.levels().stream().flatMap(l -> l.devices().stream()).toList();
        List<NodeId> others = others(target).stream()
                .filter(n -> layout.maySwitchOff(n.node(), target))
                .map(NodeRecord::node)
                .toList();
        if (others.isEmpty()) {
            return target + " must be fenced, but no other node is available to operate " + devices
                    + ", and a node cannot confirm its own fencing; start another node, or " + byHand;
        }
        return target + " must be fenced, but none of the other available nodes " + others + " has the driver for "
                + devices
                + left
                + ", or a constraint bans the device from them; copy the driver's bundle to the deploy"
                + " directory, or "
                + byHand;
    }

    /**
     * How long to wait for the target's watchdog; empty if it has none, nobody is to count on it, the times are wrong,
     * the target can still be talked to and so goes on feeding it, or something may run in a boot where none does.
     * Each coordinator counts the time anew, so it is never too short.
     */
    public Optional<Duration> watchdogWait(NodeId target) {
        OptionalLong needed = NodesChanges.certainlyOffMillis(state, target);
        boolean gone = !view.members().containsKey(target);
        if (needed.isEmpty() || !gone || !watchdogCovers(target)) {
            return Optional.empty();
        }
        return Optional.of(state.options().watchdogTimeout().orElse(Duration.ofMillis(needed.getAsLong())));
    }

    /** Whether the target's watchdog can fence it once it has left the view. */
    private boolean watchdogCovers(NodeId target) {
        return layout.reliesOnWatchdogs() && watchdogObstacle(target).isEmpty();
    }

    /** Why it proves nothing here, such as a broken inequality, as the end of a sentence; empty if it does. */
    private String watchdogObstacle(NodeId target) {
        OptionalLong needed = NodesChanges.certainlyOffMillis(state, target);
        if (!layout.reliesOnWatchdogs()) {
            return "";
        }
        if (!layout.reliesOnWatchdogOf(target)) {
            return ". Watchdog fencing does not apply to workers";
        }
        if (needed.isEmpty()) {
            return ". No watchdog was running on " + target
                    + " when it was last seen, so watchdog fencing is not possible";
        }
        if (state.node(target).capabilities().feedsAlone()) {
            return ". Watchdog fencing cannot be used: " + target
                    + " was lost before it received stonith-watchdog-timeout, and may still be feeding its"
                    + " watchdog. Bring the node back, or make sure that it is off and run: systole fence confirm "
                    + target;
        }
        Optional<ResourceId> brought = state.node(target).resources().entrySet().stream()
                .filter(r -> r.getValue().known().brought())
                .map(Map.Entry::getKey)
                .findFirst();
        if (brought.isPresent()) {
            return ". Watchdog fencing cannot be used: " + brought.get() + " was being migrated to " + target
                    + " and may have arrived after the reset, when no watchdog runs yet. Start the node, or make sure"
                    + " that it is off and run: systole fence confirm " + target;
        }
        Duration enough = Duration.ofMillis(needed.getAsLong());
        Duration waited = state.options().watchdogTimeout().orElse(enough);
        return waited.compareTo(enough) >= 0
                ? ""
                : ". Watchdog fencing cannot be used: stonith-watchdog-timeout " + waited.toSeconds() + " s < "
                        + enough.toSeconds() + " s, which is the watchdog's own timeout + 2 deadtime + 5 s of "
                        + target;
    }
}
