package org.systole.core.state.codec;

import static org.systole.core.state.StoredXml.need;
import static org.systole.core.state.StoredXml.number;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.patch.CibPatch;
import org.systole.cib.verify.Secrets;
import org.systole.cib.view.RemovedResources;
import org.systole.core.plugin.PluginCodec;
import org.systole.core.state.ClusterState;
import org.systole.core.state.ClusterUsers;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.NewResources;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.ResourceFacts;
import org.systole.core.state.ResourceRecords;
import org.systole.core.state.StoredFiles;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.state.secret.WorkerView;

/**
 * The changes from one {@link WorkerView} to the next. A worker with the workers' key receives these instead of log
 * entries, which contain secrets and cannot be applied without them. Only the parts that are listed here are sent.
 */
public final class WorkerViewCodec {
    /** A password could be guessed from a digest of the parameters. An empty digest counts as unchanged. */
    private static final List<String> DIGESTS = List.of("digest", "restart-digest", "claim-digest");

    private final WorkerView view;
    private final Optional<WorkerView> base;
    private final boolean reconfigured;
    private final List<Element> parts = new ArrayList<>();

    private WorkerViewCodec(WorkerView view, Optional<WorkerView> base) {
        this.view = view;
        this.base = base;
        this.reconfigured = base.filter(view::hasConfigurationOf).isEmpty();
    }

    /** Encodes what differs from the base, which the worker has. Without a base, that is everything. */
    public static byte[] encode(WorkerView view, Optional<WorkerView> base) {
        return Xml.compact(new WorkerViewCodec(view, base).write()).getBytes(StandardCharsets.UTF_8);
    }

    private Element write() {
        ClusterState state = view.state();
        if (reconfigured) {
            parts.add(configuration());
        }
        if (reconfigured || changed(ClusterState::secrets)) {
            add("secrets", view.secrets().write());
        }
        if (changed(ClusterState::files)
                || (reconfigured && !view.files().equals(base.orElseThrow().files()))) {
            add("files", view.files().write());
        }
        if (changed(ClusterState::roll)) {
            add("roll", StateCodec.write(state.roll()));
        }
        if (changed(ClusterState::tickets)) {
            parts.add(state.tickets());
        }
        if (changed(ClusterState::plugins)) {
            add("plugin-state", PluginCodec.write(state.plugins()));
        }
        if (changed(ClusterState::newResources)) {
            add("new-resources", state.newResources().write());
        }
        if (changed(ClusterState::fencing)) {
            add("fencing", FencingCodec.write(state.fencing()).map(WorkerViewCodec::masked));
        }
        OutageCodec.write(
                        state.outages().withoutContext(),
                        base.map(before -> before.state().outages().withoutContext())
                                .orElse(OutageHistory.NONE))
                .forEach(parts::add);
        state.nodes().values().forEach(this::writeNode);
        base.stream()
                .flatMap(before -> before.state().nodes().keySet().stream())
                .filter(node -> !state.nodes().containsKey(node))
                .forEach(node -> parts.add(Element.of("removed", "name", node.value())));
        return StateCodec.header(state)
                .with("complete", String.valueOf(base.isEmpty()))
                .withChildren(parts);
    }

