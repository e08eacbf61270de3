package org.systole.policy.steps;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Bundle;
import org.systole.policy.Action;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.RuntimeResource;
import org.systole.policy.steps.actions.Act;
import org.systole.policy.steps.actions.BlockReason;
import org.systole.policy.steps.actions.Event;
import org.systole.policy.steps.actions.ResourceActions;
import org.systole.policy.steps.actions.WholeOrder;

/**
 * The steps that open and close what a group, clone or bundle does as a whole: {@code G_start} before the first member
 * starts, {@code G_running} after the last has (Pacemaker Explained, Groups, Clones and Bundles).
 */
final class PseudoActions {
    private final ClusterSnapshot snapshot;
    private final Draft draft;
    private final Map<ResourceId, ResourceActions> works;
    private final Map<ResourceId, Steps> moves;
    private final Probes probes;
    private final CloneNotifications notices;
    private final List<WholeOrder> wholes;
    private final Set<ResourceId> leading = new LinkedHashSet<>();
    private final Map<ResourceId, PseudoActionPair> frames = new LinkedHashMap<>();

    /**
     * What brackets are put around.
     *
     * @param cloned whether those parts count that can act, and not all
     * @param leads whether something else starts once some of the parts run
     * @param inside whether the parts are inside of containers that can be connected to: what one of them lacks is no
     *     lack of the whole
     * @param bundle whether the parts are the containers of a bundle
     */
    private record Whole(
            ResourceId id,
            List<RuntimeResource> parts,
            boolean cloned,
            boolean leads,
            boolean inside,
            boolean bundle) {}

    PseudoActions(
            ClusterSnapshot snapshot,
            Decisions decisions,
            Draft draft,
            Map<ResourceId, Steps> moves,
            Probes probes,
            Map<NodeId, Integer> fences) {
        this.snapshot = snapshot;
        this.draft = draft;
        this.works = decisions.works();
        this.moves = moves;
        this.probes = probes;
        this.notices = new CloneNotifications(draft, works, moves, fences);
        this.wholes = decisions.relations().wholes();
        wholes.stream()
                .filter(o -> o.first().size() == 1
                        && o.firstAct() == Act.START
                        && !o.gate().isEmpty())
                .forEach(o -> leading.add(o.first().get(0).id()));
    }

    void frame(RuntimeResource unit) {
        frames.put(unit.id(), framed(unit));
    }

    /** The brackets around what the unit does. */
    PseudoActionPair of(RuntimeResource unit) {
        return frames.get(unit.id());
    }

    /** The steps with which the whole begins to stop that the instance belongs to; of a bundle what is inside of it. */
    List<Integer> stop(ResourceActions work) {
        Instance instance = work.instance;
        Optional<Bundle> bundle = bundle(instance.top());
        if (bundle.isPresent() && instance.inside() == null || !frames.containsKey(instance.top())) {
            return List.of();
        }
        PseudoActionPair frame = frames.get(bundle.map(Bundle::inside).orElse(instance.top()));
        return instance.top().equals(instance.id()) ? List.of() : frame.begins(Act.STOP);
    }

    private Optional<Bundle> bundle(ResourceId id) {
        return snapshot.configuration()
                .resource(id)
                .filter(Bundle.class::isInstance)
                .map(Bundle.class::cast);
    }

    /** Whether all of the unit will run. */
    boolean willRun(RuntimeResource unit) {
        return unit.instances().allMatch(i -> works.get(i.id()).willRun());
    }

    CloneNotifications notices() {
        return notices;
    }

