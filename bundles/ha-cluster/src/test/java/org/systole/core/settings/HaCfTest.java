package org.systole.core.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.core.settings.HaCf.Medium;

class HaCfTest {
    private static final String GOOD = """
            # the cluster
            use_logd yes
            mcast eth0 225.0.0.1 3335 1 0   # group
            auto_failback yes
            crm yes
            keepalive 1
            deadtime 10
            initdead 80
            compression bz2
            node node1 node2
            node node3
            """;

    private static HaCf parse(String text) throws BadSettings {
        return HaCf.parse("ha.cf", text.lines().toList());
    }

    private static List<String> problems(String text) {
        return catchThrowableOfType(BadSettings.class, () -> parse(text)).problems();
    }

    @Test
    void readsTheFileOfTheFoundingDocument() throws BadSettings {
        HaCf haCf = parse(GOOD);

        assertThat(haCf.nodes()).extracting(Object::toString).containsExactly("node1", "node2", "node3");
        assertThat(haCf.medium()).isEqualTo(new Medium.Multicast("eth0", "225.0.0.1", 3335, 1));
        assertThat(haCf.keepalive()).isEqualTo(Duration.ofSeconds(1));
        assertThat(haCf.deadtime()).isEqualTo(Duration.ofSeconds(10));
        assertThat(haCf.initdead()).isEqualTo(Duration.ofSeconds(80));
        assertThat(haCf.notes())
                .hasSize(3)
                .anyMatch(
                        n -> n.startsWith("ha.cf:4: auto_failback is ignored: ") && n.contains("resource-stickiness"));
    }

