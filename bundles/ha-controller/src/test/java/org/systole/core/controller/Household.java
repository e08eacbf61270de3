package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.patch.CibPatch;
import org.systole.cib.view.resource.Definition;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.controller.planning.Cleanups;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.controller.planning.Planning;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.OperationRecord.Ended;
import org.systole.core.state.operation.ResourceRecord;

/**
 * Three nodes with agents that do what real ones do: they start what they are given, and a stop or a monitor with
 * another agent or other parameters finds nothing and leaves what runs as it is.
 */
final class Household {
    private static final int RUNS_NOT = 7;
    private static final int MOST_ROUNDS = 30;

    final Members members;
    final Planning planning;
    private final Cleanups cleanups;
    /** What really runs, as {@code node agent parameters}. */
    private final SortedMap<NodeId, SortedSet<String>> real = new TreeMap<>();
    /** What was done, but for probes. */
    final List<String> story = new ArrayList<>();

    private final SortedMap<NodeId, Incarnation> lives = new TreeMap<>();
    /** Whether each state has its plan before the one before is gone on with. */
    boolean prompt;
    /** Plans that are being made. */
    private final List<PlanRequest> asked = new ArrayList<>();
    /** Operations that fail and change nothing. */
    final SortedSet<String> failing = new TreeSet<>();
    /** What the next probe of a resource that runs answers instead of the truth. */
    final SortedMap<String, Integer> probed = new TreeMap<>();

    Household(String configuration) {
        this(configuration, LogLevel.WORD + LogLevel.NEWEST);
    }

    /** @param level what node2 says of the log; the others know the newest */
    Household(String configuration, String level) {
        members = new Members(configuration, offered(LogLevel.WORD + LogLevel.NEWEST));
        says(Members.NODE2, level);
        planning = new Planning(members.known);
        cleanups = new Cleanups(members.known);
        Members.NODES.forEach(n -> {
            real.put(n, new TreeSet<>());
            lives.put(n, Members.life(n));
        });
        calm();
    }

    private static String[] offered(String level) {
        return new String[] {"ocf:x:Y", "ocf:x:Z", "stonith:z", "systole:node", level};
    }

    /** A node says up to which level it knows the log. */
    Household says(NodeId node, String level) {
        members.apply(new Entry.Agents(node, Members.life(node), new TreeSet<>(List.of(offered(level))), 100));
        return this;
    }

    List<String> running() {
        return real.entrySet().stream()
                .flatMap(n -> n.getValue().stream().map(what -> n.getKey() + " " + what))
                .toList();
    }

    /** Goes on until nothing is left to do. */
    Household calm() {
        int rounds = 0;
        while (decides()
                || Members.NODES.stream().flatMap(this::pending).findAny().isPresent()) {
            Members.NODES.forEach(this::carryOut);
            assertThat(++rounds).as("%s", story).isLessThan(MOST_ROUNDS);
        }
        return this;
    }

    /** Somebody starts it by hand, with what it runs elsewhere with. */
    Household alsoOn(NodeId node, String service) {
        members.known.state.nodes().values().stream()
                .flatMap(
                        n -> Optional.ofNullable(n.resources().get(new ResourceId(service)))
                                .flatMap(ResourceRecord::definition)
                                .stream())
                .findFirst()
                .ifPresent(d -> real.get(node).add(what(d)));
        return this;
    }

    /** Goes on, but this node carries something out only when the others have nothing left to do. */
    Household calmWithSlow(NodeId slow) {
        int rounds = 0;
        boolean goesOn = true;
        while (goesOn) {
            boolean decided = decides();
            List<NodeId> others =
                    Members.NODES.stream().filter(n -> !n.equals(slow)).toList();
            boolean busy = others.stream().anyMatch(n -> pending(n).findAny().isPresent());
            goesOn = decided || busy || pending(slow).findAny().isPresent();
            if (busy) {
                others.forEach(this::carryOut);
            } else if (!decided) {
                carryOut(slow);
            }
            assertThat(++rounds).as("%s", story).isLessThan(MOST_ROUNDS);
        }
        return this;
    }