    private PseudoActionPair framed(RuntimeResource unit) {
        if (unit instanceof RuntimeResource.Single single) {
            Steps own = moves.get(single.instance().id());
            if (own.none()) {
                return PseudoActionPair.NOTHING;
            }
            PseudoActionPair frame = new PseudoActionPair();
            for (Act act : Act.values()) {
                frame.put(act, own.of(act), own.of(act));
            }
            return frame;
        }
        Optional<Bundle> bundle = bundle(unit.id());
        if (bundle.isPresent()) {
            return bundled(bundle.get(), (RuntimeResource.Clone) unit);
        }
        List<RuntimeResource> parts = parts(unit);
        parts.forEach(this::frame);
        if (unit instanceof RuntimeResource.Group
                && unit.instances().allMatch(i -> moves.get(i.id()).none())) {
            return PseudoActionPair.NOTHING; // most groups of a large cluster have nothing to do
        }
        if (unit instanceof RuntimeResource.Group group) {
            known(group);
        }
        boolean clone = unit instanceof RuntimeResource.Clone;
        Whole whole =
                new Whole(unit.id(), wanted(unit, parts), clone, clone && leading.contains(unit.id()), false, false);
        PseudoActionPair frame = enclosed(whole);
        if (!clone && frame.has(Act.STOP) && !frame.has(Act.START) && beginsInVain(unit)) {
            open(whole, Act.START, frame, false);
        }
        turn(frame);
        if (unit instanceof RuntimeResource.Clone clones && clones.config().ordered()) {
            inTurn(clones);
        }
        if (unit instanceof RuntimeResource.Clone clones && clones.config().notifies()) {
            notices.around(unit.id(), clones.instances().map(Instance::id).toList(), frame);
        }
        return frame;
    }

    /** A group begins anew, and does not end, for a member that should start again and cannot. */
    private boolean beginsInVain(RuntimeResource group) {
        List<ResourceActions> members =
                group.instances().map(i -> works.get(i.id())).toList();
        return members.stream().anyMatch(w -> w.lacksQuorum() || w.outdated)
                || members.stream().anyMatch(ResourceActions::stuck) && !held(group);
    }

    /** Whether the group as a whole, or the clone it is a copy of, may not begin: what comes first will not be. */
    private boolean held(RuntimeResource group) {
        ResourceId top = group.instances().findFirst().orElseThrow().top();
        return wholes.stream()
                .filter(o ->
                        o.binding() && o.thenAct() == Act.START && o.then().id().equals(top))
                .anyMatch(o -> o.first().stream().noneMatch(u -> acts(u, o.firstAct())));
    }

    /** Whether the unit will have done it: of a clone some copies, of a group all members. */
    private boolean acts(RuntimeResource unit, Act act) {
        Predicate<Instance> does = i -> act == Act.PROMOTE
                ? works.get(i.id()).willBePromoted()
                : works.get(i.id()).willRun();
        return unit instanceof RuntimeResource.Clone
                ? unit.instances().anyMatch(does)
                : unit.instances().allMatch(does);
    }

    /** Copies with a name of their own that a clone should not have any more are no part of what it does. */
    private static List<RuntimeResource> wanted(RuntimeResource unit, List<RuntimeResource> parts) {
        return unit instanceof RuntimeResource.Clone clones && clones.config().unique()
                ? parts.stream()
                        .filter(p -> !p.instances().allMatch(Instance::orphan))
                        .toList()
                : parts;
    }

    private static List<RuntimeResource> parts(RuntimeResource unit) {
        if (unit instanceof RuntimeResource.Clone clones) {
            return clones.copies();
        }
        return unit instanceof RuntimeResource.Group group
                ? List.copyOf(group.members())
                : unit.instances()
                        .map(RuntimeResource.Single::new)
                        .map(RuntimeResource.class::cast)
                        .toList();
    }

    private List<Integer> all(List<RuntimeResource> parts, Function<PseudoActionPair, List<Integer>> steps) {
        return parts.stream().flatMap(p -> steps.apply(of(p)).stream()).toList();
    }

    /** Of the whole, one act ends before the next begins, where both happen. */
    private void turn(PseudoActionPair frame) {
        turn(frame, Act.DEMOTE, Act.STOP);
        turn(frame, Act.DEMOTE, Act.START);
        turn(frame, Act.DEMOTE, Act.PROMOTE);
        turn(frame, Act.STOP, Act.START);
        turn(frame, Act.STOP, Act.PROMOTE);
        turn(frame, Act.START, Act.PROMOTE);
    }

    private void turn(PseudoActionPair frame, Act first, Act then) {
        tie(frame.ends(first), frame.begins(then));
    }

    private void tie(List<Integer> first, List<Integer> then) {
        first.forEach(f -> then.forEach(t -> draft.orderOptional(f, t)));
    }

