package org.systole.itests.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.simulator.check.Configured;
import org.systole.simulator.check.Resource;
import org.systole.simulator.cluster.AgentCall;
import org.systole.simulator.cluster.Machine;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.Observation.Kind;
import org.systole.simulator.cluster.ObservedCluster;
import org.systole.simulator.cluster.Setup;
import org.systole.simulator.cluster.Violation;
import org.systole.testbed.Bed;
import org.systole.testbed.NodeProcess;
import org.systole.testbed.Programs;
import org.systole.testbed.watch.Operations;

/**
 * Real nodes as the search sees them at the last {@link #look}. Services come from the kernels, membership and
 * configuration from a node with quorum, and stops from the nodes' log files. Used by one thread.
 */
final class RealCluster implements ObservedCluster {
    private static final Duration QUERY_LIMIT = Duration.ofSeconds(3);

    /** Stories have the addresses of the example, whichever network the test bed has got. */
    private static final List<String> STORY_NETWORKS = List.of("192.168.77.", "192.168.78.");

    final ChaosCluster cluster;
    final OpenFaults faults;

    private final Setup setup;
    private final Bed bed;
    private final Kernel kernel;
    private final Operations operations;
    private final Consumer<String> trace;
    private final List<Violation> violations = new ArrayList<>();
    private final long start = System.nanoTime();
    private final SortedMap<NodeId, Machine> machines = new TreeMap<>();
    private final List<Consumer<Observation>> observers = new ArrayList<>();
    private final List<Consumer<Element>> configurationObservers = new ArrayList<>();
    private final List<AgentCall> calls = new ArrayList<>();
    private final Map<NodeId, Map<String, Kernel.Item>> items = new TreeMap<>();

    /** The last primitive that each item has belonged to. */
    private final Map<String, String> owners = new HashMap<>();

    private final Map<NodeId, Long> fencings = new HashMap<>();
    private final Map<NodeId, NodeProcess> processes = new HashMap<>();
    private final Set<Element> reportedFailures = new HashSet<>();

    private Element cib = Element.of("cib");
    private Element status = Element.of("status");
    private Configured configured = new Configured(Element.of("configuration"));
    private long lastActivity;

    RealCluster(Setup setup, ChaosCluster cluster, Consumer<String> trace) {
        this.setup = setup;
        this.cluster = cluster;
        this.bed = cluster.bed();
        this.kernel = new Kernel(bed);
        this.operations = new Operations(bed);
        this.faults = new OpenFaults(setup);
        this.trace = trace;
        setup.members().forEach(node -> machines.put(node, new Machine(node)));
    }

    /** The configuration is read after the kernels, so that it explains everything that they have. */
    void look() {
        for (Operations.Operation ended : operations.news()) {
            NodeId node = new NodeId(ended.node());
            kernel.forgetAddresses();
            calls.add(new AgentCall(node, ended.resource(), ended.name(), now(), now()));
            record(Kind.CALLED, node, ended.resource(), ended.name());
            if (ended.name().equals("stop")
                    && configured
                            .resource(ended.resource())
                            .filter(Resource::isDevice)
                            .isEmpty()) {
                record(Kind.STOPPED, node, ended.resource(), "");
            }
        }
        // What two readings show on two machines was there at the same time.
        nodes().forEach(node -> items.put(node, kernel.read(node.value())));
        nodes().forEach(node ->
                items.get(node).keySet().retainAll(kernel.read(node.value()).keySet()));
        nodes().forEach(this::readMachine);
        readState();
        List<Runnable> starts = new ArrayList<>();
        machines.values().forEach(machine -> updateServices(machine, starts));
        starts.forEach(Runnable::run);
    }

