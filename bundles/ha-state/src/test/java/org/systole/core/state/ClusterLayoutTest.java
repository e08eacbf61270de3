package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.state.StateBuilder.TERM;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.change.NodesChange;
import org.systole.core.model.Incarnation;

/**
 * A cluster is written with one letter for each of the nodes 1, 2, 3 and so on: {@code m} is a member, {@code w} a
 * witness, {@code k} a worker, and {@code a} a member that was added and has never joined. Sets of nodes are digits.
 */
class ClusterLayoutTest {
    private static final NodeId N1 = node(1);
    private static final NodeId N2 = node(2);

    private final Set<NodeId> present = new TreeSet<>();
    private StateBuilder cluster;

    private static NodeId node(int number) {
        return new NodeId("n" + number);
    }

    private static String digits(Collection<NodeId> nodes) {
        return nodes.stream().map(node -> node.value().substring(1)).collect(Collectors.joining());
    }

    private static List<NodeId> nodes(String letters, String kinds) {
        return IntStream.range(0, letters.length())
                .filter(index -> kinds.indexOf(letters.charAt(index)) >= 0)
                .mapToObj(index -> node(index + 1))
                .toList();
    }

    private static Element option(String name, String value) {
        return Element.of("nvpair", "id", name, "name", name, "value", value);
    }

    private void form(String letters, String option) {
        Element options = Element.of("cluster_property_set", "id", "options")
                .and(option("stonith-watchdog-timeout", "30s"))
                .and(option("no-quorum-grace", "20s"))
                .and(option("worker-fencing-limit", "9"));
        Element config = Element.of("crm_config").and(option == null ? options : options.and(option(option, "true")));
        List<NodeId> members = nodes(letters, "mw");
        cluster = StateBuilder.cluster(
                Element.of("cib").and(Element.of("configuration").and(config)),
                members.stream().map(NodeId::value).toArray(String[]::new));
        if (letters.contains("a")) {
            apply(new Entry.Voters(TERM, new TreeSet<>(members), 100));
        }
        nodes(letters, "a").forEach(node -> apply(new Entry.AddNode(node, List.of("192.0.2.9"), false, "", "", 100)));
        if (letters.contains("k")) {
            apply(new Entry.ChangeNodes(new NodesChange.AddWorkers(nodes(letters, "k"), false), "", "", 100));
        }
        nodes(letters, "mk").forEach(node -> join(node, "ocf:x:Y"));
        nodes(letters, "w").forEach(node -> join(node, Capabilities.WITNESS));
        changeVoters();
    }

    private void join(NodeId node, String word) {
        Incarnation life = StateBuilder.life(node.value(), 1, 1);
        apply(new Entry.Joined(TERM, node, life, 100));
        apply(new Entry.Agents(node, life, StateBuilder.published(word), 100));
        publishVote(node, TwoNodeVote.held(life));
        present.add(node);
    }

    private void publishVote(NodeId node, String value) {
        apply(new Entry.SetAttribute(node, TwoNodeVote.ATTRIBUTE, Optional.of(value), 100));
    }

    private void shutDown(NodeId node) {
        Incarnation life = StateBuilder.life(node.value(), 1, 1);
        apply(new Entry.SetAttribute(node, NodeRecord.SHUTDOWN, Optional.of("100"), 100));
        apply(new Entry.Drained(TERM, node, life, 100));
        publishVote(node, TwoNodeVote.released(life));
        present.remove(node);
        changeVoters();
    }

    private void changeVoters() {
        for (int step = 0; step < 5 && layout().nextVoters(present).isPresent(); step++) {
            SortedSet<NodeId> next = layout().nextVoters(present).orElseThrow();
            assertThat(Math.abs(next.size() - layout().voters().size())).isEqualTo(1);
            apply(new Entry.Voters(TERM, next, 100));
        }
        assertThat(layout().nextVoters(present)).isEmpty();
    }

    private void apply(Entry entry) {
        assertThat(cluster.apply(entry).last().accepted())
                .as(cluster.last().text())
                .isTrue();
    }

