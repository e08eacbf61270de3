package org.systole.core.node.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.executor.OperationLedger;
import org.systole.core.executor.OperationRunner;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.registry.Offers;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord.Ended;
import org.systole.core.state.report.TargetCheckRequest;
import org.systole.core.state.report.TargetChecks;

/** The checkers of three nodes, with real runners, on one state machine and a clock that the test advances. */
final class CheckedCluster implements AutoCloseable {
    static final NodeId N1 = new NodeId("n1");
    static final NodeId N2 = new NodeId("n2");
    static final NodeId N3 = new NodeId("n3");
    static final String AGENT = "ocf:test:App";
    private static final List<NodeId> NODES = List.of(N1, N2, N3);
    private static final Incarnation LIFE = new Incarnation("uuid", "boot", 1);

    final List<ResourceAgent.Request> calls = new CopyOnWriteArrayList<>();
    /** By node and resource, such as {@code n2 web}. All other calls succeed. */
    final Map<String, Behavior> behaviors = new ConcurrentHashMap<>();

    final Map<NodeId, OperationRunner> runners = new TreeMap<>();
    final Map<NodeId, TargetChecker> checkers = new TreeMap<>();
    volatile ClusterState state = ClusterState.empty();
    volatile long index;

    private final Duration limit;
    private final AtomicLong nanos = new AtomicLong();

    interface Behavior {
        ResourceAgent.Result run(ResourceAgent.Request request) throws InterruptedException;
    }

    /** Only {@link #advance} makes a checker tick. */
    private final class ManualTimer implements NodeTimer {
        @Override
        public long nanoTime() {
            return nanos.get();
        }

        @Override
        public void limit(CompletableFuture<?> answer, Duration time, Runnable late) {
            NodeTimer.SYSTEM.limit(answer, time, late);
        }

        @Override
        public void after(Duration delay, Runnable task) {}

        @Override
        public Runnable repeat(String threadName, Duration interval, Runnable task) {
            return () -> {};
        }
    }

    private final class App implements ResourceAgent {
        @Override
        public Metadata metadata() {
            return new Metadata("an application", List.of(), Map.of());
        }

        @Override
        public Result run(Request request) throws InterruptedException {
            calls.add(request);
            return behaviors
                    .getOrDefault(request.node() + " " + request.resource(), any -> Result.ok())
                    .run(request);
        }
    }

    CheckedCluster(String configuration, Duration limit) {
        this.limit = limit;
        apply(new Entry.Barrier(1, N1, 100));
        apply(new Entry.Seed("id", xml("<cib><configuration>" + configuration + "</configuration></cib>"), NODES, 100));
        for (NodeId node : NODES) {
            apply(new Entry.Joined(1, node, LIFE, 100));
            setLevel(node, LogLevel.NEWEST);
            Offers<ResourceAgent> agents = new Offers<>("agent", ResourceAgent.TYPE);
            agents.add(new App(), Map.of(ResourceAgent.TYPE, AGENT));
            runners.put(node, new OperationRunner(agents, OperationLedger.none()));
            restart(node);
        }
    }

    static Element xml(String text) {
        try {
            return Xml.parse("test", text);
        } catch (Xml.Malformed e) {
            throw new IllegalStateException(e);
        }
    }

    /** Takes pairs of a name and a value. */
    static String primitive(String id, String agent, String... parameters) {
        StringBuilder pairs = new StringBuilder();
        for (int i = 0; i < parameters.length; i += 2) {
            pairs.append(
                    "<nvpair id='%s-%d' name='%s' value='%s'/>".formatted(id, i, parameters[i], parameters[i + 1]));
        }
        String[] parts = agent.split(":", -1);
        return ("<primitive id='%s' class='%s' provider='%s' type='%s'>"
                        + "<instance_attributes id='%1$s-i'>%s</instance_attributes></primitive>")
                .formatted(id, parts[0], parts[1], parts[2], pairs);
    }

    void setLevel(NodeId node, int level) {
        apply(new Entry.Agents(node, LIFE, new TreeSet<>(List.of(AGENT, LogLevel.WORD + level)), 100));
    }

