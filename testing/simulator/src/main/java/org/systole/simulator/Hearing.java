package org.systole.simulator;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.heartbeat.Attention;
import org.systole.core.heartbeat.Beat;
import org.systole.core.heartbeat.Detector;
import org.systole.core.heartbeat.Detector.Judgement;
import org.systole.core.model.Incarnation;

/**
 * Two networks with heartbeats, and the real detector on every node. A machine that loses its power stays in the
 * others' views until a majority holds it gone, or {@code deadtime} is over. One network or the other fails now and
 * then. S15: nobody is condemned who was there all the time.
 */
final class Hearing {
    private static final int NETWORKS = 2;
    private static final long DEADTIME = 5000;
    private static final long BEAT = 100;
    /** Silence must have a cause that is no older than this. */
    private static final long LATELY = 1500;

    private final Simulation simulation;
    private final Agenda agenda;
    private final World world;
    private final SortedMap<NodeId, Ear> ears = new TreeMap<>();
    private final SortedMap<NodeId, Silent> silent = new TreeMap<>();
    private final Set<Lost> lost = new HashSet<>();

    /** A node's process, and what it hears. */
    private static final class Ear {
        final SimulatedNode process;
        final Detector detector;
        final Attention attention;
        final SortedMap<NodeId, Long> apart = new TreeMap<>();
        SortedSet<NodeId> condemned = new TreeSet<>();
        SortedSet<NodeId> spared = new TreeSet<>();

        Ear(SimulatedNode process, List<NodeId> nodes, long now) {
            this.process = process;
            this.attention = new Attention(now);
            this.detector = new Detector(new Detector.Settings(
                    process.node, address(process.node, 0), nodes, Set.copyOf(nodes), NETWORKS, DEADTIME));
        }
    }

    /** Who lost its power, and is still thought to be there. */
    private record Silent(Incarnation life, long since) {}

    /** A network does not carry what one node says to another. */
    private record Lost(int network, NodeId from, NodeId to) {}

    Hearing(Simulation simulation) {
        this.simulation = simulation;
        this.agenda = simulation.agenda;
        this.world = simulation.world;
    }

    void begin() {
        agenda.after(BEAT, this::beat);
        agenda.within(500, 4000, this::loseNetwork);
    }

    private static String address(NodeId node, int network) {
        return network + "-" + node;
    }

    /** Nothing tells the others that a machine has lost its power. */
    void powerLost(SimulatedNode process) {
        Silent one = new Silent(process.incarnation(), agenda.now());
        silent.put(process.node, one);
        agenda.after(DEADTIME, () -> {
            if (silent.remove(process.node, one)) {
                simulation.networkChanged();
            }
        });
    }

    /** Adds whom this node still holds for present. */
    void complete(NodeId node, SortedMap<NodeId, Incarnation> members) {
        silent.forEach((other, gone) -> {
            if (world.machine(node).group == world.machine(other).group) {
                members.putIfAbsent(other, gone.life());
            }
        });
    }

    private void beat() {
        agenda.after(BEAT, this::beat);
        simulation.processes().values().stream()
                .filter(process -> process.alive && !process.paused)
                .forEach(this::listen);
        ears.values().removeIf(ear -> !ear.process.alive);
        for (Ear speaker : List.copyOf(ears.values())) {
            if (!speaker.process.paused) {
                speak(speaker);
            }
        }
        List.copyOf(ears.values()).stream().filter(ear -> !ear.process.paused).forEach(this::judge);
    }

    private void listen(SimulatedNode process) {
        Ear ear = ears.get(process.node);
        if (ear == null || ear.process != process) {
            ear = new Ear(process, simulation.names(), agenda.now());
            ears.put(process.node, ear);
        }
        ear.detector.nodes(simulation.names());
        if (ear.attention.slept(agenda.now())) {
            ear.detector.woke(ear.attention.listened());
        }
    }

    private void speak(Ear speaker) {
        NodeId from = speaker.process.node;
        for (int network = 0; network < NETWORKS; network++) {
            Beat beat = speaker.detector.beat(network, speaker.attention.listened());
            for (Ear other : ears.values()) {
                NodeId to = other.process.node;
                boolean heard = !to.equals(from) && !other.process.paused && carries(network, from, to);
                if (heard && !speaker.spared.contains(to) && !agenda.chance(0.01)) {
                    other.detector.heard(network, address(from, network), beat, other.attention.listened());
                }
            }
        }
    }

    private boolean carries(int network, NodeId from, NodeId to) {
        return world.connected(from, to) && !lost.contains(new Lost(network, from, to));
    }

    private void judge(Ear ear) {
        NodeId self = ear.process.node;
        simulation.names().stream()
                .filter(other -> !world.connected(self, other))
                .forEach(other -> ear.apart.put(other, agenda.now()));
        SortedMap<NodeId, Incarnation> members = simulation.membersFor(self);
        Judgement judgement = ear.detector.judge(members.keySet(), ear.attention.listened());
        judgement.looks().forEach(look -> {
            boolean answers = carries(look.network(), self, look.node()) && carries(look.network(), look.node(), self);
            agenda.after(answers ? 1 : BEAT, () -> ear.detector.looked(look, answers));
        });
        simulation.coverage.rollCalls +=
                !ear.spared.isEmpty() && judgement.spared().isEmpty() ? 1 : 0;
        ear.spared = judgement.spared();
        SortedSet<NodeId> before = ear.condemned;
        ear.condemned = judgement.condemned();
        ear.condemned.stream().filter(node -> !before.contains(node)).forEach(node -> condemn(ear, node));
    }

    private void condemn(Ear judge, NodeId node) {
        simulation.tale(judge.process.node + " and a majority hold " + node + " gone");
        if (agenda.now() - judge.apart.getOrDefault(node, -LATELY) >= LATELY) {
            world.violation("S15 " + node + " was condemned by " + judge.process.node + " although it was there");
        }
        if (silent.remove(node) != null) {
            simulation.coverage.condemned++;
            simulation.networkChanged();
        }
    }

    /** Between one node and another, or all others, in one direction or both. */
    private void loseNetwork() {
        if (!simulation.troubled()) {
            lost.clear();
            return;
        }
        List<NodeId> names = simulation.names();
        NodeId victim = names.get(agenda.pick(names.size()));
        int network = agenda.pick(NETWORKS);
        boolean speaks = agenda.chance(0.3);
        boolean hears = !speaks && agenda.chance(0.4);
        Set<Lost> now = new HashSet<>();
        names.stream().filter(other -> !other.equals(victim)).forEach(other -> {
            if (!speaks) {
                now.add(new Lost(network, victim, other));
            }
            if (!hears) {
                now.add(new Lost(network, other, victim));
            }
        });
        lost.addAll(now);
        simulation.tale("network " + network + " is lost to " + victim);
        agenda.within(200, 6000, () -> {
            lost.removeAll(now);
            simulation.tale("network " + network + " reaches " + victim + " again");
        });
        agenda.within(2000, 12_000, this::loseNetwork);
    }
}