    @Test
    void hasSensibleTimesWhereTheFileIsSilent() throws BadSettings {
        HaCf haCf = parse("node n1\nmcast eth0 239.192.0.1 3335 1 0\n");

        assertThat(haCf.keepalive()).isEqualTo(HaCf.KEEPALIVE);
        assertThat(haCf.deadtime()).isEqualTo(HaCf.DEADTIME);
        assertThat(haCf.initdead()).isEqualTo(HaCf.INITDEAD);
        assertThat(haCf.notes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2,2000", "1.7,1700", "1500ms,1500", "500MS,500", "3s,3000"})
    void readsEveryFormOfTime(String text, long millis) throws BadSettings {
        assertThat(parse("node n1\nmcast eth0 239.192.0.1 1 1 0\nkeepalive 100ms\ndeadtime " + text + "\n")
                        .deadtime())
                .isEqualTo(Duration.ofMillis(millis));
    }

    @Test
    void takesThePortAboveTheUnicastLines() throws BadSettings {
        HaCf haCf = parse("node a b\nudpport 7000\nucast eth1 10.0.0.1\nucast eth1 10.0.0.2\nudpport 8000\n");

        assertThat(haCf.medium()).isEqualTo(new Medium.Unicast("eth1", List.of("10.0.0.1", "10.0.0.2"), 7000));
    }

    @Test
    void aWorkerListsVotersInsteadOfNodes() throws BadSettings {
        assertThat(parse("udpport 3335\nvoters 10.0.0.1\t10.0.0.2\n").medium())
                .isEqualTo(new Medium.Unicast("", List.of("10.0.0.1", "10.0.0.2"), 3335));
        assertThat(problems("node a\nvoters 10.0.0.1\n"))
                .anyMatch(problem -> problem.contains("makes this node a worker"));
        assertThat(problems("voters\n")).anyMatch(problem -> problem.contains("ha.cf:1"));
    }

    @Test
    void usesHeartbeatsPortWhereNoneIsGiven() throws BadSettings {
        assertThat(parse("node a b\nucast eth1 10.0.0.1\nucast eth1 10.0.0.2\n").medium())
                .isEqualTo(new Medium.Unicast("eth1", List.of("10.0.0.1", "10.0.0.2"), 694));
    }

    @Test
    void refusesUnicastLinesWithDifferentPorts() {
        assertThat(problems("node a b\nucast eth1 10.0.0.1\nudpport 7\nucast eth1 10.0.0.2\n"))
                .singleElement()
                .asString()
                .contains("different udpport lines [694, 7]");
    }

    @Test
    void takesEveryFurtherNetworkBesideTheFirst() throws BadSettings {
        HaCf haCf = parse("node a b\nucast eth1 10.0.0.1\nucast eth1 10.0.0.2\nmcast eth0 239.192.0.1 1 1 0\n");

        assertThat(haCf.medium()).isInstanceOf(Medium.Unicast.class);
        assertThat(haCf.media()).hasSize(2).endsWith(new Medium.Multicast("eth0", "239.192.0.1", 1, 1));
        assertThat(haCf.notes()).isEmpty();
        assertThat(parse("node a b\nmcast eth0 239.192.0.1 1 1 0\nmcast eth0 239.192.0.2 1 1 0\n"))
                .satisfies(same -> assertThat(same.media()).hasSize(1))
                .satisfies(same -> assertThat(same.notes())
                        .singleElement()
                        .asString()
                        .contains("a second medium on eth0 is ignored"));
    }

    /** As many addresses as nodes are one network, whatever the machines call their devices. */
    @Test
    void tellsNetworksOfUnicastByTheirDevices() throws BadSettings {
        assertThat(parse("node a b\nucast eth0 10.0.0.1\nucast eth1 10.0.0.2\n").media())
                .containsExactly(new Medium.Unicast("eth0", List.of("10.0.0.1", "10.0.0.2"), 694));
        assertThat(parse(
                                "node a b\nucast eth0 10.0.0.1\nucast eth1 10.1.0.1\nucast eth0 10.0.0.2\nucast eth1 10.1.0.2\n")
                        .media())
                .containsExactly(
                        new Medium.Unicast("eth0", List.of("10.0.0.1", "10.0.0.2"), 694),
                        new Medium.Unicast("eth1", List.of("10.1.0.1", "10.1.0.2"), 694));
    }

    @Test
    void knowsWhichNodesAreMachinesOfTheirOwn() throws BadSettings {
        String all = "physical\nmcast eth0 239.192.0.1 1 1 0\nnode a b\n";
        assertThat(parse(all).physical()).extracting(NodeId::value).containsExactlyInAnyOrder("a", "b");
        assertThat(parse(all.replace("physical", "physical b")).physical()).containsExactly(new NodeId("b"));
        assertThat(parse(all.replace("physical", "")).physical()).isEmpty();
        assertThat(problems(all.replace("physical", "physical c")))
                .singleElement()
                .asString()
                .contains("physical lists c, which is not one of the nodes [a, b]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "deadtme 10|unknown directive 'deadtme'; did you mean 'deadtime'?",
                "frobnicate yes|unknown directive 'frobnicate'; remove the line",
                "keepalive soon|keepalive 'soon' is not a valid duration; use seconds, such as '2' or '1.5', or milliseconds, such as '1500ms'",
                "keepalive 0|keepalive '0' is not a valid duration",
                "keepalive -1|keepalive '-1' is not a valid duration",
                "keepalive|keepalive '' is not a valid duration",
                "node node1|node node1 is listed twice; remove one",
                "node a/b|'a/b' is not a valid host name",
                "node|node needs at least one name",
                "mcast eth0 10.0.0.1 3335 1 0|'10.0.0.1' is not a multicast group",
                "mcast eth0 239.0.0.256 3335 1 0|'239.0.0.256' is not an IPv4 address",
                "mcast eth0 239.0.0.1 70000 1 0|mcast: '70000' is not a number from 1 to 65535",
                "mcast eth0 239.0.0.1|mcast takes DEVICE GROUP PORT TTL LOOP",
                "ucast eth0 there|'there' is not an IPv4 address; specify an address, not a host name",
                "ucast eth0 fe80::1::2|'fe80::1::2' is not an IPv6 address",
                "ucast eth0 ff15::77|'ff15::77' is not a unicast address",
                "mcast eth0 fd77::1 3335 1 0|'fd77::1' is not a multicast group that reaches other nodes",
                "mcast eth0 ff11::1 3335 1 0|'ff11::1' is not a multicast group that reaches other nodes",
                "ucast eth0|ucast takes DEVICE ADDRESS",
                "udpport x|udpport: 'x' is not a number",
                "autojoin any|autojoin any is not supported",
            })
    void refusesALineThatMakesNoSenseWithItsNumber(String line, String problem) {
        assertThat(problems("node node1\nmcast eth0 239.192.0.1 3335 1 0\n" + line + "\n"))
                .singleElement()
                .asString()
                .startsWith("ha.cf:3: " + problem);
    }

    @Test
    void namesEveryProblemAtOnce() {
        assertThat(problems("nod a\nkeepalive x\nmcast\n")).hasSize(3);
    }

    @Test
    void refusesAFileWithoutNodes() {
        assertThat(problems("mcast eth0 239.192.0.1 3335 1 0\n"))
                .containsExactly("ha.cf: no node is listed; add a line: node NAME [NAME...]");
    }

    @Test
    void refusesAFileWithoutMedium() {
        assertThat(problems("node a\n")).singleElement().asString().contains("no cluster network is configured");
        assertThat(problems("node a\nserial /dev/ttyS0\n"))
                .singleElement()
                .asString()
                .contains("none of the configured media is supported (ha.cf:2: serial /dev/ttyS0)");
    }

    @Test
    void usesMulticastInsteadOfBroadcastAndSaysSo() throws BadSettings {
        HaCf haCf = parse("node a b\nudpport 700\nbcast eth1 eth2 # both\n");

        assertThat(haCf.medium()).isEqualTo(new Medium.Multicast("eth1", "239.192.0.1", 700, 1));
        assertThat(haCf.notes())
                .singleElement()
                .asString()
                .startsWith("ha.cf:3: bcast eth1 is ignored")
                .contains("mcast eth1 239.192.0.1 700 1 0", "the same on eth2");
        assertThat(haCf.media()).hasSize(2);
        assertThat(parse("node a b\nbcast eth1\nucast eth0 10.0.0.1\nucast eth0 10.0.0.2\n"))
                .satisfies(both -> assertThat(both.medium()).isInstanceOf(Medium.Unicast.class))
                .satisfies(both -> assertThat(both.media()).hasSize(2));
        assertThat(parse("node a b\nbcast eth0\nucast eth0 10.0.0.1\nucast eth0 10.0.0.2\n")
                        .notes())
                .singleElement()
                .asString()
                .contains("ha.cf:2: bcast eth0 is ignored", "the other medium");
        assertThat(problems("node a\nbcast\n")).singleElement().asString().contains("bcast takes DEVICE");
    }

    /** U+0085 and its like end a line for regular expressions, and not in a file. */
    @Test
    void takesAllAfterTheSignForAComment() throws BadSettings {
        String text = "mcast eth0 239.192.0.1 3335 1 0\ndeadtime 10 # one\u0085 two\u2028 three\nnode a # b\u0085 c\n";

        HaCf haCf = HaCf.parse("ha.cf", List.of(text.split("\n")));

        assertThat(haCf.deadtime()).isEqualTo(Duration.ofSeconds(10));
        assertThat(haCf.nodes()).hasSize(1);
    }

    @Test
    void knowsDirectivesInAnyCase() throws BadSettings {
        assertThat(parse("Node a\nMCAST eth0 239.192.0.1 3335 1 0\n").nodes()).hasSize(1);
    }

    @Test
    void refusesADeadtimeThatCannotWork() {
        assertThat(problems("node a\nmcast eth0 239.192.0.1 1 1 0\nkeepalive 2\ndeadtime 2\n"))
                .singleElement()
                .asString()
                .contains("deadtime 2 is not longer than keepalive 2")
                .contains("set deadtime to 8 or more");
    }

    @Test
    void warnsOfTimesThatAreUnwise() throws BadSettings {
        assertThat(parse("node a\nmcast eth0 239.192.0.1 1 1 0\nkeepalive 2\ndeadtime 3\ninitdead 5\n")
                        .notes())
                .hasSize(2)
                .anyMatch(n -> n.contains("less than twice keepalive"))
                .anyMatch(n -> n.contains("less than twice deadtime"));
    }

    @Test
    void saysLoudlyThatFencingIsNotTakenOver() throws BadSettings {
        assertThat(parse("node a\nmcast eth0 239.192.0.1 1 1 0\nstonith_host * apc 10.0.0.9 u p\n")
                        .notes())
                .singleElement()
                .asString()
                .contains("FENCING IS NOT CONFIGURED HERE")
                .doesNotContain("10.0.0.9");
    }

    @Test
    void aNoBreakSpaceSeparatesWords() throws BadSettings {
        assertThat(parse(GOOD.replace(' ', '\u00a0'))).isEqualTo(parse(GOOD));
    }

    @Test
    void warnsOfNamesThatDifferOnlyInCase() throws BadSettings {
        assertThat(parse(GOOD + "node NODE2").notes())
                .anyMatch(note -> note.startsWith("ha.cf:12: NODE2 differs from the node node2 only in letter case"));
    }
}
