package org.systole.simulator.generate;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Random choices from one seed. */
public final class Dice {
    private final SplittableRandom random;

    public Dice(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** Independent choices, so that a new draw in one generator does not change those of another. */
    public Dice split() {
        return new Dice(random.nextLong());
    }

    public boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    /** Both limits can result. */
    public int between(int low, int high) {
        return random.nextInt(low, high + 1);
    }

    /** Each order of magnitude up to the limit is equally likely. */
    public long spread(long limit) {
        return (long) Math.pow((double) limit, random.nextDouble());
    }

    public <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    public String oneOf(String... values) {
        return pick(List.of(values));
    }

    public <T> Optional<T> any(List<T> values) {
        return values.isEmpty() ? Optional.empty() : Optional.of(pick(values));
    }

    /** The text, or the empty string. */
    public String maybe(double probability, String text) {
        return chance(probability) ? text : "";
    }
}
