package org.systole.core.state.outage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.patch.CibPatch;
import org.systole.cib.view.Turns;
import org.systole.core.state.Availability;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.operation.OperationRecord;

/**
 * Three nodes that record outages. The group app (ip, srv) and the primary of dbs run on n1, and web on n2. The clones
 * all and dbs have instances on both.
 */
final class OutageStory {
    static final NodeId N1 = new NodeId("n1");

    final StateBuilder cluster;

    OutageStory() {
        this(LogLevel.NEWEST);
    }

    OutageStory(int level) {
        String[] nodes = {"n1", "n2", "n3"};
        cluster = (level == LogLevel.NEWEST ? StateBuilder.cluster(nodes) : StateBuilder.ofEarlierVersion(nodes))
                .recordingOutages()
                .joined("n1")
                .joined("n2")
                .joined("n3")
                .knowing(level);
        change(
                "resources",
                "",
                all -> all.and(
                        Element.of("group", "id", "app").and(primitive("ip")).and(primitive("srv"))));
        List.of("ip", "srv", "web", "every", "db").forEach(id -> cluster.absent(id, "n1", "n2", "n3"));
        cluster.started("ip", "n1").started("srv", "n1").started("web", "n2");
        List.of("n1", "n2").forEach(node -> cluster.started("every", node).started("db", node));
        run("promote", "db", "n1", 0);
    }

    static Element primitive(String id) {
        return Element.of("primitive", "id", id, "class", "ocf", "provider", "x", "type", "Y");
    }

    OutageStory run(String operation, String resource, String node, long millis) {
        cluster.intent(operation, resource, node);
        assertThat(cluster.last().accepted()).as(cluster.last().text()).isTrue();
        cluster.after(millis).result(resource, node, 0);
        return this;
    }

    OutageStory startApp(String node) {
        return run("start", "ip", node, 200).run("start", "srv", node, 200);
    }

    OutageStory stopApp(String node) {
        return run("stop", "srv", node, 100).run("stop", "ip", node, 100);
    }

    OutageStory monitor(String resource, String node, int rc) {
        return monitor(resource, node, rc, "");
    }

    OutageStory monitor(String resource, String node, int rc, String reason) {
        ResourceId id = new ResourceId(resource);
        NodeRecord record = cluster.node(node);
        Entry.Result result = new Entry.Result(
                id,
                "monitor",
                10_000,
                record.resources().get(id).last(),
                false,
                OperationRecord.Ended.DONE,
                rc,
                reason,
                "",
                5);
        cluster.apply(new Entry.Results(record.node(), record.incarnation().orElseThrow(), List.of(result), 100));
        return this;
    }

    OutageStory change(String section, String reason, UnaryOperator<Element> edit) {
        Element base = cluster.state().configurationDocument();
        Element configuration = base.childOrEmpty("configuration");
        Element changed = base.with(
                        "epoch", String.valueOf(cluster.state().version().epoch() + 1))
                .replacing(
                        configuration.mapChildren(child -> child.name().equals(section) ? edit.apply(child) : child));
        cluster.apply(new Entry.Configure(CibPatch.between(base, changed), "ana", "systole", reason, 100));
        assertThat(cluster.last().accepted()).as(cluster.last().text()).isTrue();
        return this;
    }

    OutageStory role(String primitive, String role, String reason) {
        return change("resources", reason, all -> withRole(all, primitive, role));
    }

    private static Element withRole(Element element, String id, String role) {
        return element.id().equals(id)
                ? element.withChildren(List.of(Element.of("meta_attributes", "id", id + "-m")
                        .and(Element.of("nvpair", "id", id + "-r", "name", "target-role", "value", role))))
                : element.mapChildren(child -> withRole(child, id, role));
    }

    OutageStory drill() {
        return change(
                "constraints",
                "",
                all -> all.and(Element.of(
                        "rsc_location", "id", Turns.DRILL_PREFIX + "app", "rsc", "app", "node", "n2", "score", "1")));
    }

    OutageHistory history() {
        return cluster.state().outages();
    }

    Availability availability(String service, long since) {
        return history().service(service).orElseThrow().availability(since, cluster.millis);
    }

    /** Also checks that a snapshot has the same. */
    List<String> outages(String service) {
        OutageHistory stored =
                StateCodec.decode(StateCodec.encode(cluster.state())).outages();
        assertThat(stored.services()).isEqualTo(history().services());
        assertThat(stored.context()).isEqualTo(history().context());
        return history().of(service).stream().map(OutageStory::describe).toList();
    }

    private static String describe(OutageRecord outage) {
        return (outage.planned() ? "planned " : "unplanned ") + (outage.drill() ? "drill " : "")
                + outage.cause().label() + " " + outage.node() + ">" + outage.target() + " "
                + outage.phasesInOrder().stream()
                        .map(phase -> phase.getKey().label() + "=" + (phase.getValue() - outage.began()) + " ")
                        .collect(Collectors.joining())
                + outage.outcome().label() + (outage.isOpen() ? "" : "=" + outage.millis(0));
    }
}
