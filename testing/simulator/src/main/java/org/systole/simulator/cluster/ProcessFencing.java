package org.systole.simulator.cluster;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.controller.Effect;
import org.systole.core.controller.Event;
import org.systole.core.controller.NodeController;
import org.systole.core.controller.SwitchOnPermission;
import org.systole.core.controller.TakeoverStep;
import org.systole.core.state.Fencing;

/** Executes the fencing effects of one process. */
final class ProcessFencing {
    private static final long DWELL_MILLIS = 5000;

    private final SimulatedCluster cluster;
    private final NodeProcess process;

    ProcessFencing(SimulatedCluster cluster, NodeProcess process) {
        this.cluster = cluster;
        this.process = process;
    }

    /** What the node publishes about its drivers and its watchdog. */
    List<String> capabilities() {
        return List.of("stonith:simulated");
    }

    /** Whether a start or a monitor of the device succeeds. */
    boolean reaches(String device) {
        return !cluster.devices.down;
    }

    void fence(Effect.Fence effect) {
        Fencing attempt = effect.attempt();
        Consumer<Boolean> ended = done -> {
            process.tell(
                    new Event.FencingEnded(attempt, done ? Fencing.Outcome.CONFIRMED : Fencing.Outcome.FAILED, ""));
            if (done && attempt.how().equals("reboot")) {
                cluster.busyWithin(DWELL_MILLIS, DWELL_MILLIS, () -> process.run(() -> switchOn(attempt)));
            } else {
                process.tell(new Event.FencingFinished(attempt.id()));
            }
        };
        if (effect.alreadyOff()) {
            process.after(1, () -> ended.accept(true));
        } else {
            cluster.devices.set(attempt.devices(), attempt.target(), !attempt.cuts(), ended);
        }
    }

    private void switchOn(Fencing attempt) {
        NodeController controller = process.controller();
        boolean superseded = Stream.concat(
                        controller.state().fencings().values().stream(), controller.state().fencingHistory().stream())
                .anyMatch(other ->
                        other.target().equals(attempt.target()) && other.id().compareTo(attempt.id()) > 0);
        if (superseded) {
            process.tell(new Event.FencingFinished(attempt.id()));
        } else if (controller.quorate()
                || SwitchOnPermission.withoutQuorum(controller.state(), controller.view(), attempt)) {
            cluster.devices.set(
                    attempt.devices(),
                    attempt.target(),
                    true,
                    done -> process.tell(new Event.FencingFinished(attempt.id())));
        } else {
            process.after(500, () -> switchOn(attempt));
        }
    }

    void takeOver(Effect.TakeOver effect) {
        Consumer<Boolean> then = done -> process.tell(new Event.Submitted(
                effect.ticket(),
                new Event.Submission(done ? Event.Submission.How.ACCEPTED : Event.Submission.How.REFUSED, "")));
        if (effect.step() instanceof TakeoverStep.PowerOff off) {
            cluster.devices.set(off.order().devices(), off.order().target(), false, then);
        } else if (effect.step() instanceof TakeoverStep.BecomeSoleVoter sole) {
            process.after(20, () -> {
                boolean alone = process.controller().view().number() == sole.view();
                if (alone) {
                    cluster.log.takeOver(sole.entry());
                }
                then.accept(alone);
            });
        } else {
            process.after(20, () -> then.accept(!cluster.devices.down));
        }
    }

    void prove(Effect.ProveDevice effect) {
        boolean ok = !cluster.devices.down;
        process.after(
                50,
                () -> process.tell(new Event.DeviceProved(
                        effect.device(), true, ok, new TreeSet<>(ok ? effect.nodes() : Set.of()), "")));
    }

    void readPower(Effect.ReadPower effect) {
        TreeSet<NodeId> off = new TreeSet<>(effect.nodes());
        off.removeIf(node -> cluster.devices.down || cluster.machine(node).power);
        process.after(50, () -> process.tell(new Event.PowerRead(effect.device(), off)));
    }

    void feedWatchdog() {
        cluster.trace(() -> process.node() + " has no watchdog to feed");
    }

    /** The process is about to exit cleanly. */
    void leave() {
        cluster.trace(() -> process.node() + " has no watchdog to stop");
    }
}
