package org.systole.simulator.story;

import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event;
import org.systole.core.state.Entry;
import org.systole.simulator.cluster.AgentFaults;
import org.systole.simulator.cluster.FenceDevices;
import org.systole.simulator.cluster.NodeProcess;
import org.systole.simulator.cluster.Setup;
import org.systole.simulator.cluster.SimulatedCluster;

/** What can happen to the machines, apart from commands. A fault that does not apply at its moment does nothing. */
public final class Faults {
    private static final SortedMap<String, Fault> BY_NAME = new TreeMap<>();

    /** The usages of the faults of real nodes. One without a duration lasts until its first node is repaired. */
    private static final List<String> ON_REAL_NODES = List.of(
            "wait SECONDS",
            "power-cut NODE...",
            "reset NODE...",
            "kill NODE",
            "shut-down NODE...",
            "pause NODE MILLISECONDS",
            "isolate NODE...",
            "set-clock NODE CLOCK-SECONDS",
            "repair NODE...",
            "crash NODE RESOURCE 1",
            "remove-program NODE RESOURCE",
            "hang NODE RESOURCE",
            "no-threads NODE MILLISECONDS",
            "thread-death NODE",
            "restore NODE MILLISECONDS",
            "disk-hang NODE",
            "disk-stall NODE MILLISECONDS",
            "full-disk NODE NODE",
            "large-changes NODE",
            "packet-loss NODE",
            "large-packet-loss NODE",
            "degraded-network NODE NODE",
            "link NODE NODE",
            "one-way-link NODE NODE",
            "flapping-link NODE NODE",
            "bridge NODE NODE",
            "ring NODE",
            "escape-sequence NODE flag",
            "missing-agent NODE flag",
            "update-plug-in");

