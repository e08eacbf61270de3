package org.systole.metrics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.LazyStatus;
import org.systole.core.command.Measures;
import org.systole.core.model.Leadership;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.OutageHistory;
import org.systole.core.status.StatusModel;

/** Three nodes and what runs on them, as tests change it. It answers as node1. */
final class FakeCluster implements ClusterAccess {
    private final Map<String, String> nodes = new TreeMap<>();
    private final Map<String, String> running = new TreeMap<>();
    private final Set<String> failed = new HashSet<>();
    private final List<FencingRecord> fencing = new ArrayList<>();
    private final List<String> options = new ArrayList<>();
    private String resources = "";
    private boolean quorate = true;
    private OutageHistory outages = OutageHistory.NONE;
    private long term = 7;
    private volatile Optional<Snapshot> shown = Optional.empty();
    private volatile Measures measures = Measures.NONE;
    private final AtomicInteger startingChecks = new AtomicInteger();
    private volatile boolean starting;
    private volatile Runnable duringRead = () -> {};

    FakeCluster() {
        List.of("node1", "node2", "node3").forEach(n -> nodes.put(n, "online"));
    }

    void duringRead(Runnable action) {
        duringRead = action;
    }

    FakeCluster starting(boolean value) {
        starting = value;
        return this;
    }

    @Override
    public boolean isStarting() {
        startingChecks.incrementAndGet();
        return starting;
    }

    int startingChecks() {
        return startingChecks.get();
    }

    /** Has so many nodes. */
    FakeCluster nodes(int count) {
        for (int n = 1; n <= count; n++) {
            nodes.put("node" + n, "online");
        }
        return changed();
    }

    /** Adds a group of two services; the id is written as it stands. */
    FakeCluster group(String id, String node) {
        resources += "<group id=\"" + id + "\">" + primitive(id + "-ip") + primitive(id + "-fs") + "</group>";
        return on(node, id + "-ip", id + "-fs");
    }

    /** Adds so many groups, and spreads them. */
    FakeCluster groups(int count) {
        StringBuilder all = new StringBuilder(resources);
        for (int i = 0; i < count; i++) {
            String id = "many" + i;
            all.append("<group id=\"" + id + "\">" + primitive(id + "-ip") + primitive(id + "-fs") + "</group>");
            running.put(id + "-ip", "node" + (i % nodes.size() + 1));
            running.put(id + "-fs", "node" + (i % nodes.size() + 1));
        }
        resources = all.toString();
        return changed();
    }

    /** Adds a clone of which one copy can be promoted. */
    FakeCluster promotable(String id) {
        resources += "<clone id=\"" + id + "-clone\"><meta_attributes id=\"" + id + "-m\"><nvpair id=\"" + id
                + "-p\" name=\"promotable\" value=\"true\"/></meta_attributes>" + primitive(id) + "</clone>";
        return this;
    }

    FakeCluster option(String name, String value) {
        options.add("<nvpair id=\"o-" + name + "\" name=\"" + name + "\" value=\"" + value + "\"/>");
        return this;
    }

    private static String primitive(String id) {
        return "<primitive id=\"" + id + "\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\"><operations><op id=\""
                + id + "-m\" name=\"monitor\" interval=\"10s\" timeout=\"20s\"/></operations></primitive>";
    }

    /** Has these run there; {@code !} behind the node's name for the promoted role, an empty one for nowhere. */
    FakeCluster on(String node, String... ids) {
        for (String id : ids) {
            running.put(id, node);
        }
        return changed();
    }

    FakeCluster failed(String id, boolean is) {
        if (is) {
            failed.add(id);
        } else {
            failed.remove(id);
        }
        return changed();
    }

    /** @param state online, unclean or down */
    FakeCluster node(String node, String state) {
        nodes.put(node, state);
        return changed();
    }

    FakeCluster quorate(boolean is) {
        quorate = is;
        return changed();
    }

    FakeCluster elected() {
        term++;
        return changed();
    }

    FakeCluster fencing(String target, String outcome, long ended) {
        return fencing(target, "off", outcome, ended);
    }

    /** @param how off, reboot, or on for one that brings it back */
    FakeCluster fencing(String target, String how, String outcome, long ended) {
        fencing.add(new FencingRecord(new NodeId(target), how, "strip", "node1", outcome, "", "", ended - 1, ended));
        return changed();
    }

    FakeCluster recorded(OutageHistory history) {
        outages = history;
        return changed();
    }

    FakeCluster measuring(Measures other) {
        measures = other;
        return this;
    }

    private FakeCluster changed() {
        shown = Optional.of(made());
        return this;
    }

