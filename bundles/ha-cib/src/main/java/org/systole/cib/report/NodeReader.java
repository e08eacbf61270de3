package org.systole.cib.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.cib.report.ClusterReport.ResourceHistory;
import org.systole.cib.verify.Secrets;
import org.systole.cib.view.AttributeLookup;
import org.systole.cib.view.WorkerDeclarations;

/** Reads nodes, their states and their histories. */
final class NodeReader {
    private static final String FAIL_COUNT = "fail-count-";
    private static final String LAST_FAILURE = "last-failure-";

    private final Element cib;
    private final Set<String> workers;
    private final Map<String, Element> states = new LinkedHashMap<>();
    private final Map<String, List<String>> nodesWithHistory = new LinkedHashMap<>();
    private final AttributeLookup lookup;
    private final FailureEffect.Lookup effects;
    private final Map<String, String> options;
    private final List<Node> nodes = new ArrayList<>();
    /** Every resource asks for every node, so what it asks is looked up. */
    private final Map<String, Node> byName = new LinkedHashMap<>();

    private final Set<String> counting = new LinkedHashSet<>();
    private final Map<String, String> thresholds = new LinkedHashMap<>();
    /** The configured primitives, each with what it lies in, the outermost first. */
    private final Map<String, List<Element>> paths = new TreeMap<>();

    /**
     * A configured node with its state; the state is an empty element for one that was never seen. Histories are looked
     * up for each resource, so they are kept by its id.
     */
    private record Node(
            Element configured,
            Element state,
            TreeMap<String, String> attributes,
            Map<String, List<OperationLine>> histories) {
        String name() {
            return configured.attribute("uname", configured.id());
        }

        boolean online() {
            return truth(state.attribute("in_ccm", "false"))
                    && state.attribute("crmd", "").equals("online")
                    && state.attribute("join", "").equals("member");
        }

        /** Whether it is a remote node that nobody ever connected to. */
        boolean leftAlone() {
            return configured.attribute("type", "").equals("remote")
                    && state.attributes().isEmpty();
        }

        boolean pending() {
            return truth(state.attribute("in_ccm", "false")) && !online();
        }

        /** Whether a node of Systole has shut down. Its history has only what it has left running, or locked. */
        boolean drained() {
            return truth(state.attribute("drained", "false"));
        }

        boolean has(String attribute) {
            return Booleans.isTrue(attributes.getOrDefault(attribute, "false"));
        }

        /** Since Pacemaker 2.1.7 the two attributes hold a time, 0 for never, instead of a truth value. */
        private static boolean truth(String value) {
            return Booleans.isTrue(value) || value.matches("[1-9][0-9]+");
        }
    }

    NodeReader(Element cib, Map<String, String> options, AttributeLookup lookup, FailureEffect.Lookup effects) {
        this.effects = effects;
        this.cib = cib;
        this.lookup = lookup;
        this.options = options;
        this.workers = WorkerDeclarations.registered(cib);
        cib.childOrEmpty("status")
                .children("node_state")
                .forEach(s -> states.putIfAbsent(s.attribute("uname", s.id()), s));
        cib.childOrEmpty("configuration")
                .childOrEmpty("nodes")
                .children("node")
                .map(this::node)
                .filter(n -> !n.leftAlone() || workers.contains(n.name()))
                .forEach(nodes::add);
        nodes.forEach(n -> byName.putIfAbsent(n.name(), n));
        byName.forEach((name, node) -> node.histories().keySet().forEach(id -> nodesWithHistory
                .computeIfAbsent(id, key -> new ArrayList<>())
                .add(name)));
        byName.values().stream()
                .filter(n -> n.online() || n.pending() || unclean(n) || n.drained())
                .forEach(n -> counting.add(n.name()));
        collectPaths(cib.childOrEmpty("configuration").childOrEmpty("resources"), List.of());
    }

