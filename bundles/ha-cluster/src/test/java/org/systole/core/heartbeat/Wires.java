package org.systole.core.heartbeat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.systole.api.model.NodeId;
import org.systole.core.heartbeat.Detector.Judgement;

/** Nodes with a detector each, networks between them, and one clock: what happens follows from the seed. */
final class Wires {
    static final int NETWORKS = 2;
    /** Every node is physical. */
    static final Set<Integer> ALL =
            Set.copyOf(IntStream.rangeClosed(1, 32).boxed().toList());

    private static final long BEAT = 100;
    private static final long TICK = 50;

    final List<NodeId> names;
    final Random random;
    /** Networks on which frames from the first to the second are lost, as {@code n1>n2/0}. */
    final Set<String> cut = new TreeSet<>();
    /** No process of theirs runs; their kernel answers. */
    final Set<NodeId> paused = new TreeSet<>();

    final Set<NodeId> off = new TreeSet<>();
    private final Set<NodeId> asleep = new TreeSet<>();
    final Map<NodeId, Judgement> judged = new TreeMap<>();
    final Map<NodeId, Detector> detectors = new TreeMap<>();
    private final Map<NodeId, Long> listened = new HashMap<>();
    /** For how many ticks each could be reached without a break. */
    private final Map<NodeId, Integer> reachable = new HashMap<>();

    private final PriorityQueue<Happening> agenda = new PriorityQueue<>();
    private long count;
    long now;
    /** How many heartbeats were sent. */
    long frames;

    private record Happening(long at, long number, Runnable what) implements Comparable<Happening> {
        @Override
        public int compareTo(Happening other) {
            return at == other.at ? Long.compare(number, other.number) : Long.compare(at, other.at);
        }
    }

    Wires(int nodes, Set<Integer> physical, long seed) {
        this.names = IntStream.rangeClosed(1, nodes)
                .mapToObj(i -> new NodeId("n" + i))
                .toList();
        this.random = new Random(seed);
        Set<NodeId> machines =
                new TreeSet<>(physical.stream().map(i -> new NodeId("n" + i)).toList());
        for (NodeId name : names) {
            detectors.put(
                    name, new Detector(new Detector.Settings(name, "home-" + name, names, machines, NETWORKS, 3000)));
            listened.put(name, 0L);
            after(random.nextInt(100), () -> speak(name));
            after(random.nextInt(50), () -> judge(name));
        }
    }

    void after(long millis, Runnable what) {
        agenda.add(new Happening(now + millis, count++, what));
    }

    void run(long millis) {
        long end = now + millis;
        while (!agenda.isEmpty() && agenda.peek().at() <= end) {
            Happening next = agenda.poll();
            now = next.at();
            next.what().run();
        }
        now = end;
    }

    private boolean runs(NodeId node) {
        return !off.contains(node) && !paused.contains(node);
    }

    boolean carries(NodeId from, NodeId to, int network) {
        return !cut.contains(from + ">" + to + "/" + network);
    }

    private void speak(NodeId node) {
        if (runs(node)) {
            Set<NodeId> spared = judged.containsKey(node) ? judged.get(node).spared() : Set.of();
            frames += NETWORKS * (names.size() - 1L - spared.size());
            for (int network = 0; network < NETWORKS; network++) {
                int over = network;
                byte[] said = detectors.get(node).beat(over, listened.get(node)).encode();
                names.stream()
                        .filter(to -> !to.equals(node) && !spared.contains(to) && carries(node, to, over))
                        .forEach(to -> after(1 + random.nextInt(3), () -> hear(to, node, over, said)));
            }
        }
        after(BEAT + random.nextInt(20), () -> speak(node));
    }

    private void hear(NodeId to, NodeId from, int network, byte[] said) {
        if (runs(to)) {
            detectors
                    .get(to)
                    .heard(network, from + "/" + network, Beat.parse(said).orElseThrow(), listened.get(to));
        }
    }

    /** Every member is in the view as long as nobody was condemned. */
    private void judge(NodeId node) {
        if (isCutOff(node)) {
            reachable.remove(node);
        } else {
            reachable.merge(node, 1, Integer::sum);
        }
        if (runs(node)) {
            listened.merge(node, TICK, Long::sum);
            Detector detector = detectors.get(node);
            if (asleep.remove(node)) {
                detector.woke(listened.get(node));
            }
            Judgement judgement = detector.judge(new LinkedHashSet<>(names), listened.get(node));
            judged.put(node, judgement);
            for (Detector.Look look : judgement.looks()) {
                boolean answers = !off.contains(look.node())
                        && carries(node, look.node(), look.network())
                        && carries(look.node(), node, look.network());
                after(answers ? 1 : 200, () -> detector.looked(look, answers));
            }
        }
        if (!runs(node)) {
            asleep.add(node);
            judged.remove(node);
        }
        after(TICK, () -> judge(node));
    }

    /** Who is condemned by anybody now. */
    Set<NodeId> condemned() {
        Set<NodeId> all = new TreeSet<>();
        judged.values().forEach(judgement -> all.addAll(judgement.condemned()));
        return all;
    }

    /** Whether the node could be reached until a moment ago at most: as long as it takes to hear of it. */
    boolean isUnreachable(NodeId node) {
        return reachable.getOrDefault(node, 0) * TICK <= 400;
    }

    /** Whether none of the others can exchange anything with the node, over any network. */
    private boolean isCutOff(NodeId node) {
        return off.contains(node)
                || names.stream()
                        .filter(other -> !other.equals(node) && !off.contains(other))
                        .allMatch(other -> IntStream.range(0, NETWORKS)
                                .noneMatch(i -> carries(node, other, i) && carries(other, node, i)));
    }

    /** Cuts or mends a network for one node, both ways or only what it sends. */
    void cable(NodeId node, int network, boolean out, boolean in, boolean mended) {
        List<String> frames = new ArrayList<>();
        for (NodeId other : names) {
            if (out) {
                frames.add(node + ">" + other + "/" + network);
            }
            if (in) {
                frames.add(other + ">" + node + "/" + network);
            }
        }
        if (mended) {
            cut.removeAll(frames);
        } else {
            cut.addAll(frames);
        }
    }
}
