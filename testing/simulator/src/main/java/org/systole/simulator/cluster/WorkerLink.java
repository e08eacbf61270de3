package org.systole.simulator.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event;
import org.systole.core.membership.MachineToken;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.node.LogMachine;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.replication.ReplicatedLog;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Entry;
import org.systole.core.transport.Messenger;
import org.systole.core.worker.WorkerSession;

/** The product's {@link WorkerSession}, with its own state machine. */
final class WorkerLink extends NodeLink {
    private final MachineToken token;
    private final WorkerSession session;
    private final Dispatch dispatch;

    WorkerLink(SimulatedCluster cluster, NodeProcess process) {
        super(cluster, process);
        this.token = token(process.incarnation());
        this.session =
                new WorkerSession(settings, process.incarnation(), token, settings::keys, this::restart, platform);
        this.dispatch = new Dispatch(process.node(), session, session);
    }

    static MachineToken token(Incarnation incarnation) {
        return new MachineToken("secret of " + incarnation.uuid(), "secret of " + incarnation.boot());
    }

    static ReplicatedLog.Listener listener(Consumer<Leadership> changed) {
        return new ReplicatedLog.Listener() {
            @Override
            public void leadershipChanged(Leadership leadership) {
                changed.accept(leadership);
            }

            @Override
            public void failed(String reason) {
                throw new IllegalStateException(reason);
            }

            @Override
            public void outOfSpace(boolean full) {
                throw new IllegalStateException("a worker stores no Raft log");
            }
        };
    }

    private void restart() {
        cluster.endProcess(process.node(), "restarts for another Raft log");
        cluster.startProcessWithin(process.node(), 1000, 6000);
    }

    @Override
    void start() {
        session.announce(() -> List.copyOf(process.machine().records.keySet()));

        session.listen(process::viewChanged);
        LogMachine machine = new LogMachine((position, state) -> {
            session.applied(state);
            process.after(0, () -> process.applied(position, state));
        });
        session.start(machine, listener(leadership -> process.tell(new Event.LeadershipChanged(leadership))));
    }

    @Override
    Messenger messenger(BiFunction<NodeId, byte[], CompletableFuture<byte[]>> answerer) {
        session.answerWith(answerer);
        return session;
    }

    @Override
    void end() {
        platform.end();
    }

    @Override
    void submit(Entry entry, Consumer<Event.Submission> then) {
        var _ = dispatch.submit(entry).thenAccept(result -> process.after(1, () -> then.accept(result)));
    }

    @Override
    void setTimings(Duration keepalive, Duration deadtime) {
        session.setTimings(keepalive, deadtime);
    }

    @Override
    void rejoin(Incarnation next) {
        session.rejoin(next);
    }

    @Override
    List<String> capabilities() {
        List<String> words = new ArrayList<>(token.words(process.incarnation()));
        if (settings.keys().isForWorkers()) {
            words.add(Capabilities.WORKERS_KEY);
        }
        return words;
    }
}