    private ClusterLayout layout() {
        return cluster.state().layout();
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
                    # nodes | option            | voters | majority | witnesses | quorum without 1 | fencing limit
                    m       |                   | 1      | 1        | ''        | false            | 1
                    mm      |                   | 12     | 2        | ''        | false            | 1
                    mm      | two-node          | 12     | 2        | ''        | true             | 1
                    mma     |                   | 12     | 2        | ''        | false            | 1
                    mma     | two-node          | 12     | 2        | ''        | true             | 1
                    mmw     | two-node          | 123    | 2        | 3         | true             | 1
                    mmm     | auto-tie-breaker  | 123    | 2        | ''        | true             | 1
                    mmma    |                   | 123    | 2        | ''        | true             | 1
                    mmmm    |                   | 1234   | 3        | ''        | true             | 1
                    mmmm    | auto-tie-breaker  | 123    | 2        | ''        | true             | 2
                    mmmw    | auto-tie-breaker  | 124    | 2        | 4         | true             | 2
                    mmmmm   | last-man-standing | 12345  | 3        | ''        | true             | 2
                    mk      |                   | 1      | 1        | ''        | false            | 1
                    mmmkkkk | auto-tie-breaker  | 123    | 2        | ''        | true             | 1
                    """)
    void votersAndQuorum(
            String letters, String option, String voters, int majority, String witnesses, boolean survives, int limit) {
        form(letters, option);
        ClusterLayout layout = layout();

        assertThat(digits(layout.voters())).isEqualTo(voters);
        assertThat(digits(layout.witnesses())).isEqualTo(witnesses);
        assertThat(layout.majority()).isEqualTo(majority);
        assertThat(layout.votes(present).present()).isEqualTo(voters.length());
        assertThat(layout.votes(present)
                        .hasMajorityWithout(layout.votes(present).nonVoters()))
                .isTrue();
        assertThat(layout.isMajority(node -> !layout.isVoter(node))).isFalse();
        assertThat(layout.couldHaveQuorum(node -> !node.equals(N1))).isEqualTo(survives);
        assertThat(layout.toleratesShutdownOf(N1)).isEqualTo(survives);
        assertThat(layout.fencingLimit(N1)).isEqualTo(limit);
        assertThat(nodes(letters, "k"))
                .allMatch(worker -> layout.fencingLimit(worker) == 9 && layout.toleratesShutdownOf(worker));
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
                    # nodes | option   | pair  | takeover by | may switch 1 off | watchdogs of | grace
                    m       | two-node | false | ''          | ''               | 1            | 20
                    mm      |          | true  | ''          | 2                | 12           | 20
                    mm      | two-node | true  | 12          | 2                | ''           | 0
                    mma     | two-node | true  | 12          | 2                | ''           | 0
                    mmw     | two-node | false | ''          | 23               | 123          | 20
                    mmm     | two-node | false | ''          | 23               | 123          | 20
                    mk      | two-node | false | ''          | ''               | 1            | 20
                    mmmk    |          | false | ''          | 23               | 123          | 20
                    """)
    void takeoverAndFencing(
            String letters, String option, boolean pair, String takeover, String fence, String watched, int grace) {
        form(letters, option);
        ClusterLayout layout = layout();
        List<NodeId> all = nodes(letters, "mwka");

        assertThat(layout.isPair()).isEqualTo(pair);
        assertThat(digits(all.stream().filter(layout::isTwoNodeModeFor).toList()))
                .isEqualTo(takeover);
        assertThat(digits(all.stream()
                        .filter(node -> layout.maySwitchOff(node, N1))
                        .toList()))
                .isEqualTo(fence);
        assertThat(digits(all.stream().filter(layout::reliesOnWatchdogOf).toList()))
                .isEqualTo(watched);
        assertThat(layout.quorumGrace()).hasSeconds(grace);
    }

    @ParameterizedTest(name = "{0} {1} without {2}")
    @CsvSource(delimiter = '|', textBlock = """
                    # nodes | option            | shut down | voters | quorum
                    mm      |                   | 1         | 12     | false
                    mm      | two-node          | 1         | 2      | true
                    mma     | two-node          | 1         | 2      | true
                    mmw     | two-node          | 1         | 123    | true
                    mmm     | last-man-standing | 12        | 123    | false
                    mmma    |                   | 1         | 123    | true
                    mmmm    |                   | 12        | 1234   | false
                    mmmm    | auto-tie-breaker  | 12        | 234    | true
                    mmmmm   | last-man-standing | 123       | 345    | true
                    mmmkk   |                   | 145       | 123    | true
                    """)
    void shutdowns(String letters, String option, String down, String voters, boolean quorum) {
        form(letters, option);

        down.chars().forEach(digit -> shutDown(node(digit - '0')));

        assertThat(digits(layout().voters())).isEqualTo(voters);
        assertThat(layout().votes(present).hasMajority()).isEqualTo(quorum);
        assertThat(layout().keepsQuorumAfterShutdowns()).isEqualTo(quorum);
    }

    @Test
    void aNodeOfAPairThatHasReleasedItsVoteMayLoseItAndSwitchesNobodyOff() {
        form("mm", "two-node");
        assertThat(layout().mayLoseVote(N1)).isFalse();

        shutDown(N1);

        assertThat(layout().mayLoseVote(N1)).isTrue();
        assertThat(layout().maySwitchOff(N1, N2)).isFalse();
        assertThat(layout().hasTakenOver(N2)).isTrue();
        assertThat(layout().isAwaitedByLastVoter(N1)).isTrue();
    }

    @Test
    void anAddedNodeEndsThePairAndGetsItsVoteWhenItJoins() {
        form("mma", "two-node");

        join(node(3), "ocf:x:Y");

        assertThat(layout().isPair()).isFalse();
        assertThat(layout().mayBeTakenForPair()).isTrue();
        assertThat(layout().nextVoters(present).map(ClusterLayoutTest::digits)).contains("123");
    }

    @Test
    void theConfiguredNodesVoteUntilTheLogNamesTheVoters() {
        List<NodeId> configured = nodes("mmm", "m");
        assertThat(new ClusterLayout(ClusterState.empty(), configured).majority())
                .isEqualTo(2);

        form("mma", null);

        assertThat(new ClusterLayout(cluster.state(), configured).voters()).containsExactly(N1, N2);
    }
}