    /** Replaces the node's checker, as a restart of its process does. */
    void restart(NodeId node) {
        LocalCheck local = new LocalCheck(node, runners.get(node)::submit, type -> false, type -> Optional.empty())
                .revealing(() -> state.secrets());
        checkers.put(
                node, new TargetChecker(node, () -> snapshot(node), local, this::submit, new ManualTimer(), limit));
        checkers.get(node).applied(state);
    }

    NodeSnapshot snapshot(NodeId self) {
        View view = new View(1, new TreeMap<>(Map.of(N1, LIFE, N2, LIFE, N3, LIFE)));
        Leadership leadership = new Leadership(1, Optional.of(N1), self.equals(N1));
        return new NodeSnapshot(self, state, view, leadership, true, Optional.empty(), List.of(), 100, new Votes(3, 3));
    }

    private CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
        Verb.SetTransientAttribute set = (Verb.SetTransientAttribute) verb;
        apply(new Entry.SetAttribute(set.node(), set.name(), set.value(), 100));
        return CompletableFuture.completedFuture(new Answer.Done(""));
    }

    synchronized void apply(Entry entry) {
        Applier.Applied applied =
                Applier.apply(state, new Position(1, ++index), EntryCodec.decode(EntryCodec.encode(entry)));
        assertThat(applied.verdict().accepted()).as(applied.verdict().text()).isTrue();
        advanceTo(applied.state());
    }

    private void advanceTo(ClusterState next) {
        state = next;
        checkers.values().forEach(checker -> checker.applied(next));
    }

    void configure(String configuration) {
        advanceTo(state.assuming(xml("<configuration>" + configuration + "</configuration>")));
    }

    void configure(Element... sections) {
        advanceTo(state.assuming(Element.of("configuration").withChildren(List.of(sections))));
    }

    void intend(String operation, String resource, NodeId node) {
        Intent intent = new Intent(operation, new ResourceId(resource), node, LIFE, 20_000, 0, "", 100);
        apply(new Entry.Intents(1, List.of(intent), 100));
    }

    void execute(String operation, String resource, NodeId node, int rc) {
        intend(operation, resource, node);
        Entry.Result result = new Entry.Result(
                new ResourceId(resource), operation, 0, new IntentId(index, 0), false, Ended.DONE, rc, "", "", 1);
        apply(new Entry.Results(node, LIFE, List.of(result), 100));
    }

    /** Probes find the resource running on these nodes, and stopped on the others. */
    void runs(String resource, NodeId... nodes) {
        NODES.forEach(node -> execute("monitor", resource, node, List.of(nodes).contains(node) ? 0 : 7));
    }

    void request(String id, String... resources) {
        String value = new TargetCheckRequest(
                        id, List.of(resources).stream().map(ResourceId::new).toList())
                .encode();
        NODES.forEach(
                node -> apply(new Entry.SetAttribute(node, TargetCheckRequest.ATTRIBUTE, Optional.of(value), 100)));
    }

    /** Lets the time pass, in seconds. Returns the number of ticks that the nodes have asked for. */
    int advance(int seconds) {
        int ticks = 0;
        for (int i = 0; i < seconds; i++) {
            nanos.addAndGet(Duration.ofSeconds(1).toNanos());
            for (TargetChecker checker : checkers.values()) {
                if (checker.isDue()) {
                    checker.tick().join();
                    ticks++;
                }
            }
        }
        return ticks;
    }

    /** Lets time pass during a call. */
    void spend(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    /** The calls since the last time, each as node and resource. */
    List<String> takeCalls() {
        List<String> taken =
                calls.stream().map(call -> call.node() + " " + call.resource()).toList();
        calls.clear();
        return taken;
    }

    List<String> findings() {
        return new TargetChecks(state)
                .findings().stream()
                        .map(f ->
                                (f.failed() ? "failed " : "inconclusive ") + f.node() + " " + f.resource() + f.detail())
                        .toList();
    }

    @Override
    public void close() {
        runners.values().forEach(OperationRunner::close);
    }
}
