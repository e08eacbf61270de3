package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;

class FormatNegotiationTest {
    private static final List<NodeId> NAMES =
            Stream.of("a", "b", "c").map(NodeId::new).toList();

    private final List<FormatNegotiation> nodes = NAMES.stream()
            .map(name -> new FormatNegotiation(name, NAMES, WireFormat.LEGACY))
            .collect(Collectors.toCollection(ArrayList::new));
    private boolean firstNetwork = true;
    private long now;

    private void exchange(int seconds) {
        exchange(seconds, (from, to) -> true);
    }

    private void exchange(int seconds, BiPredicate<Integer, Integer> links) {
        for (int second = 0; second < seconds; second++) {
            now += 1000;
            for (int from = 0; from < nodes.size(); from++) {
                nodes.get(from).members(Set.copyOf(NAMES), now);
                nodes.get(from).update(now);
                FormatProbe probe =
                        FormatProbe.parse(nodes.get(from).probe().encode()).orElseThrow();
                for (int to = 0; to < nodes.size(); to++) {
                    if (from != to && links.test(from, to)) {
                        nodes.get(to).received(probe, firstNetwork, now);
                    }
                }
            }
        }
    }

    private void assertAllSend(WireFormat format) {
        assertThat(nodes).map(FormatNegotiation::format).containsOnly(format);
    }

    @Test
    void allSwitchAndLaterStopReadingTheOldFormat() {
        exchange(3);
        assertAllSend(WireFormat.CURRENT);
        assertThat(nodes).allMatch(node -> node.readsLegacy(now));

        exchange(10);
        assertThat(nodes)
                .noneMatch(
                        node -> node.readsLegacy(now) || node.problem(3335, now).isPresent());
    }

    @Test
    void oneBlockedDirectionPreventsTheSwitchAndIsReported() {
        exchange(20, (from, to) -> from != 1 || to != 2);

        assertAllSend(WireFormat.LEGACY);
        assertThat(nodes.get(1).problem(3335, now).orElseThrow()).contains("UDP port 3335 does not connect b with c");
        assertThat(nodes.get(0).problem(3335, now)).isEmpty();
    }

    @Test
    void anotherNetworkProvesNothing() {
        firstNetwork = false;
        exchange(20);
        assertAllSend(WireFormat.LEGACY);
    }

    @Test
    void aNodeThatMissedTheSwitchLearnsOfItFromOnePeerOnAnyNetwork() {
        exchange(20);
        nodes.set(2, new FormatNegotiation(NAMES.get(2), NAMES, WireFormat.LEGACY));
        firstNetwork = false;

        exchange(1, (from, to) -> from != 1 && to != 1);

        assertAllSend(WireFormat.CURRENT);
    }

    @Test
    void aDowngradeThatOneNodeHearsRevertsAllUntilTheUpgrade() {
        exchange(20);
        nodes.set(2, new FormatNegotiation(NAMES.get(2), NAMES, WireFormat.LEGACY));
        nodes.get(1).heardOutdated("c", now);
        assertThat(nodes.get(1).problem(3335, now)).isEmpty();

        assertThat(nodes.get(1).formatsToSend(now))
                .as("a does not read format 1 yet")
                .hasSize(2);

        exchange(30, (from, to) -> from != 2 && to != 2);
        assertThat(nodes.get(1).formatsToSend(now)).containsExactly(WireFormat.LEGACY);
        nodes.get(1).members(Set.copyOf(NAMES.subList(0, 2)), now);
        assertThat(nodes.get(1).problem(3335, now).orElseThrow()).endsWith("cannot be tested without c");
        assertAllSend(WireFormat.LEGACY);

        exchange(3);
        assertAllSend(WireFormat.CURRENT);
    }

    @Test
    void aDamagedProbeIsRefusedOrReadConsistently() {
        Random random = new Random(1);
        for (int round = 0; round < 2000; round++) {
            FormatProbe.parse(Packets.damaged("? a READY b c".getBytes(StandardCharsets.UTF_8), random))
                    .ifPresent(probe -> assertThat(FormatProbe.parse(probe.encode()))
                            .map(FormatProbe::stage)
                            .hasValue(FormatProbe.Stage.READY));
        }
    }

    @Test
    void aNewClusterNeverReadsFormat1() {
        nodes.clear();
        NAMES.forEach(name -> nodes.add(FormatNegotiation.ofNewNode(name, NAMES)));
        assertThat(nodes).noneMatch(node -> node.readsLegacy(now));

        exchange(1, (from, to) -> from != 2 && to != 2);

        assertAllSend(WireFormat.CURRENT);
        assertThat(nodes).noneMatch(node -> node.readsLegacy(now));
    }

    @Test
    void aNewNodeDoesNotSwitchAClusterThatCannotUseFormat2() {
        nodes.set(2, FormatNegotiation.ofNewNode(NAMES.get(2), NAMES));
        nodes.get(2).received(nodes.get(0).probe(), true, now);

        exchange(20, (from, to) -> from == 2 || to == 2);
        assertAllSend(WireFormat.LEGACY);

        exchange(3);
        assertAllSend(WireFormat.CURRENT);
    }

    @Test
    void aNewNodeFollowsAnEarlierRelease() {
        FormatNegotiation node = FormatNegotiation.ofNewNode(NAMES.get(2), NAMES);

        node.heardOutdated("a", now);

        assertThat(node.format()).isEqualTo(WireFormat.LEGACY);
    }

    @Test
    void aNewClusterThatHasFormedMakesALateNodeSwitch() {
        nodes.set(0, FormatNegotiation.ofNewNode(NAMES.get(0), NAMES));
        nodes.get(0).members(Set.copyOf(NAMES.subList(0, 2)), now);

        nodes.get(0).received(nodes.get(2).probe(), true, now);

        assertThat(nodes.get(0).probe().stage()).isEqualTo(FormatProbe.Stage.SWITCHED);
    }
}
