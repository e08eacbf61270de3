package org.systole.core.state;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.replay.Replay;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.machine.Verdict;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.ResourceRecord;

/** Drives a state through entries, as the log would, and reads like a story. */
public final class StateBuilder {
    public static final long TERM = 3;
    private ClusterState state = ClusterState.empty();
    public long index;
    /** The leader's cluster time and monotonic clock, with which {@link #recordingOutages} stamps the entries. */
    public long millis = 1_000_000;

    public long monotonicMillis;
    private long silentMillis;
    private boolean recording;
    private Verdict last = Verdict.DONE;

    public static StateBuilder cluster(String... nodes) {
        return cluster(cib(), nodes);
    }

    /** A new cluster, which has the newest level. */
    public static StateBuilder cluster(Element cib, String... nodes) {
        return seeded(LogLevel.NEWEST, cib, nodes);
    }

    /** A cluster that 0.3.0 or an earlier version created: it has the first level until all nodes publish theirs. */
    public static StateBuilder ofEarlierVersion(String... nodes) {
        return seeded(LogLevel.FIRST, cib(), nodes);
    }

    private static StateBuilder seeded(int level, Element cib, String... nodes) {
        StateBuilder builder = new StateBuilder();
        builder.apply(new Entry.Barrier(TERM, new NodeId(nodes[0]), 100));
        builder.apply(new Entry.Seed(
                "11111111-2222-3333-4444-555555555555",
                cib,
                List.of(nodes).stream().map(NodeId::new).toList(),
                100,
                level));
        return builder;
    }

    public static Element cib() {
        try {
            return Xml.parse("test", """
                    <cib epoch="4"><configuration><crm_config/><nodes/><resources>
                    <primitive id="web" class="ocf" provider="x" type="Y"/>
                    <clone id="all"><primitive id="every" class="ocf" provider="x" type="Y"/></clone>
                    <clone id="dbs"><meta_attributes id="dbs-m"><nvpair id="dbs-p" name="promotable" value="true"/>
                    </meta_attributes><primitive id="db" class="ocf" provider="x" type="Y"/></clone>
                    <primitive id="power" class="stonith" type="z"/>
                    </resources><constraints/></configuration><status/></cib>
                    """);
        } catch (Xml.Malformed e) {
            throw new IllegalStateException(e);
        }
    }

    /** The words, with the newest level unless they specify one. */
    public static TreeSet<String> published(String... words) {
        TreeSet<String> all = new TreeSet<>(List.of(words));
        if (all.stream().noneMatch(word -> word.startsWith(LogLevel.WORD))) {
            all.add(LogLevel.WORD + LogLevel.NEWEST);
        }
        return all;
    }

    public static Incarnation life(String node, int boot, long counter) {
        return new Incarnation("uuid-" + node, "boot" + boot, counter);
    }

    public StateBuilder apply(Entry entry) {
        return apply(TERM, entry);
    }

    public StateBuilder apply(long term, Entry entry) {
        Applier.Applied applied =
                Replay.apply(state, new Position(term, ++index), EntryCodec.decode(EntryCodec.encode(entry)));
        byte[] stamped = EntryStamp.withTime(
                EntryStamp.withSilence(EntryCodec.encode(entry), silentMillis), millis, monotonicMillis);
        silentMillis = 0;
        state = recording
                ? Replay.recordOutages(
                        state, applied.state(), new Position(term, index), entry, EntryStamp.of(stamped, entry))
                : applied.state();
        last = applied.verdict();
        return this;
    }

    public StateBuilder recordingOutages() {
        recording = true;
        return this;
    }

    /** Lets time pass. */
    public StateBuilder after(long passed) {
        millis += passed;
        monotonicMillis += passed;
        return this;
    }

    /** The subject of the next entry has shown no sign of life for so long. */
    public StateBuilder silent(long passed) {
        silentMillis = passed;
        return this;
    }

    /** Continues from a snapshot. */
    public StateBuilder restored() {
        state = StateCodec.decode(StateCodec.encode(state));
        return this;
    }

