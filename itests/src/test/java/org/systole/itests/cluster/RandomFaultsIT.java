package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/**
 * Round after round a minority of the nodes sleeps, or loses its networks, each one way or both. Who is cut off stops
 * feeding its watchdog in time, nobody else is given up, and all find each other again. {@code benchmarks/networks}
 * runs it.
 */
@Tag("cluster")
@Tag("soak")
@Timeout(value = 12, unit = TimeUnit.HOURS)
class RandomFaultsIT {
    private static final long SEED = Long.getLong("faults.seed", 1);
    private static final int ROUNDS = Integer.getInteger("faults.rounds", 5);
    private static final int NODES = Integer.getInteger("faults.nodes", 5);

    /** Long enough for a verdict that should not come. */
    private static final Duration LASTS = WatchdogFiles.DEADTIME.multipliedBy(3);

    private TestCluster cluster;
    private WatchdogFiles watchdogs;
    private Bed bed;

    /** What a network does for one node. */
    private enum Way {
        WHOLE,
        MUTE,
        DEAF,
        CUT;

        boolean losesWhatIsSaid() {
            return this == MUTE || this == CUT;
        }

        boolean losesWhatIsHeard() {
            return this == DEAF || this == CUT;
        }
    }

    /** @param ways one for each network; none for a node that sleeps */
    private record Fault(String node, List<Way> ways) {
        boolean cutsOff() {
            return !ways.contains(Way.WHOLE);
        }

        @Override
        public String toString() {
            return node + " " + (ways.isEmpty() ? "sleeps" : ways.toString().toLowerCase(Locale.ROOT));
        }
    }

    static Stream<Medium> media() {
        String chosen = System.getProperty("faults.media", "").strip().toUpperCase(Locale.ROOT);
        return chosen.isEmpty()
                ? Stream.of(Medium.values())
                : Stream.of(chosen.split("[ ,]+")).map(Medium::valueOf);
    }

    @ParameterizedTest
    @MethodSource("media")
    void onlyWhoIsCutOffIsGivenUpAndAllComeBack(Medium medium) throws IOException {
        Random random = new Random(SEED * Medium.values().length + medium.ordinal());
        try (TestCluster started = TestCluster.start("faults-" + medium, WatchdogFiles.spec(NODES, medium))) {
            cluster = started;
            watchdogs = new WatchdogFiles(cluster);
            bed = cluster.bed();
            watchdogs.enableFencing();
            watchdogs.awaitAllFed();
            for (int round = 1; round <= ROUNDS; round++) {
                List<Fault> faults = choose(random, medium);
                System.out.printf(
                        "%tT seed %d, %s, round %d: %s%n", System.currentTimeMillis(), SEED, medium, round, faults);
                play(faults, random);
            }
        }
    }

    private List<Fault> choose(Random random, Medium medium) {
        List<String> nodes = new ArrayList<>(bed.nodes());
        Collections.shuffle(nodes, random);
        // Who keeps a network keeps the same one: two members without any between them are another matter.
        int kept = medium.networks() > 1 ? random.nextInt(medium.networks()) : -1;
        List<Fault> faults = new ArrayList<>();
        for (String node : nodes.subList(0, 1 + random.nextInt((NODES - 1) / 2))) {
            int networks = random.nextInt(5) == 0 ? 0 : medium.networks();
            List<Way> ways = new ArrayList<>();
            for (int network = 0; network < networks; network++) {
                ways.add(network == kept && random.nextBoolean() ? Way.WHOLE : Way.values()[1 + random.nextInt(3)]);
            }
            faults.add(new Fault(node, ways));
        }
        return faults;
    }

    private void play(List<Fault> faults, Random random) throws IOException {
        // The cluster forgets the attributes of a node that it gives up.
        bed.nodes().forEach(node -> cluster.require(node, "crm_attribute -l reboot -n kept -v yes -N " + node));
        Map<String, Instant> cutOff = new TreeMap<>();
        for (Fault fault : faults) {
            letPass(Duration.ofMillis(1 + random.nextLong(WatchdogFiles.DEADTIME.toMillis())));
            change(fault, true);
            if (fault.cutsOff()) {
                cutOff.put(fault.node(), Instant.now());
            }
        }
        List<String> spared =
                bed.nodes().stream().filter(node -> !cutOff.containsKey(node)).toList();
        letPass(LASTS);
        watchdogs.awaitOnlineAndFed(spared);
        for (Map.Entry<String, Instant> cut : cutOff.entrySet()) {
            watchdogs.assertFeedingStopsInTime(cut.getKey(), cut.getValue());
        }

        faults.forEach(fault -> change(fault, false));
        watchdogs.awaitAllFed();
        assertThat(spared)
                .as("never given up")
                .allSatisfy(node -> cluster.require(node, "crm_attribute -l reboot -n kept -G -N " + node));
    }

    private static void letPass(Duration time) {
        await().pollDelay(time).forever().until(() -> true);
    }

    private void change(Fault fault, boolean begins) {
        if (fault.ways().isEmpty() && begins) {
            bed.pause(fault.node());
        } else if (fault.ways().isEmpty()) {
            bed.resume(fault.node());
        }
        for (int network = 0; network < fault.ways().size(); network++) {
            if (fault.ways().get(network).losesWhatIsSaid()) {
                cluster.require(fault.node(), dropping("eth" + network, begins));
            }
            if (fault.ways().get(network).losesWhatIsHeard()) {
                String port = (network == 0 ? "p" : "m") + bed.number(fault.node());
                Programs.require(bed.onSwitch(List.of(dropping(port, begins).split(" "))));
            }
        }
        if (begins && fault.ways().containsAll(List.of(Way.MUTE, Way.DEAF))) {
            // Sending on one network and receiving on the other keeps a node in the cluster while the ARP entries last.
            bed.nodes().forEach(node -> cluster.require(node, "ip neigh flush all"));
        }
    }

    private static String dropping(String device, boolean begins) {
        return begins ? "tc qdisc add dev " + device + " root pfifo limit 0" : "tc qdisc del dev " + device + " root";
    }
}
