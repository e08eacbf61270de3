package org.systole.core.node.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.node.validation.CheckedCluster.AGENT;
import static org.systole.core.node.validation.CheckedCluster.N1;
import static org.systole.core.node.validation.CheckedCluster.N2;
import static org.systole.core.node.validation.CheckedCluster.N3;
import static org.systole.core.node.validation.CheckedCluster.primitive;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.executor.OperationRunner;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.node.snapshot.SnapshotCache;
import org.systole.core.state.Entry;
import org.systole.core.state.report.LostCarriers;
import org.systole.core.state.report.SharedFileProblems;
import org.systole.core.state.report.TargetChecks;
import org.systole.core.status.StatusModel;

@Timeout(120)
class TargetCheckerTest {
    private static final String WEB = primitive("web", AGENT);
    private static final Duration NEVER = Duration.ofHours(1);
    private static final int HOUR = 3600;
    private static final String UNFENCED = "<crm_config><cluster_property_set id='o'>"
            + "<nvpair id='o1' name='stonith-enabled' value='false'/></cluster_property_set></crm_config>";

    private CheckedCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
    }

    private static String resources(String content) {
        return "<resources>" + content + "</resources>";
    }

    private static String meta(String name, String value) {
        return "<meta_attributes id='m'><nvpair id='m1' name='" + name + "' value='" + value + "'/></meta_attributes>";
    }

    private void webOnN1(String configuration) {
        cluster = new CheckedCluster(configuration, NEVER);
        cluster.runs("web", N1);
    }

    private void fails(String nodeAndResource, String reason) {
        cluster.behaviors.put(nodeAndResource, request -> new Result(Status.NOT_INSTALLED, reason));
    }

    @Test
    void checksEveryMinuteAndWritesNothingWhileAllPass() {
        webOnN1(resources(WEB));
        cluster.advance(40);
        long entries = cluster.index;
        assertThat(cluster.calls).allMatch(call -> call.operation() == Operation.VALIDATE && call.checkLevel() == 10);
        assertThat(cluster.takeCalls()).containsExactly("n2 web", "n3 web");
        cluster.advance(10);
        assertThat(cluster.takeCalls()).containsExactly("n2 web", "n3 web");
        cluster.advance(HOUR);
        assertThat(cluster.index).isEqualTo(entries);
    }

    @Test
    void aNodeWithNothingToCheckDoesNotWake() {
        cluster = new CheckedCluster(resources(""), NEVER);
        cluster.advance(10);

        assertThat(cluster.advance(HOUR)).isZero();
    }

    @Test
    void manyResourcesAreCheckedLessOftenAndTheReportSaysSo() {
        webOnN1(resources(many(60) + WEB));
        cluster.advance(900);
        cluster.takeCalls();
        long entries = cluster.index;
        cluster.advance(600);

        assertThat(cluster.takeCalls())
                .filteredOn(call -> call.startsWith("n2"))
                .hasSizeBetween(110, 125);
        assertThat(new TargetChecks(cluster.state).maxAge(N2)).isEqualTo(Duration.ofMinutes(8));
        assertThat(cluster.index).isEqualTo(entries);
    }

    private static String many(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> primitive("r" + i, AGENT))
                .collect(Collectors.joining());
    }

    @Test
    void aLossNamesTheTargetThatIsStillChecking() {
        webOnN1(UNFENCED + resources(many(30) + WEB));
        IntStream.range(0, 30).forEach(i -> cluster.runs("r" + i));
        cluster.advance(2);

        assertThat(status().ifLost("n1").summary()).matches("not known: n. has yet to probe and check .*");
    }

    @Test
    void aLossIsNotKnownToBeSurvivedUntilTheTargetHasCheckedAllResources() {
        webOnN1(UNFENCED + resources(many(30) + WEB));
        IntStream.range(1, 30).forEach(i -> cluster.runs("r" + i));
        cluster.advance(2);
        assertThat(status().health().problems()).anyMatch(problem -> problem.code() == ProblemCode.FAILOVER_UNCHECKED);
        assertThat(status().ifLost("n1").summary()).startsWith("not known: probes are outstanding");
        assertThat(evidence("n2")).contains("check UNKNOWN");

        cluster.advance(20);
        assertThat(status().ifLost("n1").summary()).as("r0 is not probed").startsWith("not known");

        cluster.runs("r0");
        cluster.advance(2);
        assertThat(status().health().problems()).noneMatch(problem -> problem.code() == ProblemCode.FAILOVER_UNCHECKED);
        assertThat(status().ifLost("n1").summary()).isEqualTo("not survived: r0 and 29 more are down already");
        assertThat(evidence("n2")).containsExactly("node CONFIRMED", "software CONFIRMED", "check CONFIRMED");
    }

    private List<String> evidence(String node) {
        return status().evidence("web").stream()
                .filter(link -> link.node().equals(node))
                .map(link -> link.name() + " " + link.verdict())
                .toList();
    }

    @Test
    void aLostCarrierCountsLikeAFailedCheck() {
        webOnN1(UNFENCED + resources(primitive("web", "ocf:heartbeat:IPaddr2", "ip", "10.0.0.9")));
        cluster.apply(new Entry.SetAttribute(N2, LostCarriers.ATTRIBUTE, Optional.of("web=eth1"), 100));

        assertThat(cluster.findings()).containsExactly("failed n2 web: device eth1 has no carrier");
        assertThat(TargetChecks.doubted(cluster.state.node(N2))).containsExactly(new ResourceId("web"));
        assertThat(evidence("n2")).contains("network FAILED");
        assertThat(evidence("n3")).contains("network CONFIRMED");
    }

    @Test
    void reportsAFaultThatWasThereFromTheStartUntilACheckPasses() {
        webOnN1(resources(WEB));
        cluster.behaviors.put("n2 web", request -> Result.failed("no image, in call " + cluster.calls.size()));
        cluster.advance(10);
        assertThat(cluster.findings()).containsExactly("failed n2 web: no image, in call 1");

        long entries = cluster.index;
        cluster.advance(2 * HOUR);
        assertThat(cluster.index).as("a reason that varies is no change").isEqualTo(entries);
        assertThat(cluster.takeCalls()).containsOnlyOnce("n1 web");

        cluster.behaviors.clear();
        cluster.advance(62);
        assertThat(cluster.findings()).isEmpty();
        assertThat(cluster.state.nodes().values())
                .allMatch(node -> node.attributes().isEmpty());
    }

    @Test
    void aFailureOnTheRunningNodeTooProvesNothingUnlessTheCheckUsedToPass() {
        webOnN1(resources(WEB));
        fails("n1 web", "picky");
        fails("n2 web", "picky");
        cluster.advance(10);
        assertThat(cluster.findings()).singleElement().asString().startsWith("inconclusive n2 web: picky");
        TargetChecks checks = new TargetChecks(cluster.state);
        assertThat(checks.findings()).noneMatch(checks::isBeingConfirmed);

        fails("n3 web", "deleted");
        cluster.advance(HOUR);
        assertThat(cluster.findings()).contains("failed n3 web: deleted");
    }

    @Test
    void aFindingOutlivesARestartOfTheProcess() {
        webOnN1(resources(WEB));
        fails("n2 web", "no image");
        cluster.advance(10);
        cluster.restart(N2);
        cluster.advance(1);
        assertThat(cluster.findings()).containsExactly("failed n2 web: no image");
        cluster.advance(10);
        assertThat(cluster.findings()).containsExactly("failed n2 web: no image");
    }

    @Test
    void aFailoverAvoidsAFailedTargetUnlessAllHaveFailed() {
        webOnN1("<crm_config><cluster_property_set id='o'><nvpair id='o1' name='stonith-enabled' value='false'/>"
                + "</cluster_property_set></crm_config>" + resources("<group id='shop'>" + WEB + "</group>")
                + "<constraints><rsc_location id='a' rsc='shop' node='n1' score='9'/>"
                + "<rsc_location id='b' rsc='shop' node='n2' score='5'/></constraints>");
        fails("n2 web", "no file");
        cluster.advance(10);
        assertThat(status().healthWithForecasts().problems()).isEmpty();
        assertThat(status().ifLost("n1").destinations()).isEqualTo(Map.of("shop", List.of("n3")));
        assertThat(evidence("n2")).contains("check FAILED");

        fails("n3 web", "no image");
        cluster.advance(60);
        assertThat(status().healthWithForecasts().problems())
                .containsExactly(ProblemCode.FAILOVER_CHECK_FAILED.of(
                        "shop", "web fails its check on its failover target n2: no file"));
        StatusModel.Forecast forecast = status().ifLost("n1");
        assertThat(forecast.survived()).isFalse();
        assertThat(forecast.summary()).isEqualTo("at risk: web fails its check on n2");
        assertThat(forecast.destinations()).isEqualTo(Map.of("shop", List.of("n2")));
    }

    /** The failover target of web is n2, and the other server runs on n3 unless its version is empty. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
                    true|b;       a;  at risk: web would start on n2 with another version of /fs.conf
                    true|missing; a;  at risk: web needs /fs.conf, which is missing or unreadable on n2
                    true|missing; ''; at risk: web needs /fs.conf, which is missing or unreadable on n2
                    true|a;       a;  survived
                    true|b;       ''; survived
                    true|a; unknown;  survived
                    false|missing; a; survived
                    """)
    void theForecastConsidersTheSharedFileOnTheTarget(String target, String otherServer, String summary) {
        webOnN1("<crm_config><cluster_property_set id='o'><nvpair id='o1' name='stonith-enabled' value='false'/>"
                + "</cluster_property_set></crm_config>"
                + resources("<group id='shop'>" + WEB + "</group>" + primitive("other", AGENT))
                + "<constraints><rsc_location id='a' rsc='shop' node='n1' score='9'/>"
                + "<rsc_location id='b' rsc='shop' node='n2' score='5'/>"
                + "<rsc_location id='c' rsc='other' node='n3' score='9'/></constraints>");
        cluster.runs("other", N3);
        Map.of(
                        N1,
                        "true|a|web=a",
                        N2,
                        target + "|",
                        N3,
                        "true|c|" + (otherServer.isEmpty() ? "" : "other=" + otherServer))
                .forEach((node, report) -> cluster.apply(new Entry.SetAttribute(
                        node, SharedFileProblems.ATTRIBUTE + "/fs.conf", Optional.of(report + "|apply"), 100)));

        StatusModel.Forecast forecast = status().ifLost("n1");
        assertThat(forecast.summary()).startsWith(summary);
        assertThat(forecast.survived()).isEqualTo(summary.equals("survived"));
        assertThat(status().ifLost("n2").survived()).isTrue();
        assertThat(status().healthWithForecasts().problems())
                .isNotEmpty()
                .allMatch(problem -> problem.code() == ProblemCode.SHARED_FILE);
    }

    private StatusModel status() {
        return new SnapshotCache(snapshot -> List.of(), NodeSnapshot::waits)
                .current(cluster.snapshot(N3))
                .status();
    }

    @Test
    void aFileOnAnUnmountedDiskIsNoFailure() {
        String disk = primitive("disk", "ocf:heartbeat:Filesystem", "directory", "/san/0");
        webOnN1(resources("<group id='shop'>" + disk + WEB + "</group>"));
        cluster.runs("disk", N1);
        fails("n2 web", "/san/0/web.conf not found");
        cluster.advance(10);
        assertThat(cluster.findings())
                .containsExactly("inconclusive n2 web: it may need disk, which is not active there;"
                        + " /san/0/web.conf not found");
        assertThat(cluster.takeCalls()).doesNotContain("n1 web");
    }

    @Test
    void anInactiveAddressExcusesOnlyACheckThatHasNeverPassedWithoutIt() {
        String address = primitive("ip", "ocf:heartbeat:IPaddr2", "ip", "10.0.0.9");
        webOnN1(resources("<group id='shop'>" + address + WEB + "</group>"));
        cluster.runs("ip", N1);
        cluster.behaviors.put("n3 web", request -> Result.failed("invalid"));
        cluster.advance(10);
        cluster.behaviors.put("n2 web", request -> Result.failed("invalid"));
        cluster.takeCalls();
        cluster.advance(50);

        assertThat(cluster.takeCalls()).contains("n3 web");
        assertThat(cluster.findings())
                .contains("failed n2 web: invalid")
                .anyMatch(line -> line.startsWith("inconclusive n3 web: it may need ip"));
    }

    @ParameterizedTest
    @CsvSource({"nginx binary not found, failed", "cannot include /san/0/web.conf, inconclusive"})
    void anInactiveDiskExcusesACheckThatHasPassedWithoutItOnlyIfItIsNamed(String reason, String verdict) {
        String disk = primitive("disk", "ocf:heartbeat:Filesystem", "directory", "/san/0");
        String address = primitive("ip", "ocf:heartbeat:IPaddr2", "ip", "10.0.0.9");
        webOnN1(resources("<group id='shop'>" + address + disk + WEB + "</group>"));
        cluster.runs("ip", N1);
        cluster.runs("disk", N1);
        cluster.advance(10);
        fails("n2 web", reason);
        cluster.advance(50);

        assertThat(cluster.findings()).singleElement().asString().startsWith(verdict + " n2 web");
    }

    @Test
    void aPassWithoutADiskStillCountsAfterTheServiceHasRunOnTheNode() {
        String disk = primitive("disk", "ocf:heartbeat:Filesystem", "directory", "/san/0");
        webOnN1(resources("<group id='shop'>" + disk + WEB + "</group>"));
        cluster.runs("disk", N1);
        cluster.advance(10);
        for (NodeId node : List.of(N2, N1)) {
            NodeId previous = node.equals(N2) ? N1 : N2;
            cluster.execute("stop", "web", previous, 0);
            cluster.advance(5);
            cluster.execute("stop", "disk", previous, 0);
            cluster.execute("start", "disk", node, 0);
            cluster.execute("start", "web", node, 0);
            cluster.advance(5);
        }
        cluster.behaviors.put("n2 web", request -> Result.failed("invalid"));
        cluster.advance(50);

        assertThat(cluster.findings()).containsExactly("failed n2 web: invalid");
    }

    @Test
    void aCheckThatFailsSlowlyDelaysTheOthersOnlyWhileItLasts() {
        webOnN1(resources(primitive("disk", AGENT) + WEB));
        cluster.runs("disk", N1);
        cluster.advance(3);
        cluster.behaviors.put("n2 disk", request -> {
            cluster.spend(Duration.ofSeconds(10));
            return Result.failed("the disk hangs");
        });
        fails("n2 web", "no program");
        cluster.advance(50);

        assertThat(cluster.findings()).containsExactly("failed n2 disk: the disk hangs", "failed n2 web: no program");
    }

    @Test
    void aSkippedValidationDoesNotPass() {
        webOnN1(resources(WEB));
        cluster.behaviors.put("n2 web", request -> new Result(Status.UNIMPLEMENTED, "unchecked: no view"));
        cluster.advance(10);
        assertThat(cluster.findings()).containsExactly("inconclusive n2 web: unchecked: no view");
    }

    @Test
    void anAgentWithoutValidationPasses() {
        webOnN1(resources(WEB));
        cluster.behaviors.put("n2 web", request -> new Result(Status.UNIMPLEMENTED, "usage"));
        cluster.advance(10);
        assertThat(cluster.takeCalls()).contains("n2 web");
        assertThat(cluster.findings()).isEmpty();
    }

    @Test
    void theAgentGetsSecretsAndTheReportDoesNot() {
        webOnN1(resources(primitive("web", AGENT, "password", "violet", "licence", "lrm://")));
        cluster.apply(new Entry.Secret(new ResourceId("web"), "licence", Optional.of("indigo"), 100));
        cluster.behaviors.put(
                "n2 web",
                request -> Result.failed("bad " + request.parameter("password") + " " + request.parameter("licence")));
        cluster.advance(10);
        assertThat(cluster.calls).allMatch(call -> call.parameter("licence").equals("indigo"));
        assertThat(cluster.findings()).singleElement().asString().matches("failed n2 web: bad \\*+ \\*+");

        cluster.takeCalls();
        cluster.apply(new Entry.Secret(new ResourceId("web"), "licence", Optional.of("orange"), 100));
        cluster.advance(1);
        assertThat(cluster.takeCalls()).contains("n2 web", "n3 web");
    }

    @ParameterizedTest
    @ValueSource(strings = {"is-managed=false", "maintenance=true", "target-role=Stopped", "failover-check=false"})
    void leavesAloneWhatCannotFailOverToTheNode(String setting) {
        webOnN1(resources(WEB));
        fails("n2 web", "no image");
        cluster.advance(10);
        cluster.takeCalls();
        String[] pair = setting.split("=", 2);
        cluster.configure(resources("<group id='shop'>" + meta(pair[0], pair[1]) + WEB + "</group>"));
        cluster.request("1");
        cluster.advance(2 * HOUR);
        assertThat(cluster.takeCalls()).isEmpty();
        assertThat(cluster.findings()).isEmpty();
        assertThat(new TargetChecks(cluster.state).busy()).isEmpty();
    }

    @Test
    void callsNoAgentOnABannedNodeOrInMaintenance() {
        webOnN1(resources(WEB)
                + "<constraints><rsc_location id='b' rsc='web' node='n3' score='-INFINITY'/></constraints>");
        cluster.apply(new Entry.SetAttribute(N1, "maintenance", Optional.of("true"), 100));
        fails("n2 web", "no image");
        cluster.advance(10);
        assertThat(cluster.takeCalls()).containsExactly("n2 web");
        TargetChecks checks = new TargetChecks(cluster.state);
        assertThat(checks.findings()).hasSize(1).noneMatch(found -> found.failed() || checks.isBeingConfirmed(found));

        cluster.apply(new Entry.SetAttribute(N1, "maintenance", Optional.empty(), 100));
        cluster.execute("monitor", "web", N1, 0);
        cluster.advance(10);
        assertThat(cluster.findings()).containsExactly("failed n2 web: no image");

        cluster.takeCalls();
        cluster.configure("<crm_config><cluster_property_set id='o'><nvpair id='o1' name='maintenance-mode'"
                + " value='true'/></cluster_property_set></crm_config>" + resources(WEB));
        cluster.advance(2 * HOUR);
        assertThat(cluster.takeCalls()).isEmpty();
    }

    @Test
    void checksAPromotableCloneOnlyWhereNoInstanceRuns() {
        cluster = new CheckedCluster(
                resources("<clone id='webs'>" + meta("promotable", "true") + WEB + "</clone>"), NEVER);
        cluster.runs("web", N1, N2);
        fails("n3 web", "no image");
        cluster.advance(10);
        assertThat(cluster.calls).allMatch(call -> "true".equals(call.meta().get("promotable")));
        assertThat(cluster.takeCalls()).containsExactly("n3 web", "n1 web");
        assertThat(cluster.findings()).containsExactly("failed n3 web: no image");
    }

    @Test
    void theCallsFollowTheChangeOrTheRequestAmongManyResources() {
        String others = many(2000);
        webOnN1(resources(others + WEB));
        cluster.advance(1);
        assertThat(cluster.takeCalls()).as("the first calls have no pause").hasSize(60);
        cluster.advance(5);
        assertThat(cluster.takeCalls()).as("one call for each node and tick").hasSize(15);

        cluster.configure(resources(others + primitive("web", AGENT, "port", "81")));
        cluster.advance(1);
        assertThat(cluster.takeCalls()).contains("n2 web", "n3 web");

        cluster.request("1", "r999");
        assertThat(new TargetChecks(cluster.state).busy()).hasSize(3);
        cluster.advance(1);
        assertThat(new TargetChecks(cluster.state).busy()).isEmpty();
        assertThat(cluster.takeCalls())
                .contains("n1 r999", "n2 r999", "n3 r999")
                .hasSizeLessThanOrEqualTo(6);
    }

    @Test
    void followsABanOfAnUnchangedResourceAndItsDeletion() {
        webOnN1(resources(WEB));
        fails("n3 web", "no image");
        cluster.advance(10);
        Element unchanged = cluster.state.configuration().childOrEmpty("resources");
        assertThat(cluster.findings()).containsExactly("failed n3 web: no image");

        Element ban = Element.of("rsc_location", "id", "b", "rsc", "web", "node", "n3", "score", "-INFINITY");
        cluster.configure(unchanged, Element.of("constraints").and(ban));
        cluster.advance(20);
        assertThat(cluster.findings()).isEmpty();

        cluster.configure(unchanged, Element.of("constraints"));
        cluster.advance(20);
        assertThat(cluster.findings()).containsExactly("failed n3 web: no image");

        cluster.takeCalls();
        cluster.configure(resources(""));
        cluster.advance(2 * HOUR);
        assertThat(cluster.takeCalls()).isEmpty();
    }

    @Test
    void aNodeChecksAResourceThatHasLeftIt() {
        webOnN1(resources(WEB));
        cluster.advance(5);
        cluster.takeCalls();
        cluster.execute("stop", "web", N1, 0);
        cluster.execute("start", "web", N2, 0);
        cluster.advance(5);
        assertThat(cluster.takeCalls()).containsExactly("n1 web");
    }

    @Test
    void aHangingAgentFailsItsCheckAndBlocksNoMonitor() {
        cluster = new CheckedCluster(resources(WEB), Duration.ofMillis(500));
        cluster.runs("web", N1);
        Semaphore released = new Semaphore(0);
        cluster.behaviors.put("n2 web", request -> {
            released.acquireUninterruptibly(request.operation() == Operation.VALIDATE ? 1 : 0);
            return Result.ok();
        });
        try {
            cluster.advance(10);
            assertThat(cluster.findings()).anyMatch(line -> line.startsWith("failed n2 web: no response"));
            assertThat(onN2(Operation.MONITOR).join().end()).isEqualTo(OperationRunner.End.DONE);
        } finally {
            released.release();
        }
    }

    @Test
    void aStartDoesNotWaitForACheck() throws InterruptedException {
        webOnN1(resources(WEB));
        CountDownLatch entered = new CountDownLatch(1);
        cluster.behaviors.put("n2 web", request -> {
            if (request.operation() == Operation.VALIDATE) {
                entered.countDown();
                new CountDownLatch(1).await();
            }
            return Result.ok();
        });
        CompletableFuture<Void> tick = cluster.checkers.get(N2).tick();
        entered.await();
        cluster.execute("stop", "web", N1, 0);
        cluster.intend("start", "web", N2);
        CompletableFuture<OperationRunner.Outcome> start = onN2(Operation.START);
        cluster.checkers.get(N2).yieldToOperations();
        assertThat(start.join().result().status()).isEqualTo(Status.OK);
        tick.join();
        assertThat(cluster.findings()).isEmpty();
    }

    private CompletableFuture<OperationRunner.Outcome> onN2(Operation operation) {
        Request request = new Request(operation, new ResourceId("web"), N2, Map.of(), Duration.ofSeconds(30), 0, false);
        return cluster.runners.get(N2).submit(AGENT, request);
    }
}
