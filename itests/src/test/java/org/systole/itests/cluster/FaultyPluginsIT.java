package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.DemoBundle;
import org.systole.itests.platform.SampleBundles;
import org.systole.itests.platform.SetBundles;

/** A site's agent, fencing driver and notifier misbehave in turn, on one cluster of three nodes with fencing. */
@Tag("cluster")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class FaultyPluginsIT {
    private static final String PLUGIN = "demo.faultyplugins";
    private static final String JAR = "/var/lib/systole/deploy/faulty.jar";
    private static final String OBJECTS = """
            cibadmin -C -o resources -X '<primitive id="site" class="ocf" provider="demo" type="Faulty"><operations>
              <op id="site-monitor" name="monitor" interval="2s" timeout="5s" on-fail="ignore"/>
              </operations></primitive>'
            cibadmin -C -o resources -X '<primitive id="strip" class="stonith" type="fence_faulty">
              <instance_attributes id="strip-a"><nvpair id="strip-map" name="pcmk_host_map" value="spare:1"/>
              </instance_attributes><operations>
              <op id="strip-monitor" name="monitor" interval="2s" timeout="5s" on-fail="ignore"/>
              </operations></primitive>'
            """;
    private static final String USERS = """
            cd /var/tmp; systole plugin install users-1.jar demo.users.cfg lib-1.jar
            systole resource create users ocf:demo:Users op monitor interval=1s
            systole stonith create gateway fence_users pcmk_host_map=unused:1 op monitor interval=1s
            """;
    private static final String ALERT = """
            <alert id='pager' path='faulty'><meta_attributes id='pager-meta'>
            <nvpair id='pager-timeout' name='timeout' value='5s'/></meta_attributes>
            <recipient id='pager-to' value='ops'/></alert>""";

    @TempDir
    private static Path work;

    private static TestCluster cluster;
    private static int changes;

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    static void start() throws IOException {
        Path jar = DemoBundle.build(work.resolve("first"), "FaultyPlugins");
        cluster = TestCluster.start("faulty-plugins", ClusterSpec.ofNodes(3).prepare((bed, node) -> {
            Files.createDirectories(bed.inside(node, JAR).getParent());
            Files.copy(jar, bed.inside(node, JAR));
        }));
        cluster.require("node1", OBJECTS);
        cluster.configure("alerts", ALERT);
        provideSets();
        cluster.require("node1", USERS);
        cluster.awaitSettled();
    }

    private static void provideSets() throws IOException {
        Path first = SetBundles.library(work, "1.0.0");
        Path second = SetBundles.library(work, "2.0.0");
        Map<String, Path> jars = Map.of(
                "lib-1.jar", first,
                "lib-2.jar", second,
                "lib-throws.jar", new SampleBundles(work).library("1.2.0", "throw new IllegalStateException();"),
                "users-1.jar", SetBundles.users(work, "1.0.0", first),
                "users-2.jar", SetBundles.users(work, "2.0.0", second));
        for (Map.Entry<String, Path> jar : jars.entrySet()) {
            Files.copy(jar.getValue(), cluster.bed().inside("node1", "/var/tmp/" + jar.getKey()));
        }
        Files.writeString(cluster.bed().inside("node1", "/var/tmp/demo.users.cfg"), SetBundles.SETTINGS);
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "monitor, HANG, monitor for site in agent ocf:demo:Faulty was interrupted and has not returned",
        "monitor, ERROR, monitor for site in agent ocf:demo:Faulty keeps failing: failed with java.lang.AssertionError",
        "monitor, LEAK, it leaks threads",
        "check, HANG, monitor for strip in fencing driver fence_faulty was interrupted and has not returned",
        "check, ERROR, monitor for strip in fencing driver fence_faulty keeps failing",
        "check, LEAK, it leaks threads",
        "deliver, HANG, deliver for pager in notifier faulty was interrupted and has not returned",
        "deliver, ERROR, deliver for pager in notifier faulty keeps failing",
        "deliver, LEAK, it leaks threads"
    })
    void faultIsReportedAndDisturbsNothing(String call, String fault, String problem) throws IOException {
        Map<String, List<Long>> before = processes();
        List<String> daemons = starts("daemon");
        setFault(call, fault, true);
        try {
            causeEvents(call, 3);
            soon().untilAsserted(() -> assertThat(status("node1").lines())
                    .anyMatch(line -> line.contains("plug-in " + PLUGIN) && line.contains(problem)));
        } finally {
            setFault(call, fault, false);
        }
        awaitResumed(call);
        assertThat(processes()).isEqualTo(before);
        assertThat(starts("daemon")).isNotEmpty().isEqualTo(daemons);
    }

    /** Each row has the jars, a line that overrides the working settings, and the cause. */
    @ParameterizedTest
    @CsvSource({
        "'', directory = /tmp, it would break resource users: its monitor returns NOT_RUNNING",
        "'', gateway = mistyped, it would break fence device gateway: its monitor fails: cannot reach ${gateway}",
        "'', tries = 5s, NumberFormatException",
        "lib-throws.jar, '', it would break resource users",
        "lib-2.jar, '', it needs the package demo.lib in version 1.0.0 or later",
        "users-2.jar, '', it needs the package demo.lib in version 2.0.0 or later",
        "users-2.jar lib-2.jar, directory = /tmp, it would break resource users"
    })
    void faultySettingsLibraryOrSetIsRolledBack(String jars, String setting, String cause) {
        String rows = "systole plugin list | grep -E '^demo.(lib|users)'";
        String before = cluster.require("node1", rows);
        List<String> starts = starts("users");

        String said = cluster.run("node1", """
                        cd /var/tmp; mkdir -p new; { cat demo.users.cfg; echo '%s'; } > new/demo.users.cfg
                        systole plugin install %s %s
                        """.formatted(setting, jars, setting.isEmpty() ? "" : "new/demo.users.cfg"))
                .text();

        assertThat(said).contains("was rolled back", cause).doesNotContain("mistyped");
        assertThat(cluster.require("node2", rows)).isEqualTo(before);
        assertThat(status("node1")).doesNotContain("demo.users", "demo.lib", "of users", "of gateway");
        assertThat(starts("users")).isNotEmpty().isEqualTo(starts);
    }

    @ParameterizedTest
    @CsvSource({
        "deliver, HEAP, pager, deliver for pager in notifier faulty",
        "deliver, EXIT, pager, deliver for pager in notifier faulty",
        "monitor, HEAP, site, monitor for site in agent ocf:demo:Faulty",
        "monitor, EXIT, site, monitor for site in agent ocf:demo:Faulty",
        "check, HEAP, strip, monitor for strip in fencing driver fence_faulty",
        "check, EXIT, " + PLUGIN + ", monitor for strip in fencing driver fence_faulty"
    })
    void crashEndsOnlyOneNode(String call, String fault, String name, String description) throws IOException {
        Map<String, List<Long>> before = processes();
        String named = description + " of plug-in " + PLUGIN;
        String victim;
        setFault(call, fault, true);
        try {
            causeEvents(call, 1);
            victim = awaitVictim();
            awaitSuspension(victim, named);
            if (fault.equals("HEAP")) {
                assertThat(Files.readAllLines(cluster.bed().inside(victim, "/var/lib/systole/var/log/systole.log")))
                        .anyMatch(line -> line.contains("SY-1624") && line.contains(named));
            }
            soon().until(() -> isRestarted(victim, before));
            soon().until(() -> cluster.status().online(other(victim)).contains(victim));
            cluster.awaitService(".*");
            assertThat(victims()).containsExactly(victim);
            awaitSuspension(victim, named);
        } finally {
            setFault(call, fault, false);
            soon().untilAsserted(() -> cluster.require("node1", "systole plugin resume " + name));
            resumeBystander("node1");
        }
        awaitResumed(call);
        cluster.awaitSettled();
        assertOthersSurvived(victim, before);
    }

    @Test
    void startThatHaltsWaitsForTheNodeAndIsResumedByAnUpdate() throws IOException {
        Map<String, List<Long>> before = processes();
        cluster.require("node1", "crm_resource -r site --meta -p target-role -v Stopped; crm_resource --wait");
        setFault("start", "HALT", true);
        cluster.run("node1", "crm_resource -r site --meta -p target-role -v Started");
        String victim = awaitVictim();
        try {
            soon().until(() -> !cluster.stack().isRunning(victim) || isRestarted(victim, before));
            awaitSuspension(victim, "start for site in agent ocf:demo:Faulty");
            cluster.cutPower(victim);
            cluster.awaitService("(?!" + victim + ").*");
            assertThat(status(other(victim))).contains("is suspended on all nodes");
            assertThat(victims()).containsExactly(victim);
        } finally {
            setFault("start", "HALT", false);
        }
        Path update = DemoBundle.build(work.resolve("second"), "FaultyPlugins");
        assertThat(Files.mismatch(update, cluster.bed().inside(victim, JAR))).isNotNegative();
        for (String node : cluster.members()) {
            Path staged = Files.copy(update, cluster.bed().inside(node, "/var/lib/systole/update.tmp"));
            Files.move(staged, cluster.bed().inside(node, JAR), StandardCopyOption.ATOMIC_MOVE);
        }
        soon().until(() -> cluster.status().text(other(victim)).matches("(?s).*Faulty\\):\\s+Started.*"));
        cluster.restorePower(victim);
        resumeBystander(other(victim));
        cluster.awaitSettled();
        awaitResumed("monitor");
        assertOthersSurvived(victim, before);
    }

    @Test
    void powerCutDuringADeliverySuspendsNothing() throws IOException {
        setFault("deliver", "HANG", true);
        causeEvents("deliver", 1);
        String victim = awaitVictim();
        cluster.cutPower(victim);
        setFault("deliver", "HANG", false);
        soon().until(() -> !nodesWith("completed.deliver").isEmpty());
        assertThat(status(other(victim))).doesNotContain("suspended");
        cluster.restorePower(victim);
        cluster.awaitSettled();
        awaitResumed("deliver");
    }

    private static ConditionFactory soon() {
        return await().atMost(TestCluster.LIMIT).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1));
    }

    private static void setFault(String call, String fault, boolean on) throws IOException {
        for (String node : cluster.members()) {
            Path flag = cluster.bed().inside(node, "/var/tmp/fault." + call + "." + fault);
            Files.deleteIfExists(cluster.bed().inside(node, "/var/tmp/" + (on ? "entered" : "completed." + call)));
            if (on) {
                Files.createFile(flag);
            } else {
                Files.deleteIfExists(flag);
            }
        }
    }

    /** The node may end before it has answered. */
    private static void causeEvents(String call, int count) {
        for (int i = 0; i < count && call.equals("deliver"); i++) {
            cluster.run("node1", "crm_attribute -t rsc_defaults -n resource-stickiness -v " + (1000 + ++changes));
        }
    }

    private static List<String> nodesWith(String file) {
        return cluster.members().stream()
                .filter(node -> Files.exists(cluster.bed().inside(node, "/var/tmp/" + file)))
                .toList();
    }

    private static List<String> victims() {
        return nodesWith("entered");
    }

    private static String awaitVictim() {
        return soon().pollInterval(Duration.ofMillis(100))
                .until(FaultyPluginsIT::victims, nodes -> !nodes.isEmpty())
                .get(0);
    }

    private static void awaitSuspension(String victim, String call) {
        soon().untilAsserted(() -> assertThat(status(other(victim)).lines())
                .anyMatch(line -> line.contains(victim) && line.contains(call) && line.contains("is suspended")));
    }

    private static void awaitResumed(String call) {
        causeEvents(call, 1);
        soon().until(() -> !nodesWith("completed." + call).isEmpty());
        soon().untilAsserted(() -> assertThat(status("node1")).doesNotContain("plug-in " + PLUGIN, "alert-failing"));
    }

    /** Every call that is in progress during a crash is suspended, so the other plug-in may be affected too. */
    private static void resumeBystander(String node) {
        if (status(node).contains("of plug-in demo.users")) {
            soon().untilAsserted(() -> cluster.require(node, "systole plugin resume demo.users"));
        }
    }

    private static void assertOthersSurvived(String victim, Map<String, List<Long>> before) {
        Map<String, List<Long>> after = processes();
        after.keySet().remove(victim);
        assertThat(before).containsAllEntriesOf(after);
        assertThat(cluster.ranTwice()).isFalse();
    }

    private static boolean isRestarted(String node, Map<String, List<Long>> before) {
        return cluster.stack().isRunning(node) && !cluster.pids(node, "java").containsAll(before.get(node));
    }

    private static String other(String node) {
        return node.equals("node1") ? "node2" : "node1";
    }

    private static String status(String node) {
        return cluster.run(node, "systole status").text();
    }

    private static Map<String, List<Long>> processes() {
        return cluster.members().stream().collect(Collectors.toMap(node -> node, node -> cluster.pids(node, "java")));
    }

    /** The identity of each start of a resource. */
    private static List<String> starts(String resource) {
        return cluster.require("node1", "cibadmin -Q -o status")
                .lines()
                .filter(line -> line.contains("operation_key=\"" + resource + "_start_0\""))
                .toList();
    }
}
