package org.systole.core.executor;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.systole.api.model.ResourceId;

/**
 * The calls that were submitted and have not ended: each resource has a line of its own, in which one is under way at a
 * time, in the order submitted. Of the lines that can go on, the one with the most urgent call comes first. What one
 * call costs here does not depend on how many others wait. Not thread-safe.
 */
final class Lines {
    private static final Comparator<Line> URGENT_FIRST =
            Comparator.<Line>comparingLong(line -> line.due).thenComparingLong(line -> line.number);

    private final Map<ResourceId, Line> lines = new HashMap<>();
    private final TreeSet<Line> changes = new TreeSet<>(URGENT_FIRST);
    private final TreeSet<Line> looks = new TreeSet<>(URGENT_FIRST);
    private final BiConsumer<Call, Optional<Call>> waits;
    private long number;

    /** What is known of one resource. */
    private static final class Line {
        private final long number;
        private final Deque<Call> waiting = new ArrayDeque<>();
        private final List<Call> leftBehind = new ArrayList<>();
        private Call running;
        private long due;

        private Line(long number) {
            this.number = number;
        }

        /**
         * A call left behind that must end before this one may begin. A monitor left behind only stands before
         * monitors.
         */
        private Optional<Call> hangingBefore(Call call) {
            return leftBehind.stream()
                    .filter(old -> !old.looksOnly() || call.looksOnly())
                    // A failover check that hangs must not make the monitors of a healthy resource fail.
                    .filter(old -> !old.validates() || call.validates())
                    .findFirst();
        }
    }

    /**
     * @param waits told of each call that goes on waiting, with one given up that hangs before it, if there is any;
     *     whenever something has changed for its resource
     */
    Lines(BiConsumer<Call, Optional<Call>> waits) {
        this.waits = waits;
    }

    void submitted(Call call) {
        Line line = takeOut(call);
        line.waiting.add(call);
        putBack(call, line);
    }

    /** Whether the call still waited; it does not any more. */
    boolean withdrawn(Call call) {
        Line line = takeOut(call);
        boolean waited = line.waiting.remove(call);
        putBack(call, line);
        return waited;
    }

    /** The most urgent call that may begin, of those that only look or of the others. */
    Optional<Call> next(boolean look) {
        TreeSet<Line> those = look ? looks : changes;
        return those.isEmpty()
                ? Optional.empty()
                : Optional.of(those.first().waiting.element());
    }

    void began(Call call) {
        Line line = takeOut(call);
        line.waiting.remove(call);
        line.running = call;
        putBack(call, line);
    }

    /** Nobody waits for it any more, but it goes on. */
    void leftBehind(Call call) {
        Line line = takeOut(call);
        line.running = null;
        line.leftBehind.add(call);
        putBack(call, line);
    }

    void ended(Call call) {
        Line line = takeOut(call);
        line.running = line.running == call ? null : line.running;
        line.leftBehind.remove(call);
        putBack(call, line);
    }

    /** Out of the order, which is by what is about to change. */
    private Line takeOut(Call call) {
        Line line = lines.computeIfAbsent(call.request.resource(), id -> new Line(number++));
        changes.remove(line);
        looks.remove(line);
        return line;
    }

    private void putBack(Call call, Line line) {
        line.waiting.forEach(w -> waits.accept(w, line.hangingBefore(w)));
        Call first = line.waiting.peek();
        if (first != null && line.running == null && line.hangingBefore(first).isEmpty()) {
            // Whoever is urgent behind others makes them urgent.
            line.due = line.waiting.stream().mapToLong(w -> w.due).min().orElseThrow();
            (first.looksOnly() ? looks : changes).add(line);
        }
        if (first == null && line.running == null && line.leftBehind.isEmpty()) {
            lines.remove(call.request.resource());
        }
    }
}
