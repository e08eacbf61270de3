package org.systole.simulator.cluster;

import java.util.concurrent.CompletableFuture;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.node.LogMachine;
import org.systole.core.settings.NodeSettings;
import org.systole.core.worker.WorkerSession;

/** A second machine with a worker's name. It has a session and no controller, and no fence device controls it. */
public final class WorkerCopy {
    public final NodeId name;
    public final Incarnation incarnation;
    public final boolean sameIdentifiers;
    private final Machine machine;
    private final SimulatedPlatform platform;

    WorkerCopy(SimulatedCluster cluster, Machine original, boolean sameIdentifiers, int number) {
        this.name = original.node;
        this.sameIdentifiers = sameIdentifiers;
        this.incarnation = new Incarnation(
                sameIdentifiers ? original.uuid() : "copy" + number,
                "copy-boot" + number,
                cluster.wallMillis() / 1000 + 1);
        this.machine = new Machine(name);
        machine.power = true;
        machine.worker = true;
        this.platform = new SimulatedPlatform(cluster, machine, Runnable::run);
        NodeSettings settings = NodeLink.settings(cluster, machine);
        WorkerSession session = new WorkerSession(
                settings, incarnation, WorkerLink.token(incarnation), settings::keys, this::switchOff, platform);
        session.answerWith((from, request) -> CompletableFuture.completedFuture(new byte[0]));
        session.start(new LogMachine((position, state) -> session.applied(state)), WorkerLink.listener(any -> {}));
    }

    public boolean isRunning() {
        return machine.power;
    }

    public boolean isLinkedTo(Machine other) {
        return machine.isLinkedTo(other);
    }

    public void switchOff() {
        machine.power = false;
        platform.end();
    }
}