    private PseudoActionPair enclosed(Whole whole) {
        PseudoActionPair frame = new PseudoActionPair();
        List<ResourceActions> all = whole.parts.stream()
                .flatMap(RuntimeResource::instances)
                .map(i -> works.get(i.id()))
                .toList();
        boolean roles = all.stream().anyMatch(w -> w.instance.primitive().promotable());
        for (Act act : Act.values()) {
            if (roles || act == Act.START || act == Act.STOP) {
                enclose(whole, act, frame);
            }
        }
        // what starts after some of them counts them anew when some leave; a copy may also start in vain
        boolean vain = whole.cloned && all.stream().anyMatch(w -> w.unseated || w.outdated);
        boolean stays = all.stream().anyMatch(ResourceActions::willRun);
        if (stays && whole.cloned && (whole.leads || vain) && frame.has(Act.STOP) && !frame.has(Act.START)) {
            open(whole, Act.START, frame, false);
        }
        return frame;
    }

    /** Opens the brackets; {@code endless} if no part ends the act. */
    private void open(Whole whole, Act act, PseudoActionPair frame, boolean endless) {
        int begin = draft.add(new Action.Pseudo(act.word(), whole.id, ""));
        BlockReason missing = endless ? BlockReason.itself("no part of it can " + act.word()) : missing(whole, act);
        int end = draft.add(new Action.Pseudo(act.done(), whole.id, ""), false, missing, "");
        draft.orderMandatory(begin, end);
        frame.put(act, List.of(begin), List.of(end));
    }

    /** Which member keeps a group from running as a whole or from having stopped. */
    private BlockReason missing(Whole whole, Act act) {
        if (act == Act.STOP && !whole.cloned && !whole.bundle) {
            return whole.parts.stream()
                    .flatMap(RuntimeResource::instances)
                    .map(i -> works.get(i.id()))
                    .filter(w -> w.active() && !w.managed())
                    .map(w -> BlockReason.unrunnable(Event.of(w, act)))
                    .findFirst()
                    .orElse(BlockReason.NONE);
        }
        return whole.cloned || whole.inside || act != Act.START
                ? BlockReason.NONE
                : whole.parts.stream()
                        .flatMap(RuntimeResource::instances)
                        .map(i -> works.get(i.id()))
                        .filter(w -> !w.willRun() && !(whole.bundle && placeless(w)))
                        .map(w -> BlockReason.unrunnable(Event.of(w, Act.START)))
                        .findFirst()
                        .orElse(BlockReason.NONE);
    }

    /** A bundle runs as a whole once those of its containers do that have a node (Pacemaker Explained, Bundles). */
    private static boolean placeless(ResourceActions container) {
        return !container.assignment.assigned() && !container.active();
    }

    private void enclose(Whole whole, Act act, PseudoActionPair frame) {
        List<Integer> begins = all(whole.parts, p -> p.begins(act));
        List<Integer> ends = all(whole.parts, p -> p.ends(act));
        if (begins.isEmpty() || !whole.inside && begins.stream().allMatch(draft::lacking)) {
            return;
        }
        boolean endless = whole.cloned
                && whole.parts.stream().noneMatch(this::willRun)
                && begins.stream().noneMatch(draft::blocked)
                && ends.stream().allMatch(draft::blocked);
        open(whole, act, frame, endless);
        int begin = frame.begins(act).get(0);
        int end = frame.ends(act).get(0);
        begins.forEach(b -> draft.orderMandatory(begin, b));
        for (int e : ends) {
            boolean able = whole.cloned || whole.bundle && !act.up();
            if (able) {
                draft.orderOptional(e, end); // of a clone those copies count that can act
            } else {
                draft.orderMandatory(e, end);
            }
        }
        List<Integer> asked =
                whole.parts.stream().flatMap(p -> probes(p).stream()).distinct().toList();
        if (act == Act.STOP) {
            begins.stream().flatMap(b -> draft.fencings(b).stream()).forEach(f -> draft.orderOptional(f, begin));
            asked.forEach(p -> draft.orderOptional(p, end));
        } else if (act == Act.START && whole.cloned) {
            asked.forEach(p -> draft.orderOptional(p, begin));
        }
    }

