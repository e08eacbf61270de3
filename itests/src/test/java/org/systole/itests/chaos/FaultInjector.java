package org.systole.itests.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.systole.api.model.NodeId;
import org.systole.itests.chaos.FaultKind.Scope;
import org.systole.itests.cluster.ThreadLimit;
import org.systole.itests.fixture.NodeMachine;
import org.systole.itests.fixture.NodeProcesses;
import org.systole.itests.platform.PlugInBuilder;
import org.systole.simulator.cluster.Observation.Kind;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;
import org.systole.testbed.PowerEvent;

/** Applies the faults of a story to real nodes. A fault that does not apply at its moment does nothing. */
final class FaultInjector {
    private static final String SERVER_PROGRAM = "/usr/local/sbin/pvfs2-server";

    private final RealCluster world;
    private final ChaosCluster cluster;
    private final Bed bed;
    private final NetworkFaults network;
    private final LargeChanges largeChanges;
    private final Random random;
    private final Consumer<Fault> listener;

    /** Ends a fault. */
    interface Repair {
        void run() throws IOException;
    }

    /** @param listener learns of each {@link Fault} just before it strikes */
    FaultInjector(RealCluster world, Consumer<Fault> listener) {
        this.world = world;
        this.cluster = world.cluster;
        this.bed = cluster.bed();
        this.network = new NetworkFaults(cluster);
        this.largeChanges = new LargeChanges(cluster, world.setup().seed());
        this.random = new Random(world.setup().seed());
        this.listener = listener;
    }

    /** @param words as {@code story.Faults} accepts them, except for {@code wait} */
    void inject(List<String> words) throws IOException {
        String name = words.get(0);
        if (name.equals("update-plug-in")) {
            cluster.flag().update();
        } else if (name.matches("repair|power-cut|reset|shut-down|isolate")) {
            for (String node : words.stream().skip(1).distinct().toList()) {
                inject(name, new NodeId(node), "");
            }
        } else {
            inject(name, new NodeId(words.get(1)), words.size() > 2 ? words.get(2) : "");
        }
    }

    private void inject(String name, NodeId node, String argument) throws IOException {
        OptionalLong boot = bed.pid1(node.value());
        try {
            switch (name) {
                case "repair" -> {
                    world.faults.repair(node);
                    world.machine(node).faults.clear();
                }
                case "crash", "hang", "escape-sequence" -> breakService(name, node, argument);
                default -> begin(name, node, argument);
            }
        } catch (BedException | IOException e) {
            Awaitility.await("a power cut explains " + e)
                    .until(() -> boot.isEmpty() || !bed.pid1(node.value()).equals(boot));
        }
    }

    private void breakService(String how, NodeId node, String id) throws IOException {
        Optional<Kernel.Item> item = world.item(node, id);
        if (item.isEmpty()) {
            return;
        }
        String[] name = item.get().name().split(" ", -1);
        String script = switch (name[0]) {
            case "Flag" ->
                how.equals("crash") ? "rm /run/flag" : "printf '\\033[31mERROR\\033[0m it is down\\0' > /run/flag";
            case "address" -> "ip address flush to " + world.forBed("192.168.77." + name[1]) + "/32";
            case "mount" -> "umount " + name[1];
            default ->
                (how.equals("hang") ? "kill -STOP " : "kill -KILL ")
                        + item.get().pid();
        };
        if (bed.exec(node.value(), "sh", "-c", script).exit() == 0) {
            world.record(Kind.FAILED, node, id, "monitor");
            world.record(Kind.DIED, node, id, how.equals("hang") ? "hangs" : "crashed");
        }
    }

    private void begin(String name, NodeId node, String argument) throws IOException {
        FaultKind kind = FaultKind.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
        Optional<Duration> length = switch (kind) {
            case RESET -> Optional.of(Duration.ZERO);
            case PAUSE, NO_THREADS, RESTORE, DISK_STALL -> Optional.of(Duration.ofMillis(Long.parseLong(argument)));
            default -> Optional.empty();
        };
        int peer = argument.startsWith("node") ? Fault.number(argument) : 0;
        Fault fault = new Fault(kind, Fault.number(node.value()), peer, length);
        if (!applies(fault, node)) {
            world.trace("the fault does not apply");
            return;
        }
        listener.accept(fault);
        world.faults.add(fault, world.now(), strike(fault, argument));
        if (kind.scope() == Scope.NODE || world.faults.mayHaveLostQuorum()) {
            world.record(Kind.UNREACHABLE, node, "", name);
        }
    }

    private boolean applies(Fault fault, NodeId node) {
        boolean isOpen = world.faults.any(other -> other.kind() == fault.kind()
                && (other.node() == fault.node() || fault.kind().scope() != Scope.NODE));
        return !isOpen
                && switch (fault.kind()) {
                    case POWER_CUT, RESET, ISOLATE, SET_CLOCK, PACKET_LOSS, DEGRADED_NETWORK -> true;
                    case LINK, ONE_WAY_LINK, FLAPPING_LINK, BRIDGE, RING -> true;
                    case SHUT_DOWN, KILL, PAUSE, NO_THREADS, THREAD_DEATH, DISK_HANG, LARGE_PACKET_LOSS ->
                        world.isRunning(node) && !world.faults.isLost(node);
                    case REMOVE_PROGRAM ->
                        world.items(node).stream().noneMatch(item -> item.name().startsWith("server "));
                    // These need a working cluster to be set up.
                    case RESTORE, DISK_STALL, MISSING_AGENT, LARGE_CHANGES, FULL_DISK ->
                        world.faults.isWhole()
                                && !world.faults.mayHaveLostQuorum()
                                && !world.faults.any(other -> other.kind() == FaultKind.FULL_DISK);
                };
    }