    /**
     * One look of a coordinator whose plans come late: the newest plan goes on while the next one is being made.
     *
     * @return whether something was begun, or a plan came
     */
    private boolean decides() {
        planning.ask();
        members.known.takeEffects().forEach(e -> {
            if (e instanceof Effect.MakePlan make) {
                asked.add(make.request());
            }
        });
        List<Intent> due = prompt ? List.of() : planning.next();
        boolean came = due.isEmpty() && !asked.isEmpty();
        if (came) {
            PlanRequest request = asked.remove(0);
            planning.made(new Event.Planned(request, Optional.of(new PlanMaker(new PolicyBrain()).make(request)), ""));
            cleanups.decide(planning);
            members.effects();
            due = planning.intents();
        }
        if (!due.isEmpty()) {
            members.apply(new Entry.Intents(1, due, 100));
            planning.askAgain();
        }
        return came || !due.isEmpty();
    }

    private Stream<ResourceRecord.Pending> pending(NodeId node) {
        return members.known.state.node(node).resources().values().stream()
                .flatMap(r -> r.pending().stream())
                .toList()
                .stream();
    }

    private void carryOut(NodeId node) {
        pending(node).forEach(p -> {
            Intent intent = p.intent();
            int rc = act(node, intent, what(p.definition().orElseThrow()));
            if (!intent.isProbe()) {
                story.add(intent.operation() + " " + intent.resource() + " on " + node);
            }
            answer(node, p, rc);
        });
    }

    private static String what(Definition definition) {
        return definition.agent() + " " + definition.parameters();
    }

    private int act(NodeId node, Intent intent, String what) {
        if (failing.contains(intent.operation())) {
            return 1;
        }
        return switch (intent.operation()) {
            case "start" -> {
                real.get(node).add(what);
                yield 0;
            }
            case "stop" -> {
                real.get(node).remove(what);
                yield 0;
            }
            default -> {
                int truth = real.get(node).contains(what) ? 0 : RUNS_NOT;
                yield truth == 0 && intent.isProbe()
                        ? Optional.ofNullable(probed.remove(intent.resource().value()))
                                .orElse(truth)
                        : truth;
            }
        };
    }

    private void answer(NodeId node, ResourceRecord.Pending p, int rc) {
        Intent intent = p.intent();
        Entry.Result result = new Entry.Result(
                intent.resource(), intent.operation(), 0, p.id(), false, Ended.DONE, rc, "", intent.digest(), 10);
        members.apply(new Entry.Results(node, lives.get(node), List.of(result), 101));
    }

    /** Goes on until an operation of that kind is under way. */
    Household until(String operation) {
        int rounds = 0;
        while (Members.NODES.stream()
                .flatMap(this::pending)
                .noneMatch(p -> p.intent().operation().equals(operation))) {
            Members.NODES.forEach(this::carryOut);
            decides();
            assertThat(++rounds).as("%s", story).isLessThan(MOST_ROUNDS);
        }
        return this;
    }

    /** The process of a node is killed and started again, in the same boot. */
    Household restarted(NodeId node) {
        Incarnation before = lives.get(node);
        Incarnation next = new Incarnation(before.uuid(), before.boot(), before.counter() + 1);
        lives.put(node, next);
        members.apply(new Entry.Joined(1, node, next, 100));
        members.apply(
                new Entry.Agents(node, next, members.known.state.node(node).agents(), 100));
        return this;
    }

    /** A recurring monitor fails. */
    Household fails(String resource, NodeId node) {
        members.monitor(resource, node, 1);
        return this;
    }

    /** An operator replaces the resources. */
    Household resources(String xml) {
        return section("<resources>" + xml + "</resources>");
    }

    /** An operator replaces a section of the configuration. */
    Household section(String xml) {
        Element base = members.known.state.configurationDocument();
        Element configuration = base.childOrEmpty("configuration");
        Element changed = base.with(
                        "epoch", String.valueOf(members.known.state.version().epoch() + 1))
                .replacing(configuration.replacing(Members.xml(xml)));
        Entry change = new Entry.Configure(CibPatch.between(base, changed), "ana", "cibadmin", "test", 100);
        assertThat(members.apply(change).verdict().accepted()).isTrue();
        return this;
    }

    /** A primitive with one parameter {@code ip}. */
    static String primitive(String id, String type, String ip) {
        return "<primitive id='%1$s' class='ocf' provider='x' type='%2$s'><instance_attributes id='%1$s-a'>"
                        .formatted(id, type)
                + "<nvpair id='%1$s-i' name='ip' value='%2$s'/></instance_attributes></primitive>".formatted(id, ip);
    }

    static Map<String, String> ip(String value) {
        return Map.of("ip", value);
    }
}
