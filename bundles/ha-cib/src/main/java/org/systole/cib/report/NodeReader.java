package org.systole.cib.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.cib.Element;
import org.systole.cib.InstanceIds;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.cib.report.ClusterReport.ResourceHistory;
import org.systole.cib.verify.Secrets;
import org.systole.cib.view.AttributeLookup;
import org.systole.cib.view.RebootTurn;
import org.systole.cib.view.WorkerDeclarations;
import org.systole.support.Booleans;

/** Reads nodes, their states and their histories. */
final class NodeReader {
    private static final String FAIL_COUNT = "fail-count-";
    private static final String LAST_FAILURE = "last-failure-";

    private final Element cib;
    private final Set<String> workers;
    private final Map<String, Element> states = new LinkedHashMap<>();
    private final AttributeLookup lookup;
    private final Map<String, String> options;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<String, Node> byName = new LinkedHashMap<>();

    private final Map<String, String> thresholds = new LinkedHashMap<>();
    /** The configured primitives, each with what it lies in, the outermost first. */
    private final Map<String, List<Element>> paths = new TreeMap<>();

    /** A configured node with its state; the state is an empty element for one that was never seen. */
    private record Node(Element configured, Element state, TreeMap<String, String> attributes) {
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

        boolean has(String attribute) {
            return Booleans.isTrue(attributes.getOrDefault(attribute, "false"));
        }

        /** Since Pacemaker 2.1.7 the two attributes hold a time, 0 for never, instead of a truth value. */
        private static boolean truth(String value) {
            return Booleans.isTrue(value) || value.matches("[1-9][0-9]+");
        }
    }

    NodeReader(Element cib, Map<String, String> options, AttributeLookup lookup) {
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
        return new Node(configured, state, attributes);
    }

    private static void collect(Element set, Map<String, String> into) {
        set.children("nvpair").forEach(p -> into.put(p.attribute("name", ""), p.attribute("value", "")));
    }

    Set<String> uncleanNames() {
        return nodes.stream().filter(this::unclean).map(Node::name).collect(Collectors.toCollection(TreeSet::new));
    }

    Optional<String> connectionHost(String worker) {
        return workers.contains(worker) && online(worker)
                ? nodes.stream()
                        .filter(n -> n.configured().id().equals(cib.attribute("dc-uuid", "")))
                        .findFirst()
                        .map(Node::name)
                : Optional.empty();
    }

    private boolean online(String name) {
        return byName.containsKey(name) && byName.get(name).online();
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

    private static List<Element> resources(Element state) {
        return state.childOrEmpty("lrm")
                .childOrEmpty("lrm_resources")
                .children("lrm_resource")
                .toList();
    }

    List<NodeLine> lines(List<Instance> instances, Set<String> standbyOnFail) {
        String coordinator = cib.attribute("dc-uuid", "");
        Map<String, Integer> running = new LinkedHashMap<>();
        Set<String> unclean = uncleanNames();
        instances.stream().flatMap(i -> i.places().stream()).forEach(place -> {
            running.merge(place.node(), 1, Integer::sum);
            if (place.unclean()) {
                unclean.add(place.node()); // it has left without stopping the resource
            }
        });
        Set<String> disabled = instances.stream()
                .filter(instance -> instance.isDisabledConnection() && workers.contains(instance.id()))
                .map(Instance::id)
                .collect(Collectors.toCollection(TreeSet::new));
        return nodes.stream()
                .map(n -> line(
                        n,
                        running.getOrDefault(n.name(), 0),
                        coordinator,
                        unclean.contains(n.name()),
                        RebootTurn.isStandby(n.attributes()) || disabled.contains(n.name()),
                        n.online() && standbyOnFail.contains(n.name())))
                .toList();
    }

    private NodeLine line(
            Node node, int running, String coordinator, boolean unclean, boolean standby, boolean standbyOnFail) {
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
        return new NodeLine(
                node.configured().id(),
                node.name(),
                node.configured().attribute("type", "member").replace("normal", "member"),
                node.online(),
                node.pending(),
                unclean,
                standby || standbyOnFail,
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
            List<OperationLine> operations = new ArrayList<>();
            for (Element operation : resource.children()) {
                if (operation.name().equals("lrm_rsc_op")) {
                    operations.add(OperationLine.of(operation));
                }
            }
            operations.sort(OperationLine.OLDEST_FIRST);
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
        String plain = InstanceIds.withoutNumber(resource);
        String value = lookup.meta(paths.getOrDefault(plain, List.of())).getOrDefault("migration-threshold", "1000000");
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
