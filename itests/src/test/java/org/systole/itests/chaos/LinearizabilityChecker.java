package org.systole.itests.chaos;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.itests.chaos.RegisterOperation.OperationType;

/**
 * Decides whether a history of reads and compare-and-set writes is linearizable. Values are unique and each write
 * names its predecessor, so the order of the writes is known and no search is needed: the history is linearizable if
 * they form one chain and that order agrees with real time.
 */
final class LinearizabilityChecker {
    private LinearizabilityChecker() {}

    /** The first violation, if there is one. */
    static Optional<String> violation(String initial, List<RegisterOperation> history) {
        Map<String, RegisterOperation> writes = new HashMap<>();
        history.stream().filter(op -> !op.isRead()).forEach(op -> writes.put(op.value(), op));
        Deque<String> applied = new ArrayDeque<>();
        history.stream()
                .filter(op -> op.isRead() || op.type() == OperationType.WRITE)
                .forEach(op -> applied.add(op.value()));
        Map<String, RegisterOperation> successors = new LinkedHashMap<>();
        while (!applied.isEmpty()) {
            String value = applied.remove();
            if (value.equals(initial)) {
                continue;
            }
            RegisterOperation write = writes.get(value);
            if (write == null || write.type() == OperationType.REFUSED_WRITE) {
                return Optional.of("'" + value + "' was seen, but its write was refused or never made");
            }
            RegisterOperation rival = successors.putIfAbsent(write.expected(), write);
            if (rival == null) {
                applied.add(write.expected());
            } else if (!rival.equals(write)) {
                return Optional.of("two writes replaced the same value: " + rival + " and " + write);
            }
        }
        Map<String, Integer> positions = new HashMap<>(Map.of(initial, 0));
        for (RegisterOperation op = successors.get(initial); op != null; op = successors.get(op.value())) {
            positions.put(op.value(), positions.size());
        }
        return positions.size() <= successors.size()
                ? Optional.of("some writes do not follow from the initial value")
                : inversion(history, positions);
    }

    /** Finds an operation that ended before another began, but comes after it in the register's order. */
    private static Optional<String> inversion(List<RegisterOperation> history, Map<String, Integer> positions) {
        List<RegisterOperation> ordered = history.stream()
                .filter(op -> positions.containsKey(op.value()))
                .sorted(Comparator.comparing((RegisterOperation op) -> positions.get(op.value()))
                        .thenComparing(RegisterOperation::isRead)
                        .thenComparingLong(RegisterOperation::end))
                .toList();
        RegisterOperation latest = null;
        for (RegisterOperation op : ordered) {
            if (latest != null && op.type() != OperationType.UNKNOWN_WRITE && op.end() < latest.start()) {
                return Optional.of(op + " ended before " + latest + " began, but took effect after it");
            }
            if (op.type() != OperationType.LOCAL_READ && (latest == null || op.start() > latest.start())) {
                latest = op;
            }
        }
        return Optional.empty();
    }
}
