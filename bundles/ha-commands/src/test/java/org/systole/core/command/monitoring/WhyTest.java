package org.systole.core.command.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeForecast;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.policy.Action;
import org.systole.policy.Plan;

class WhyTest {
    private final Plan plan = new Plan(
            List.of(new Plan.Step(
                    0,
                    new Action.ResourceAction(
                            Action.Operation.START,
                            new ResourceId("fs1"),
                            new ResourceId("fs1"),
                            new NodeId("node5"),
                            Duration.ZERO,
                            Duration.ofSeconds(20)),
                    new TreeSet<>(),
                    false,
                    "waits for the fencing of node2",
                    "")),
            new TreeMap<>(),
            List.of(
                    new Plan.Reason(new ResourceId("server1"), "node5", "STICKINESS", "", "200", "it is there now"),
                    new Plan.Reason(
                            new ResourceId("fs1"), "node4", "FAIL-COUNT", "", "-INFINITY", "it failed to start there"),
                    new Plan.Reason(new ResourceId("mail"), "node1", "LOCATION", "p9", "5", "not about this one")),
            List.of());
    private final FakeForecast forecast = new FakeForecast();
    private final FakeCluster cluster =
            FakeCluster.of(FakeCluster.document("/commands/five.xml")).withPlan(plan);

    @Test
    void aGroupShowsItsOwnReasonsAndThoseOfItsMembersByNode() throws Refusal {
        assertThat(Why.of(cluster.snapshot(), forecast, "server1", Optional.empty()))
                .isEqualTo("""
                        server1 failed on node4. It was last seen on node2; whether it still runs there is unknown.
                          on node1:
                          on node2: unknown
                            the node is UNCLEAN (offline); it must be fenced first, or an operator must confirm that it is down: systole fence confirm node2
                          on node3:
                            the node is standby; to end standby, run: systole online node3
                          on node4: FAILED
                            FAIL-COUNT [-INFINITY]: it failed to start there
                            the start of fs1 failed with result error (1) after 20 ms: no such device /dev/x
                          on node5:
                            STICKINESS [200]: it is there now
                          cannot start fs1 on node5: waits for the fencing of node2
                        """);
    }

    @Test
    void oneNodeCanBeAskedFor() throws Refusal {
        assertThat(Why.of(cluster.snapshot(), forecast, "fs1", Optional.of("node4")))
                .contains("on node4: FAILED\n    FAIL-COUNT [-INFINITY]: it failed to start there")
                .doesNotContain("\n  on node5");
    }

    @Test
    void saysWhenThereIsNoQuorum() throws Refusal {
        assertThat(Why.of(cluster.withoutQuorum().snapshot(), forecast, "mail", Optional.empty()))
                .contains("This node has no quorum", "2 of 5 nodes are here, 3 are needed");
    }

    @Test
    void anUnknownResourceOrNodeIsNamed() {
        assertThatThrownBy(() -> Why.of(cluster.snapshot(), forecast, "server9", Optional.empty()))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("server9");
        assertThatThrownBy(() -> Why.of(cluster.snapshot(), forecast, "server1", Optional.of("node9")))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("node9");
    }

    @Test
    void aNodeThatIsNotTheCoordinatorMakesThePlanItself() {
        FakeCluster follower = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));
        assertThat(follower.snapshot().plan()).isEmpty();
        FakeTerminal terminal = new FakeTerminal();
        Clock clock = Clock.systemUTC();
        new Commands(
                        new Session.Surroundings(follower, entry -> {}, PlanForecast.withScheduler(clock), clock),
                        (program, bug) -> {
                            throw bug;
                        })
                .run(List.of("systole", "why", "server1"), terminal);
        assertThat(terminal.out()).contains("(stickiness)").doesNotContain("not computed a plan", "200");
    }

    /** The group server1 runs on node2, here without stickiness or a preferred node. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    version | no preference
    constraint location server1 prefers node2=50 | preferred node (location-server1-node2)
    resource meta server1 resource-stickiness=10 | stays where it runs (stickiness)
    constraint location server1 avoids node1 node3 node4 node5 | only suitable node
    constraint colocation server1 with server0 -INFINITY | no preference
    constraint location strip prefers node2;constraint colocation server1 with strip | colocation (colocation-server1-strip)
    """)
    void leadsWithThePlainAnswerAsTheStatusDoes(String changes, String reason) {
        FakeCluster healthy = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));
        String others = "constraint delete home1;resource meta server1 resource-stickiness=0;";
        for (String change : (others + changes).split(";", -1)) {
            systole(healthy, change);
        }

        assertThat(systole(healthy, "why server1"))
                .startsWith("server1 is running on node2.\n  Reason: " + reason + ".\n")
                .doesNotContain("COLOCATION", "server1_fs is colocated with server1_address on");
        assertThat(systole(healthy, "status")).containsPattern("(?m)^server1 .* " + Pattern.quote(reason));
        assertThat(systole(healthy, "why server1 --scores")).contains("COLOCATION [INFINITY] (server1_address)");
    }

    private static String systole(FakeCluster cluster, String arguments) {
        FakeTerminal terminal = new FakeTerminal();
        Typed.on(cluster, terminal, ("systole " + arguments).split(" ", -1));
        assertThat(terminal.err()).doesNotContain("systole: ");
        return terminal.out();
    }
}
