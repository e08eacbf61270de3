package org.systole.simulator.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event;
import org.systole.core.membership.Membership;
import org.systole.core.membership.OutsiderWatch;
import org.systole.core.model.Incarnation;
import org.systole.core.model.View;
import org.systole.core.node.WorkerRights;
import org.systole.core.node.membership.Outliving;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.Entry;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.transport.Messenger;
import org.systole.core.worker.WorkerGateway;
import org.systole.simulator.SimulatedLog;

/** The product's {@link WorkerGateway}, on a modelled replica, view and messenger. */
final class VoterLink extends NodeLink implements Membership, Outliving.VoterLog {
    private final OutsiderWatch outsiders = new OutsiderWatch();
    private final List<Consumer<View>> listeners = new ArrayList<>();
    final SimulatedMessenger amongVoters;
    private final WorkerGateway gateway;
    private SimulatedLog.Replica replica;
    private View voters = new View(0, new TreeMap<>());

    VoterLink(SimulatedCluster cluster, NodeProcess process) {
        super(cluster, process);
        this.amongVoters = new SimulatedMessenger(cluster, process);
        this.gateway = new WorkerGateway(
                settings, this, amongVoters, () -> replica.leadership(), settings::keys, outsiders, platform);
    }

    @Override
    void start() {
        replica = cluster.log.open(
                process.node(),
                (position, state) -> {
                    Optional<byte[]> entry = replica.lastEntry();
                    process.run(() -> {
                        outsiders.applied(state);
                        process.applied(position, state);
                        gateway.applied(position, entry, state);
                    });
                },
                leadership -> process.tell(new Event.LeadershipChanged(leadership)));
        outsiders.listen(outsider -> process.tell(new Event.OutsiderHeard(outsider)));
        gateway.filterWith(new WorkerRights(
                () -> NodeSnapshot.of(process.node(), process.controller()).time(), platform::nanoTime));
        gateway.submitWith(entry -> submit(entry, result -> {}));

        gateway.membership().listen(view -> {
            if (view.number() > 0) {
                process.viewChanged(view);
            }
        });
    }

    @Override
    Messenger messenger(BiFunction<NodeId, byte[], CompletableFuture<byte[]>> answerer) {
        gateway.answerWith(
                (from, request) -> request[0] == Dispatch.ENTRY ? propose(request) : answerer.apply(from, request));
        return gateway;
    }

    private CompletableFuture<byte[]> propose(byte[] request) {
        CompletableFuture<byte[]> response = new CompletableFuture<>();
        cluster.log.propose(
                process.node(),
                Arrays.copyOfRange(request, 1, request.length),
                result -> process.run(() -> response.complete(Dispatch.encode(result))));
        return response;
    }

    @Override
    void end() {
        platform.end();
        cluster.log.closeUnnoticed(process.node());
    }

    boolean isCurrent() {
        return replica.isCurrent();
    }

    @Override
    void submit(Entry entry, Consumer<Event.Submission> then) {
        byte[] bytes = EntryCodec.encode(entry);
        Optional<NodeId> leader = replica.leadership().leader();
        if (replica.leadership().self()) {
            cluster.log.propose(
                    process.node(),
                    bytes,
                    result -> process.after(0, () -> {
                        if (result.how() != Event.Submission.How.UNKNOWN
                                && cluster.log.leader().equals(leader)) {
                            replica.applyAll();
                        }
                        then.accept(result);
                    }));
        } else if (leader.isPresent() && cluster.network.reaches(process.node(), leader.get())) {
            cluster.agenda.within(1, 10, () -> cluster.log.propose(leader.get(), bytes, then));
        } else {
            process.after(
                    300,
                    () -> then.accept(new Event.Submission(Event.Submission.How.UNKNOWN, "no answer from the leader")));
        }
    }

    @Override
    void setTimings(Duration keepalive, Duration deadtime) {
        gateway.setDeadtime(deadtime);
        cluster.network.timingsChanged(process);
    }

    @Override
    void rejoin(Incarnation next) {
        cluster.network.changed();
    }

    @Override
    List<String> capabilities() {
        return List.of();
    }

    @Override
    public void outlive(Collection<NodeId> left) {
        cluster.provisioning.outlive(process.node(), left);
    }

    @Override
    public Optional<List<NodeId>> newestVoters() {
        return Optional.of(cluster.log.voters());
    }

    @Override
    public CompletableFuture<Event.Submission> submit(Entry entry) {
        CompletableFuture<Event.Submission> result = new CompletableFuture<>();
        submit(entry, result::complete);
        return result;
    }

    void votersChanged(SortedMap<NodeId, Incarnation> members) {
        voters = new View(voters.number() + 1, members);
        listeners.forEach(listener -> listener.accept(voters));
    }

    /** Without the workers. */
    @Override
    public View view() {
        return voters;
    }

    @Override
    public void listen(Consumer<View> listener) {
        listeners.add(listener);
        listener.accept(voters);
    }
}
