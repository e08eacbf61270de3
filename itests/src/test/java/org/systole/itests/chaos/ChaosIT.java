package org.systole.itests.chaos;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.itests.chaos.ChaosSettings.Fencing;
import org.systole.itests.chaos.ChaosSettings.Network;
import org.systole.itests.fixture.NetworkLayout;

/** Random faults on real nodes, judged from outside. {@code benchmarks/chaos} runs it for longer. */
@Tag("cluster")
@Tag("soak")
@Timeout(value = 7, unit = TimeUnit.DAYS)
class ChaosIT {
    private static final long SEED = Long.getLong("faults.seed", 1);
    private static final Duration TOTAL = Duration.ofMinutes(Long.getLong("chaos.minutes", 2));

    private static Stream<String> words(String property, String otherwise) {
        String text = System.getProperty(property, "").strip();
        return Stream.of((text.isEmpty() ? otherwise : text)
                        .toUpperCase(Locale.ROOT)
                        .split("[ ,]+"))
                .filter(word -> !word.isEmpty());
    }

    static List<ChaosSettings> clusters() {
        AtomicLong choice = new AtomicLong(SEED);
        return words("chaos.nodes", "3")
                .flatMap(nodes -> words("chaos.fencing", "power")
                        .flatMap(fencing -> words("chaos.network", "any")
                                .map(network -> new ChaosSettings(
                                        Integer.parseInt(nodes),
                                        Fencing.valueOf(fencing),
                                        layout(network, choice.getAndAdd(3))))))
                .toList();
    }

    /** The three lowest bits choose, so that eight clusters or eight consecutive seeds cover every layout. */
    private static NetworkLayout layout(String transport, long choice) {
        boolean multicast = transport.equals("ANY") ? (choice & 1) != 0 : Network.valueOf(transport) == Network.MCAST;
        return new NetworkLayout(multicast, (choice & 2) == 0 ? 1 : 2, (choice & 4) != 0);
    }

    private static Set<FaultKind> faults() {
        List<FaultKind> named =
                words("chaos.faults", "").map(FaultKind::valueOf).toList();
        return named.isEmpty() ? EnumSet.allOf(FaultKind.class) : EnumSet.copyOf(named);
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void nothingIsViolated(ChaosSettings settings) throws Exception {
        long seed = (SEED * 31 + settings.toString().hashCode()) * 0x9E3779B97F4A7C15L;
        RoundPlanner planner = new RoundPlanner(settings.nodes(), faults(), seed);
        System.out.println(settings + ", seed " + SEED);
        try (ChaosCluster cluster = ChaosCluster.start("chaos", settings);
                ChaosRun run = new ChaosRun(cluster, seed)) {
            run.begin();
            long end = System.nanoTime() + TOTAL.dividedBy(clusters().size()).toNanos();
            do {
                List<Fault> faults = planner.next();
                if (!run.isHeldByTheBreaker(faults)) {
                    run.play(faults);
                }
            } while (System.nanoTime() < end);
            run.finish();
        } catch (AssertionError violation) {
            // Maven reports it only after the last cluster.
            System.out.println(settings + " VIOLATION: " + violation.getMessage());
            throw violation;
        } catch (Exception failure) {
            System.out.println(settings + " ABORTED: " + failure);
            throw failure;
        }
    }
}
