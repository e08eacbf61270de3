package org.systole.itests.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.systole.itests.chaos.FaultKind.Scope;

/**
 * Chooses the faults of each round. Unless the round is a quorum loss, the nodes without a fault of their own are a
 * connected majority. Each enabled kind is used once before any is used again as a round's main fault.
 */
final class RoundPlanner {
    private final int nodes;
    private final int workers;
    private final List<FaultKind> enabled;
    private final Random random;
    private final List<FaultKind> unused = new ArrayList<>();

    RoundPlanner(int nodes, Set<FaultKind> enabled, long seed) {
        this.nodes = nodes;
        this.workers = ChaosSettings.workers(nodes);
        this.enabled = enabled.stream()
                .filter(kind -> kind != FaultKind.RING || (nodes > 3 && workers == 0))
                .filter(kind -> nodes > 2 || (kind.scope() != Scope.LINKS && kind != FaultKind.LARGE_PACKET_LOSS))
                .sorted()
                .toList();
        this.random = new Random(seed);
        if (this.enabled.isEmpty()) {
            throw new IllegalArgumentException("none of the faults " + enabled + " is possible on " + nodes + " nodes");
        }
    }

    /** The faults in the order of injection: those that need a working cluster to be set up come first. */
    List<Fault> next() {
        if (unused.isEmpty()) {
            unused.addAll(enabled);
            Collections.shuffle(unused, random);
        }
        List<Fault> faults = new ArrayList<>(List.of(fault(unused.remove(0), true)));
        for (int attempts = 1 + random.nextInt(nodes); attempts > 0; attempts--) {
            faults.add(fault(enabled.get(random.nextInt(enabled.size())), false));
            if (!isAllowed(faults)) {
                faults.remove(faults.size() - 1);
            }
        }
        faults.sort((a, b) -> b.kind().compareTo(a.kind()));
        return faults;
    }

    private Fault fault(FaultKind kind, boolean main) {
        int node = 1 + random.nextInt(nodes);
        int peer = 1 + (node + random.nextInt(nodes - 1)) % nodes;
        // A worker has no log on disk, and relays nothing.
        boolean needsLog = kind == FaultKind.DISK_HANG || kind == FaultKind.FULL_DISK;
        if ((needsLog && node <= workers) || (kind == FaultKind.BRIDGE && peer <= workers)) {
            return fault(kind, main);
        }
        Optional<Duration> brief = Optional.of(Duration.ofMillis(300 + random.nextInt(9000)));
        Optional<Duration> length = switch (kind) {
            case DISK_STALL -> Optional.of(Duration.ofSeconds(5));
            case QUORUM_LOSS -> Optional.of(Duration.ofSeconds(25));
            case NO_THREADS -> brief.map(time -> time.plusSeconds(3));
            case RESTORE -> brief;
            case THREAD_DEATH -> Optional.empty();
            default -> kind.scope() == Scope.NODE && !main && random.nextBoolean() ? brief : Optional.empty();
        };
        return new Fault(kind, node, peer, length);
    }

    private boolean isAllowed(List<Fault> faults) {
        List<Integer> victims = faults.stream()
                .filter(fault -> fault.kind().scope() == Scope.NODE)
                .map(Fault::node)
                .toList();
        long others = faults.stream()
                .map(Fault::kind)
                .filter(kind -> kind.scope() != Scope.NODE)
                .distinct()
                .count();
        long withoutAgent = faults.stream()
                .filter(fault -> fault.kind() == FaultKind.MISSING_AGENT)
                .count();
        return faults.stream().noneMatch(fault -> fault.kind().scope() == Scope.CLUSTER)
                && victims.size() + withoutAgent < nodes
                && Set.copyOf(victims).size() + others == faults.size()
                && 2 * victims.size() < Math.max(3, nodes)
                && (workers == 0
                        || victims.stream()
                                        .map(node -> Math.min(node - 1, workers) / 2)
                                        .distinct()
                                        .count()
                                == victims.size())
                && areConnected(
                        IntStream.rangeClosed(1, nodes)
                                .filter(node -> !victims.contains(node))
                                .boxed()
                                .toList(),
                        faults);
    }

    private boolean areConnected(List<Integer> survivors, List<Fault> faults) {
        Set<Integer> reached = new TreeSet<>(List.of(survivors.get(survivors.size() - 1)));
        for (int hop = 1; hop < survivors.size(); hop++) {
            for (int to : survivors) {
                if (reached.stream()
                        .anyMatch(from -> from > workers
                                && faults.stream()
                                        .noneMatch(
                                                fault -> fault.cuts(from, to, nodes) || fault.cuts(to, from, nodes)))) {
                    reached.add(to);
                }
            }
        }
        return reached.size() == survivors.size();
    }
}
