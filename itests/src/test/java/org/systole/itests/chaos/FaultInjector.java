package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.systole.itests.cluster.ThreadLimit;
import org.systole.itests.fixture.NodeMachine;
import org.systole.itests.platform.PlugInBuilder;
import org.systole.testbed.Bed;
import org.systole.testbed.PowerEvent;

/** Applies faults to a running cluster. */
final class FaultInjector {
    private static final List<Long> CLOCK_OFFSETS = List.of(-172_800L, -3600L, -20L, 20L, 3600L, 172_800L);

    private final ChaosCluster cluster;
    private final Bed bed;
    private final NetworkFaults network;
    private final LargeChanges largeChanges;
    private final Random random;
    private final Path controllerKiller;

    /** Ends a fault. */
    interface Repair {
        void run() throws IOException;
    }

    FaultInjector(ChaosCluster cluster, long seed) {
        this.cluster = cluster;
        this.bed = cluster.bed();
        this.network = new NetworkFaults(cluster);
        this.largeChanges = new LargeChanges(cluster, seed);
        this.random = new Random(seed);
        this.controllerKiller = new PlugInBuilder(bed.directory().resolve("killer")).controllerKiller();
    }

    Repair inject(Fault fault) throws IOException {
        String node = fault.nodeName();
        NodeMachine machine = cluster.machine(node);
        return switch (fault.kind()) {
            case POWER_CUT, RESTORE -> {
                if (fault.kind() == FaultKind.RESTORE) {
                    cluster.disks().restoreAtNextBoot(node);
                }
                machine.powerCut();
                yield () -> restorePower(node);
            }
            case CRASH -> {
                bed.killJvm(node);
                yield machine::restartIfFailed;
            }
            case PAUSE -> {
                bed.pause(node);
                yield () -> bed.resume(node);
            }
            case NO_THREADS -> limitThreads(node)::close;
            case THREAD_DEATH -> {
                Path deployed = bed.inside(node, "/var/lib/systole/deploy/controller-killer.jar");
                Files.move(Files.copy(controllerKiller, deployed.resolveSibling(".controller-killer.jar")), deployed);
                yield machine::restartIfFailed;
            }
            case DISK_HANG -> freeze(List.of(node));
            case DISK_STALL -> freeze(bed.nodes());
            case ISOLATION, LARGE_PACKET_LOSS, LINK, ONE_WAY_LINK, BRIDGE, RING, DEGRADED_NETWORK -> {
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
            case CLOCK_JUMP -> {
                NodeClocks.setOffset(bed, node, CLOCK_OFFSETS.get(random.nextInt(CLOCK_OFFSETS.size())));
                yield () -> NodeClocks.setOffset(bed, node, 0);
            }
            case ESCAPE_SEQUENCE -> {
                cluster.flag().fail("\033[31mERROR\033[0m the database is down\0");
                yield () -> {};
            }
            case MISSING_AGENT -> removeAgent(fault);
            case QUORUM_LOSS -> cutMajority(fault);
        };
    }

    private ThreadLimit limitThreads(String node) throws IOException {
        return new ThreadLimit(bed.processesOf(node).stream()
                .filter(process -> process.info().command().orElse("").endsWith("/java"))
                .findFirst()
                .orElseThrow()
                .pid());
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

    private Repair removeAgent(Fault fault) throws IOException {
        FlagResource flag = cluster.flag();
        String node = flag.holders().contains(fault.nodeName()) ? "node" + fault.peer() : fault.nodeName();
        flag.undeploy(node);
        assertThat(cluster.command(node, "crm_resource --refresh -r flag -N " + node)
                        .exit())
                .isZero();
        // The failed probe expires in this time, which shows nowhere.
        await().pollDelay(Duration.ofSeconds(8)).forever().until(() -> true);
        flag.fail("failed on purpose");
        return () -> flag.deploy(node);
    }

    private Repair cutMajority(Fault fault) {
        int nodes = bed.nodes().size();
        List<String> majority = ChaosSettings.workers(nodes) > 0
                ? bed.nodes().subList(nodes - 2 - fault.node() % 2, nodes)
                : IntStream.rangeClosed(0, nodes / 2)
                        .mapToObj(offset -> bed.nodes().get((fault.node() - 1 + offset) % nodes))
                        .toList();
        majority.parallelStream().map(cluster::machine).forEach(NodeMachine::powerCut);
        return () -> majority.forEach(this::restorePower);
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
}
