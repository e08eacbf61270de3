package org.systole.policy.steps.actions;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.view.resource.Digest;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.rule.RuleContext;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Definitions;
import org.systole.policy.state.HistoryEntry;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;

/**
 * Which nodes a fence device has to switch on, as some take away what a node needs and have to give it back (Pacemaker
 * Explained, Resources, {@code requires=unfencing}; Fencing, Unfencing). Our own documents name
 * them; what runs there goes on, and whatever starts waits.
 */
public final class Unfencing {
    /** As the transition summary words it. */
    public static final BlockReason RESTART = BlockReason.required(Event.named("stonith"));
    /** The time at which a node was switched on; nothing or 0 for never. */
    private static final String DONE = "#node-unfenced";
    /** {@code DEVICE:TYPE:DIGEST,} for each device, with the parameters it had when it switched the node on. */
    private static final String DIGESTS = "#digests-all";
    /** The same with the digests of the parameters that are no secrets. */
    private static final String OPEN_DIGESTS = "#digests-secure";

    private final boolean active;
    private final boolean named;
    /** The nodes that must be switched on, with the reason; empty where only who comes to need it can tell. */
    private final SortedMap<NodeId, String> lacking = new TreeMap<>();
    /** Those of them that are switched on even if nobody needs it. */
    private final List<NodeId> anyway = new ArrayList<>();

    private Unfencing(boolean active, boolean named) {
        this.active = active;
        this.named = named;
    }

    public static Unfencing of(ClusterSnapshot snapshot, Instances instances, NodeStatuses health) {
        if (snapshot.origin().namesWhomToSwitchOn()) {
            Unfencing unfencing = new Unfencing(!snapshot.beingSwitchedOn().isEmpty(), true);
            snapshot.beingSwitchedOn().forEach(n -> unfencing.want(n, ""));
            return unfencing;
        }
        Unfencing unfencing = new Unfencing(
                snapshot.configuration().unfencing()
                        && snapshot.configuration().options().fencingEnabled(),
                false);
        if (unfencing.active) {
            List<Instance> devices = instances
                    .all()
                    .filter(i -> !i.orphan() && provides(i.primitive()))
                    .toList();
            health.nodes().stream().filter(Unfencing::possible).forEach(n -> unfencing.node(n, devices, snapshot));
            instances.all().filter(i -> i.primitive().fencing()).forEach(i -> unfencing.device(i, health, snapshot));
        }
        return unfencing;
    }

    private static boolean provides(Primitive primitive) {
        return primitive.fencing() && primitive.meta("provides", "").equals("unfencing");
    }

    /** What runs in a guest uses what its host has. */
    private static boolean possible(NodeStatus node) {
        return (node.online() || node.coming()) && !node.unclean() && !node.guest();
    }

    private void node(NodeStatus node, List<Instance> devices, ClusterSnapshot snapshot) {
        SortedMap<String, String> attributes = node.report().attributes();
        if (attributes.getOrDefault(DONE, "0").matches("0*")) {
            lacking.put(node.id(), "");
        } else if (attributes.containsKey(DIGESTS) && devices.stream().anyMatch(d -> !switchedOn(d, node, snapshot))) {
            want(node.id(), "");
        }
    }

    /** Whether the device has the parameters with which it switched the node on, or only other secrets. */
    private static boolean switchedOn(Instance device, NodeStatus node, ClusterSnapshot snapshot) {
        Primitive primitive = device.primitive();
        RuleContext context = snapshot.rules().onNode(node.report().attributes());
        SortedMap<String, String> parameters = new TreeMap<>(primitive.parameters(context));
        if (lists(node, DIGESTS, primitive, parameters)) {
            return true;
        }
        device.states().stream()
                .flatMap(t -> t.entries().stream())
                .flatMap(e ->
                        Stream.of(e.element().attribute("op-secure-params", "").split("\\s+")))
                .forEach(parameters::remove);
        return lists(node, OPEN_DIGESTS, primitive, parameters);
    }

    private static boolean lists(
            NodeStatus node, String attribute, Primitive device, SortedMap<String, String> parameters) {
        String entry = device.id() + ":" + device.type() + ":" + Digest.ofParameters(parameters);
        String list = node.report().attributes().getOrDefault(attribute, "");
        return List.of(list.split(",")).contains(entry);
    }

    /** A device that is another one now, or has other parameters where it runs, has to do it again. */
    private void device(Instance device, NodeStatuses health, ClusterSnapshot snapshot) {
        for (ResourceState state : device.states()) {
            NodeStatus node = health.node(state.node());
            HistoryEntry begun = state.active() ? Definitions.begun(state) : null;
            if (!possible(node)) {
                continue;
            }
            if (state.otherAgent(device.primitive())) {
                want(node.id(), "Device definition changed");
            } else if (begun != null
                    && !begun.digest().isEmpty()
                    && Definitions.compare(device.primitive(), begun, node, snapshot) == Definitions.CHANGED) {
                want(node.id(), "Device parameters changed");
            }
        }
    }

    private void want(NodeId node, String reason) {
        lacking.merge(node, reason, (old, now) -> old.isEmpty() ? now : old);
        anyway.add(node);
    }

    /** Whether the resource may only be where the node was switched on; so may devices, whatever they require. */
    public boolean needs(Primitive primitive) {
        if (!active || primitive.connection()) {
            return false;
        }
        return named
                || switch (primitive.asked()) {
                    case "nothing", "quorum", "fencing" -> primitive.fencing();
                    default -> true;
                };
    }

    /** Whether it runs there and must start anew once the node was switched on. */
    public boolean renews(Primitive primitive, NodeStatus node) {
        return !named && lacking.containsKey(node.id()) && needs(primitive);
    }

    /** Whether that is under way, and only what becomes active waits for it. */
    public boolean underWay() {
        return named;
    }

    /** The nodes that must be switched on if something needs it, with the reason, empty if that is not known yet. */
    public SortedMap<NodeId, String> lacking() {
        return Collections.unmodifiableSortedMap(lacking);
    }

    public boolean anyway(NodeId node) {
        return anyway.contains(node);
    }
}