    public StateBuilder joined(String node) {
        return joined(node, life(node, 1, 1));
    }

    public StateBuilder joined(String node, Incarnation life) {
        return apply(new Entry.Joined(TERM, new NodeId(node), life, 100));
    }

    /** All nodes say that they know the log up to this level. */
    public StateBuilder knowing(int level) {
        state.nodes()
                .forEach((name, record) -> apply(new Entry.Agents(
                        name,
                        record.incarnation().orElseThrow(),
                        new TreeSet<>(List.of("ocf:x:Y", LogLevel.WORD + level)),
                        100)));
        return this;
    }

    public StateBuilder lost(String node) {
        return apply(new Entry.Lost(TERM, new NodeId(node), node(node).incarnation(), "is gone", 100));
    }

    /** The coordinator declares a running member lost, in order to fence it. */
    public StateBuilder lostWhileRunning(String node, long at) {
        return apply(new Entry.Lost(TERM, new NodeId(node), node(node).incarnation(), "a stop failed", at, true));
    }

    public StateBuilder intent(String operation, String resource, String node) {
        return migrate(operation, resource, node, "");
    }

    /** @param peer the other node of the migration */
    public StateBuilder migrate(String operation, String resource, String node, String peer) {
        Incarnation life = node(node).incarnation().orElse(life(node, 9, 9));
        Intent intent = new Intent(
                operation,
                new ResourceId(resource),
                new NodeId(node),
                life,
                1000,
                operation.equals("monitor") ? 7 : 0,
                "",
                100,
                peer,
                Optional.empty());
        return apply(new Entry.Intents(TERM, List.of(intent), 100));
    }

    public StateBuilder result(String resource, String node, int rc) {
        ResourceRecord.Pending pending =
                node(node).resources().get(new ResourceId(resource)).pending().orElseThrow();
        return apply(new Entry.Results(
                new NodeId(node),
                node(node).incarnation().orElseThrow(),
                List.of(new Entry.Result(
                        new ResourceId(resource),
                        pending.intent().operation(),
                        0,
                        pending.id(),
                        false,
                        OperationRecord.Ended.DONE,
                        rc,
                        "",
                        "",
                        5)),
                100));
    }

    /** Probed on all the given nodes, and not found. */
    public StateBuilder absent(String resource, String... nodes) {
        for (String node : nodes) {
            intent("monitor", resource, node).result(resource, node, 7);
        }
        return this;
    }

    public StateBuilder started(String resource, String node) {
        return intent("start", resource, node).result(resource, node, 0);
    }

    public StateBuilder fencing(String target, String executor) {
        return fencing(target, executor, "reboot", 100);
    }

    public StateBuilder fencing(String target, String executor, String how, long at) {
        return apply(new Entry.FenceIntent(
                TERM,
                new FencingOrder(
                        new NodeId(target),
                        node(target).incarnation(),
                        how,
                        List.of("power"),
                        new NodeId(executor),
                        node(executor).incarnation().orElseThrow(),
                        60_000,
                        "test",
                        "tester",
                        at)));
    }

    public StateBuilder fenced(String target, Fencing.Outcome outcome) {
        return fenced(target, outcome, 101);
    }

    public StateBuilder fenced(String target, Fencing.Outcome outcome, long at) {
        Fencing attempt = state.fencings().get(new NodeId(target));
        return apply(new Entry.FenceResult(
                new NodeId(target), attempt == null ? IntentId.NONE : attempt.id(), new NodeId("n1"), outcome, "", at));
    }

    public NodeRecord node(String node) {
        return state.node(new NodeId(node));
    }

    public Known known(String resource, String node) {
        return Optional.ofNullable(node(node).resources().get(new ResourceId(resource)))
                .map(ResourceRecord::known)
                .orElse(Known.UNHEARD);
    }

    public ClusterState state() {
        return state;
    }

    public Verdict last() {
        return last;
    }

    public TreeSet<NodeId> beingFenced() {
        return new TreeSet<>(state.beingFenced());
    }
}
