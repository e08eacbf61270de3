package org.systole.simulator.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.systole.api.fencing.FencingDriver;
import org.systole.cib.change.NodesChange;
import org.systole.core.command.FencingTools;
import org.systole.core.controller.NodeController;
import org.systole.core.controller.event.TakeoverStep;
import org.systole.core.fencing.FencingWorker;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.model.Votes;
import org.systole.core.node.FencingEffects;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.settings.WatchdogSettings;
import org.systole.core.state.Capabilities;
import org.systole.core.state.DeviceReports;

/** The product's fencing worker in one simulated process, and that process's use of the watchdog. */
final class ProcessFencing implements FencingEffects.PairLink, FencingTools {
    private static final Duration MONITOR_TIMEOUT = Duration.ofSeconds(20);

    final FencingEffects effects;

    private final SimulatedCluster cluster;
    private final NodeProcess process;
    private final SimulatedDrivers drivers;
    private final FencingWorker worker;
    private final Duration watchdogTimeout;
    private boolean watchdogOpen;

    ProcessFencing(SimulatedCluster cluster, NodeProcess process) {
        this.cluster = cluster;
        this.process = process;
        this.drivers = new SimulatedDrivers(cluster, process);
        this.worker = new FencingWorker(drivers);
        this.watchdogTimeout = Duration.ofSeconds(cluster.setup.number("watchdog-s", 0));
        this.effects = new FencingEffects(
                worker,
                this,
                this::snapshot,
                event -> process.after(drivers.takeBlockedMillis(), () -> process.tell(event)),
                (least, bound) -> least + cluster.agenda.pick((int) (bound - least)));
    }

    /** Only what fencing reads, because it polls. */
    private NodeSnapshot snapshot() {
        NodeController controller = process.controller();
        return new NodeSnapshot(
                process.node(),
                controller.state(),
                controller.view(),
                controller.leadership(),
                controller.quorate(),
                Optional.empty(),
                List.of(),
                controller.time(),
                new Votes(0, 0));
    }

    /** What the node publishes about its drivers and its watchdog. */
    List<String> capabilities() {
        List<String> words = new ArrayList<>();
        SimulatedDrivers.TYPES.forEach((type, metadata) -> {
            words.add("stonith:" + type);
            metadata.traits().forEach(trait -> words.add(Capabilities.word(trait, type)));
        });
        if (watchdogOpen) {
            long deadtime = process.controller()
                    .state()
                    .roll()
                    .pace()
                    .map(NodesChange.Pace::deadtimeMillis)
                    .orElse(cluster.setup.deadtimeMillis());
            Duration needed = new WatchdogSettings(Path.of("watchdog"), watchdogTimeout, false)
                    .certainlyOff(Duration.ofMillis(deadtime));
            words.add(Capabilities.WATCHDOG + needed.toMillis());
            words.add(Capabilities.WATCHDOG_BOOT + process.machine().bootId());
        } else if (!watchdogTimeout.isZero()) {
            words.add(Capabilities.WATCHDOG_UNTRIED);
        }
        return words;
    }

    /** Whether a start or a monitor of the device succeeds. */
    boolean reaches(String id) {
        return atOnce(() -> device(id)
                .filter(device -> worker.reach(device, MONITOR_TIMEOUT).isEmpty())
                .isPresent());
    }

    private Optional<FencingDevices.Device> device(String id) {
        return FencingDevices.deviceOn(process.node(), process.controller().state(), id);
    }

    private <T> T atOnce(Supplier<T> call) {
        T result = call.get();
        drivers.takeBlockedMillis();
        return result;
    }

    // ---- takeovers

    @Override
    public boolean hasLeft() {
        return false;
    }

    @Override
    public CompletableFuture<Optional<String>> proveWrite() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public Optional<String> becomeSoleVoter(TakeoverStep.BecomeSoleVoter step) {
        if (process.controller().view().number() != step.view()) {
            return Optional.of("the view has changed");
        }
        cluster.log.takeOver(step.entry());
        return Optional.empty();
    }

    // ---- commands

    @Override
    public DeviceReports reports() {
        return process.controller().state().fencing().reports();
    }

    @Override
    public SortedSet<String> types() {
        return new TreeSet<>(SimulatedDrivers.TYPES.keySet());
    }

    @Override
    public Optional<FencingDriver.Metadata> metadata(String type) {
        return worker.metadata(type);
    }

    @Override
    public Optional<FencingDriver.Outcome> look(String id, FencingDriver.Kind kind, Duration timeout) {
        return atOnce(() -> device(id).flatMap(device -> worker.look(device, kind, timeout)));
    }

    // ---- the watchdog

    void feedWatchdog() {
        if (watchdogTimeout.isZero()) {
            return;
        }
        process.machine().watchdogDue = cluster.agenda.now() + watchdogTimeout.toMillis();
        if (!watchdogOpen) {
            watchdogOpen = true;
            expire(process.machine().boot);
            process.after(1, process::publishCapabilities);
        }
    }

    /** The watchdog outlives a process that is killed. */
    private void expire(int boot) {
        Machine machine = process.machine();
        if (machine.power && machine.boot == boot && machine.watchdogDue != Long.MAX_VALUE) {
            long left = machine.watchdogDue - cluster.agenda.now();
            if (left > 0) {
                cluster.agenda.after(left, () -> expire(boot));
            } else {
                cluster.reset(machine.node, "watchdog");
            }
        }
    }

    void stopWatchdog() {
        if (watchdogOpen) {
            process.machine().watchdogDue = Long.MAX_VALUE;
        }
    }
}
