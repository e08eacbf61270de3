package org.systole.simulator.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Runs a range of the search's seeds within a test. */
public final class SearchedSeeds {
    private SearchedSeeds() {}

    /** Fails with the violation of each failing seed, and the shrunk story of the first. */
    public static void assertNoFailure(long first, long count) {
        List<Run.Outcome> failed = LongStream.range(first, first + count)
                .parallel()
                .mapToObj(Run::of)
                .filter(outcome -> outcome.failure().isPresent())
                .toList();

        assertThat(failed).withFailMessage(() -> describe(failed)).isEmpty();
    }

    private static String describe(List<Run.Outcome> failed) {
        Run.Outcome first = failed.get(0);
        return failed.stream()
                        .map(outcome -> "seed " + outcome.story().setup().seed() + ": "
                                + outcome.failure().orElseThrow() + "\n")
                        .collect(Collectors.joining())
                + "Save this story, and play it with benchmarks/search --replay FILE:\n"
                + Shrinker.shrink(first, first.failure().orElseThrow().kind()).story();
    }
}
