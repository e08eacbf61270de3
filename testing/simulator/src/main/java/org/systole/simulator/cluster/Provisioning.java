package org.systole.simulator.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.NodesChange;
import org.systole.cib.load.InitialOptions;
import org.systole.core.controller.event.Event;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.machine.BackupState;

/** What an operator does on the machines themselves: joins, copies, removals and restores. */
public final class Provisioning {
    private static final String USER = "root";
    private static final String CLIENT = "systole join";
    private static final String EMPTY_CIB =
            "<cib admin_epoch='0' epoch='1' num_updates='0' validate-with='pacemaker-3.9'>"
                    + "<configuration><crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>";

    /** All that have been started. */
    public final List<WorkerCopy> copies = new ArrayList<>();

    private final SimulatedCluster cluster;
    private List<NodeId> nodes;
    private Optional<Element> backup = Optional.empty();
    private int restores;
    private final SortedSet<NodeId> outliving = new TreeSet<>();
    private final SortedSet<NodeId> givenUp = new TreeSet<>();

    Provisioning(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.nodes = cluster.setup.founders();
        cluster.log.listen((before, entry, after) -> committed(after));
    }

    /** Those of the Raft log, or of the files while there is none. */
    List<NodeId> nodes() {
        return nodes;
    }

    private void committed(ClusterState state) {
        if (!state.seeded()
                || (state.nodes().size() == nodes.size()
                        && state.nodes().keySet().containsAll(nodes))) {
            return;
        }
        List<NodeId> before = nodes;
        nodes = List.copyOf(state.nodes().keySet());
        for (Machine machine : cluster.machines()) {
            if (nodes.contains(machine.node) && !before.contains(machine.node)) {
                machine.worker = state.isWorker(machine.node);
            } else if (!nodes.contains(machine.node) && before.contains(machine.node)) {
                cluster.busyWithin(0, 0, () -> retire(machine));
            }
        }
    }

    /** The machine is switched off and gets a new installation. */
    private void retire(Machine machine) {
        if (machine.services.isEmpty()) {
            cluster.cutPower(machine.node, "fault");
        }
        cluster.endProcess(machine.node, "was removed");
        switchOffCopies(machine.node);
        givenUp.remove(machine.node);
        machine.hardware++;
        machine.counter = 0;
        machine.witness = false;
        machine.pace = Optional.empty();
    }

    /**
     * As {@code systole join} on a machine that is no node. It does not start Systole.
     *
     * @param role {@code voter}, {@code witness}, {@code worker}, or the node that it replaces
     */
    public void join(NodeId node, String role) {
        if (nodes.contains(node) || !cluster.machine(node).services.isEmpty()) {
            return;
        }
        List<String> addresses = List.of(node.value());
        Verb verb = switch (role) {
            case "voter", "witness" -> new Verb.AddNode(node, addresses, role.equals("witness"), USER, CLIENT);
            case "worker" -> change(new NodesChange.AddWorkers(List.of(node), false));
            default -> change(new NodesChange.Replace(new NodeId(role), node, addresses, false));
        };
        cluster.machine(node).witness = role.equals("witness");
        cluster.log.leader().flatMap(cluster::process).ifPresent(host -> {
            var _ = host.access().runAs(USER, () -> host.access().submit(verb, Duration.ofSeconds(30)));
        });
    }

    private static Verb change(NodesChange change) {
        return new Verb.ChangeNodes(change, USER, CLIENT);
    }

    public void startCopy(NodeId worker, boolean sameIdentifiers) {
        if (nodes.contains(worker) && cluster.isWorker(worker)) {
            copies.add(new WorkerCopy(cluster, cluster.machine(worker), sameIdentifiers, copies.size() + 1));
            // Another machine counts as a duplicate only after twice the heartbeat timeout.
            cluster.busyWithin(sameIdentifiers ? 0 : 3 * cluster.pace().deadtimeMillis(), 0, () -> {});
        }
    }

    public void switchOffCopies(NodeId worker) {
        copies.stream().filter(copy -> copy.name.equals(worker)).forEach(WorkerCopy::switchOff);
    }

    /** All voters are lost just after a backup, and are restored from it. The workers keep running. */
    public void restoreVoters() {
        ClusterState state = cluster.log.committed();
        if (state.seeded()) {
            backup = Optional.of(state.configurationDocument().and(BackupState.of(state)));
            restores++;
            givenUp.clear();
            List<NodeId> voters = cluster.voters();
            voters.forEach(voter -> cluster.cutPower(voter, "fault"));
            cluster.log.erase(voters);
            for (NodeId voter : voters) {
                cluster.machine(voter).outletsOff.clear();
                cluster.repair(voter);
            }
        }
    }

    /** Takes effect when all that are left agree. The operator has confirmed that the others stay off. */
    void outlive(NodeId node, Collection<NodeId> left) {
        outliving.add(node);
        outliving.removeIf(agreed -> cluster.process(agreed).isEmpty());
        if (outliving.containsAll(left)) {
            outliving.clear();
            cluster.log.voters().stream().filter(voter -> !left.contains(voter)).forEach(voter -> givenUp.add(voter));
            givenUp.forEach(lost -> cluster.cutPower(lost, "fault"));
            cluster.log.continueWith(left);
        }
    }

    /** Whether Systole may start on the machine. */
    public boolean mayStart(NodeId node) {
        return nodes.contains(node) && !givenUp.contains(node);
    }

    public int restores() {
        return restores;
    }

    /** The first configuration. */
    Event.SeedFound seed() {
        try {
            Element initial = InitialOptions.apply(
                    Xml.parse("cib.xml", EMPTY_CIB), cluster.voters().size());
            return new Event.SeedFound(backup.orElse(initial), "00000000-0000-0000-0000-%012d".formatted(restores));
        } catch (Xml.Malformed e) {
            throw new IllegalStateException(e);
        }
    }
}
