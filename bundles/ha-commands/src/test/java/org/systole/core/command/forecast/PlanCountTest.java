package org.systole.core.command.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.cib.Xml;
import org.systole.core.command.ExitCode;
import org.systole.core.command.PendingActions;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Scheduler;

/** How many plans commands make, and what they still do once their caller has gone. */
class PlanCountTest {
    private final FakeTerminal terminal = new FakeTerminal();
    private FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));
    private int plans;
    private int hangUpAfter = Integer.MAX_VALUE;

    private ExitCode execute(String line) {
        PlanForecast counting = new PlanForecast(
                input -> {
                    if (++plans >= hangUpAfter) {
                        terminal.disconnect();
                    }
                    return new Scheduler().plan(ClusterSnapshot.of(input));
                },
                FakeCluster.CLOCK);
        return new Commands(new Session.Surroundings(cluster, _ -> {}, counting, FakeCluster.CLOCK), (_, bug) -> {
                    throw bug;
                })
                .run(List.of(line.split(" ", -1)), terminal);
    }

    private int plansOf(String line) {
        plans = 0;
        terminal.clear();
        assertThat(execute(line)).as(terminal::err).isEqualTo(ExitCode.OK);
        return plans;
    }

    /** One node, on which nothing runs yet. */
    private void configure(String resources, String constraints) {
        cluster = FakeCluster.of(assertDoesNotThrow(() -> Xml.parse("test", """
                <cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0' have-quorum='1'>
                <configuration><crm_config><cluster_property_set id='o'>
                <nvpair id='f' name='stonith-enabled' value='false'/></cluster_property_set></crm_config>
                <nodes><node id='1' uname='node1'/></nodes>
                <resources>%s</resources><constraints>%s</constraints></configuration><status>
                <node_state id='1' uname='node1' in_ccm='true' crmd='online' join='member' expected='member'/>
                </status></cib>""".formatted(resources, constraints))));
    }

    private static String each(int count, IntFunction<String> xml) {
        return IntStream.range(0, count).mapToObj(xml).collect(Collectors.joining());
    }

    private static String primitive(int number) {
        return "<primitive id='r%d' class='systemd' type='unit%1$d'/>".formatted(number);
    }

    private static String ban(int number) {
        return "<rsc_location id='ban%d' rsc='r%1$d' node='node1' score='-INFINITY'/>".formatted(number);
    }

    private static String order(int number) {
        return "<rsc_order id='o%d' first='r%1$d' then='r%d'/>".formatted(number, number + 1);
    }

    @ParameterizedTest
    @CsvSource({
        "crm_mon -1, 0",
        "crm_resource --why, 0",
        "systole why server1, 1",
        "systole standby node2 --dry-run --safe, 2"
    })
    void aHealthyClusterIsPlannedOnlyOnDemand(String line, int expected) {
        assertThat(plansOf(line)).isEqualTo(expected);
    }

    @Test
    void theReviewAndThePreviewOfAChangeShareTheirPlans() {
        cluster.withoutCarrier("node3", "other"); // then each snapshot is a new one, as on a node
        terminal.file("-", "<resources>" + primitive(0) + "</resources>");

        assertThat(plansOf("systole apply -f - --dry-run")).isEqualTo(2);
    }

    @Test
    void oneTrialExplainsAllThatDependOnABannedResource() {
        configure(each(30, PlanCountTest::primitive), ban(0) + each(29, PlanCountTest::order));

        assertThat(plansOf("crm_resource --why")).isEqualTo(2);
        assertThat(terminal.out().lines().filter(line -> line.endsWith("[LOCATION ban0]")))
                .hasSize(30);
    }

    @Test
    void aCauseExplainsOnlyTheResourcesThatWouldStartWithoutIt() {
        configure(each(3, PlanCountTest::primitive), ban(0) + ban(2) + each(2, PlanCountTest::order));

        plansOf("crm_resource --why");
        assertThat(terminal.out().substring(terminal.out().indexOf("r2 is not running")))
                .contains("[LOCATION ban2]")
                .doesNotContain("[LOCATION ban0]");
    }

    @Test
    void aListOfManyCausesIsBoundedAndOneResourceIsAlwaysExplained() {
        configure(each(300, PlanCountTest::primitive), each(300, PlanCountTest::ban));

        assertThat(plansOf("crm_resource --why")).isLessThan(10);
        assertThat(terminal.out()).contains("[LOCATION ban0]", "(ban299)", "use -r RESOURCE");
        assertThat(plansOf("crm_resource --why -r r299")).isEqualTo(2);
        assertThat(terminal.out()).contains("[LOCATION ban299]");
    }

    @ParameterizedTest
    @CsvSource({"false, r0, 0", "false, r2, 0", "true, r0, 0", "true, r1, 1", "true, r2, 1"})
    void aChangeIsPlannedOnlyIfItCouldPromote(boolean promotable, String changed, int expected) {
        configure(
                each(2, PlanCountTest::primitive) + "<clone id='all'><meta_attributes id='m'>"
                        + "<nvpair id='p' name='promotable' value='" + promotable + "'/></meta_attributes>"
                        + primitive(2) + "</clone>",
                "<rsc_order id='needed' first='r1' then='all'/>");

        assertThat(plansOf("crm_resource -r " + changed + " -p size -v 2")).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"crm_resource --why", "systole rebalance --dry-run"})
    void noPlanIsBegunForACallerWhoHasGone(String line) {
        if (line.endsWith("--why")) {
            configure(each(5, PlanCountTest::primitive), each(5, PlanCountTest::ban));
        } else {
            plansOf("systole constraint location server0 prefers node5=150");
            plans = 0;
        }
        hangUpAfter = 1;

        assertThatThrownBy(() -> execute(line)).isInstanceOf(UncheckedIOException.class);
        assertThat(plans).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"systole wait, 0", "systole standby node2 --wait, 1", "systole resource restart server1, 1"})
    void aChangeIsMadeButNotAwaitedForACallerWhoHasGone(String line, int changes) {
        cluster.withPending(PendingActions.waitingFor("the stop of server1"));
        terminal.disconnect();

        assertThatThrownBy(() -> execute(line)).isInstanceOf(UncheckedIOException.class);
        assertThat(cluster.asked()).hasSize(changes);
    }
}
