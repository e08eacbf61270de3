package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Xml;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.cib.view.rule.RuleContext;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.LastFailures;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.state.report.AllowedNodes;

/** The address runs on n1, which is the node that decides. */
class LinkFailoverTest {
    private static final ResourceId ADDRESS = new ResourceId("address");

    private final LinkFailover failover = new LinkFailover(new NodeId("n1"));
    private final Node n1 = new Node("n1");
    private final Node n2 = new Node("n2");
    private final Node n3 = new Node("n3");
    private final List<ResourceId> cleared = new ArrayList<>();
    private final SortedSet<String> targets = new TreeSet<>();
    private Configuration configuration;
    private boolean quorate = true;
    private boolean published = true;
    private long second;

    private final class Node {
        final String name;
        final SortedMap<String, String> attributes = new TreeMap<>();
        final SortedMap<ResourceId, ResourceRecord> resources = new TreeMap<>();
        Life life = Life.ONLINE;
        boolean carrier = true;

        Node(String name) {
            this.name = name;
        }

        NodeRecord record() {
            SortedMap<String, String> all = new TreeMap<>(attributes);
            if (!carrier && published) {
                all.put(LinkFailover.ATTRIBUTE, "another address");
            }
            return new NodeRecord(
                    new NodeId(name),
                    Optional.empty(),
                    life,
                    "",
                    "",
                    resources,
                    all,
                    Capabilities.of(new TreeSet<>()),
                    LogLevel.NEWEST,
                    FencingEffect.UNKNOWN,
                    LastFailures.NONE);
        }

        void failsToStart() {
            attributes.put("fail-count-address#start_0", "INFINITY");
            attributes.put("last-failure-address#start_0", Long.toString(second));
        }
    }

    @BeforeEach
    void runForAMinute() throws Exception {
        configure("restart", "");
        pass(60);
    }

    private void configure(String onFail, String constraints) throws Exception {
        configuration = Configuration.of(Xml.parse("test", """
                <cib><configuration><resources><group id='service'>
                  <primitive id='address' class='ocf' provider='heartbeat' type='IPaddr2'>
                    <operations><op id='m' name='monitor' interval='10s' on-fail='%s'/></operations>
                  </primitive>
                  <primitive id='daemon' class='ocf' provider='heartbeat' type='Dummy'/>
                </group></resources><constraints>%s</constraints></configuration></cib>
                """.formatted(onFail, constraints)));
    }

    private void pass(int seconds) {
        EvaluationTime time = ClusterState.empty().evaluationTime(0);
        AllowedNodes allowed = new AllowedNodes(configuration, RuleContext.at(time.instant(), time.zone()));
        for (int i = 0; i < seconds; i++) {
            second++;
            SortedMap<NodeId, NodeRecord> nodes = new TreeMap<>();
            List.of(n1, n2, n3).forEach(node -> nodes.put(new NodeId(node.name), node.record()));
            cleared.addAll(failover.update(new LinkFailover.View(
                    configuration,
                    allowed,
                    nodes,
                    quorate,
                    Set.of(ADDRESS),
                    n1.carrier ? Set.of() : Set.of(ADDRESS),
                    Duration.ofSeconds(second),
                    second)));
            failover.targetOfRunning(ADDRESS).ifPresent(node -> targets.add(node.value()));
        }
    }

    @Test
    void aLastingLossMovesTheAddressToANodeWithACarrier() {
        n1.carrier = false;
        n2.carrier = false;
        pass(6);

        assertThat(targets).containsExactly("n3");
    }

    @Test
    void briefLossesMoveNothing() {
        for (int loss = 0; loss < 5; loss++) {
            n1.carrier = false;
            pass(4);
            n1.carrier = true;
            pass(1);
        }

        assertThat(targets).isEmpty();
    }

    @Test
    void aSwitchWhosePortsGoAndReturnOneByOneMovesNothing() {
        n1.carrier = false;
        pass(3);
        n2.carrier = false;
        n3.carrier = false;
        pass(600);
        assertThat(failover.targetOfStart(ADDRESS)).isEmpty();
        n2.carrier = true;
        pass(25);
        assertThat(targets).isEmpty();

        pass(5);
        assertThat(targets).as("a port that does not return").containsExactly("n2");
    }

    @Test
    void aStartAvoidsADeadLinkAtOnce() {
        assertThat(failover.targetOfStart(ADDRESS)).isEmpty();
        n1.carrier = false;
        pass(1);

        assertThat(failover.targetOfStart(ADDRESS)).contains(new NodeId("n2"));
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, false"})
    void silenceCountsOnlyWhileNodesCanReport(boolean hasQuorum, boolean commits) {
        quorate = hasQuorum;
        published = commits;
        n1.carrier = false;
        pass(60);

        assertThat(targets).isEmpty();
    }

    @Test
    void aNodeThatHasJustJoinedHasNotReportedYet() {
        n1.carrier = false;
        n2.life = Life.DOWN;
        n3.life = Life.DOWN;
        pass(60);
        n2.life = Life.ONLINE;
        pass(3);

        assertThat(failover.targetOfStart(ADDRESS)).isEmpty();
        assertThat(targets).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"standby, on", "maintenance, true", "shutdown, 1", "fail-count-daemon#start_0, INFINITY"})
    void aNodeThatCannotTakeTheServiceDoesNotCount(String attribute, String value) throws Exception {
        configure("restart", "<rsc_location id='ban' rsc='service' node='n3' score='-INFINITY'/>");
        n2.attributes.put(attribute, value);
        n1.carrier = false;
        pass(60);

        assertThat(targets).isEmpty();
    }

    private void failDuringALoss() {
        n1.carrier = false;
        pass(10);
        n1.failsToStart();
        pass(60);
        n1.carrier = true;
    }

    @Test
    void failuresAreClearedOnceWhenTheLinkHasSettled() {
        failDuringALoss();
        pass(25);
        assertThat(cleared).isEmpty();

        pass(120);
        assertThat(cleared).containsExactly(ADDRESS);
    }

    @Test
    void anEarlierFailureIsKept() {
        n1.failsToStart();
        pass(10);
        n1.carrier = false;
        pass(10);
        n1.carrier = true;
        pass(60);

        assertThat(cleared).isEmpty();
    }

    @Test
    void theFailureOfAResourceThatMayBeActiveIsKept() {
        n1.resources.put(ADDRESS, ResourceRecord.unheard("ocf:heartbeat:IPaddr2"));
        failDuringALoss();
        pass(60);

        assertThat(cleared).isEmpty();
    }

    @Test
    void anOutageThatOnFailAsksForIsKept() throws Exception {
        configure("stop", "");
        failDuringALoss();
        pass(60);

        assertThat(cleared).isEmpty();
    }
}
