package org.systole.testbed.operator;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.testbed.Bed;
import org.systole.testbed.PowerEvent;

/**
 * The nodes that the operator gave a reason to be fenced; any other that the power strip switches off is one too many.
 */
final class Losses {
    private final Bed bed;

    /** Node to how often its outlet was off before. */
    private final SortedMap<String, Long> lost = new TreeMap<>();

    private long returned;

    Losses(Bed bed) {
        this.bed = bed;
    }

    void expect(String node) {
        lost.put(node, offs(node));
    }

    /** The node is fenced and back. */
    void settle(String node) {
        lost.remove(node);
        returned++;
    }

    List<String> nodes() {
        return List.copyOf(lost.keySet());
    }

    boolean isFenced(String node) {
        return offs(node) > lost.get(node);
    }

    /** Whether the strip switched off more than was to be expected. */
    boolean areExceeded() {
        return cuts().size() > returned + lost.size();
    }

    /** Whom the strip switched off, in order. */
    List<String> cuts() {
        return bed.powerEvents().stream()
                .filter(event -> !event.on())
                .map(PowerEvent::node)
                .toList();
    }

    private long offs(String node) {
        return cuts().stream().filter(node::equals).count();
    }
}
