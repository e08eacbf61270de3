package org.systole.simulator.cluster;

import java.util.List;
import java.util.function.Consumer;
import org.systole.api.model.NodeId;

/** The power strip. A command that it has accepted takes effect even if its sender dies. */
public final class FenceDevices {
    private static final long TIMEOUT_MILLIS = 2000;

    private final SimulatedCluster cluster;

    /** Whether it does not respond. */
    public boolean down;

    FenceDevices(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    public boolean suppliesPower(Machine machine) {
        return machine.outletsOff.isEmpty();
    }

    /** Whether the node could be fenced now. */
    public boolean canFence(NodeId node) {
        return !down;
    }

    void set(List<String> devices, NodeId target, boolean on, Consumer<Boolean> then) {
        if (down) {
            cluster.agenda.after(TIMEOUT_MILLIS, () -> then.accept(false));
            return;
        }
        cluster.record(Observation.Kind.FENCE_COMMAND, target, "", on ? "on" : "off");
        cluster.busyWithin(100, 300, () -> {
            if (on) {
                cluster.machine(target).outletsOff.removeAll(devices);
                cluster.boot(target);
            } else {
                cluster.machine(target).outletsOff.addAll(devices);
                cluster.cutPower(target, "fencing");
            }
            cluster.busyWithin(5, 500, () -> then.accept(true));
        });
    }
}
