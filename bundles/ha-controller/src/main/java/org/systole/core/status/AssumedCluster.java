package org.systole.core.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.change.NodesChange;
import org.systole.cib.load.TwoNodeDefault;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.FenceAgentClass;
import org.systole.cib.view.FenceDevice;
import org.systole.cib.view.FenceDevices;
import org.systole.cib.view.WorkerDeclarations;
import org.systole.cib.view.resource.Definition;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.TwoNodeVote;
import org.systole.core.state.machine.Applier;

/** Builds the state that a configuration would have if all its nodes were online, with all drivers and watchdogs. */
public final class AssumedCluster {
    private static final Incarnation INCARNATION = new Incarnation("assumed", "boot", 1);

    private AssumedCluster() {}

    public static List<NodeId> members(Element cib) {
        return cib.childOrEmpty("configuration")
                .childOrEmpty("nodes")
                .children("node")
                .filter(node -> node.attribute("type", "member").matches("member|normal"))
                .map(node -> node.attribute("uname", node.id()))
                .filter(name -> !name.isBlank())
                .distinct()
                .map(NodeId::new)
                .toList();
    }

    public static FailoverReadiness of(Element cib, long at) {
        List<NodeId> nodes = members(cib);
        List<Entry> entries =
                new ArrayList<>(List.of(new Entry.Seed("assumed", TwoNodeDefault.apply(cib, nodes.size()), nodes, at)));
        SortedMap<NodeId, Incarnation> members = new TreeMap<>();
        SortedSet<String> capabilities = capabilities(cib);
        List<NodeId> workers = WorkerDeclarations.declared(Configuration.of(cib));
        for (NodeId node : Stream.concat(nodes.stream(), workers.stream()).toList()) {
            if (members.size() == nodes.size()) {
                entries.add(new Entry.ChangeNodes(new NodesChange.AddWorkers(workers, false), "", "", at));
            }
            members.put(node, INCARNATION);
            entries.add(new Entry.Joined(0, node, INCARNATION, at));
            entries.add(new Entry.Agents(node, INCARNATION, capabilities, at));
            entries.add(new Entry.SetAttribute(
                    node, TwoNodeVote.ATTRIBUTE, Optional.of(TwoNodeVote.held(INCARNATION)), at));
        }
        ClusterState state = ClusterState.empty();
        for (Entry entry : entries) {
            state = Applier.apply(state, new Position(0, 1), entry).state();
        }
        return new FailoverReadiness(state, new View(1, members), at);
    }

    private static SortedSet<String> capabilities(Element cib) {
        SortedSet<String> all = new TreeSet<>(List.of(
                LogLevel.WORD + LogLevel.NEWEST,
                Capabilities.WATCHDOG + 1,
                Capabilities.SBD + INCARNATION.boot() + ":disk"));
        for (FenceDevice device : FenceDevices.of(cib).devices(Map.of())) {
            all.add(Definition.FENCING + device.type());
            if (FenceAgentClass.lacksStatus(device.type())) {
                all.add(Capabilities.word(Trait.CANNOT_BE_READ, device.type()));
            }
        }
        return all;
    }
}
