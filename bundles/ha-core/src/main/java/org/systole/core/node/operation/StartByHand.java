package org.systole.core.node.operation;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.TargetRole;
import org.systole.core.command.LocalAgents.Call;
import org.systole.core.model.Incarnation;
import org.systole.core.node.rpc.Requester;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.Admission;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;

/**
 * The rule that nothing starts twice, for an operator who starts or promotes something past the cluster. No intent
 * stands in the log for that, so it is done only while the cluster leaves the resource alone, the log would admit it,
 * and no other node is asked for the same: each says so in an attribute, and whoever reads two of them does nothing.
 */
final class StartByHand {
    private static final String CLAIM = NodeRecord.PRIVATE + "by-hand-";
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final long LOOK_EVERY_MILLIS = 20;

    private final Call call;
    private final Supplier<NodeSnapshot> now;
    private final Requester cluster;

    StartByHand(Call call, Supplier<NodeSnapshot> now, Requester cluster) {
        this.call = call;
        this.now = now;
        this.cluster = cluster;
    }

    /** Why it must not be done; empty if it may, until {@link #end}. */
    Optional<String> refusal() {
        return outsideScope().or(this::notLeftAlone).or(this::claimed).or(this::notAdmitted);
    }

    /** It is done, or was refused: another node may be asked for it. */
    void end() {
        cluster.refusal(mark(Optional.empty()));
    }

    /** The cluster does not probe there, so it would never learn of the instance. */
    private Optional<String> outsideScope() {
        NodeSnapshot seen = now.get();
        Configuration configuration = seen.state().view();
        return configuration
                .primitive(call.resource())
                .filter(primitive -> !configuration.scopes().includes(primitive.id(), seen.self()))
                .map(primitive -> seen.self() + " is not in the scope of " + primitive.id()
                        + ", so the cluster would not detect it here and could start it a second time. Use a node"
                        + " that its resource-discovery constraints allow; see: systole why " + primitive.id());
    }

    /** Why the cluster might start or promote it elsewhere meanwhile. */
    private Optional<String> notLeftAlone() {
        Configuration configuration = now.get().state().view();
        Optional<Primitive> primitive = configuration.primitive(call.resource());
        if (primitive.isEmpty()) {
            return Optional.of("the configuration has no " + call.resource() + ", so the cluster could not track it");
        }
        Primitive p = primitive.get();
        boolean stays = p.targetRole() == TargetRole.STOPPED
                || call.operation() == Operation.PROMOTE && p.targetRole() == TargetRole.UNPROMOTED;
        boolean alone = stays
                || !p.managed()
                || p.maintenance()
                || configuration.options().maintenance();
        return alone
                ? Optional.empty()
                : Optional.of("the cluster manages " + p.id() + " and may "
                        + call.operation().key()
                        + " it elsewhere at the same time. Put the resource into maintenance mode first:"
                        + " systole maintenance on " + p.id());
    }

    /** Tells all nodes that this one is about to do it; why it must not, if another says the same. */
    private Optional<String> claimed() {
        Optional<String> refused = cluster.refusal(mark(Optional.of("1")));
        if (refused.isPresent()) {
            return refused;
        }
        // Whoever finds the own mark in the state finds all that came before it as well.
        NodeId self = now.get().self();
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!marked(now.get().state().node(self), call.resource())) {
            if (System.nanoTime() - end >= 0 || !pause()) {
                return Optional.of("this node has had no response from the cluster for " + PATIENCE.toSeconds() + " s");
            }
        }
        return now.get().state().nodes().values().stream()
                .filter(n -> !n.node().equals(self) && marked(n, call.resource()))
                .findFirst()
                .map(n -> "the same manual operation is in progress on " + n.node());
    }

    private static boolean marked(NodeRecord node, ResourceId resource) {
        return node.attributes().containsKey(CLAIM + resource);
    }

    private Verb mark(Optional<String> value) {
        return new Verb.SetTransientAttribute(now.get().self(), CLAIM + call.resource(), value, NodeAgents.ORIGIN);
    }

    private Optional<String> notAdmitted() {
        NodeSnapshot seen = now.get();
        ClusterState state = seen.state();
        NodeRecord me = state.node(seen.self());
        Optional<Incarnation> life = me.incarnation();
        if (life.isEmpty()) {
            return Optional.of("this node has not joined the cluster yet");
        }
        Optional<Known> here = Optional.ofNullable(me.resources().get(call.resource()))
                .filter(record -> record.pending().isEmpty())
                .map(ResourceRecord::known)
                .filter(this::isDone);
        if (here.isPresent()) {
            return call.force()
                    ? Optional.empty()
                    : Optional.of("it is " + here.get() + " here already; use --force to call the agent anyway");
        }
        return Admission.refusal(
                state,
                new Intent(
                        call.operation().key(),
                        call.resource(),
                        me.node(),
                        life.get(),
                        call.timeout().toMillis(),
                        0,
                        "",
                        seen.time()));
    }

    private boolean isDone(Known known) {
        return known == Known.PROMOTED || known == Known.STARTED && call.operation() == Operation.START;
    }

    /** Answers whether to go on. */
    private static boolean pause() {
        try {
            return !new CountDownLatch(1).await(LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
