package org.systole.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.controller.event.Event;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;

/**
 * Somebody ends all nodes of a calm cluster within a second, and later starts them again. L8: meanwhile services only
 * stop, the last of a group first; every node has left in time and cleanly, and nobody is fenced then or afterwards. A
 * node that loses power meanwhile is fenced before the others have left, unless the safety brake holds that.
 */
final class SiteStop {
    private static final long WITHIN_MILLIS = 1000;

    /** Some operations take 3 s, and groups have three services at most. */
    private static final long LIMIT_MILLIS = 40_000;

    private final Simulation simulation;
    private final World world;
    private int fencings;
    /** A node that loses power meanwhile; empty for none. */
    private Optional<NodeId> lost = Optional.empty();
    /** Whether nobody was left to be fenced. */
    private boolean left;

    private boolean started;

    SiteStop(Simulation simulation) {
        this.simulation = simulation;
        this.world = simulation.world;
    }

    /** Ends all nodes. @return whether all went as it should */
    boolean end() {
        Agenda agenda = simulation.agenda;
        simulation.tale("---- somebody ends all nodes");
        fencings = simulation.coverage.fencings;
        world.beginCount();
        simulation.stayAway(true);
        simulation
                .processes()
                .values()
                .forEach(p -> agenda.within(0, WITHIN_MILLIS, () -> p.tell(new Event.DrainSelf())));
        // One of two nodes does not take over while it shuts down, so that would be a loss of the majority.
        if (agenda.chance(0.3) && simulation.options.nodes() > 2 && canFence()) {
            lost = Optional.of(
                    simulation.names().get(agenda.pick(simulation.names().size())));
            agenda.within(0, 2 * WITHIN_MILLIS, () -> {
                if (simulation.processes().containsKey(lost.get()) && !started) {
                    simulation.powerCut(lost.get());
                }
            });
        }
        long until = agenda.now() + LIMIT_MILLIS;
        while (!simulation.processes().isEmpty()
                && agenda.now() < until
                && world.violations().isEmpty()
                && agenda.step()) {
            simulation.log.trickle();
        }
        judge();
        return world.violations().isEmpty();
    }

    /** The stop of a clone waits for the fencing of a node with an instance, as in Pacemaker. */
    private boolean canFence() {
        return simulation.options.supply() != Options.Supply.WATCHDOG
                || simulation.log.committed().options().reliesOnWatchdogs();
    }

    private void judge() {
        List<String> wrong = new ArrayList<>();
        simulation.processes().keySet().forEach(n -> wrong.add(n + " has not ended"));
        ClusterState state = simulation.log.committed();
        boolean held = lost.filter(n -> state.node(n).life() == Life.UNCLEAN).isPresent();
        for (NodeId node : simulation.names()) {
            boolean may =
                    held || lost.equals(Optional.of(node)) || state.node(node).witness(); // nobody waits for one
            if (state.node(node).life() != Life.DOWN && !may) {
                wrong.add(node + " did not leave cleanly: it is "
                        + state.node(node).life());
            }
            if (!world.machine(node).running.isEmpty()) {
                wrong.add(world.machine(node).running.keySet() + " still runs on " + node);
            }
        }
        List<String> done = world.counted().stream()
                .filter(o -> !Configurations.isDevice(o.substring(o.indexOf(' ') + 1)))
                .toList();
        boolean movesAnyway = lost.isPresent()
                || state.configuration().childOrEmpty("constraints").children().stream()
                        .anyMatch(c -> c.id().startsWith("ban-")); // which ends at some time
        done.stream()
                .filter(o -> !movesAnyway && !o.startsWith("stop ") && !o.startsWith("demote "))
                .forEach(o -> wrong.add("there was a " + o));
        state.configuration()
                .childOrEmpty("resources")
                .children("group")
                .map(g -> g.children("primitive").map(Element::id).toList())
                .filter(members -> lost.isEmpty())
                .forEach(members -> order(members, done, wrong));
        if (lost.isEmpty()) {
            fenced(wrong);
        }
        wrong.forEach(w -> world.violation("L8 when all nodes were ended, " + w));
    }

    private static void order(List<String> members, List<String> done, List<String> wrong) {
        for (int i = 1; i < members.size(); i++) {
            if (done.indexOf("stop " + members.get(i)) > done.indexOf("stop " + members.get(i - 1))) {
                wrong.add(members.get(i - 1) + " stopped before " + members.get(i));
            }
        }
    }

    /** Starts all nodes again; what has to come back is judged by others. */
    void start() {
        simulation.tale("---- somebody starts all nodes");
        fencings = simulation.coverage.fencings;
        left = simulation.log.committed().nodes().values().stream().noneMatch(n -> n.life() == Life.UNCLEAN)
                && !(lost.isPresent() && simulation.log.mayStillCommitLoss());
        started = true;
        simulation.stayAway(false);
        simulation
                .names()
                .forEach(n -> simulation.agenda.within(0, 5000, () -> {
                    world.powerOn(n);
                    simulation.startProcess(n);
                }));
    }

    /** After the start. */
    void judgeStart() {
        List<String> wrong = new ArrayList<>();
        if (left) {
            fenced(wrong);
        }
        wrong.forEach(w -> world.violation("L8 when all nodes started again, " + w));
    }

    private void fenced(List<String> wrong) {
        if (simulation.coverage.fencings > fencings) {
            wrong.add("somebody was fenced");
        }
    }
}