    private void readMachine(NodeId node) {
        machine(node).power = bed.pid1(node.value()).isPresent();
        long count = cluster.fencings(node.value());
        if (count > fencings.getOrDefault(node, 0L)) {
            fencings.put(node, count);
            record(Kind.FENCE_COMMAND, node, "", "off");
            record(Kind.POWER_LOST, node, "", "fencing");
        }
        bed.nodeProcess(node.value())
                .filter(process -> !process.equals(processes.put(node, process)))
                .ifPresent(_ -> record(Kind.PROCESS_STARTED, node, "", ""));
    }

    /** Asks the leader if possible, because the others can lag. Without quorum, nobody is a member. */
    private void readState() {
        List<NodeId> asked = Stream.concat(leader().stream(), setup.founders().stream())
                .distinct()
                .filter(this::isRunning)
                .sorted((a, b) -> Boolean.compare(faults.isLost(a), faults.isLost(b)))
                .toList();
        status = Element.of("status");
        for (NodeId node : asked) {
            Optional<Element> shown = query(node, "crm_mon --output-as=xml")
                    .filter(xml -> xml.anyMatch(part -> isSet(part, "with_quorum")));
            Optional<Element> whole = shown.flatMap(_ -> query(node, "cibadmin --query"));
            if (whole.isPresent()) {
                status = shown.orElseThrow();
                adopt(whole.get());
                return;
            }
        }
    }

    private Optional<Element> query(NodeId node, String line) {
        Programs.Ended ended = bed.command(QUERY_LIMIT, node.value(), List.of(line.split(" ")));
        try {
            return ended.exit() == 0
                    ? Optional.of(Xml.parseStored(line, translate(ended.output(), bedNetworks(), STORY_NETWORKS)))
                    : Optional.empty();
        } catch (Xml.Malformed e) {
            throw new IllegalStateException(line + " on " + node + " has printed malformed XML", e);
        }
    }

    private void adopt(Element newer) {
        if (Long.parseLong(newer.attribute("epoch", "0")) >= Long.parseLong(cib.attribute("epoch", "0"))) {
            cib = newer;
        }
        if (!configuration().equals(configured.xml())) {
            configured = new Configured(configuration());
            configured.primitives().forEach(primitive -> owners.put(Kernel.nameOf(primitive), primitive.id()));
            configurationObservers.forEach(observer -> observer.accept(configured.xml()));
        }
        for (Element failure : status.childOrEmpty("failures").children()) {
            if (reportedFailures.add(failure)) {
                String id = failure.attribute("op_key", "").replaceFirst("(:\\d+)?_[a-z]+_\\d+$", "");
                record(Kind.FAILED, new NodeId(failure.attribute("node", "")), id, failure.attribute("task", ""));
            }
        }
    }

    private void updateServices(Machine machine, List<Runnable> starts) {
        Set<String> before = Set.copyOf(machine.services.keySet());
        machine.services.clear();
        items.get(machine.node).forEach((name, item) -> {
            String id = owners.getOrDefault(name, name);
            SortedMap<String, String> parameters = configured
                    .resource(id)
                    .map(primitive -> Resource.pairs(primitive.element(), "instance_attributes"))
                    .orElseGet(TreeMap::new);
            parameters.putAll(item.parameters());
            parameters.values().removeIf(String::isEmpty);
            machine.services.put(id, new Machine.Service(parameters));
            if (!before.contains(id)) {
                starts.add(() -> record(Kind.STARTED, machine.node, id, ""));
            }
        });
    }

    /** The item of a primitive that runs on the node. */
    Optional<Kernel.Item> item(NodeId node, String primitive) {
        return items(node).stream()
                .filter(item -> primitive.equals(owners.get(item.name())))
                .findFirst();
    }

    Collection<Kernel.Item> items(NodeId node) {
        return items.get(node).values();
    }

    /** The text of a story with the addresses of the test bed. */
    String forBed(String text) {
        return translate(text, STORY_NETWORKS, bedNetworks());
    }

    private List<String> bedNetworks() {
        return Stream.of(bed.addresses().virtual(0), bed.addresses().strip())
                .map(address -> address.replaceFirst("\\d+$", ""))
                .toList();
    }

