package org.systole.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;

/** 16 servers on 16 nodes, with the scores of {@code systole pvfs2 setup}. */
class FailoverBalanceTest {
    private static final List<String> NODES =
            IntStream.range(10, 26).mapToObj(number -> "n" + number).toList();

    @Test
    void noNodeHasMoreThanTwoServersAfterSevenLosses() {
        for (int seed = 1; seed <= 10; seed++) {
            Random random = new Random(seed);
            List<String> order = new ArrayList<>(NODES);
            Collections.shuffle(order, random);
            List<String> places = NODES;
            for (int lost = 1; lost <= 7; lost += 1 + random.nextInt(2)) {
                List<String> next = afterLoss(places, order.subList(0, lost));
                assertThat(next).as("seed %d", seed).allMatch(node -> Collections.frequency(next, node) <= 2);
                places = next;
            }
        }
    }

    private static List<String> afterLoss(List<String> places, List<String> lost) {
        StringBuilder text = new StringBuilder("defaults resource-stickiness=200\n");
        NODES.forEach(node -> text.append((lost.contains(node) ? "offline " : "online ") + node + "\n"));
        for (int i = 0; i < NODES.size(); i++) {
            text.append("primitive d%1$d\nprimitive s%1$d\ngroup g%1$d = d%1$d s%1$d\nlocation g%1$d %2$s 100\n"
                    .formatted(i, NODES.get(i)));
            for (String node : NODES) { // probes do not affect the placement, and the fixture is slow with many
                text.append("unprobed d%1$d %2$s\nunprobed s%1$d %2$s\n".formatted(i, node));
            }
            if (!lost.contains(places.get(i))) {
                text.append("running d%1$d %2$s\nrunning s%1$d %2$s\n".formatted(i, places.get(i)));
            }
        }
        var placement = Scenario.read(text.toString()).cluster().plan().placement();
        return IntStream.range(0, NODES.size())
                .mapToObj(i -> placement.get(new ResourceId("s" + i)).first().value())
                .toList();
    }
}
