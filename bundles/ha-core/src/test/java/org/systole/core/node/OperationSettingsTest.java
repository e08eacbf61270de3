package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.core.node.SingleNode.AgentCall;

/** The settings of an operation, judged by the calls that its agent receives on a running node. */
class OperationSettingsTest {
    @TempDir
    Path base;

    private SingleNode cluster;

    private void start(String operations) throws IOException {
        cluster = new SingleNode(base, """
                <primitive id="web" class="ocf" provider="test" type="Demo">
                  <instance_attributes id="p"><nvpair id="p1" name="word" value="resource"/></instance_attributes>
                  <operations>%s</operations>
                </primitive>
                """.formatted(operations));
        cluster.awaitCall("start");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void modify(String xml) {
        cluster.succeed("cibadmin", "-M", "-X", xml);
    }

    private void assertNotRestarted() {
        assertThat(cluster.calls("start")).hasSize(1);
        assertThat(cluster.calls("stop")).isEmpty();
    }

    private List<String> monitorDigests() {
        return cluster.node
                .snapshot()
                .cib()
                .descendants()
                .filter(e -> e.id().equals("web_monitor_100"))
                .map(e -> e.attribute("op-digest", ""))
                .toList();
    }

    @Test
    void aNewTimeoutReachesTheMonitorAndTheClusterBecomesIdle() throws IOException {
        start("<op id='m' name='monitor' interval='100ms'/>");
        cluster.awaitIdle();
        List<String> before = monitorDigests();

        cluster.succeed("crm_attribute", "-t", "op_defaults", "-n", "timeout", "-v", "240s");
        cluster.awaitCall("monitor", request -> request.timeout().toSeconds() == 240);
        cluster.awaitIdle();
        modify("<op id='m' timeout='33s'/>");
        cluster.awaitCall("monitor", request -> request.timeout().toSeconds() == 33);
        cluster.awaitIdle();

        SingleNode.until(() -> !monitorDigests().equals(before));
        assertNotRestarted();
    }

    @Test
    @Tag("slow")
    void everyOtherAttributeOfAMonitorChangesWithoutARestart() throws IOException {
        start("<op id='m' name='monitor' interval='100ms'/>");
        cluster.awaitIdle();

        for (String setting :
                List.of("on-fail=block", "role=Started", "description=text", "record-pending=false", "interval=200")) {
            String name = setting.substring(0, setting.indexOf('='));
            String value = setting.substring(name.length() + 1);
            modify("<op id='m' %s='%s'/>".formatted(name, name.equals("interval") ? value + "ms" : value));
            cluster.awaitCall("monitor", r -> value.equals(r.meta().get(name.replace('-', '_'))));
            cluster.awaitIdle();
        }
        modify("<op id='m'><instance_attributes id='a'><nvpair id='a1' name='OCF_CHECK_LEVEL' value='10'/>"
                + "</instance_attributes></op>");
        cluster.awaitCall("monitor", request -> request.checkLevel() == 10);
        cluster.awaitIdle();
        modify("<op id='m' start-delay='1h'/>");
        cluster.awaitCall("monitor", request -> request.meta().containsKey("start_delay"));
        for (String attributes : List.of("enabled='false'", "enabled='true' interval='1h'")) {
            modify("<op id='m' " + attributes + "/>");
            cluster.awaitIdle();
        }

        assertNotRestarted();
    }

    @Test
    void anOperationsOwnParametersApplyToItAlone() throws IOException {
        start("""
                <op id='s' name='start' interval='0'><instance_attributes id='sa'>
                  <nvpair id='s1' name='trace_ra' value='1'/></instance_attributes></op>
                <op id='m' name='monitor' interval='100ms'><instance_attributes id='ma'>
                  <nvpair id='m1' name='word' value='monitor'/></instance_attributes></op>
                """);

        assertThat(cluster.awaitCall("start").request().parameters())
                .containsEntry("word", "resource")
                .containsEntry("trace_ra", "1");
        assertThat(cluster.awaitCall("monitor").request().parameters())
                .containsEntry("word", "monitor")
                .doesNotContainKey("trace_ra");
        assertThat(cluster.awaitCall("probe").request().parameters()).containsEntry("word", "resource");
        cluster.awaitIdle();
        assertNotRestarted();
    }

    @Test
    @Tag("slow")
    void aSecretInAnOperationsParameterIsRevealedToTheAgent() throws IOException {
        start("""
                <op id='m' name='monitor' interval='100ms'><instance_attributes id='ma'>
                  <nvpair id='m1' name='check' value='plain'/></instance_attributes></op>
                """);

        cluster.succeed("cibsecret", "set", "web", "check", "hunter2");
        modify("<nvpair id='m1' name='check' value='lrm://'/>");

        cluster.awaitCall(
                "monitor", request -> "hunter2".equals(request.parameters().get("check")));
        assertThat(cluster.node.snapshot().cib().toString()).doesNotContain("hunter2");
    }

    @Test
    void startDelayPostponesAnOperationAndIsNotPartOfItsTimeout() throws IOException {
        start("""
                <op id='s' name='start' interval='0' start-delay='700ms' timeout='600ms'/>
                <op id='m' name='monitor' interval='100ms' start-delay='700ms' timeout='600ms'/>
                """);

        AgentCall start = cluster.awaitCall("start");
        assertThat(Duration.between(cluster.awaitCall("probe").time(), start.time()))
                .isGreaterThanOrEqualTo(Duration.ofMillis(690));
        assertThat(Duration.between(start.time(), cluster.awaitCall("monitor").time()))
                .isGreaterThanOrEqualTo(Duration.ofMillis(690));
        assertThat(start.request().timeout()).isEqualTo(Duration.ofMillis(600));
    }

    @Test
    @Tag("slow")
    void intervalOriginSetsTheTimesOfAMonitor() throws IOException {
        Instant origin = Instant.ofEpochSecond(Instant.now().getEpochSecond() + 12);
        start("<op id='m' name='monitor' interval='24h' interval-origin='%s'/>"
                .formatted(origin.minus(Duration.ofDays(3))));

        cluster.awaitIdle();

        assertThat(cluster.awaitCall("monitor").time()).isAfter(origin.minusSeconds(1));
    }

    @Test
    @Tag("slow")
    void aRemovedMonitorRunsOnUntilRemovedActionsAreCancelled() throws IOException {
        start("<op id='m' name='monitor' interval='100ms'/><op id='n' name='monitor' interval='110ms'/>");
        cluster.succeed("crm_attribute", "-n", "stop-orphan-actions", "-v", "false");
        cluster.awaitCall("monitor", request -> hasInterval(request, "100"));

        cluster.succeed("cibadmin", "-D", "-X", "<op id='m'/>");
        assertThat(intervalsOfLaterMonitors()).contains("100");

        cluster.succeed("crm_attribute", "-n", "stop-orphan-actions", "-v", "true");
        assertThat(intervalsOfLaterMonitors()).containsOnly("110");
    }

    @Test
    @Tag("slow")
    void aDisabledMonitorEnds() throws IOException {
        start("<op id='m' name='monitor' interval='100ms'/><op id='n' name='monitor' interval='110ms'/>");
        cluster.awaitCall("monitor", request -> hasInterval(request, "100"));

        modify("<op id='m' enabled='false'/>");

        assertThat(intervalsOfLaterMonitors()).containsOnly("110");
    }

    private static boolean hasInterval(Request request, String millis) {
        return millis.equals(request.meta().get("interval"));
    }

    /** Skips the first calls from now on, which may have begun before the last change. */
    private List<String> intervalsOfLaterMonitors() {
        int first = cluster.calls("monitor").size() + 4;
        SingleNode.until(() -> cluster.calls("monitor").size() >= first + 8);
        return cluster.calls("monitor").stream()
                .skip(first)
                .map(call -> call.request().meta().get("interval"))
                .toList();
    }
}
