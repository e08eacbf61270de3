package org.systole.core.transport.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.settings.KeyRing;
import org.systole.core.transport.TestChannels;

class KeyRotationTest {
    private static final int ROUNDS = 30;

    private final SortedMap<NodeId, KeyRotation> nodes = new TreeMap<>();

    KeyRotationTest() {
        for (int i = 1; i <= 3; i++) {
            NodeId node = new NodeId("n" + i);
            nodes.put(node, new KeyRotation(node, keys(1, "old")));
        }
    }

    private static KeyRing keys(int active, String... seeds) {
        return TestChannels.keys(active, seeds);
    }

    private KeyRotation node(int number) {
        return nodes.get(new NodeId("n" + number));
    }

    private SortedMap<NodeId, byte[]> answersTo(NodeId asking) {
        SortedMap<NodeId, byte[]> answers = new TreeMap<>();
        nodes.forEach((node, keys) -> {
            if (!node.equals(asking)) {
                answers.put(node, keys.report());
            }
        });
        return answers;
    }

    private void round(NodeId node) {
        nodes.get(node).heard(answersTo(node));
        assertEverybodyIsUnderstood("after a round of " + node);
    }

    private void rounds() {
        for (int i = 0; i < ROUNDS; i++) {
            nodes.keySet().forEach(this::round);
        }
    }

    private void assertEverybodyIsUnderstood(String when) {
        nodes.forEach((sender, keys) -> nodes.forEach((receiver, others) -> {
            int key = keys.used().active();
            if (!keys.used()
                    .fingerprints()
                    .get(key)
                    .equals(others.used().fingerprints().get(key))) {
                fail(when + ": " + receiver + " cannot open key " + key + " of " + sender);
            }
        }));
    }

    @Test
    void sendsWithANewKeyOnlyWhenEveryMemberHasIt() {
        node(1).list(keys(2, "old", "new"));
        node(2).list(keys(2, "old", "new"));
        rounds();

        assertThat(node(1).used().active()).isEqualTo(1);
        assertThat(node(1).problem())
                .hasValueSatisfying(text -> assertThat(text)
                        .contains("(n1, n2: auth 2 with keys 1, 2; n3: auth 1 with keys 1)", "n1 sends with key 1"));
        assertThat(node(3).problem()).isPresent();

        node(3).list(keys(2, "old", "new"));
        rounds();

        assertThat(nodes.values()).allSatisfy(keys -> {
            assertThat(keys.used().active()).isEqualTo(2);
            assertThat(keys.problem()).isEmpty();
            assertThat(keys.done()).isTrue();
        });
    }

    @Test
    void keepsAnOldKeyWhileSomebodySendsWithIt() {
        node(1).list(keys(2, "", "new"));
        rounds();
        assertThat(node(1).used().keys().keySet()).containsExactly(1, 2);
        assertThat(node(1).done()).isFalse();

        node(2).list(keys(2, "", "new"));
        node(3).list(keys(2, "", "new"));
        rounds();
        assertThat(nodes.values())
                .allSatisfy(keys -> assertThat(keys.used().keys().keySet()).containsExactly(2));
    }

    @Test
    void doesNotTakeTwoKeysOfOneNumberForTheSame() {
        node(1).list(keys(2, "old", "new"));
        node(2).list(keys(2, "old", "new"));
        node(3).list(keys(2, "old", "typo"));
        rounds();

        assertThat(node(1).used().active()).isEqualTo(1);
        assertThat(node(1).problem().orElseThrow())
                .contains("n3: auth 2 with keys 1, 2 with a different value than on n1")
                .doesNotContain("typo", "new");
    }

