package org.systole.core.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.Increment;
import org.systole.cib.change.NodesChange;
import org.systole.cib.patch.CibPatch;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.plugin.ClusterPlugins;
import org.systole.core.plugin.PluginChange;
import org.systole.core.plugin.PluginJar;
import org.systole.core.plugin.PluginSet;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Demand;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.machine.ExclusiveClaims;
import org.systole.core.state.machine.Reprobe;
import org.systole.core.state.machine.Return;
import org.systole.core.state.machine.SwitchedOn;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.ResourceRecord;

/**
 * Generates a log of one feature level from a seed. Each entry is drawn to fit the state before it, so that many are
 * accepted. The recorded digests depend on every draw: do not change this class.
 */
final class RandomLog {
    /** As a level: the nodes publish different levels from 1 to 6, so that the cluster's level rises and falls. */
    static final int CHANGING = 0;

    private static final long TERM = 1;
    private static final List<String> RESOURCES = List.of("web", "ip1", "ip2", "copy", "copy:1", "unit", "power");
    private static final String CONFIGURATION = """
            <configuration><crm_config>
            <cluster_property_set id="a" score="1">%s</cluster_property_set>
            <cluster_property_set id="b" score="2">%s</cluster_property_set>
            </crm_config><nodes/><resources>
            <primitive id="ip1" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="ip1-a">
            <nvpair id="ip1-p" name="ip" value="10.0.0.1"/></instance_attributes></primitive>
            <primitive id="ip2" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="ip2-a">
            <nvpair id="ip2-p" name="ip" value="%s"/></instance_attributes></primitive>
            <clone id="all"><primitive id="copy" class="ocf" provider="x" type="Y"/></clone>
            <primitive id="unit" class="systemd" type="unit@one"/>
            <primitive id="power" class="stonith" type="z"><instance_attributes id="power-a">
            <nvpair id="power-p" name="password" value="%s"/></instance_attributes></primitive>%s
            </resources><constraints>%s</constraints><rsc_defaults><meta_attributes id="d">
            <nvpair id="d-u" name="globally-unique" value="%s"/></meta_attributes></rsc_defaults></configuration>
            """;
    private static final String WEB = "<primitive id='web' class='ocf' provider='x' type='Y'/>";
    private static final String SCOPE =
            "<rsc_location id='l' rsc='ip1' node='n1' score='1' resource-discovery='exclusive'/>";

    /** The state machine under test. */
    interface Machine {
        Applier.Applied apply(ClusterState state, Position position, Entry entry);
    }

    private final Random random;
    private final int level;
    private final Machine machine;
    private ClusterState state = ClusterState.empty();
    private long index;
    private long at = 1000;

    RandomLog(long seed, int level, Machine machine) {
        this.random = new Random(seed * 1_000_003 + level);
        this.level = level;
        this.machine = machine;
    }

    /** Applies that many entries, and adds the verdicts and every tenth state to the digest. */
    void play(int entries, MessageDigest digest) {
        List<NodeId> voters = new ArrayList<>();
        for (int i = pick(2, 2, 3, 3, 4); i > 0; i--) {
            voters.add(new NodeId("n" + i));
        }
        Element cib = Element.of("cib").and(configuration());
        if (chance(10)) {
            cib = cib.and(Element.of("backup-state", "workers", "w1", "level", pick("", "5", "6")));
        }
        apply(new Entry.Barrier(TERM, voters.get(0), at));
        apply(new Entry.Seed("id", cib, voters, at, 1));
        for (NodeId voter : voters) {
            apply(joined(state.node(voter)));
            apply(agents(state.node(voter)));
        }
        int resourceShare = pick(30, 60, 90);
        for (int i = 1; i <= entries; i++) {
            at += chance(2) ? 700 : random.nextInt(3);
            digest.update(apply(chance(resourceShare) ? aboutResources() : aboutCluster())
                    .getBytes(UTF_8));
            if (i % 10 == 0) {
                digest.update(StateCodec.encode(state));
            }
            if (chance(1)) {
                state = StateCodec.decode(StateCodec.encode(state));
            }
        }
    }

    private String apply(Entry entry) {
        try {
            Applier.Applied applied = machine.apply(state, new Position(TERM, ++index), entry);
            state = applied.state();
            return applied.verdict().accepted() ? "+" : "-";
        } catch (NumberFormatException e) {
            return "!"; // the first releases skipped a failure whose fail count was no number
        }
    }