    /**
     * @param usage the name, and then a word for each argument; the last may end with three dots. The word decides what
     *     {@link #accepts} allows, and may list alternatives as in {@code worker|NODE}.
     */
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
        add(
                "power-cut NODE...",
                (cluster, given) -> given.nodes().forEach(node -> {
                    cluster.machine(node).broken = true;
                    cluster.cutPower(node, "fault");
                }));
        add("reset NODE...", (cluster, given) -> given.nodes().forEach(node -> cluster.reset(node, "fault")));
        add("kill NODE", (cluster, given) -> {
            cluster.endProcess(given.node(), "killed");
            cluster.startProcessWithin(given.node(), 1000, 6000);
        });
        add(
                "shut-down NODE...",
                (cluster, given) -> given.nodes()
                        .forEach(node ->
                                cluster.process(node).ifPresent(process -> process.tell(new Event.DrainSelf()))));
        add(
                "pause NODE MILLISECONDS",
                (cluster, given) -> cluster.process(given.node()).ifPresent(process -> process.pause(given.number(1))));
        add("hang-up NODE", (cluster, given) -> cluster.machine(given.node()).hangUps++);
        add("isolate NODE...", (cluster, given) -> isolate(cluster, given.nodes(), true));
        add("unplug NODE", (cluster, given) -> isolate(cluster, given.nodes(), false));
        add(
                "set-clock NODE CLOCK-SECONDS",
                (cluster, given) -> cluster.machine(given.node()).clockOffsetSeconds = given.number(1));
        add("repair NODE...", (cluster, given) -> given.nodes().forEach(cluster::repair));
    }

    private static void membershipFaults() {
        add(
                "join NODE voter|witness|worker|NODE",
                (cluster, given) -> cluster.provisioning.join(given.node(), given.text(1)));
        add("power-cut-after-join NODE MILLISECONDS", (cluster, given) -> {
            AtomicBoolean due = new AtomicBoolean(true);
            cluster.log.listen((_, entry, _) -> {
                if (entry instanceof Entry.Joined joined
                        && joined.node().equals(given.node())
                        && due.getAndSet(false)) {
                    cluster.busyWithin(
                            given.number(1),
                            given.number(1),
                            () -> inject(cluster, List.of("power-cut", given.text(0))));
                }
            });
        });
        add("replace-card NODE", (cluster, given) -> {
            cluster.reset(given.node(), "fault");
            cluster.machine(given.node()).hardware++;
        });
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
        String actions = "probe|start|stop|monitor|promote|demote|migrate_to|migrate_from|reload-agent|notify";
        add("crash NODE RESOURCE TIMES", (cluster, given) -> {
            if (given.number(2) > 1) {
                cluster.machine(given.node()).faults.fail(given.text(1), AgentFaults.CRASH, given.number(2) - 1);
            }
            cluster.endService(given.node(), given.text(1), "crashed");
        });
        add(
                "fail NODE RESOURCE " + actions + "|" + AgentFaults.HALF_STOP + " TIMES",
                (cluster, given) ->
                        cluster.machine(given.node()).faults.fail(given.text(1), given.text(2), given.number(3)));
        add(
                "slow NODE RESOURCE " + actions + " MILLISECONDS",
                (cluster, given) ->
                        cluster.machine(given.node()).faults.delay(given.text(1), given.text(2), given.number(3)));
        add(
                "remove-program NODE RESOURCE",
                (cluster, given) ->
                        cluster.machine(given.node()).faults.withoutProgram.add(given.text(1)));
        add("remove-interpreter NODE RESOURCE", (cluster, given) -> {
            cluster.machine(given.node()).faults.withoutProgram.add(given.text(1));
            cluster.machine(given.node()).faults.withoutInterpreter.add(given.text(1));
        });
        add("start-by-hand NODE RESOURCE", (cluster, given) -> cluster.startService(given.node(), given.text(1)));
        add("move-by-hand NODE RESOURCE", (cluster, given) -> cluster.moveService(given.node(), given.text(1)));
        add("hang-checks NODE", (cluster, given) -> cluster.machine(given.node()).faults.checksHang = true);
        add("undeploy NODE", (cluster, given) -> {
            cluster.machine(given.node()).faults.undeployed = true;
            cluster.process(given.node()).ifPresent(NodeProcess::publishCapabilities);
        });
    }

    private static void fencingFaults() {
        add("break-devices", (cluster, given) -> cluster.devices.breakAll());
        String faults = Stream.of(FenceDevices.Fault.values())
                .map(fault -> fault.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining("|"));
        add(
                "break-device NAME " + faults,
                (cluster, given) -> cluster.devices.breakOne(
                        given.text(0), FenceDevices.Fault.valueOf(given.text(1).toUpperCase(Locale.ROOT))));
        add("slow-devices MILLISECONDS", (cluster, given) -> cluster.devices.slowDown(given.number(0)));
        add("switch-on NODE", (cluster, given) -> {
            cluster.machine(given.node()).outletsOff.clear();
            cluster.boot(given.node());
        });
        add("repair-devices", (cluster, given) -> cluster.devices.repair());
    }

    /** @throws IllegalArgumentException if there is no such fault, or its arguments are wrong */
    static void require(Setup setup, List<String> words) {
        List<String> usages = setup.isReal()
                ? ON_REAL_NODES
                : BY_NAME.values().stream().map(Fault::usage).toList();
        List<String> names =
                usages.stream().map(usage -> usage.split(" ", 2)[0]).toList();
        if (!names.contains(words.get(0))) {
            throw new IllegalArgumentException("'" + words.get(0) + "' is neither a command, as in 'root@node1$ systole"
                    + " status', nor one of the faults " + String.join(", ", names));
        }
        String form = usages.get(names.indexOf(words.get(0)));
        List<String> usage = List.of(form.replace("...", "").split(" ", -1));
        if (form.endsWith("...") ? words.size() < usage.size() : words.size() != usage.size()) {
            throw new IllegalArgumentException("expected '" + form + "'");
        }
        for (int index = 1; index < words.size(); index++) {
            String word = words.get(index);
            String wanted = usage.get(Math.min(index, usage.size() - 1));
            if (Stream.of(wanted.split("\\|", -1)).noneMatch(choice -> accepts(setup, choice, word))) {
                throw new IllegalArgumentException("'" + word + "' is not valid for " + wanted + " in '" + form + "'"
                        + (wanted.contains("NODE") ? "; the setup has " + setup.machines() : ""));
            }
        }
    }

    private static boolean accepts(Setup setup, String placeholder, String word) {
        if (placeholder.equals("NODE")) {
            return setup.machines().stream().anyMatch(node -> node.value().equals(word));
        }
        if (placeholder.matches(".*SECONDS|TIMES")) {
            return word.matches(placeholder.startsWith("CLOCK") ? "-?\\d{1,9}" : "\\d{1,9}");
        }
        return placeholder.matches("[A-Z-]+") ? !word.isEmpty() : placeholder.equals(word);
    }

    public static void inject(SimulatedCluster cluster, List<String> words) {
        require(cluster.setup, words);
        BY_NAME.get(words.get(0)).action().accept(cluster, new Arguments(words.subList(1, words.size())));
    }
}
