package org.systole.simulator.story;

import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.systole.api.model.NodeId;
import org.systole.core.controller.Event;
import org.systole.simulator.cluster.AgentFaults;
import org.systole.simulator.cluster.FenceDevices;
import org.systole.simulator.cluster.NodeProcess;
import org.systole.simulator.cluster.SimulatedCluster;

/** What can happen to the machines, apart from commands. A fault that does not apply at its moment does nothing. */
public final class Faults {
    private static final SortedMap<String, Fault> BY_NAME = new TreeMap<>();

    /** @param usage the name, and then a word for each argument; the last may end with three dots */
    private record Fault(String usage, BiConsumer<SimulatedCluster, Arguments> action) {}

    /** The words after a fault's name. */
    record Arguments(List<String> words) {
        String text(int index) {
            return words.get(index);
        }

        NodeId node() {
            return new NodeId(words.get(0));
        }

        List<NodeId> nodes() {
            return words.stream().map(NodeId::new).toList();
        }

        int number(int index) {
            return Integer.parseInt(words.get(index));
        }
    }

    static {
        nodeFaults();
        membershipFaults();
        agentFaults();
        fencingFaults();
    }

    private Faults() {}

    private static void add(String usage, BiConsumer<SimulatedCluster, Arguments> action) {
        BY_NAME.put(usage.split(" ", 2)[0], new Fault(usage, action));
    }

    private static void nodeFaults() {
        add("wait SECONDS", (cluster, given) -> cluster.busyWithin(1000L * given.number(0), 0, () -> {}));
        add("power-cut NODE...", (cluster, given) -> given.nodes().forEach(node -> {
            cluster.machine(node).broken = true;
            cluster.cutPower(node, "fault");
        }));
        add("reset NODE...", (cluster, given) -> given.nodes().forEach(node -> cluster.reset(node, "fault")));
        add("kill NODE", (cluster, given) -> {
            cluster.endProcess(given.node(), "killed");
            cluster.startProcessWithin(given.node(), 1000, 6000);
        });
        add("shut-down NODE...", (cluster, given) -> given.nodes()
                .forEach(node -> cluster.process(node).ifPresent(process -> process.tell(new Event.DrainSelf()))));
        add("pause NODE MILLISECONDS", (cluster, given) -> cluster.process(given.node())
                .ifPresent(process -> process.pause(given.number(1))));
        add("isolate NODE...", (cluster, given) -> isolate(cluster, given.nodes(), true));
        add("unplug NODE", (cluster, given) -> isolate(cluster, given.nodes(), false));
        add(
                "set-clock NODE SECONDS",
                (cluster, given) -> cluster.machine(given.node()).clockOffsetSeconds = given.number(1));
        add("repair NODE...", (cluster, given) -> given.nodes().forEach(cluster::repair));
    }

    private static void membershipFaults() {
        add("join NODE ROLE", (cluster, given) -> cluster.provisioning.join(given.node(), given.text(1)));
        add("reset-diskless NODE CLOCK-SECONDS", (cluster, given) -> {
            cluster.reset(given.node(), "fault");
            cluster.machine(given.node()).emptyDirectory();
            cluster.machine(given.node()).clockOffsetSeconds = given.number(1);
        });
        add(
                "copy NODE same|other",
                (cluster, given) -> cluster.provisioning.startCopy(
                        given.node(), given.text(1).equals("same")));
        add("switch-off-copies NODE", (cluster, given) -> cluster.provisioning.switchOffCopies(given.node()));
        add("restore-voters", (cluster, given) -> cluster.provisioning.restoreVoters());
    }

    private static void isolate(SimulatedCluster cluster, List<NodeId> nodes, boolean carrier) {
        int unused = 1
                + cluster.machines().stream()
                        .mapToInt(machine -> machine.partition)
                        .max()
                        .orElse(0);
        nodes.forEach(node -> cluster.network.move(node, unused, carrier));
    }

    private static void agentFaults() {
        add("crash NODE RESOURCE TIMES", (cluster, given) -> {
            if (given.number(2) > 1) {
                cluster.machine(given.node()).faults.fail(given.text(1), AgentFaults.CRASH, given.number(2) - 1);
            }
            cluster.endService(given.node(), given.text(1), "crashed");
        });
        add("fail NODE RESOURCE ACTION TIMES", (cluster, given) -> cluster.machine(given.node())
                .faults
                .fail(given.text(1), given.text(2), given.number(3)));
        add("slow NODE RESOURCE ACTION MILLISECONDS", (cluster, given) -> cluster.machine(given.node())
                .faults
                .delay(given.text(1), given.text(2), given.number(3)));
        add(
                "remove-program NODE RESOURCE",
                (cluster, given) ->
                        cluster.machine(given.node()).faults.withoutProgram.add(given.text(1)));
        add("hang-checks NODE", (cluster, given) -> cluster.machine(given.node()).faults.checksHang = true);
        add("undeploy NODE", (cluster, given) -> {
            cluster.machine(given.node()).faults.undeployed = true;
            cluster.process(given.node()).ifPresent(NodeProcess::publishCapabilities);
        });
    }

    private static void fencingFaults() {
        add("break-devices", (cluster, given) -> cluster.devices.breakAll());
        add(
                "break-device NAME FAULT",
                (cluster, given) -> cluster.devices.breakOne(
                        given.text(0), FenceDevices.Fault.valueOf(given.text(1).toUpperCase(Locale.ROOT))));
        add("slow-devices MILLISECONDS", (cluster, given) -> cluster.devices.slowDown(given.number(0)));
        add("switch-on NODE", (cluster, given) -> {
            cluster.machine(given.node()).outletsOff.clear();
            cluster.boot(given.node());
        });
        add("repair-devices", (cluster, given) -> cluster.devices.repair());
    }

    /** @throws IllegalArgumentException if there is no such fault, or the number of arguments is wrong */
    static void require(List<String> words) {
        Fault fault = BY_NAME.get(words.get(0));
        if (fault == null) {
            throw new IllegalArgumentException("'" + words.get(0) + "' is neither a command, as in 'root@node1$ systole"
                    + " status', nor one of the faults " + String.join(", ", BY_NAME.keySet()));
        }
        int wanted = fault.usage().split(" ", -1).length;
        if (fault.usage().endsWith("...") ? words.size() < wanted : words.size() != wanted) {
            throw new IllegalArgumentException("expected '" + fault.usage() + "'");
        }
    }

    public static void inject(SimulatedCluster cluster, List<String> words) {
        require(words);
        BY_NAME.get(words.get(0)).action().accept(cluster, new Arguments(words.subList(1, words.size())));
    }
}