    private Entry aboutResources() {
        NodeRecord node = node(NodeRecord::online);
        int first = random.nextInt(7);
        ResourceId id = new ResourceId(RESOURCES.get(Math.min(first, random.nextInt(7))));
        ResourceRecord record = node.resources().get(id);
        Incarnation life = life(node);
        if (record != null && chance(8)) {
            return new Entry.Claim(node.node(), life, id, ExclusiveClaims.currentIntent(record), "disk", at);
        }
        if (record != null && (record.pending().isPresent() || chance(25))) {
            return new Entry.Results(node.node(), life, List.of(result(id, record)), at);
        }
        String operation = record == null
                ? pick("monitor", "monitor", "monitor", "stop")
                : switch (record.known()) {
                    case STOPPED -> "start";
                    case STARTED -> pick("stop", "migrate_to", "promote", "monitor");
                    case ARRIVING -> "migrate_from";
                    default -> pick("stop", "stop", "monitor");
                };
        String peer = operation.startsWith("migrate")
                ? node(n -> !n.node().equals(node.node())).node().value()
                : "";
        List<Intent> intents = new ArrayList<>();
        for (NodeRecord on : record == null ? state.nodes().values() : List.of(node)) {
            int expected = operation.equals("monitor") ? 7 : 0;
            intents.add(
                    new Intent(operation, id, on.node(), life(on), 1000, expected, "d", at, peer, Optional.empty()));
        }
        return new Entry.Intents(TERM, intents, at, Math.max(0, index - pick(0, 0, 0, 20)));
    }

    private Entry.Result result(ResourceId id, ResourceRecord record) {
        Optional<Intent> intent = record.pending().map(ResourceRecord.Pending::intent);
        int rc = intent.isEmpty()
                ? pick(0, 7, 190, 190)
                : chance(85) ? intent.get().targetRc() : pick(0, 1);
        return new Entry.Result(
                id,
                intent.map(Intent::operation).orElse("monitor"),
                intent.isEmpty() ? 1000 : 0,
                record.pending().map(ResourceRecord.Pending::id).orElse(record.last()),
                chance(6),
                OperationRecord.Ended.DONE,
                rc,
                pick("slow", "full"),
                "d",
                5);
    }

    private Entry aboutCluster() {
        NodeRecord node = node(any -> true);
        NodeId name = node.node();
        return switch (random.nextInt(20)) {
            case 0, 1, 2 -> joined(node(n -> !n.online() || chance(10)));
            case 3 -> agents(node);
            case 4, 5 -> new Entry.Lost(TERM, name, node.incarnation(), Return.ABSENT, at, chance(50));
            case 6, 7 ->
                node.draining()
                        ? new Entry.Drained(TERM, name, life(node), at)
                        : new Entry.SetAttribute(name, NodeRecord.SHUTDOWN, Optional.of(String.valueOf(at)), at);
            case 8 -> attribute(node);
            case 9 -> configure();
            case 10 -> plugins(node);
            case 11, 12 -> nodes(node);
            case 13 ->
                chance(50)
                        ? new Entry.Secret(new ResourceId("power"), "password", Optional.of(pick("a", "b")), at)
                        : new Entry.DevicesProved(
                                name,
                                life(node),
                                List.of(new DeviceReport("power", name, "d", true, new TreeSet<>(), "", at)),
                                at);
            default -> fencing(node);
        };
    }

    private Entry joined(NodeRecord node) {
        Incarnation old = life(node);
        Incarnation next = new Incarnation(
                chance(10) ? "other" : node.node().value(), chance(50) ? old.boot() : "b" + index, index);
        return new Entry.Joined(TERM, node.node(), chance(30) ? old : next, at);
    }

    private Entry agents(NodeRecord node) {
        int published = level == CHANGING ? pick(1, 2, 3, 4, 5, 6, 6, 6, 6, 6, 6) : level;
        TreeSet<String> words = new TreeSet<>(List.of("ocf:x:Y", "systole:level:" + published));
        words.add(pick("systemd:unit@", "lsb:none", Capabilities.RESTART_DUE + "x"));
        return new Entry.Agents(node.node(), life(node), words, at);
    }

    private Entry attribute(NodeRecord node) {
        NodeId name = node.node();
        return switch (random.nextInt(4)) {
            case 0 -> new Entry.SetAttribute(name, "count", Optional.of("7"), at, Optional.of(new Increment(1)));
            case 1 -> new Entry.SetAttribute(name, "fail-count-web#monitor_1000", Optional.of("many"), at);
            case 2 -> new Entry.SetAttribute(name, SwitchedOn.DEVICES, Optional.of("power=1"), at);
            default -> new Reprobe(name, life(node), index).entry(at);
        };
    }

