package org.systole.itests.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CibShrinkerTest {
    @Test
    void keepsOnlyWhatTheConditionNeeds() {
        Predicate<Tag> ordered = cib ->
                cib.all("rsc_order").anyMatch(order -> !order.get("first").isEmpty());
        List<Tag> inputs =
                LongStream.range(0, 20).mapToObj(DenseCib::of).filter(ordered).toList();

        assertThat(inputs).isNotEmpty().allSatisfy(input -> {
            Tag minimal = CibShrinker.shrink(input, ordered);
            assertThat(minimal.all("primitive")).hasSize(2);
            assertThat(minimal.all("node_state")).isEmpty();
            assertThat(DifferenceCause.of(minimal)).matches("(clone, )?(group, )?rsc_order");
        });
    }
}
