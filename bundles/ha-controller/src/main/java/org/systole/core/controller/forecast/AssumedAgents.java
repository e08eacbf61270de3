package org.systole.core.controller.forecast;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.controller.event.Event;
import org.systole.core.state.AttributeWriters;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.state.operation.Restart;
import org.systole.policy.Action;
import org.systole.policy.Plan;
import org.systole.policy.simulate.OperationSpec;

/**
 * What a forecast assumes of agents. An operation succeeds if its node has the agent, and a probe finds what is known
 * to run. An agent withdraws its attributes when it stops, and otherwise writes what it has written in that role.
 */
final class AssumedAgents {
    private static final int NOT_RUNNING = 7;
    private static final int PROMOTED = 8;
    private static final int MAX_NAMED = 5;
    private static final Set<String> ENDING = Set.of("stop", "demote", "migrate_to");

    private final ClusterState initial;
    private final List<NodeRecord> withWriters;
    private final Map<List<Object>, Integer> expected = new LinkedHashMap<>();
    private final Map<List<Object>, Known> changed = new LinkedHashMap<>();
    private final Map<List<Object>, Entry.SetAttribute> written = new LinkedHashMap<>();

    /** The resources that have started although no node has recorded what they write. */
    private final SortedSet<ResourceId> unobserved = new TreeSet<>();

    /** Those that have written attributes, and have got other parameters since. */
    private final SortedSet<ResourceId> reconfigured = new TreeSet<>();

    /** By attribute, the nodes that lacked it when their agent wrote it. */
    private final Map<String, SortedSet<NodeId>> gained = new TreeMap<>();

    /** By attribute, the nodes on which the stop of its agent has withdrawn it. */
    private final Map<String, SortedSet<NodeId>> lost = new TreeMap<>();

    /** The resources that have started or been promoted after several agents have raced to write an attribute. */
    private final SortedSet<ResourceId> raced = new TreeSet<>();

    /** The writers whose stop has withdrawn an attribute, as node and resource. */
    private final Set<List<Object>> withdrawing = new LinkedHashSet<>();

    /** The stops and demotions of the last plan before the first of those, as node and resource. */
    private Set<List<Object>> dueAnyway = Set.of();

    /** Whether a later plan has another one. It need not be executed here, where a restart takes no time. */
    private boolean stoppedMeanwhile;

    /** The writers that have started again on the same node. */
    private final SortedSet<ResourceId> restarted = new TreeSet<>();

    /** The resources whose probes were outstanding before the forecast, and that are not known to run. */
    private final SortedSet<ResourceId> unprobed = new TreeSet<>();

    /** The probed resources that were recorded as running on several nodes, as after a move by hand. */
    private final SortedSet<ResourceId> duplicated = new TreeSet<>();

    /** The unprobed resources that have started. */
    private final SortedSet<ResourceId> startedUnprobed = new TreeSet<>();

    AssumedAgents(ClusterState initial) {
        this.initial = initial;
        this.withWriters = initial.nodes().values().stream()
                .filter(AttributeWriters::existOn)
                .toList();
    }

    static ResourceId primitive(ResourceId instance) {
        int number = instance.value().indexOf(':');
        return number < 0 ? instance : new ResourceId(instance.value().substring(0, number));
    }

    void expect(OperationSpec result) {
        expected.put(
                List.of(result.node(), primitive(new ResourceId(result.resource())), result.operation()), result.rc());
    }

    Optional<SortedSet<String>> ofJoining(NodeId node) {
        boolean witness = initial.layout().isWitness(node);
        return initial.nodes().values().stream()
                .filter(other -> !other.agents().isEmpty() && other.witness() == witness)
                .min(Comparator.comparing(other -> initial.isWorker(other.node()) != initial.isWorker(node)))
                .map(NodeRecord::agents);
    }

    Event.Execution execute(ClusterState state, Intent intent, Optional<Definition> definition) {
        NodeRecord node = state.node(intent.node());
        if (definition
                .filter(used -> !AgentTemplate.covers(node.agents(), used.agent()))
                .isPresent()) {
            return new Event.Execution(true, OperationRecord.Ended.NOT_INSTALLED, 0, "", 0);
        }
        Integer given =
                expected.remove(List.of(intent.node().value(), primitive(intent.resource()), intent.operation()));
        if (given != null && given != intent.targetRc()) {
            return new Event.Execution(false, OperationRecord.Ended.DONE, given, "", 0);
        }
        List<Object> key = List.of(intent.node(), intent.resource());
        Known before = changed.getOrDefault(key, initialRole(initial.node(intent.node()), intent.resource()));
        Known after = switch (intent.operation()) {
            case "start", "demote", "migrate_from" -> Known.STARTED;
            case "promote" -> Known.PROMOTED;
            case "stop", "migrate_to" -> Known.STOPPED;
            default -> before;
        };
        changed.put(key, after);
        followWriter(node, intent);
        followProbe(intent);
        if (followsRace(state, intent)) {
            raced.add(intent.resource());
        }
        if (intent.renews() && writesWithOtherParameters(state, intent.resource())) {
            reconfigured.add(intent.resource());
        }
        if (after != before || intent.operation().equals("stop")) {
            write(node, intent.resource(), after);
        }
        int found = after == Known.STOPPED ? NOT_RUNNING : after == Known.PROMOTED ? PROMOTED : 0;
        return intent.isProbe()
                ? new Event.Execution(false, OperationRecord.Ended.DONE, found, "", 0, recordedRestart(intent))
                : new Event.Execution(false, OperationRecord.Ended.DONE, 0, "", 0);
    }