    private Repair strike(Fault fault, String argument) throws IOException {
        String node = fault.nodeName();
        NodeMachine machine = cluster.machine(node);
        return switch (fault.kind()) {
            case POWER_CUT, RESET, RESTORE -> {
                if (fault.kind() == FaultKind.RESTORE) {
                    cluster.disks().restoreAtNextBoot(node);
                }
                machine.powerCut();
                yield () -> restorePower(node);
            }
            case SHUT_DOWN -> {
                NodeProcesses.named(bed, node, "java").forEach(ProcessHandle::destroy);
                yield machine::ensureRunning;
            }
            case KILL -> {
                bed.killJvm(node);
                yield machine::restartIfFailed;
            }
            case PAUSE -> {
                bed.pause(node);
                yield () -> bed.resume(node);
            }
            case NO_THREADS -> {
                ProcessHandle jvm = NodeProcesses.named(bed, node, "java").stream()
                        .findFirst()
                        .orElseThrow(() -> new BedException(node + " has no JVM"));
                yield new ThreadLimit(jvm.pid())::close;
            }
            case THREAD_DEATH -> {
                Path killer = new PlugInBuilder(bed.directory().resolve("killer")).controllerKiller();
                Path deployed = bed.inside(node, "/var/lib/systole/deploy/controller-killer.jar");
                Path hidden = Files.copy(killer, deployed.resolveSibling(".controller-killer.jar"));
                Files.move(hidden, deployed, StandardCopyOption.ATOMIC_MOVE);
                yield machine::restartIfFailed;
            }
            case DISK_HANG -> freeze(List.of(node));
            case DISK_STALL -> {
                // The queries of the search must not prolong the stall.
                Repair thaw = freeze(bed.nodes());
                var _ = cluster.tasks().after(fault.length().orElseThrow(), thaw::run);
                yield () -> {};
            }
            case ISOLATE, LARGE_PACKET_LOSS, LINK, ONE_WAY_LINK, BRIDGE, RING, DEGRADED_NETWORK -> {
                network.add(fault);
                yield () -> network.remove(fault);
            }
            case PACKET_LOSS -> {
                network.losePackets(true);
                yield () -> network.losePackets(false);
            }
            case LARGE_CHANGES -> largeChanges.start(node, Duration.ofSeconds(1));
            case FULL_DISK -> fillDisk(fault);
            case FLAPPING_LINK -> flap(fault);
            case SET_CLOCK -> {
                NodeClocks.setOffset(bed, node, Long.parseLong(argument));
                yield () -> NodeClocks.setOffset(bed, node, 0);
            }
            case MISSING_AGENT -> removeAgent(node);
            case REMOVE_PROGRAM -> removeProgram(node);
        };
    }

    private Repair freeze(List<String> nodes) throws IOException {
        for (String node : nodes) {
            cluster.disks().freeze(node);
        }
        return () -> nodes.forEach(cluster.disks()::thaw);
    }

    private Repair fillDisk(Fault fault) {
        cluster.disks().fill(fault.nodeName());
        Repair writing = largeChanges.start("node" + fault.peer(), Duration.ofMillis(20));
        return () -> {
            writing.run();
            cluster.disks().clean(fault.nodeName());
        };
    }

    private Repair flap(Fault fault) {
        network.add(fault);
        Future<?> flapping =
                cluster.tasks().repeatUntilCancelled(Duration.ofMillis(200 + random.nextInt(4000)), network::flap);
        return () -> {
            flapping.cancel(false);
            network.remove(fault);
        };
    }

    private Repair removeAgent(String node) throws IOException {
        FlagResource flag = cluster.flag();
        if (flag.holders().contains(node)) {
            return () -> {};
        }
        flag.undeploy(node);
        world.machine(new NodeId(node)).faults.fail("flag", "start", 1);
        cluster.command(node, "crm_resource --refresh -r flag -N " + node);
        // The failed probe expires in this time, which shows nowhere.
        Awaitility.await().pollDelay(Duration.ofSeconds(8)).forever().until(() -> true);
        for (String holder : flag.holders()) {
            breakService("crash", new NodeId(holder), "flag");
        }
        return () -> flag.deploy(node);
    }

    /** The directory is shared by all machines, so a mount hides the program until the next boot. */
    private Repair removeProgram(String node) {
        bed.exec(node, "mount", "--bind", "/dev/null", SERVER_PROGRAM);
        for (int group = 0; group < cluster.story().groups(); group++) {
            world.machine(new NodeId(node)).faults.fail("server" + group + "_daemon", "start", 1);
        }
        return () -> bed.exec(node, "umount", SERVER_PROGRAM);
    }

    /** An outlet that the cluster has switched off stays off until the cluster switches it on. */
    private void restorePower(String node) {
        boolean outletOn = bed.powerEvents().stream()
                .filter(event -> event.node().equals(node))
                .map(PowerEvent::on)
                .reduce(true, (earlier, later) -> later);
        if (outletOn) {
            bed.boot(node);
        }
    }

    /** The node shuts down by a command. */
    void expectShutdown(NodeId node) {
        Fault fault = new Fault(FaultKind.SHUT_DOWN, Fault.number(node.value()), 0, Optional.empty());
        world.faults.add(fault, world.now(), cluster.machine(node.value())::ensureRunning);
        world.record(Kind.UNREACHABLE, node, "", "shut-down");
    }
}
