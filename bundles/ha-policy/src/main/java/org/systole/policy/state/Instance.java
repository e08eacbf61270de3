package org.systole.policy.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Primitive;

/**
 * One primitive that runs at most once: a primitive, or one instance of a cloned one. No record, so that the few
 * states that say anything are found without going through those of all nodes.
 */
public final class Instance {
    private final ResourceId id;
    private final ResourceId name;
    private final Primitive primitive;
    private final ResourceId top;
    private final boolean orphan;
    private final List<ResourceState> states;
    private final NodeId inside;
    private final List<ResourceState> active;
    private final List<ResourceState> notable;
    private final List<ResourceState> others;
    /** Whether a node knows it by two names, so that the first counts. */
    private final boolean twice;

    /** The member of its group that runs on several nodes and holds the group for that; null for none. */
    private final ResourceId holder;

    /**
     * An instance as the histories have it.
     *
     * @param id for people: with {@code :N} for a clone's instance
     * @param name as histories know it: an anonymous clone's instance goes by the plain id
     * @param primitive its definition
     * @param top the resource of the configuration's top level it belongs to
     * @param orphan whether the configuration has no place for it any more, so that it is only to be stopped
     * @param states what is known about it, one for each node that knows something
     * @param inside the guest node of a bundle in which it runs and nowhere else; null for no such
     */
    public Instance(
            ResourceId id,
            ResourceId name,
            Primitive primitive,
            ResourceId top,
            boolean orphan,
            List<ResourceState> states,
            NodeId inside) {
        this.holder = null;
        this.id = Objects.requireNonNull(id);
        this.name = Objects.requireNonNull(name);
        this.primitive = Objects.requireNonNull(primitive);
        this.top = Objects.requireNonNull(top);
        this.orphan = orphan;
        this.states = List.copyOf(states);
        this.inside = inside;
        List<ResourceState> found = new ArrayList<>();
        List<ResourceState> strange = new ArrayList<>();
        boolean several = false;
        NodeId before = null;
        for (ResourceState state : this.states) {
            several |= state.node().equals(before); // what one node says stands together
            before = state.node();
            if (!state.plain()) {
                found.add(state);
            }
            if (state.otherAgent(primitive)) {
                strange.add(state);
            }
        }
        this.twice = several;
        this.notable = List.copyOf(found);
        this.others = List.copyOf(strange);
        this.active = notable.stream().filter(ResourceState::active).toList();
    }

    public Instance(
            ResourceId id,
            ResourceId name,
            Primitive primitive,
            ResourceId top,
            boolean orphan,
            List<ResourceState> states) {
        this(id, name, primitive, top, orphan, states, null);
    }

    /**
     * Whether one of that id made of these would be the same, states and definition being the very same: then what was
     * worked out of the states need not be worked out again for the next plan.
     */
    boolean isOf(ResourceId ofName, Primitive definition, ResourceId ofTop, boolean extra, List<ResourceState> known) {
        boolean same = primitive == definition
                && inside == null
                && orphan == extra
                && name.equals(ofName)
                && top.equals(ofTop)
                && states.size() == known.size();
        for (int i = 0; same && states != known && i < known.size(); i++) {
            same = states.get(i) == known.get(i);
        }
        return same;
    }

    private Instance(Instance held, ResourceId holder) {
        this.id = held.id;
        this.name = held.name;
        this.primitive = held.primitive;
        this.top = held.top;
        this.orphan = held.orphan;
        this.states = held.states;
        this.inside = held.inside;
        this.active = held.active;
        this.notable = held.notable;
        this.twice = held.twice;
        this.others = held.others;
        this.holder = holder;
    }

    /** Whether it runs on several nodes and is not to be touched because of that. */
    boolean blockedByMultiplicity() {
        return active.size() > 1
                && primitive.meta("multiple-active", "stop_start").equals("block");
    }

    /** The same, held by a member of its group. */
    Instance heldBy(Instance member) {
        return new Instance(this, member.id);
    }

    /** The member of its group that runs on several nodes and holds the group for that; empty for none. */
    public Optional<ResourceId> holder() {
        return Optional.ofNullable(holder);
    }

    public ResourceId id() {
        return id;
    }

    public ResourceId name() {
        return name;
    }

    public Primitive primitive() {
        return primitive;
    }

    /**
     * Whether it has the roles of a promotable clone. One too many of a unique clone has not: it goes by a name of its
     * own and is not known as a copy any more.
     */
    public boolean promotable() {
        return primitive.promotable() && !(orphan && !primitive.anonymous());
    }

    public ResourceId top() {
        return top;
    }

    public boolean orphan() {
        return orphan;
    }

    /** What is known about it, one for each node that knows something, nodes in order. */
    public List<ResourceState> states() {
        return states;
    }

    /** The guest node of a bundle in which it runs and nowhere else; null for no such. */
    public NodeId inside() {
        return inside;
    }

    public Optional<ResourceState> on(NodeId node) {
        ResourceState telling = twice ? null : first(notable, node);
        return Optional.ofNullable(telling).or(() -> Optional.ofNullable(first(states, node)));
    }

    public Role role(NodeId node) {
        ResourceState state = first(twice ? states : notable, node);
        return state == null ? Role.STOPPED : state.role();
    }

    private static ResourceState first(List<ResourceState> among, NodeId node) {
        for (ResourceState state : among) {
            if (state.node().equals(node)) {
                return state;
            }
        }
        return null;
    }

    /** Those of the states that say more than that it does not run there. */
    public List<ResourceState> notable() {
        return notable;
    }

    /** Those of the states that another agent left than the one configured now. */
    public List<ResourceState> ofOtherAgents() {
        return others;
    }

    /** Where it is active or may be, nodes in order. */
    public List<ResourceState> active() {
        return active;
    }

    @Override
    public String toString() {
        return id.value();
    }
}