    /**
     * A bundle acts as a whole around its containers and the clone of what is inside of them, which starts once the
     * bundle may and stops before it has.
     */
    private PseudoActionPair bundled(Bundle bundle, RuntimeResource.Clone clones) {
        List<RuntimeResource> containers = new ArrayList<>();
        List<RuntimeResource> inside = new ArrayList<>();
        for (RuntimeResource copy : clones.copies()) {
            RuntimeResource.Replica replica = (RuntimeResource.Replica) copy;
            replica.members().forEach(this::frame);
            replica.members().stream().filter(m -> bundle.container(m.id())).forEach(containers::add);
            if (replica.inner() != null) {
                frame(replica.inner());
                inside.add(replica.inner());
            }
        }
        PseudoActionPair outer = enclosed(new Whole(bundle.id(), containers, false, false, false, true));
        if (inside.isEmpty()) {
            return outer;
        }
        boolean connected = clones.copies().stream()
                .flatMap(RuntimeResource::hosted)
                .filter(i -> i.primitive().connection())
                .anyMatch(i -> works.get(i.id()).assignment.assigned());
        Whole whole = new Whole(bundle.inside(), inside, true, true, connected, false);
        PseudoActionPair inner = enclosed(whole);
        frames.put(bundle.inside(), inner);
        turn(inner);
        if (clones.config().notifies()) {
            notices.around(
                    bundle.inside(), inside.stream().map(RuntimeResource::id).toList(), inner);
        }
        boolean starts = !all(inside, p -> p.begins(Act.START)).isEmpty();
        for (Act act : Act.values()) {
            surround(bundle, act, starts && connected, inner, outer);
        }
        if (clones.config().promotable()) {
            turn(outer);
        }
        return outer;
    }

    private void surround(Bundle bundle, Act act, boolean starts, PseudoActionPair inner, PseudoActionPair outer) {
        if (!inner.has(act)) {
            return;
        }
        List<Integer> begins = new ArrayList<>(outer.begins(act));
        List<Integer> ends = new ArrayList<>(outer.ends(act));
        if (ends.isEmpty()) {
            if (act != Act.START || starts) {
                begins.add(draft.add(new Action.Pseudo(act.word(), bundle.id(), "")));
            }
            ends.add(draft.add(new Action.Pseudo(act.done(), bundle.id(), "")));
            tie(begins, ends);
            outer.put(act, begins, ends);
        }
        tie(begins, inner.begins(act));
        tie(inner.ends(act), ends);
    }

    /** The probes that ask for the unit. */
    List<Integer> probes(RuntimeResource unit) {
        return unit.instances().flatMap(i -> probes.of(i).stream()).distinct().toList();
    }

    /**
     * Copies of an ordered clone start one after the other and stop in reverse, each once it is known where those after
     * it run (Pacemaker Explained, Clones, ordered).
     */
    private void inTurn(RuntimeResource.Clone clones) {
        List<PseudoActionPair> up = acting(clones, Act.START);
        for (int i = 1; i < up.size(); i++) {
            tie(up.get(i - 1).ends(Act.START), up.get(i).begins(Act.START));
        }
        List<PseudoActionPair> down = acting(clones, Act.STOP);
        for (int i = 1; i < down.size(); i++) {
            tie(down.get(i).ends(Act.STOP), down.get(i - 1).begins(Act.STOP));
        }
        List<Integer> asked = probes(clones);
        Set<ResourceId> later = new LinkedHashSet<>();
        for (int i = asked.isEmpty() ? -1 : clones.copies().size() - 1; i >= 0; i--) {
            RuntimeResource copy = clones.copies().get(i);
            List<Integer> stops = of(copy).begins(Act.STOP);
            asked.stream()
                    .filter(p -> later.contains(((Action.ResourceAction) draft.action(p)).instance()))
                    .forEach(p -> tie(List.of(p), stops));
            copy.instances().forEach(m -> later.add(m.id()));
        }
    }

    private List<PseudoActionPair> acting(RuntimeResource.Clone clones, Act act) {
        return clones.copies().stream().map(this::of).filter(f -> f.has(act)).toList();
    }

    /** Before a member stops it is known whether the next one runs, and, if no fencing stops it, those before it. */
    private void known(RuntimeResource.Group group) {
        List<Integer> before = new ArrayList<>();
        for (int i = 0; i < group.members().size(); i++) {
            boolean last = i + 1 == group.members().size();
            List<Integer> next = last ? List.of() : probes(group.members().get(i + 1));
            List<Integer> stops = frames.get(group.members().get(i).id()).begins(Act.STOP);
            tie(next, stops);
            tie(before, stops.stream().filter(s -> !implied(s)).toList());
            before.addAll(probes(group.members().get(i)));
        }
    }

    private boolean implied(int step) {
        return draft.action(step) instanceof Action.Pseudo;
    }
}