    private Entry fencing(NodeRecord node) {
        NodeRecord executor = node(NodeRecord::online);
        if (!state.fencings().isEmpty() && chance(40)) {
            Fencing attempt = pick(state.fencings().values());
            Fencing.Outcome outcome = pick(Fencing.Outcome.CONFIRMED, Fencing.Outcome.FAILED, Fencing.Outcome.UNKNOWN);
            return new Entry.FenceResult(attempt.target(), attempt.id(), executor.node(), outcome, "", at);
        }
        if (!state.fencing().demands().isEmpty() && chance(60)) {
            Demand demand = pick(state.fencing().demands().values());
            FencingOrder order = new FencingOrder(
                    demand.target(),
                    state.node(demand.target()).incarnation(),
                    demand.how().isEmpty() ? "reboot" : demand.how(),
                    List.of("power"),
                    executor.node(),
                    life(executor),
                    1000,
                    "test",
                    "root",
                    at);
            return new Entry.FenceIntent(TERM, order);
        }
        return switch (random.nextInt(5)) {
            case 0 -> new Entry.ConfirmDown(node.node(), "root", at);
            case 1 -> new Entry.ForgetFencings(Optional.empty(), at);
            default ->
                new Entry.FenceRequest(
                        node.node(),
                        pick("off", "reboot", "on"),
                        pick("root", Demand.cluster(node.node())),
                        "test",
                        at);
        };
    }

    private Entry nodes(NodeRecord node) {
        NodeId name = node.node();
        NodeId added = new NodeId(pick("n3", "n5"));
        NodesChange change = pick(
                new NodesChange.Witness(node(n -> n.life() == Life.DOWN).node(), chance(70)),
                new NodesChange.AddWorkers(List.of(new NodeId("w1")), chance(70)),
                new NodesChange.AddDuplicate(name, "other", ""),
                new NodesChange.Identify(name, name.value()));
        return switch (random.nextInt(8)) {
            case 0 -> new Entry.AddNode(added, List.of("10.0.1.1"), false, "root", "test", at);
            case 1 -> new Entry.RemoveNode(name, "root", "test", at);
            case 2, 3 -> new Entry.Voters(TERM, new TreeSet<>(chance(70) ? List.of(name) : state.fullMembers()), at);
            default -> new Entry.ChangeNodes(change, "root", "test", at);
        };
    }

    private Entry plugins(NodeRecord node) {
        PluginChange change = chance(40)
                ? new PluginChange.Publish(node.node(), new ClusterPlugins.Inventory(life(node), List.of()))
                : new PluginChange.Start(
                        "r" + index, PluginSet.of("demo", Optional.of(new PluginJar("1", "1".repeat(64)))));
        return new Entry.Plugins(change, at);
    }

    private Entry configure() {
        Element before = state.configurationDocument();
        Element nodes = state.configuration().childOrEmpty("nodes");
        if (chance(20) && nodes.children().stream().noneMatch(node -> node.id().equals("n5"))) {
            nodes = nodes.and(Element.of("node", "id", "n5", "uname", "n5"));
        }
        Element after = before.with("epoch", String.valueOf(state.version().epoch() + 1))
                .replacing(configuration().replacing(nodes));
        KeptSecrets secrets = KeptSecrets.NONE.with(new ResourceId("power"), "password", Optional.of("c"));
        return new Entry.Configure(
                CibPatch.between(before, after), "root", "test", "", at, chance(50) ? secrets : KeptSecrets.NONE);
    }

    private Element configuration() {
        try {
            return Xml.parse(
                    "test",
                    CONFIGURATION.formatted(
                            options("a"),
                            options("b"),
                            pick("10.0.0.1", "10.0.0.1/24", "10.0.0.2"),
                            pick("plain", KeptSecrets.REFERENCE),
                            chance(75) ? WEB : "",
                            chance(30) ? SCOPE : "",
                            chance(30)));
        } catch (Xml.Malformed e) {
            throw new IllegalStateException(e);
        }
    }

    private String options(String set) {
        StringBuilder pairs = new StringBuilder();
        for (String name : List.of(
                "stonith-enabled", "startup-fencing", "shutdown-lock", "start-failure-is-fatal", "auto-tie-breaker")) {
            if (chance(35)) {
                pairs.append("<nvpair id='%s-%s' name='%s' value='%s'/>".formatted(set, name, name, chance(60)));
            }
        }
        return pairs.toString();
    }

    /** A node that satisfies the condition, or else any. */
    private NodeRecord node(Predicate<NodeRecord> wanted) {
        List<NodeRecord> fitting =
                state.nodes().values().stream().filter(wanted).toList();
        return pick(fitting.isEmpty() ? state.nodes().values() : fitting);
    }

    private static Incarnation life(NodeRecord node) {
        return node.incarnation().orElse(new Incarnation(node.node().value(), "b", 1));
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private <T> T pick(Collection<T> values) {
        return List.copyOf(values).get(random.nextInt(values.size()));
    }

    @SafeVarargs
    private <T> T pick(T... values) {
        return values[random.nextInt(values.length)];
    }
}