    /** A probe reports the same reloadable parameters as the operation whose record it replaces. */
    private Restart recordedRestart(Intent probe) {
        return Optional.ofNullable(initial.node(probe.node()).resources().get(probe.resource()))
                .map(record -> record.history().get(probe.resource() + "_last_0"))
                .map(OperationRecord::restart)
                .orElse(Restart.NONE);
    }

    private void followProbe(Intent intent) {
        ResourceId resource = intent.resource();
        if (intent.isProbe() && initial.facts().exclusive(resource) && ranOnSeveralNodes(resource)) {
            duplicated.add(resource);
        }
        if (intent.isProbe()
                && wasUnprobed(initial.node(intent.node()), resource)
                && !ranAtFirst(primitive(resource))) {
            unprobed.add(resource);
        } else if (intent.operation().equals("start") && unprobed.contains(resource)) {
            startedUnprobed.add(resource);
        }
    }

    private boolean wasUnprobed(NodeRecord node, ResourceId resource) {
        ResourceRecord record = node.resources().get(resource);
        return node.online()
                && initial.facts().of(resource).filter(fact -> !fact.fencing()).isPresent()
                && (record == null || record.known() == Known.UNHEARD || record.known() == Known.UNKNOWN);
    }

    private void followWriter(NodeRecord node, Intent intent) {
        List<Object> key = List.of(intent.node(), intent.resource());
        if (intent.operation().equals("start") && withdrawing.contains(key)) {
            restarted.add(intent.resource());
        } else if (intent.operation().equals("stop")
                && !AttributeWriters.of(node, primitive(intent.resource())).isEmpty()) {
            withdrawing.add(key);
        }
    }

    void planned(Plan plan) {
        Set<List<Object>> ending = new LinkedHashSet<>();
        for (Plan.Step step : plan.steps()) {
            if (step.action() instanceof Action.ResourceAction action
                    && ENDING.contains(action.operation().key())) {
                ending.add(List.of(action.node(), action.resource()));
            }
        }
        if (withdrawing.isEmpty()) {
            dueAnyway = ending;
        } else {
            stoppedMeanwhile |= !dueAnyway.containsAll(ending);
        }
    }

    private boolean followsRace(ClusterState state, Intent intent) {
        if (intent.operation().equals("promote")) {
            String score = AttributeWriters.scoreOf(intent.resource());
            return gained.containsKey(score)
                    && state.nodes().values().stream()
                            .anyMatch(node -> !node.node().equals(intent.node())
                                    && node.online()
                                    && node.attributes().containsKey(score));
        }
        Stream<String> names = gained.entrySet().stream()
                .filter(attribute -> attribute.getValue().size() > 1)
                .map(Map.Entry::getKey);
        return intent.operation().equals("start")
                && names.anyMatch(name -> !AttributeWriters.isScore(name)
                        && state.nodes().values().stream()
                                .anyMatch(node -> node.attributes().containsKey(name)))
                && withWriters.stream()
                        .flatMap(node -> AttributeWriters.of(node, primitive(intent.resource())).keySet().stream())
                        .allMatch(AttributeWriters::isScore);
    }

    private boolean writesWithOtherParameters(ClusterState state, ResourceId resource) {
        return !state.facts().definition(resource).equals(initial.facts().definition(resource))
                && initial.nodes().values().stream()
                        .flatMap(node -> AttributeWriters.of(node, primitive(resource)).keySet().stream())
                        .anyMatch(name -> !AttributeWriters.isScore(name));
    }

    private static Known initialRole(NodeRecord node, ResourceId resource) {
        ResourceRecord record = node.resources().get(resource);
        if (record == null || !record.mayRun() || record.known().failed()) {
            return Known.STOPPED;
        }
        return record.known() == Known.PROMOTED ? Known.PROMOTED : Known.STARTED;
    }

    private void write(NodeRecord node, ResourceId resource, Known role) {
        if (role == Known.STOPPED) {
            AttributeWriters.of(node, primitive(resource)).keySet().forEach(name -> set(node, name, Optional.empty()));
            return;
        }
        // What it has written on this node is the best guide, and then what it writes in that role.
        Optional<SortedMap<String, String>> values = withWriters.stream()
                .filter(other ->
                        !AttributeWriters.of(other, primitive(resource)).isEmpty())
                .min(Comparator.comparing((NodeRecord other) -> initialRole(other, resource) != role)
                        .thenComparing(other -> !other.node().equals(node.node())))
                .map(other -> AttributeWriters.of(other, primitive(resource)));
        values.ifPresentOrElse(
                attributes -> attributes.forEach((name, value) -> set(node, name, Optional.of(value))),
                () -> unobserved.add(resource));
    }

