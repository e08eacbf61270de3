package org.systole.core.replication;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.systole.api.model.NodeId;
import org.systole.core.membership.IncarnationSource;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.replication.ReplicatedLog.NotAccepted;
import org.systole.core.replication.storage.LogStore;
import org.systole.core.settings.NodeSettings;

/** The product's transport, membership, election and log of one node, on a faulty disk and a faulty network. */
final class FaultyNode {
    private static final LogStore.Limits LIMITS = new LogStore.Limits(16 * 1024, 40, 1 << 20, 10);

    final int number;
    final FaultyFiles disk;
    private final NodeSettings settings;
    private final FaultyNetwork network;
    private final RaftInvariants invariants;
    private volatile ClusterNode node;
    private volatile ListMachine machine;
    private volatile FaultyNetwork.Port port;
    private volatile boolean mayFail;

    FaultyNode(int number, NodeSettings settings, long seed, FaultyNetwork network, RaftInvariants invariants) {
        this.number = number;
        this.settings = settings;
        this.disk = new FaultyFiles(new Random(seed));
        this.network = network;
        this.invariants = invariants;
    }

    void start() throws IOException {
        mayFail = false;
        machine = new ListMachine();
        ClusterNode next =
                ClusterNode.open(settings, new IncarnationSource(settings.base().resolve("var")).next(), disk, LIMITS);
        next.beforeConnecting(channel -> {
            port = network.port(number);
            channel.screen(port, message -> false);
        });
        Observer observer = new Observer(machine);
        next.log().start(observer, observer);
        node = next;
    }

    /** The disk fails after so many more operations. */
    void failDiskIn(int operations) {
        mayFail = true;
        disk.cutPowerIn(operations);
    }

    /** The node vanishes, and the disk loses or tears what was not synced. */
    void cutPower() throws IOException {
        if (port != null) {
            port.unplug();
        }
        failDiskIn(0);
        stop();
        disk.restart(settings.base().resolve("var/raft"));
    }

    void stop() {
        ClusterNode running = node;
        node = null;
        disk.thaw();
        if (running != null) {
            running.close();
        }
    }

    boolean isRunning() {
        return node != null;
    }

    boolean leads() {
        ClusterNode running = node;
        return running != null && running.log().leadership().self();
    }

    int viewSize() {
        return node.membership().view().members().size();
    }

    List<String> entries() {
        return machine.entries();
    }

    /** The members that the status shows with a hanging disk. */
    List<String> stalledMembers() {
        return node.stalledMembers();
    }

    /** Sends a request beside the log, without waiting. */
    void send(NodeId to, byte[] request) {
        var _ = node.messenger().ask(to, request, Duration.ofSeconds(1));
    }

    /** Proposes without waiting; the outcome goes to the invariants. */
    void propose(String entry) {
        ClusterNode running = node;
        if (running != null) {
            var _ = running.log()
                    .propose(entry.getBytes(StandardCharsets.UTF_8))
                    .whenComplete((done, failure) -> {
                        if (failure == null) {
                            invariants.acknowledged(entry, done.position());
                        } else if (failure instanceof NotAccepted) {
                            invariants.refused(entry);
                        }
                    });
        }
    }

    private final class Observer implements ReplicatedLog.StateMachine, ReplicatedLog.Listener {
        private final ListMachine state;

        Observer(ListMachine state) {
            this.state = state;
        }

        @Override
        public byte[] apply(Position position, byte[] entry) {
            invariants.applied(number, position, new String(entry, StandardCharsets.UTF_8));
            return state.apply(position, entry);
        }

        @Override
        public byte[] snapshot() {
            return state.snapshot();
        }

        @Override
        public void restore(Position position, byte[] snapshot) {
            state.restore(position, snapshot);
        }

        @Override
        public void leadershipChanged(Leadership leadership) {
            if (leadership.self()) {
                invariants.leads(number, leadership.term());
            }
        }

        @Override
        public void failed(String reason) {
            boolean injected = reason.contains("the power is cut") || (mayFail && !reason.contains("contradicts"));
            if (!injected) {
                invariants.violated("the log of n" + number + " failed: " + reason);
            }
        }

        @Override
        public void outOfSpace(boolean full) {}
    }
}