    private void collectPaths(Element from, List<Element> outer) {
        for (Element child : from.children()) {
            List<Element> path = new ArrayList<>(outer);
            path.add(child);
            if (child.name().equals("primitive")) {
                paths.putIfAbsent(child.id(), path);
            } else {
                collectPaths(child, path);
            }
        }
    }

    private Node node(Element configured) {
        Element state = states.getOrDefault(configured.attribute("uname", configured.id()), Element.of("node_state"));
        TreeMap<String, String> attributes = new TreeMap<>(lookup.nodeAttributes(configured));
        state.children("transient_attributes")
                .flatMap(t -> t.children("instance_attributes"))
                .forEach(set -> collect(set, attributes));
        Map<String, List<OperationLine>> histories = new LinkedHashMap<>();
        resources(state).forEach(resource -> resource.children("lrm_rsc_op")
                .map(OperationLine::of)
                .forEach(histories.computeIfAbsent(resource.id(), id -> new ArrayList<>())::add));
        return new Node(configured, state, attributes, histories);
    }

    private static void collect(Element set, Map<String, String> into) {
        set.children("nvpair").forEach(p -> into.put(p.attribute("name", ""), p.attribute("value", "")));
    }

    List<String> names() {
        return nodes.stream().map(Node::name).toList();
    }

    List<String> withHistoryOf(String resource) {
        return nodesWithHistory.getOrDefault(resource, List.of());
    }

    /** The coordinator, if this is a worker that is online. Its connection resource is shown as started there. */
    Optional<String> connectionHost(String worker) {
        return workers.contains(worker) && online(worker)
                ? nodes.stream()
                        .filter(n -> n.configured().id().equals(cib.attribute("dc-uuid", "")))
                        .findFirst()
                        .map(Node::name)
                : Optional.empty();
    }

    boolean online(String name) {
        return byName.containsKey(name) && byName.get(name).online();
    }

    boolean unclean(String name) {
        return byName.containsKey(name) && unclean(byName.get(name));
    }

    boolean inMaintenance(String name) {
        return byName.containsKey(name) && byName.get(name).has("maintenance");
    }

    /** Nodes whose history says what may be running: members, and those that may still run something. */
    boolean counts(String name) {
        return counting.contains(name);
    }

    private boolean unclean(Node node) {
        if (Booleans.isTrue(node.state().attribute("unreachable", "false"))) {
            return true; // not declared down, so its resources may still run, with fencing or without
        }
        // Systole keeps a node unclean that was lost before fencing was disabled.
        boolean recorded = node.state().attribute("crm-debug-origin", "").equals("systole");
        if (!(Booleans.isTrue(options.get("stonith-enabled")) || workers.contains(node.name()) || recorded)
                || node.online()
                || node.pending()) {
            return false;
        }
        boolean neverSeen = node.state().attributes().isEmpty();
        return neverSeen
                ? Booleans.isTrue(options.get("startup-fencing"))
                : node.state().attribute("expected", "").equals("member");
    }

    /** The history of a resource on a node; empty when there is none. */
    List<OperationLine> history(String node, String resource) {
        return byName.containsKey(node) ? byName.get(node).histories().getOrDefault(resource, List.of()) : List.of();
    }

    /** Empty unless an operation other than a probe has failed, and the same call has no successful result. */
    Optional<FailureEffect> failureEffect(String node, String resource) {
        List<OperationLine> lines = history(node, resource);
        return lines.stream().filter(line -> line.failed() && !line.probe()).anyMatch(failure -> lines.stream()
                        .noneMatch(line -> line.call() == failure.call() && !line.failed()))
                ? effects.of(node, resource)
                : Optional.empty();
    }

    /** Elements {@code <lrm_resource>} of a node. */
    List<Element> resources(String node) {
        return byName.containsKey(node) ? resources(byName.get(node).state()) : List.of();
    }

    private static List<Element> resources(Element state) {
        return state.childOrEmpty("lrm")
                .childOrEmpty("lrm_resources")
                .children("lrm_resource")
                .toList();
    }