    private Element configuration() {
        try {
            return base.map(before -> CibPatch.withTreeDigest(before.configuration(), view.configuration()))
                    .orElseGet(view::configuration);
        } catch (IllegalArgumentException e) {
            return view.configuration(); // no patch can tell apart siblings with one id
        }
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged part of the state is the same object
    private boolean changed(Function<ClusterState, Object> part) {
        return base.isEmpty() || part.apply(base.get().state()) != part.apply(view.state());
    }

    private void add(String name, Stream<Element> children) {
        parts.add(Element.of(name).withChildren(children.toList()));
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged part of the state is the same object
    private void writeNode(NodeRecord node) {
        boolean own = node.node().equals(view.worker());
        NodeRecord before =
                base.map(old -> old.state().nodes().get(node.node())).orElseGet(() -> NodeRecord.unseen(node.node()));
        if (before == node && !(own && reconfigured)) {
            return;
        }
        Set<ResourceId> changed = new TreeSet<>(node.changedSince(before));
        if (own && reconfigured) {
            changed.addAll(node.resources().keySet());
        }
        SortedMap<ResourceId, ResourceRecord> records = new TreeMap<>();
        List<Element> removed = new ArrayList<>();
        for (ResourceId id : changed) {
            Optional.ofNullable(node.resources().get(id))
                    .ifPresentOrElse(
                            record -> records.put(id, record),
                            () -> removed.add(Element.of("removed", "id", id.value())));
        }
        Element element = StateCodec.write(node.withResources(records))
                .mapChildren(child -> own && child.name().equals("resource") && view.reveals(new ResourceId(child.id()))
                        ? child
                        : masked(child));
        element = element.withChildren(
                Stream.concat(element.children().stream(), removed.stream()).toList());
        parts.add(before.capabilities() == node.capabilities() ? element.with("agents", "=") : element);
    }

    private static Element masked(Element element) {
        Element result = element;
        for (String digest : DIGESTS) {
            result = result.attribute(digest).isPresent() ? result.with(digest, "") : result;
        }
        if (element.name().equals("parameter")) {
            result = result.with("value", Secrets.shown(need(element, "name"), need(element, "value")));
        }
        return result.mapChildren(WorkerViewCodec::masked);
    }

    /**
     * The worker's next state.
     *
     * @throws IllegalArgumentException if the changes are unreadable, or do not fit this state
     */
    public static ClusterState apply(ClusterState state, byte[] changes) {
        try {
            Element root = Xml.parseStored("changes", new String(changes, StandardCharsets.UTF_8));
            return read(Boolean.parseBoolean(need(root, "complete")) ? ClusterState.empty() : state, root);
        } catch (Xml.Malformed | RuntimeException e) {
            throw new IllegalArgumentException("cannot apply the changes of the cluster state: " + e.getMessage(), e);
        }
    }

    private static ClusterState read(ClusterState before, Element root) {
        Optional<Element> configuration = root.child("configuration")
                .map(EntryCodec::withoutLocations)
                .or(() -> root.child("diff")
                        .map(patch -> patched(before.configuration(), EntryCodec.withoutLocations(patch))));
        SortedMap<NodeId, NodeRecord> nodes = new TreeMap<>(before.nodes());
        root.children("removed").forEach(node -> nodes.remove(new NodeId(need(node, "name"))));
        root.children("node").map(node -> readNode(before, node)).forEach(node -> nodes.put(node.node(), node));
        return new ClusterState(
                need(root, "cluster"),
                number(root, "term"),
                root.attribute("coordinator").filter(name -> !name.isEmpty()).map(NodeId::new),
                configuration.orElse(before.configuration()),
                new CibVersion(number(root, "admin-epoch"), number(root, "epoch"), number(root, "num-updates")),
                need(root, "change"),
                nodes,
                root.child("roll").map(StateCodec::roll).orElse(before.roll()),
                root.child("tickets").orElse(before.tickets()),
                root.child("secrets")
                        .map(secrets -> KeptSecrets.read(secrets.children("secret")))
                        .orElse(before.secrets()),
                ClusterUsers.NONE,
                root.child("files").map(StoredFiles::read).orElse(before.files()),
                root.child("plugin-state")
                        .map(plugins -> PluginCodec.state(plugins.childOrEmpty("plugins")))
                        .orElse(before.plugins()),
                root.child("new-resources").map(NewResources::read).orElse(before.newResources()),
                RemovedResources.read(root),
                root.child("fencing").map(FencingCodec::records).orElse(before.fencing()),
                OutageCodec.read(root, before.outages()),
                Long.parseLong(root.attribute("grace-ends", "0")),
                number(root, "calls"),
                number(root, "time"),
                configuration.map(ResourceFacts::of).orElse(before.facts()));
    }

    private static Element patched(Element configuration, Element patch) {
        if (CibPatch.apply(configuration, patch) instanceof CibPatch.Application.Applied applied) {
            return applied.document();
        }
        throw new IllegalArgumentException("the patch is for another configuration");
    }

    private static NodeRecord readNode(ClusterState state, Element element) {
        NodeRecord before = state.node(new NodeId(need(element, "name")));
        NodeRecord changes = StateCodec.readNode(
                need(element, "agents").equals("=")
                        ? element.with("agents", String.join(" ", before.agents()))
                        : element);
        ResourceRecords records = ResourceRecords.of(before.resources());
        for (Element removed : element.children("removed").toList()) {
            records = records.without(new ResourceId(removed.id()));
        }
        for (var record : changes.resources().entrySet()) {
            // The controller examines the records that are other objects than before.
            if (!record.getValue().equals(records.get(record.getKey()))) {
                records = records.with(record.getKey(), record.getValue());
            }
        }
        return changes.withResources(records);
    }
}
