package org.systole.core.state.codec;

import static org.systole.core.state.StoredXml.need;
import static org.systole.core.state.StoredXml.node;
import static org.systole.core.state.StoredXml.number;
import static org.systole.core.state.StoredXml.of;
import static org.systole.core.state.StoredXml.text;
import static org.systole.core.state.StoredXml.words;
import static org.systole.core.state.codec.EntryCodec.maybeLife;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.NodesChange;
import org.systole.cib.view.RemovedResources;
import org.systole.core.plugin.PluginCodec;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.ClusterUsers;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.LastFailures;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NewResources;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.ResourceFacts;
import org.systole.core.state.Roll;
import org.systole.core.state.StoredFiles;
import org.systole.core.state.StoredXml;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.ResourceRecord;

/** The whole state as bytes, for snapshots: XML, so that a snapshot can be read by eye. */
public final class StateCodec {
    private StateCodec() {}

    public static byte[] encode(ClusterState state) {
        return Xml.compact(write(state)).getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Reads what {@link #encode} wrote.
     *
     * @throws IllegalArgumentException if it is no snapshot this version knows
     */
    public static ClusterState decode(byte[] bytes) {
        try {
            return read(Xml.parseStored("snapshot", new String(bytes, StandardCharsets.UTF_8)));
        } catch (Xml.Malformed | RuntimeException e) {
            throw new IllegalArgumentException("unreadable snapshot of the cluster state: " + e.getMessage(), e);
        }
    }

    /** The root element, without children. */
    static Element header(ClusterState s) {
        Element root = of("state", "cluster", s.clusterId(), "term", s.coordinatorTerm())
                .with("coordinator", text(s.coordinator()))
                .with("admin-epoch", String.valueOf(s.version().adminEpoch()))
                .with("epoch", String.valueOf(s.version().epoch()))
                .with("num-updates", String.valueOf(s.version().numUpdates()))
                .with("change", s.lastChange())
                .with("calls", String.valueOf(s.calls()))
                .with("time", String.valueOf(s.time()));
        root = s.removed().writeTo(root);
        return s.graceEnds() == 0 ? root : root.with("grace-ends", String.valueOf(s.graceEnds()));
    }

    private static Element write(ClusterState s) {
        Element root = header(s);
        Stream<Element> nodes = s.nodes().values().stream().map(StateCodec::write);
        Stream<Element> fencings = FencingCodec.write(s.fencing());
        Stream<Element> tickets =
                Stream.of(s.tickets()).filter(t -> !t.children().isEmpty());
        return root.withChildren(Stream.of(
                        Stream.of(s.configuration()),
                        nodes,
                        write(s.roll()),
                        tickets,
                        s.secrets().write(),
                        s.users().write(),
                        s.files().write(),
                        PluginCodec.write(s.plugins()),
                        s.newResources().write(),
                        fencings,
                        OutageCodec.write(s.outages(), OutageHistory.NONE))
                .flatMap(x -> x)
                .toList());
    }

    private static ClusterState read(Element e) {
        TreeMap<NodeId, NodeRecord> nodes = new TreeMap<>();
        e.children("node").map(StateCodec::readNode).forEach(n -> nodes.put(n.node(), n));
        Element configuration = EntryCodec.withoutLocations(e.childOrEmpty("configuration"));
        return new ClusterState(
                need(e, "cluster"),
                number(e, "term"),
                Optional.of(need(e, "coordinator")).filter(n -> !n.isEmpty()).map(NodeId::new),
                configuration,
                new CibVersion(number(e, "admin-epoch"), number(e, "epoch"), number(e, "num-updates")),
                need(e, "change"),
                nodes,
                roll(e),
                e.childOrEmpty("tickets"),
                KeptSecrets.read(e.children("secret")),
                ClusterUsers.read(e.children("user")),
                StoredFiles.read(e),
                PluginCodec.state(e.childOrEmpty("plugins")),
                NewResources.read(e),
                RemovedResources.read(e),
                FencingCodec.records(e),
                OutageCodec.read(e, OutageHistory.NONE),
                Long.parseLong(e.attribute("grace-ends", "0")),
                number(e, "calls"),
                number(e, "time"),
                ResourceFacts.of(configuration));
    }

    /** Nothing while there is none. */
    static Stream<Element> write(Roll roll) {
        Stream<Element> voters =
                roll.called() ? Stream.of(of("voters", "nodes", StoredXml.names(roll.voters()))) : Stream.empty();
        Stream<Element> addresses = roll.addresses().entrySet().stream()
                .map(a -> of("reached", "node", a.getKey(), "at", String.join(" ", a.getValue())));
        Stream<Element> witnesses = roll.witnesses().isEmpty()
                ? Stream.empty()
                : Stream.of(of("witnesses", "nodes", StoredXml.names(roll.witnesses())));
        Stream<Element> pace = roll.pace().stream().map(NodesChange::element);
        Stream<Element> workers = roll.workers().stream().map(worker -> of("worker", "name", worker));
        Stream<Element> unreported = roll.unreported().stream().map(worker -> of("unreported", "name", worker));
        Stream<Element> duplicates = roll.duplicates().entrySet().stream()
                .flatMap(name -> name.getValue().stream()
                        .map(d -> of(
                                "duplicate",
                                "name",
                                name.getKey(),
                                "machine",
                                d.machine(),
                                "address",
                                d.address(),
                                "rejected",
                                d.rejected())));
        return Stream.of(voters, addresses, witnesses, pace, workers, unreported, duplicates)
                .flatMap(x -> x);
    }

    static Roll roll(Element e) {
        TreeSet<NodeId> voters = new TreeSet<>();
        e.children("voters").forEach(v -> voters.addAll(StoredXml.nodes(need(v, "nodes"))));
        TreeMap<NodeId, List<String>> addresses = new TreeMap<>();
        e.children("reached").forEach(r -> addresses.put(node(r, "node"), words(need(r, "at"))));
        TreeSet<NodeId> witnesses = new TreeSet<>();
        e.children("witnesses").forEach(w -> witnesses.addAll(StoredXml.nodes(need(w, "nodes"))));
        TreeMap<NodeId, List<DuplicateMachines.Duplicate>> duplicates = new TreeMap<>();
        e.children("duplicate")
                .forEach(d -> duplicates
                        .computeIfAbsent(node(d, "name"), name -> new ArrayList<>())
                        .add(new DuplicateMachines.Duplicate(
                                need(d, "machine"), need(d, "address"), Boolean.parseBoolean(need(d, "rejected")))));
        return new Roll(
                voters,
                addresses,
                witnesses,
                e.child("pace").map(NodesChange::of).map(NodesChange.Pace.class::cast),
                new TreeSet<>(
                        e.children("worker").map(worker -> node(worker, "name")).toList()),
                new TreeSet<>(e.children("unreported")
                        .map(worker -> node(worker, "name"))
                        .toList()),
                duplicates);
    }

    static Element write(NodeRecord n) {
        Element element = of("node", "name", n.node(), "life", text(n.incarnation()), "state", n.life())
                .with("barred", n.barredBoot())
                .with("why", n.why())
                .with("agents", String.join(" ", n.agents()));
        element = n.level() == LogLevel.FIRST ? element : element.with("level", String.valueOf(n.level()));
        element = FencingCodec.with(element, n.fencingEffect());
        Stream<Element> attributes =
                n.attributes().entrySet().stream().map(a -> of("attribute", "name", a.getKey(), "value", a.getValue()));
        Stream<Element> resources = n.resources().entrySet().stream().map(r -> write(r.getKey(), r.getValue()));
        element = element.withChildren(Stream.concat(attributes, resources).toList());
        return n.failures().equals(LastFailures.inHistories(n.resources()))
                ? element
                : element.and(write(n.failures()));
    }

    private static Element write(LastFailures failures) {
        return Element.of("failures")
                .withChildren(failures.byResource().entrySet().stream()
                        .map(f -> write(f.getKey().value(), f.getValue()))
                        .toList());
    }

    private static LastFailures readFailures(Element e) {
        TreeMap<ResourceId, OperationRecord> failures = new TreeMap<>();
        e.children("line").forEach(l -> failures.put(new ResourceId(need(l, "id")), readLine(l)));
        return new LastFailures(failures);
    }

    static NodeRecord readNode(Element e) {
        TreeMap<ResourceId, ResourceRecord> resources = new TreeMap<>();
        e.children("resource").forEach(r -> resources.put(new ResourceId(need(r, "id")), readResource(r)));
        TreeMap<String, String> attributes = new TreeMap<>();
        e.children("attribute").forEach(a -> attributes.put(need(a, "name"), need(a, "value")));
        TreeSet<String> agents = new TreeSet<>(words(need(e, "agents")));
        // nodes that know nothing of levels keep what others said of them
        int level = e.attribute("level").map(Integer::parseInt).orElseGet(() -> LogLevel.said(agents));
        return new NodeRecord(
                node(e, "name"),
                maybeLife(e),
                Life.valueOf(need(e, "state")),
                need(e, "barred"),
                need(e, "why"),
                resources,
                attributes,
                Capabilities.of(agents),
                level,
                FencingCodec.effect(e),
                e.child("failures").map(StateCodec::readFailures).orElseGet(() -> LastFailures.inHistories(resources)));
    }

    private static Element write(ResourceId id, ResourceRecord r) {
        Element element = of("resource", "id", id, "agent", r.agent(), "known", r.known(), "last", r.last());
        Stream<Element> pending = r.pending().stream().map(StateCodec::write);
        Stream<Element> history = r.history().entrySet().stream().map(l -> write(l.getKey(), l.getValue()));
        element = r.lockedSince() == 0 ? element : element.with("locked-since", String.valueOf(r.lockedSince()));
        if (r.claim().isPresent()) {
            element = element.with("claim", r.claim().get().identity())
                    .with("claim-digest", r.claim().get().digest());
        }
        return StoredXml.withDefinition(
                element.withChildren(Stream.concat(pending, history).toList()), r.definition());
    }

    private static Element write(ResourceRecord.Pending p) {
        Element intent = EntryCodec.write(p.intent()).with("id", p.id().toString());
        return p.definition().equals(p.intent().definition())
                ? intent
                : intent.and(StoredXml.withDefinition(Element.of("with"), p.definition()));
    }

    private static ResourceRecord.Pending pending(Element e) {
        Intent intent = EntryCodec.intent(e);
        return new ResourceRecord.Pending(
                IntentId.parse(need(e, "id")),
                intent,
                e.child("with").map(StoredXml::definition).orElse(intent.definition()));
    }

    private static ResourceRecord readResource(Element e) {
        SortedMap<String, OperationRecord> history = new TreeMap<>();
        e.children("line").forEach(l -> history.put(need(l, "id"), readLine(l)));
        return new ResourceRecord(
                need(e, "agent"),
                Known.valueOf(need(e, "known")),
                IntentId.parse(need(e, "last")),
                e.child("intent").map(StateCodec::pending),
                history,
                StoredXml.definition(e),
                e.attribute("locked-since").map(Long::parseLong).orElse(0L),
                e.attribute("claim").map(identity -> new ResourceRecord.Claim(identity, need(e, "claim-digest"))));
    }

    private static Element write(String id, OperationRecord o) {
        Element element = of(
                        "line", "id", id, "operation", o.operation(), "interval", o.intervalMillis(), "call", o.call())
                .with("rc", String.valueOf(o.rc()))
                .with("status", o.status().name())
                .with("target-rc", String.valueOf(o.targetRc()))
                .with("digest", o.digest())
                .with("at", String.valueOf(o.at()))
                .with("took", String.valueOf(o.tookMillis()))
                .with("reason", o.reason())
                .with("intent", o.intent().toString());
        return EntryCodec.withPeer(EntryCodec.with(element, o.restart()), o.peer());
    }

    private static OperationRecord readLine(Element e) {
        return new OperationRecord(
                need(e, "operation"),
                number(e, "interval"),
                number(e, "call"),
                (int) number(e, "rc"),
                OperationRecord.Ended.valueOf(need(e, "status")),
                (int) number(e, "target-rc"),
                need(e, "digest"),
                number(e, "at"),
                number(e, "took"),
                need(e, "reason"),
                IntentId.parse(need(e, "intent")),
                EntryCodec.restart(e),
                e.attribute("peer", ""));
    }
}
