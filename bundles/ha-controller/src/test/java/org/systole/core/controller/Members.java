package org.systole.core.controller;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.controller.event.ControllerSettings;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.WaitList;
import org.systole.core.controller.fencing.FencingDecisions;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.controller.planning.Planning;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.Problem;
import org.systole.core.model.View;
import org.systole.core.replay.Replay;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord.Ended;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.transition.Walk;

/** Three members that see each other, as the third of them, which leads, knows them. */
public final class Members {
    public static final List<NodeId> NODES =
            Stream.of("node1", "node2", "node3").map(NodeId::new).toList();
    public static final NodeId NODE1 = NODES.get(0);
    public static final NodeId NODE2 = NODES.get(1);
    public static final NodeId SELF = NODES.get(2);

    public final Knowledge known =
            new Knowledge(ControllerSettings.of(SELF, NODES, Duration.ofSeconds(20)), new PolicyBrain(), life(SELF));
    private long index;

    /**
     * @param configuration what stands in {@code <configuration>}
     * @param offered what each node offers
     */
    public Members(String configuration, String... offered) {
        apply(new Entry.Barrier(1, SELF, 100));
        apply(new Entry.Seed(
                "11111111-2222-3333-4444-555555555555",
                xml("<cib epoch='4'><configuration>" + configuration + "</configuration><status/></cib>"),
                NODES,
                100));
        for (NodeId node : NODES) {
            apply(new Entry.Joined(1, node, life(node), 100));
            apply(new Entry.Agents(node, life(node), published(offered), 100));
        }
        see(NODES);
        known.leadership = new Leadership(1, Optional.of(SELF), true);
        known.wallSeconds = 100;
    }

    /** The words, with the newest level unless they specify one. */
    public static TreeSet<String> published(String... words) {
        TreeSet<String> all = new TreeSet<>(List.of(words));
        if (all.stream().noneMatch(word -> word.startsWith(LogLevel.WORD))) {
            all.add(LogLevel.WORD + LogLevel.NEWEST);
        }
        return all;
    }

    public static Element xml(String text) {
        try {
            return Xml.parse("test", text);
        } catch (Xml.Malformed e) {
            throw new IllegalStateException(e);
        }
    }

    public static Incarnation life(NodeId node) {
        return new Incarnation("uuid-" + node, "boot", 1);
    }

    public Applier.Applied apply(Entry entry) {
        ClusterState before = known.state;
        known.position = new Position(1, ++index);
        Applier.Applied applied = Replay.apply(before, known.position, entry);
        known.state = applied.state();
        return applied;
    }

    /** What is decided and under way now, as its number in the log and the node have it. */
    public IntentId intend(String operation, String resource, NodeId node, int expected) {
        Intent intent = new Intent(operation, new ResourceId(resource), node, life(node), 20_000, expected, "", 100);
        apply(new Entry.Intents(1, List.of(intent), 100));
        return new IntentId(index, 0);
    }

    /** Everything under way on a node ends with this exit code. */
    public void end(NodeId node, int rc) {
        List<Entry.Result> results = new ArrayList<>();
        for (ResourceRecord record : known.state.node(node).resources().values()) {
            record.pending().ifPresent(p -> results.add(result(p, rc)));
        }
        if (results.isEmpty()) {
            throw new AssertionError("nothing is under way on " + node);
        }
        apply(new Entry.Results(node, life(node), results, 101));
    }

    /** A recurring monitor of ten seconds ends with this exit code. */
    public void monitor(String resource, NodeId node, int rc) {
        ResourceId id = new ResourceId(resource);
        IntentId since = known.state.node(node).resources().get(id).last();
        Entry.Result result = new Entry.Result(id, "monitor", 10_000, since, false, Ended.DONE, rc, "", "", 5);
        apply(new Entry.Results(node, life(node), List.of(result), 101));
    }

    static Entry.Result result(ResourceRecord.Pending pending, int rc) {
        Intent intent = pending.intent();
        return new Entry.Result(
                intent.resource(), intent.operation(), 0, pending.id(), false, Ended.DONE, rc, "", "", 10);
    }

    /** The plan that is asked for, made at once. */
    public Event.Planned plan(Planning planning) {
        planning.ask();
        Effect.MakePlan effect = known.takeEffects().stream()
                .filter(Effect.MakePlan.class::isInstance)
                .map(Effect.MakePlan.class::cast)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no plan is asked for"));
        return new Event.Planned(
                effect.request(), Optional.of(new PlanMaker(new PolicyBrain()).make(effect.request())), "");
    }

    public Coordinator coordinator() {
        return new Coordinator(known, new Coordinator.Observations(known));
    }

    /** A new list with the waits that this part adds. */
    public WaitList waits(Consumer<WaitList> part) {
        WaitList waits = new WaitList(known);
        part.accept(waits);
        return waits;
    }

    /** Lets the fencings be decided, and returns the causes of the problems among their waits. */
    public List<String> decide(FencingDecisions decisions, SortedMap<NodeId, Walk.Fence> due) {
        return causes(waits(waits -> decisions.decide(due, waits)));
    }

    public static List<String> causes(WaitList waits) {
        return waits.all().stream()
                .flatMap(wait -> wait.problem().stream())
                .map(Problem::cause)
                .toList();
    }

    public void lost(NodeId node) {
        apply(new Entry.Lost(1, node, Optional.of(life(node)), "a test", 100));
    }

    /** An operation on the resource {@code web}, decided and ended with that exit code. */
    public void carriedOut(String operation, NodeId node, String peer, int rc) {
        ResourceId web = new ResourceId("web");
        Intent intent = new Intent(operation, web, node, life(node), 1000, rc, "", 100, peer, Optional.empty());
        apply(new Entry.Intents(1, List.of(intent), 100));
        end(node, rc);
    }

    public void see(List<NodeId> nodes) {
        TreeMap<NodeId, Incarnation> members = new TreeMap<>();
        nodes.forEach(n -> members.put(n, life(n)));
        known.view = new View(1, members);
    }

    /** The view holds this incarnation under the node's name. */
    public void see(NodeId node, Incarnation incarnation) {
        TreeMap<NodeId, Incarnation> members = new TreeMap<>(known.view.members());
        members.put(node, incarnation);
        known.view = new View(1, members);
    }

    /** The effects since the last look; what was submitted is applied and accepted. */
    public List<Effect> effects() {
        List<Effect> effects = known.takeEffects();
        for (Effect effect : effects) {
            if (effect instanceof Effect.Submit s) {
                Applier.Applied applied = apply(s.entry());
                known.settled(
                        s.ticket(),
                        new Event.Submission(
                                applied.verdict().accepted()
                                        ? Event.Submission.How.ACCEPTED
                                        : Event.Submission.How.REFUSED,
                                applied.verdict().text()));
            }
        }
        return effects;
    }

    /** The entries among the effects since the last look. */
    public List<Entry> submitted() {
        List<Entry> entries = new ArrayList<>();
        for (Effect effect : effects()) {
            if (effect instanceof Effect.Submit s) {
                entries.add(s.entry());
            }
        }
        return entries;
    }
}