    private String status(String node) {
        StringBuilder lrm = new StringBuilder();
        running.forEach((id, where) -> {
            if (where.replace("!", "").equals(node) && !nodes.get(node).equals("down")) {
                lrm.append("<lrm_resource id=\"")
                        .append(id)
                        .append("\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\">");
                lrm.append(line(id, "start", 0, 1, 0, "last"));
                if (where.endsWith("!")) {
                    lrm.append(line(id, "promote", 0, 2, 0, "promoted"));
                }
                lrm.append(line(id, "monitor", 10_000, 3, where.endsWith("!") ? 8 : 0, "monitor"));
                lrm.append(failed.contains(id) ? line(id, "monitor", 10_000, 4, 1, "last_failure") : "");
                lrm.append("</lrm_resource>");
            }
        });
        String state = nodes.get(node);
        return "<node_state id=\"" + node + "\" uname=\"" + node + "\" in_ccm=\"" + state.equals("online")
                + "\" crmd=\""
                + (state.equals("online") ? "online" : "offline") + "\" join=\""
                + (state.equals("online") ? "member" : "down") + "\" expected=\""
                + (state.equals("down") ? "down" : "member") + "\"><lrm id=\"" + node + "\"><lrm_resources>" + lrm
                + "</lrm_resources></lrm></node_state>";
    }

    private static String line(String id, String task, int interval, int call, int rc, String name) {
        String key = (rc == 1 ? "0" : String.valueOf(rc)) + ":5:0:0a0a-0b";
        return "<lrm_rsc_op id=\"" + id + "_" + name + "_0\" operation=\"" + task + "\" operation_key=\"" + id + "_"
                + task
                + "_" + interval + "\" transition-key=\"1:5:" + key.substring(0, 1) + ":0a0a-0b\" transition-magic=\"0:"
                + rc + ";1:5:" + key.substring(0, 1) + ":0a0a-0b\" call-id=\"" + call + "\" rc-code=\"" + rc
                + "\" op-status=\"0\" interval=\"" + interval + "\" last-rc-change=\"1760000000\" exec-time=\"1500\""
                + " queue-time=\"0\"/>";
    }

    /** The whole document. */
    Element cib() {
        StringBuilder text = new StringBuilder("<cib validate-with=\"pacemaker-3.9\" epoch=\"1\" num_updates=\"1\""
                + " admin_epoch=\"0\" have-quorum=\"" + (quorate ? 1 : 0) + "\" dc-uuid=\"node1\""
                + " cib-last-written=\"Thu Oct 9 08:53:20 2025 UTC\"><configuration><crm_config>"
                + "<cluster_property_set id=\"all\">" + String.join("", options)
                + "</cluster_property_set></crm_config>"
                + "<nodes>");
        nodes.keySet().forEach(n -> text.append("<node id=\"" + n + "\" uname=\"" + n + "\"/>"));
        text.append("</nodes><resources>").append(resources).append("</resources><constraints>");
        text.append("<rsc_location id=\"cli-ban-x\" rsc=\"x\" node=\"node2\" score=\"-INFINITY\"/>");
        text.append("</constraints></configuration><status>");
        nodes.keySet().forEach(n -> text.append(status(n)));
        try {
            return Xml.parse("test", text.append("</status></cib>").toString());
        } catch (Xml.Malformed e) {
            throw new IllegalArgumentException("the test's own document", e);
        }
    }

    private Snapshot made() {
        TreeSet<NodeId> present = new TreeSet<>();
        nodes.forEach((name, state) -> {
            if (state.equals("online") && (quorate || name.equals("node1"))) {
                present.add(new NodeId(name));
            }
        });
        Leadership leadership =
                new Leadership(term, quorate ? Optional.of(new NodeId("node1")) : Optional.empty(), quorate);
        Snapshot plain = new Snapshot(
                new NodeId("node1"),
                cib(),
                leadership,
                quorate,
                present,
                Optional.empty(),
                new TreeMap<>(),
                List.copyOf(fencing),
                List.of());
        StatusModel.Input input = new StatusModel.Input(
                plain.cib(),
                plain.evaluationTime(),
                plain.votes(),
                List.of(),
                plain.agents(),
                Optional.empty(),
                outages,
                List.of());
        return new Snapshot(
                plain.self(),
                plain.cib(),
                leadership,
                quorate,
                present,
                Optional.empty(),
                plain.plugins(),
                quorate,
                new LazyStatus(input, plain.fencing()));
    }

    @Override
    public Snapshot snapshot() {
        duringRead.run();
        return shown.orElseThrow(() -> new IllegalStateException("the node did not start; its log says why"));
    }

    @Override
    public Measures measures() {
        return measures;
    }

    @Override
    public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
        throw new UnsupportedOperationException("metrics change nothing");
    }
}