    /** Whether it ran at the beginning, or had failed and was not stopped yet. */
    boolean wasActive(ResourceId resource) {
        return initial.nodes().values().stream()
                .map(node -> node.resources().get(resource))
                .anyMatch(record -> record != null && record.mayRun());
    }

    private boolean ranOnSeveralNodes(ResourceId resource) {
        return initial.nodes().values().stream()
                        .filter(NodeRecord::online)
                        .map(node -> node.resources().get(resource))
                        .filter(record -> record != null && record.runs())
                        .count()
                > 1;
    }

    private boolean ranAtFirst(ResourceId resource) {
        return initial.nodes().values().stream().anyMatch(node -> initialRole(node, resource) == Known.STARTED);
    }

    private void set(NodeRecord node, String name, Optional<String> value) {
        if (value.isPresent() && !node.attributes().containsKey(name)) {
            gained.computeIfAbsent(name, _ -> new TreeSet<>()).add(node.node());
        } else if (value.isEmpty() && node.attributes().containsKey(name)) {
            lost.computeIfAbsent(name, _ -> new TreeSet<>()).add(node.node());
        }
        written.put(List.of(node.node(), name), new Entry.SetAttribute(node.node(), name, value, 0));
    }

    void writeLater(List<Entry.SetAttribute> attributes) {
        attributes.forEach(entry -> written.put(List.of(entry.node(), entry.name()), entry));
    }

    /** What the agents have written since the last call. */
    List<Entry.SetAttribute> takeAttributes(long at) {
        List<Entry.SetAttribute> all = written.values().stream()
                .map(entry -> new Entry.SetAttribute(entry.node(), entry.name(), entry.value(), at))
                .toList();
        written.clear();
        return all;
    }

    /** A first promotion score, or an attribute that rules read and no node has yet, cannot be predicted. */
    List<String> unknown(ClusterState state) {
        boolean awaited = !unobserved.isEmpty()
                && state.configuration()
                        .descendants()
                        .filter(element -> element.name().equals("expression")
                                || element.name().equals("rule"))
                        .map(rule -> rule.attribute("attribute", rule.attribute("score-attribute", "#")))
                        .filter(name -> !name.startsWith("#"))
                        .distinct()
                        .anyMatch(name -> !isDefined(state, name));
        Stream<ResourceId> firstStarts = unobserved.stream()
                .filter(id -> (awaited && !ranAtFirst(id))
                        || state.facts()
                                .primitive(id)
                                .filter(Primitive::promotable)
                                .isPresent());
        List<String> writers = Stream.concat(firstStarts, reconfigured.stream())
                .distinct()
                .map(ResourceId::value)
                .limit(MAX_NAMED)
                .toList();
        List<String> unknown = new ArrayList<>();
        if (!writers.isEmpty()) {
            unknown.add(
                    "it depends on the attributes that the agent of " + String.join(" or ", writers) + " will write");
        }
        if (stoppedMeanwhile && !restarted.isEmpty()) {
            unknown.add("what stops depends on how long " + restarted.first()
                    + " takes to restart, and on the delay (dampen) of its attribute");
        }
        lost.entrySet().stream()
                .filter(attribute -> stoppedMeanwhile && attribute.getValue().size() > 1)
                .map(Map.Entry::getKey)
                .filter(name -> !AttributeWriters.isScore(name))
                .findFirst()
                .ifPresent(name -> unknown.add("services may move while only some nodes have withdrawn " + name));
        if (!startedUnprobed.isEmpty()) {
            unknown.add("probes are outstanding, and may find that " + startedUnprobed.first() + " already runs");
        }
        if (!duplicated.isEmpty()) {
            unknown.add("the probes may find that " + duplicated.first() + " runs on only one node");
        }
        if (!raced.isEmpty()) {
            unknown.add(Forecast.NODE_CHOICE + raced.first() + " depends on which agent writes its attribute first");
        }
        state.nodes().values().stream()
                .filter(NodeRecord::online)
                .flatMap(node -> node.resources().keySet().stream()
                        .filter(node.capabilities()::isInconclusive)
                        .map(id -> "the agent of " + id + " cannot tell yet whether it runs on " + node.node()))
                .limit(MAX_NAMED)
                .forEach(unknown::add);
        return unknown;
    }

    private static boolean isDefined(ClusterState state, String attribute) {
        return state.nodes().values().stream()
                        .anyMatch(node -> node.attributes().containsKey(attribute))
                || state.configuration()
                        .childOrEmpty("nodes")
                        .anyMatch(pair -> pair.attribute("name", "").equals(attribute));
    }
}