    private static String translate(String text, List<String> from, List<String> to) {
        return text.replace(from.get(0), to.get(0)).replace(from.get(1), to.get(1));
    }

    void record(Kind kind, NodeId node, String resource, String detail) {
        Observation seen = new Observation(now(), kind, node, resource, detail);
        lastActivity = now();
        trace(seen.toString());
        observers.forEach(observer -> observer.accept(seen));
    }

    void trace(String line) {
        trace.accept("%8.3f  %s".formatted(now() / 1000.0, line));
    }

    long lastActivity() {
        return lastActivity;
    }

    List<Violation> violations() {
        return List.copyOf(violations);
    }

    private static boolean isSet(Element element, String attribute) {
        return element.attribute(attribute, "").equals("true");
    }

    private Optional<Element> shown(NodeId node) {
        return status.childOrEmpty("nodes").children().stream()
                .filter(entry -> entry.attribute("name", "").equals(node.value()))
                .findFirst();
    }

    @Override
    public Setup setup() {
        return setup;
    }

    @Override
    public long now() {
        return Duration.ofNanos(System.nanoTime() - start).toMillis();
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public List<NodeId> nodes() {
        return List.copyOf(machines.keySet());
    }

    @Override
    public Collection<Machine> machines() {
        return machines.values();
    }

    @Override
    public Machine machine(NodeId node) {
        return machines.get(node);
    }

    @Override
    public boolean isRunning(NodeId node) {
        return bed.nodeProcess(node.value()).filter(NodeProcess::isAlive).isPresent();
    }

    @Override
    public boolean isDamaged(NodeId node) {
        return faults.concern(node);
    }

    @Override
    public boolean isMember(NodeId node) {
        return isRunning(node)
                && shown(node)
                        .filter(entry -> isSet(entry, "online") && !isSet(entry, "unclean") && !isSet(entry, "pending"))
                        .isPresent();
    }

    @Override
    public boolean isSettled(NodeId node) {
        return shown(node)
                .filter(entry -> isMember(node)
                        ? !isSet(entry, "shutdown")
                        : !isSet(entry, "online") && !isSet(entry, "unclean") && !isSet(entry, "pending"))
                .isPresent();
    }

    @Override
    public Optional<NodeId> leader() {
        return nodes().stream()
                .filter(node ->
                        shown(node).filter(entry -> isSet(entry, "is_dc")).isPresent())
                .findFirst();
    }

    /** The primitives that declare workers are no services, and are left out. */
    @Override
    public Element configuration() {
        Element whole = cib.childOrEmpty("configuration");
        Element resources = whole.childOrEmpty("resources");
        return whole.replacing(resources.withChildren(resources.children().stream()
                .filter(resource -> !resource.attribute("type", "").equals("remote"))
                .toList()));
    }

    @Override
    public Element tickets() {
        return cib.childOrEmpty("status").childOrEmpty("tickets");
    }

    @Override
    public Map<String, String> transientAttributes(NodeId node) {
        return cib.childOrEmpty("status")
                .children("node_state")
                .filter(state -> state.attribute("uname", "").equals(node.value()))
                .findFirst()
                .map(state -> Resource.pairs(state.childOrEmpty("transient_attributes"), "instance_attributes"))
                .orElseGet(TreeMap::new);
    }

    @Override
    public boolean isBusy() {
        return leader().filter(node -> cluster.command(node.value(), "crm_resource --wait --timeout=1s")
                                .exit()
                        != 0)
                .isPresent();
    }

    @Override
    public List<AgentCall> calls() {
        return calls;
    }

    @Override
    public void observe(Consumer<Observation> observer) {
        observers.add(observer);
    }

    @Override
    public void observeConfiguration(Consumer<Element> observer) {
        configurationObservers.add(observer);
    }

    @Override
    public void report(String kind, String text) {
        trace("VIOLATION " + kind + ": " + text);
        violations.add(new Violation(kind, text));
    }
}
