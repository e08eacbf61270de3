package org.systole.web.show;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess;
import org.systole.core.model.Leadership;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;

/** Many nodes and many groups of two, all probed everywhere and running; one group can be moved. */
final class LargeCluster implements ClusterAccess {
    private static final String AGENT = "Dummy";

    private final int nodes;
    private final int groups;
    private final Element configuration;
    private final List<Element> states = new ArrayList<>();
    private int first;
    private Snapshot snapshot;

    LargeCluster(int nodes, int groups) {
        this.nodes = nodes;
        this.groups = groups;
        this.configuration = configuration();
        IntStream.range(0, nodes).forEach(n -> states.add(state(n)));
        change();
    }

    /** The first group runs on this node from now on. */
    void move(int to) {
        int from = first;
        first = to;
        states.set(from, state(from));
        states.set(to, state(to));
        change();
    }

    private static Element primitive(String id) {
        return Element.of("primitive", "id", id, "class", "ocf", "provider", "heartbeat", "type", AGENT);
    }

    private Element configuration() {
        List<Element> members = IntStream.range(0, nodes)
                .mapToObj(n -> Element.of("node", "id", "n" + n, "uname", "n" + n))
                .toList();
        List<Element> resources = IntStream.range(0, groups)
                .mapToObj(g -> Element.of("group", "id", "g" + g)
                        .and(primitive("a" + g))
                        .and(primitive("b" + g)))
                .toList();
        return Element.of("configuration")
                .and(Element.of("crm_config"))
                .and(Element.of("nodes").withChildren(members))
                .and(Element.of("resources").withChildren(resources))
                .and(Element.of("constraints"));
    }

    private Element state(int node) {
        List<Element> resources = new ArrayList<>();
        for (int g = 0; g < groups; g++) {
            boolean here = (g == 0 ? first : g % nodes) == node;
            for (String part : List.of("a", "b")) {
                resources.add(Element.of("lrm_resource", "id", part + g, "class", "ocf", "provider", "heartbeat")
                        .with("type", AGENT)
                        .and(operation(part + g, here ? "start" : "monitor", here ? "0" : "7")));
            }
        }
        return Element.of("node_state", "id", "n" + node, "uname", "n" + node, "in_ccm", "true", "crmd", "online")
                .with("join", "member")
                .with("expected", "member")
                .and(Element.of("lrm", "id", "n" + node)
                        .and(Element.of("lrm_resources").withChildren(resources)));
    }

    private static Element operation(String id, String task, String rc) {
        return Element.of("lrm_rsc_op", "id", id + "_last_0", "operation", task, "interval", "0", "call-id", "1")
                .with("rc-code", rc)
                .with("op-status", "0")
                .with("last-rc-change", "1760000000");
    }

    private void change() {
        TreeSet<NodeId> present = new TreeSet<>();
        IntStream.range(0, nodes).forEach(n -> present.add(new NodeId("n" + n)));
        Element cib = Element.of("cib", "validate-with", "pacemaker-3.9", "admin_epoch", "0", "epoch", "1")
                .with("num_updates", "1")
                .with("have-quorum", "1")
                .with("dc-uuid", "n0")
                .and(configuration)
                .and(Element.of("status").withChildren(List.copyOf(states)));
        snapshot = new Snapshot(
                new NodeId("n0"),
                cib,
                new Leadership(1, Optional.of(new NodeId("n0")), true),
                true,
                present,
                Optional.empty(),
                new TreeMap<>(),
                List.of(),
                List.of());
    }

    @Override
    public Snapshot snapshot() {
        return snapshot;
    }

    @Override
    public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
        return CompletableFuture.completedFuture(new Answer.Unknown("nobody is asked here"));
    }
}
