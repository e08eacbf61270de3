package org.systole.simulator.generate;

import java.util.Optional;
import java.util.function.Function;

/**
 * One kind of command or fault.
 *
 * @param weight how often it occurs among the kinds that a seed uses
 * @param draw gives the text of a step, or nothing if the moment does not allow one
 * @param continues whether the next step is mostly of this kind too
 */
record EventKind(int weight, Function<Moment, Optional<String>> draw, boolean continues) {
    static EventKind of(Function<Moment, String> draw) {
        return ifPossible(moment -> Optional.of(draw.apply(moment)));
    }

    static EventKind ifPossible(Function<Moment, Optional<String>> draw) {
        return new EventKind(1, draw, false);
    }

    EventKind times(int factor) {
        return new EventKind(weight * factor, draw, continues);
    }

    /** For a kind whose steps build on each other. */
    EventKind inSequence() {
        return new EventKind(weight, draw, true);
    }
}
