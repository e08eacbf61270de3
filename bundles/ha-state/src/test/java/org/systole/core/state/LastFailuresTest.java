package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.state.StateBuilder.life;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.report.ClusterReport;
import org.systole.core.replay.RuleChange;
import org.systole.core.state.codec.CibRendering;
import org.systole.core.state.codec.RenderedCib;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.operation.OperationRecord;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Plan;
import org.systole.policy.Scheduler;
import org.systole.policy.SnapshotInput;
import org.systole.policy.state.ClusterReports;

/** Which failures the rendered status shows, and that a recovered one changes no plan. */
class LastFailuresTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final ResourceId WEB = new ResourceId("web");

    private final RenderedCib rendered = new RenderedCib();
    private StateBuilder cluster = running("restart", "0", LogLevel.NEWEST);

    private static StateBuilder running(String onFail, String timeout, int level) {
        String cib = """
                <cib epoch="4"><configuration><crm_config><cluster_property_set id="o">
                <nvpair id="f" name="stonith-enabled" value="false"/>
                <nvpair id="s" name="start-failure-is-fatal" value="false"/></cluster_property_set></crm_config>
                <nodes/><resources><primitive id="web" class="ocf" provider="x" type="Y">
                <meta_attributes id="m"><nvpair id="t" name="failure-timeout" value="%s"/></meta_attributes>
                <operations><op id="w" name="monitor" interval="1s" on-fail="%s"/></operations></primitive>
                <clone id="dbs"><meta_attributes id="d"><nvpair id="p" name="promotable" value="true"/>
                </meta_attributes><primitive id="db" class="ocf" provider="x" type="Y"/></clone>
                </resources><constraints/></configuration><status/></cib>""".formatted(timeout, onFail);
        try {
            return StateBuilder.cluster(Xml.parse("test", cib), "n1")
                    .joined("n1")
                    .knowing(level)
                    .absent("web", "n1")
                    .absent("db", "n1")
                    .started("web", "n1")
                    .started("db", "n1");
        } catch (Xml.Malformed e) {
            throw new IllegalStateException(e);
        }
    }

    private void run(String operation, String resource, int rc) {
        cluster.intent(operation, resource, "n1");
        failures();
        cluster.result(resource, "n1", rc);
        failures();
    }

    private void monitorFails(String resource, int rc) {
        ResourceId id = new ResourceId(resource);
        NodeRecord node = cluster.node("n1");
        Entry.Result result = new Entry.Result(
                id, "monitor", 1000, node.resources().get(id).last(), false, OperationRecord.Ended.DONE, rc, "", "", 5);
        cluster.apply(new Entry.Results(N1, node.incarnation().orElseThrow(), List.of(result), 100));
    }

    private void restart(String resource) {
        run("stop", resource, 0);
        run("start", resource, 0);
    }

    private void removeAttribute(String name) {
        cluster.apply(new Entry.SetAttribute(N1, name, Optional.empty(), 100));
    }

    /** Also checks that a snapshot and the incremental rendering lose nothing. */
    private List<String> failures() {
        ClusterState state = cluster.state();
        Element cib = rendered.of(state, true);
        assertThat(cib).isEqualTo(CibRendering.cib(StateCodec.decode(StateCodec.encode(state)), true));
        return failures(cib);
    }

    private static List<String> failures(Element cib) {
        return cib.descendants()
                .filter(line -> line.id().endsWith("_last_failure_0"))
                .map(line -> line.attribute("operation_key", "") + " " + line.attribute("rc-code", ""))
                .toList();
    }

    private Plan plan(Element cib) {
        return new Scheduler().plan(ClusterSnapshot.of(new SnapshotInput(cib, true, Instant.ofEpochSecond(100))));
    }

    @ParameterizedTest
    @CsvSource({"restart, 1", "restart, 7", "restart, 5", "stop, 1", "fence, 1", "standby, 1", "ignore, 1", "block, 1"})
    void aRecoveredFailureIsShownAndChangesNoPlan(String onFail, int rc) {
        cluster = running(onFail, "0", LogLevel.NEWEST);
        monitorFails("web", rc);
        restart("web");

        assertThat(failures()).containsExactly("web_monitor_1000 " + rc);
        ClusterState state = cluster.state();
        Element without = CibRendering.cib(state.mapNodes(node -> node.withFailures(LastFailures.NONE)), true);
        assertThat(failures(without)).isEmpty();
        assertThat(plan(CibRendering.cib(state, true))).isEqualTo(plan(without));
    }

    @ParameterizedTest
    @ValueSource(strings = {"promote", "monitor"})
    void aDemotionDoesNotReviveTheFailureOfAPromotedInstance(String operation) {
        run("promote", "db", operation.equals("promote") ? 1 : 0);
        if (operation.equals("monitor")) {
            monitorFails("db", 9);
        }
        run("demote", "db", 0);
        restart("db");
        run("promote", "db", 0);

        run("demote", "db", 0);

        assertThat(failures()).singleElement().asString().startsWith("db_" + operation);
        Element cib = CibRendering.cib(cluster.state(), true);
        assertThat(plan(cib).steps()).noneMatch(step -> step.action().toString().contains("STOP"));
    }

    @Test
    void theReportListsARecoveredFailure() {
        monitorFails("web", 7);
        restart("web");

        assertThat(ClusterReports.of(CibRendering.cib(cluster.state(), true), ClusterReport.Surroundings.NONE)
                        .failures())
                .extracting(failure ->
                        failure.resource() + " " + failure.operation().rcText())
                .containsExactly("web not running");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailureExpiresWithItsFailCount(boolean restarted) {
        monitorFails("web", 7);
        run("stop", "web", 0);
        if (restarted) {
            run("start", "web", 0);
        }
        removeAttribute("fail-count-web#start_0");
        assertThat(failures()).hasSize(1);

        removeAttribute("fail-count-web#monitor_1000");

        assertThat(failures()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"stop, 1", "standby, 1", "restart, 6"})
    void aFailureWithLastingEffectsStaysWithoutItsFailCount(String onFail, int rc) {
        cluster = running(onFail, "0", LogLevel.NEWEST);
        monitorFails("web", rc);
        run("stop", "web", 0);

        removeAttribute("fail-count-web#monitor_1000");

        assertThat(failures()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRetryKeepsTheFailureUntilItsTimeoutAndACleanupDoesNot(boolean retry) {
        cluster = running("restart", "60s", LogLevel.NEWEST);
        run("stop", "web", 0);
        run("start", "web", 1);
        run("stop", "web", 0);

        cluster.apply(new Entry.CleanUp(WEB, Optional.of(N1), 100, retry));
        run("monitor", "web", 7);
        run("start", "web", 0);

        assertThat(failures()).isEqualTo(retry ? List.of("web_start_0 1") : List.of());
        assertThat(LastFailures.withoutExpired(cluster.state(), 159)).isSameAs(cluster.state());
        assertThat(failures(rendered.of(LastFailures.withoutExpired(cluster.state(), 160), true)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aFailureOutlivesTheProcessButNotTheBoot(int boot) {
        monitorFails("web", 7);
        restart("web");

        cluster.joined("n1", life("n1", boot, 2));
        run("monitor", "web", boot == 1 ? 0 : 7);

        assertThat(failures()).hasSize(boot == 1 ? 1 : 0);
    }

    @Test
    void aFailedStartStaysInTheHistoryBesideAnEarlierRelease() {
        cluster = running("restart", "0", RuleChange.RECOVERED_FAILURES.level() - 1);
        run("stop", "web", 0);
        run("start", "web", 1);
        restart("web");

        assertThat(cluster.node("n1").resources().get(WEB).history()).containsKey("web_last_failure_0");
        assertThat(failures()).containsExactly("web_start_0 1");
    }

    @Test
    void aSnapshotOfAnEarlierReleaseHasItsFailuresInTheHistories() {
        monitorFails("web", 7);
        byte[] snapshot = StateCodec.encode(cluster.state());

        assertThat(new String(snapshot, StandardCharsets.UTF_8)).doesNotContain("<failures");
        assertThat(StateCodec.decode(snapshot).node(N1).failures().byResource()).containsOnlyKeys(WEB);
    }
}