    @Test
    void keepsAnOldKeyWhileAWorkerHasNoOther() {
        nodes.values().forEach(node -> node.list(keys(2, "", "new")));
        for (int i = 0; i < ROUNDS; i++) {
            nodes.forEach((name, node) -> node.heard(answersTo(name), new TreeSet<>(Set.of(new NodeId("io1")))));
        }

        assertThat(node(1).used()).hasToString("keys [1, 2], sending with 2");
        assertThat(node(1).problem().orElseThrow()).contains("have reported no other: io1.");

        rounds();

        assertThat(node(1).used()).hasToString("keys [2], sending with 2");
        assertThat(node(1).problem()).isEmpty();
    }

    @Test
    void aRemovedKeyIsIssuedOnlyWhileTheNodeSendsWithIt() {
        nodes.values().forEach(node -> node.list(keys(2, "", "new")));
        assertThat(node(1).issued()).hasToString("keys [1, 2], sending with 1");

        for (int i = 0; i < ROUNDS; i++) {
            nodes.forEach((name, node) -> node.heard(answersTo(name), new TreeSet<>(Set.of(new NodeId("io1")))));
        }

        assertThat(node(1).used()).hasToString("keys [1, 2], sending with 2");
        assertThat(node(1).issued()).hasToString("keys [2], sending with 2");
    }

    @Test
    void waitsForAMemberThatSaysNothing() {
        node(1).list(keys(2, "old", "new"));
        SortedMap<NodeId, byte[]> answers = answersTo(new NodeId("n1"));
        answers.put(new NodeId("n3"), new byte[0]);
        answers.put(new NodeId("n2"), node(1).report());
        node(1).heard(answers);

        assertThat(node(1).used().active()).isEqualTo(1);
        assertThat(node(1).problem().orElseThrow()).contains("n3 cannot report the installed keys");
    }

    /** Whatever is done to the files, in whatever order: nobody gets what he cannot open. */
    @Test
    void nobodyIsEverMisunderstood() {
        for (int seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            KeyRotationTest cluster = new KeyRotationTest();
            SortedMap<NodeId, SortedMap<NodeId, byte[]>> underWay = new TreeMap<>();
            List<NodeId> names = new ArrayList<>(cluster.nodes.keySet());
            for (int step = 0; step < 150; step++) {
                NodeId node = names.get(random.nextInt(names.size()));
                if (random.nextInt(10) == 0) {
                    cluster.nodes.get(node).list(any(random));
                }
                // Answers are as old as a round may take, in which the others have one or two of their own.
                for (NodeId each : names) {
                    SortedMap<NodeId, byte[]> heard = underWay.remove(each);
                    if (heard != null) {
                        cluster.nodes.get(each).heard(heard);
                    }
                    underWay.put(each, cluster.answersTo(each));
                }
                cluster.assertEverybodyIsUnderstood("seed " + seed + ", step " + step);
            }
            cluster.nodes.values().forEach(keys -> keys.list(keys(2, "", "new", "newer")));
            cluster.rounds();
            assertThat(cluster.nodes.values()).as("seed %d", seed).allMatch(KeyRotation::done);
        }
    }

    private static KeyRing any(Random random) {
        int active = 1 + random.nextInt(3);
        String[] seeds = {"old", "new", "newer"};
        for (int i = 0; i < seeds.length; i++) {
            seeds[i] = i + 1 == active || random.nextBoolean() ? seeds[i] : "";
        }
        return keys(active, seeds);
    }

    @Test
    void readsWhatItWroteAndNothingElse() {
        byte[] report = node(1).report();
        assertThat(KeyReport.parse(report).map(KeyReport::encode)).hasValue(report);
        assertThat(new String(report, StandardCharsets.US_ASCII)).doesNotContain("old");
        Random random = new Random(7);
        for (int i = 0; i < 2000; i++) {
            byte[] broken = report.clone();
            broken[random.nextInt(broken.length)] = (byte) random.nextInt(256);
            Optional<KeyReport> read = KeyReport.parse(broken);
            read.ifPresent(again -> assertThat(again.encode()).isEqualTo(broken));
        }
        assertThat(KeyReport.parse(new byte[0])).isEmpty();
    }
}