    List<NodeLine> lines(List<Instance> instances) {
        String coordinator = cib.attribute("dc-uuid", "");
        Map<String, Integer> running = new LinkedHashMap<>();
        instances.forEach(i -> i.places().forEach(p -> running.merge(p.node(), 1, Integer::sum)));
        return nodes.stream()
                .map(n -> line(n, running.getOrDefault(n.name(), 0), coordinator))
                .toList();
    }

    private NodeLine line(Node node, int running, String coordinator) {
        Map<String, String> shown = new TreeMap<>(node.attributes());
        shown.replaceAll(Secrets::shown);
        shown.keySet()
                .removeIf(name -> name.startsWith(FAIL_COUNT)
                        || name.startsWith(LAST_FAILURE)
                        || name.equals("standby")
                        || name.equals("maintenance")
                        || name.equals("shutdown")
                        || name.startsWith("#"));
        String shutdown = node.attributes().getOrDefault("shutdown", "0");
        boolean standbyOnFail = node.online()
                && !node.has("maintenance")
                && node.histories().keySet().stream().anyMatch(id -> failureEffect(node.name(), id)
                        .filter(FailureEffect::standby)
                        .isPresent());
        return new NodeLine(
                node.configured().id(),
                node.name(),
                node.configured().attribute("type", "member").replace("normal", "member"),
                node.online(),
                node.pending(),
                unclean(node),
                node.has("standby") || standbyOnFail,
                standbyOnFail,
                node.online() && node.has("maintenance"),
                !shutdown.equals("0") && !shutdown.isEmpty(),
                node.state().attribute("expected", "").equals("member"),
                !coordinator.isEmpty() && coordinator.equals(node.configured().id()),
                running,
                new TreeMap<>(shown),
                histories(node));
    }

    private List<ResourceHistory> histories(Node node) {
        List<ResourceHistory> out = new ArrayList<>();
        for (Element resource : resources(node.state())) {
            List<OperationLine> operations = node.histories().get(resource.id()).stream()
                    .sorted(OperationLine.OLDEST_FIRST)
                    .toList();
            out.add(new ResourceHistory(
                    resource.id(),
                    thresholds.computeIfAbsent(resource.id(), this::threshold),
                    failCount(node, resource.id()),
                    lastFailure(node, resource.id()),
                    operations));
        }
        return out;
    }

    private String threshold(String resource) {
        String plain = resource.replaceFirst(":[0-9]+$", "");
        String value = Meta.of(lookup, paths.getOrDefault(plain, List.of())).get("migration-threshold", "1000000");
        return value.equals("INFINITY") ? "1000000" : value;
    }

    /** The sum over operations: names are {@code fail-count-RESOURCE#OPERATION_INTERVAL}. */
    private static String failCount(Node node, String resource) {
        long sum = 0;
        for (String value : matching(node, FAIL_COUNT + resource)) {
            if (value.equals("INFINITY")) {
                return "1000000";
            }
            sum += value.matches("[0-9]{1,9}") ? Long.parseLong(value) : 0;
        }
        return sum == 0 ? "" : String.valueOf(Math.min(sum, 1000000));
    }

    private static long lastFailure(Node node, String resource) {
        return matching(node, LAST_FAILURE + resource).stream()
                .filter(v -> v.matches("[0-9]{1,18}"))
                .mapToLong(Long::parseLong)
                .max()
                .orElse(0);
    }

    /** Of that name, and of those that go on with {@code #} behind it; in between sort names of other resources. */
    private static List<String> matching(Node node, String prefix) {
        String first = node.attributes().ceilingKey(prefix);
        if (first == null || !first.startsWith(prefix)) {
            return List.of(); // as for nearly every resource, and there may be thousands
        }
        List<String> values = new ArrayList<>();
        if (node.attributes().containsKey(prefix)) {
            values.add(node.attributes().get(prefix));
        }
        values.addAll(node.attributes().subMap(prefix + "#", prefix + "$").values());
        return values;
    }
}
