package org.systole.simulator;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event.Execution;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.OperationRecord.Ended;
import org.systole.core.state.operation.Restart;

/**
 * The agents of one machine. Like real ones they know a service by what they are called with, and by nothing else: a
 * stop with another address succeeds, and what ran runs on.
 */
final class SimulatedAgents {
    private static final int RC_BAD_VALUE = 2;
    private static final int RC_NOT_RUNNING = 7;

    private final Simulation simulation;
    private final Agenda agenda;
    private final World world;
    private final NodeId node;
    private final Answers answers;

    SimulatedAgents(Simulation simulation, NodeId node) {
        this.simulation = simulation;
        this.agenda = simulation.agenda;
        this.world = simulation.world;
        this.node = node;
        this.answers = new Answers(simulation.agenda, simulation.coverage);
    }

    /** A failing start may or may not have started the service; a failing stop leaves it running. */
    Execution carryOut(Effect.Operate effect, Given given, boolean fails) {
        Intent intent = effect.intent();
        Identity service = given.identity();
        boolean running = world.machine(node).running.containsKey(service);
        switch (intent.operation()) {
            case "start" -> {
                if (!given.acceptable()) {
                    return done(RC_BAD_VALUE, "simulated: bad value in " + given.parameters());
                }
                if (!fails || agenda.chance(0.5)) {
                    world.start(node, given, effect.id());
                }
            }
            case "stop" -> {
                if (running && !given.acceptable()) {
                    return done(RC_BAD_VALUE, "simulated: cannot be stopped with " + given.parameters());
                }
                if (fails) {
                    simulation.causes.add(node, "a stop failed there");
                } else {
                    world.stop(node, service);
                }
            }
            case "promote" -> {
                if (!running) {
                    return done(RC_NOT_RUNNING, "nothing to promote");
                }
                if (!fails || agenda.chance(0.5)) {
                    world.promote(node, service);
                    simulation.coverage.promotions++;
                }
            }
            case "demote" -> {
                if (!fails) {
                    world.demote(node, service);
                }
            }
            case "migrate_to" -> {
                return send(service, new NodeId(intent.peer()), fails);
            }
            case "migrate_from" -> {
                simulation.coverage.migrations += running && !fails ? 1 : 0;
                simulation.coverage.copiesSent += running && !fails && given.alike() ? 1 : 0;
                return running && !fails ? done(0, "") : answers.failure();
            }
            case "reload-agent" -> {
                if (!running) {
                    return done(RC_NOT_RUNNING, "nothing to reload");
                }
            }
            case Intent.NOTIFY -> simulation.coverage.notices++;
            default -> {
                world.machine(node).found.add(service);
                return answers.found(world.machine(node), service, simulation.troubled());
            }
        }
        return fails ? answers.failure() : new Execution(false, Ended.DONE, 0, "", 10, restart(intent, given));
    }

    private static Execution done(int rc, String reason) {
        return new Execution(false, Ended.DONE, rc, reason, 10);
    }

    /** Where it fails, it may have left all the same, or be up twice. */
    private Execution send(Identity service, NodeId target, boolean fails) {
        boolean reaches =
                world.connected(node, target) && world.machine(node).running.containsKey(service);
        if (reaches && (!fails || agenda.chance(0.7))) {
            world.send(node, target, service, fails && agenda.chance(0.5));
        }
        if (simulation.troubled() && agenda.chance(0.3)) {
            simulation.changesMind();
        }
        return reaches && !fails ? done(0, "") : answers.failure();
    }

    /** A reload takes up the colour; only the size needs a restart. */
    private Restart restart(Intent intent, Given given) {
        if (intent.isReload()) {
            World.Running before = world.machine(node).running.get(given.identity());
            SortedMap<String, String> now = new TreeMap<>(before.parameters());
            now.put(Given.COLOUR, given.parameters().getOrDefault(Given.COLOUR, ""));
            world.machine(node).running.put(given.identity(), before.with(now));
            world.machine(node).found.remove(given.identity());
            simulation.coverage.reloads++;
        }
        return intent.operation().equals("start") || intent.isReload()
                ? Restart.of(List.of(Given.ADDRESS, Given.SIZE), given.parameters())
                : Restart.NONE;
    }

    /** Of a recurring monitor. */
    Execution watched(Given given) {
        return answers.found(world.machine(node), given.identity(), simulation.troubled());
    }
}
