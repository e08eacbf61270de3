package org.systole.web;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.console.ClusterView;
import org.systole.core.console.ClusterView.NodeView;
import org.systole.core.console.ClusterView.PlanView;
import org.systole.core.console.ClusterView.ResourceView;
import org.systole.core.console.Console;
import org.systole.core.console.Insight;
import org.systole.core.controller.fencing.FencingReport;
import org.systole.core.model.ClusterHealth;
import org.systole.core.model.EventJournal;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.Votes;
import org.systole.core.state.DeviceReport;

/** A cluster of two nodes with one service, whatever its name; remembers the commands it is given. */
public final class Example implements Console, Insight {
    public static final String SECRET_WORDS = "the agent says hunter2";
    public static final String DOCUMENT = "{\"status\":{\"code\":0}}";

    private final List<Call> calls = Collections.synchronizedList(new ArrayList<>());
    private final String service;
    private final boolean open;
    private volatile Overview overview;

    /** @param open whether rights are not kept by ACLs */
    public Example(String service, boolean open) {
        this.service = service;
        this.open = open;
        runOn("node1");
    }

    /** The service moves. */
    public void runOn(String node) {
        ClusterView view = new ClusterView(
                "pvfs",
                "node1",
                1,
                "0.1.0",
                "0.1.2",
                "ana cibadmin",
                "node1",
                3,
                true,
                false,
                List.of(node("node1"), node("node2")),
                List.of(resource(node)),
                List.of(),
                List.of(SECRET_WORDS),
                new PlanView(true, List.of(), List.of(), List.of()),
                new ClusterHealth(
                        List.of(
                                ProblemCode.NODE_STALLED.of("node1", SECRET_WORDS),
                                ProblemCode.RESOURCE_FAILED.of(service, service + " failed")),
                        List.of()),
                new Votes(2, 2),
                EventJournal.NONE);
        SortedMap<String, SortedMap<String, Presence>> places = new TreeMap<>();
        places.put(service, new TreeMap<>());
        places.get(service).put(node, new Presence("Started", 1, 1, false, false, false, 5));
        overview = new Overview(view, open, places);
    }

    private static NodeView node(String name) {
        return new NodeView(
                name,
                name,
                "online",
                true,
                false,
                false,
                false,
                false,
                false,
                true,
                false,
                List.of("it"),
                new TreeMap<>(),
                List.of());
    }

    private ResourceView resource(String node) {
        return new ResourceView(
                service,
                "primitive",
                "",
                "ocf:heartbeat:IPaddr",
                "Started",
                List.of(node),
                true,
                false,
                false,
                false,
                "",
                0,
                List.of());
    }

    public List<Call> calls() {
        return List.copyOf(calls);
    }

    @Override
    public ClusterView view() {
        return overview.view();
    }

    @Override
    public Reply run(Call call) {
        calls.add(call);
        return new Reply(0, DOCUMENT + "\n", "");
    }

    @Override
    public AutoCloseable onChange(Runnable listener) {
        return () -> {};
    }

    @Override
    public Overview overview() {
        return overview;
    }

    @Override
    public SortedMap<String, Cause> causes() {
        String node = overview.places().get(service).firstKey();
        return new TreeMap<>(Map.of(service, new Cause(service, node, "LOCATION", "likes", "100", "it likes " + node)));
    }

    @Override
    public SortedMap<String, List<String>> ifLost(String node) {
        return new TreeMap<>(Map.of(service, List.of(node.equals("node1") ? "node2" : "node1")));
    }

    @Override
    public Story story(String resource) {
        if (!resource.equals(service)) {
            throw new IllegalArgumentException("There is no resource '" + resource + "'.");
        }
        return new Story(
                service,
                List.of(new Operation(service, "node1", "start", 0, "error", true, SECRET_WORDS, 5, 20)),
                List.of(),
                List.of(),
                List.of(new Evidence("node2", "check", "failed", SECRET_WORDS, "")));
    }

    @Override
    public Text configuration() {
        return new Text("0.13", "<configuration>" + SECRET_WORDS + "</configuration>");
    }

    @Override
    public Review review(String since, String xml) {
        return new Review(
                List.of(new Finding(3, 7, true, "unknown-word", "there is no " + xml, "write it right")),
                List.of("~ since " + since));
    }

    @Override
    public Text rebase(String since, String xml) {
        return new Text("0.13", xml + " rebased");
    }

    @Override
    public List<Change> changes() {
        return List.of(new Change("0.13", 7, "ana", "cibadmin", "the <b>new</b> rack", "primitive web"));
    }

    @Override
    public FencingReport fencing() {
        List<DeviceReport> checks =
                List.of(new DeviceReport("pdu", new NodeId("node2"), "", true, new TreeSet<>(), SECRET_WORDS, 7));
        FencingReport.DeviceUse pdu =
                new FencingReport.DeviceUse(1, "pdu", "apc", List.of("1"), List.of("node2"), checks, checks);
        return new FencingReport(true, List.of(new FencingReport.Target("node1", true, List.of(pdu))), List.of());
    }
}
