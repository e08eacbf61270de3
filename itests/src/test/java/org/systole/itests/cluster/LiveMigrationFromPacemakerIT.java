package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.testbed.Bed;
import org.systole.testbed.BedOptions;
import org.systole.testbed.Programs;
import org.systole.testbed.story.Workspace;

/** {@code systole migrate} with the real Pacemaker, under a client that never stops. */
@Tag("cluster")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class LiveMigrationFromPacemakerIT {
    private static final String PACEMAKER = "/pacemaker-execd";
    private static final String SYSTOLE = "-XX:+ExitOnOutOfMemoryError";

    private final ScheduledExecutorService observer = Executors.newSingleThreadScheduledExecutor();
    private final List<String> answers = new CopyOnWriteArrayList<>();
    private Future<?> observation;
    private Bed bed;
    private PacemakerCluster cluster;
    private List<String> before;

    private void start(int nodes) throws IOException {
        Workspace workspace = Workspace.find();
        bed = Bed.create(new BedOptions(
                nodes, 1, workspace.distribution().orElseThrow(), workspace.tools(), workspace.logs("live-migration")));
        cluster = new PacemakerCluster(bed);
        cluster.start();
        before = cluster.fingerprint();
        observation = observer.scheduleWithFixedDelay(this::observe, 0, 100, TimeUnit.MILLISECONDS);
    }

    private void observe() {
        Programs.Ended request =
                Programs.run(bed.onClient(List.of("curl", "-fsS", "--noproxy", "*", "-m", "10", cluster.url())));
        answers.add(request.exit() == 0 ? "served" : "failed: " + request.text());
        if (answers.size() % 5 == 0 && cluster.runs(PACEMAKER) && cluster.runs(SYSTOLE) && cluster.runs(PACEMAKER)) {
            answers.add("both cluster managers are running");
        }
    }

    @AfterEach
    void close() {
        observer.shutdownNow();
        if (bed != null) {
            bed.close();
        }
    }

    private Programs.Ended migrate(String arguments) {
        return cluster.run("node1", "echo $$ > /run/migration.pid; exec systole migrate " + arguments);
    }

    private void complete(String subcommand) {
        Programs.Ended ended = migrate(subcommand);
        System.out.println(ended.text());
        assertThat(ended.exit()).as(ended.text()).isZero();
        assertThat(ended.text()).doesNotContain("Pacemaker's warning");
        boolean back = subcommand.equals("back");
        assertThat(cluster.runs(PACEMAKER)).isEqualTo(back);
        assertThat(cluster.runs(SYSTOLE)).isNotEqualTo(back);
        assertThat(cluster.require("node1", "crm_resource --wait; crm_attribute -n maintenance-mode -Gq"))
                .isEqualTo("false\n");
        assertThat(cluster.require("node2", "cd /var/lib/units; echo *.enable").strip())
                .isEqualTo(back ? "corosync.enable pacemaker.enable" : "systole.enable");
        assertUndisturbed();
    }

    private void assertUndisturbed() {
        assertThat(cluster.fingerprint()).isEqualTo(before);
        assertThat(observation.isDone()).isFalse();
        assertThat(Set.copyOf(answers)).containsExactly("served");
    }

    /** Kills the command when it is about to run a matching command on the last node. */
    private void interrupt(String subcommand, String pattern) {
        cluster.require("node1", "echo '" + cluster.webNode() + " .*" + pattern + "' > /run/interrupt");
        Programs.Ended ended = migrate(subcommand);
        assertThat(ended.exit()).as("%s: %s", pattern, ended.text()).isEqualTo(137);
        assertUndisturbed();
    }

    private void assertRecoversAKilledDaemon() {
        cluster.require(cluster.webNode(), "kill $(cat /run/nginx.pid)");
        await().atMost(PacemakerCluster.LIMIT)
                .until(() -> answers.stream().anyMatch(answer -> !answer.equals("served"))
                        && answers.get(answers.size() - 1).equals("served"));
    }

    @Test
    void twoNodesGoToSystoleAndBackWithAChangedConfiguration() throws IOException {
        start(2);
        String configuration = cluster.require("node1", "cibadmin -Q -o configuration");
        assertThat(cluster.require("node1", "systole migrate check"))
                .contains("IPaddr2 is replaced", "would not move or restart");
        assertThat(migrate("takeover --ssh false").exit()).isEqualTo(1);
        assertThat(cluster.require("node1", "cibadmin -Q -o configuration; ls /var/lib/systole"))
                .isEqualTo(configuration);

        complete("takeover");
        assertThat(migrate("takeover").text()).startsWith("Nothing to do");
        assertThat(cluster.require("node1", "cat /var/log/systole-console.log")).doesNotContain("it is ignored");
        assertThat(cluster.require("node1", "systole property show two-node")).contains("true");
        cluster.require("node1", "systole resource create added Dummy --group web; crm_resource --wait");
        assertThat(cluster.run("node1", "crm configure verify").text())
                .contains("WARNING")
                .doesNotContain("ERROR");
        complete("back");

        assertThat(cluster.require("node1", "crm_mon -1")).containsPattern("added.*Started node2");
        assertRecoversAKilledDaemon();
    }

    @Test
    void everyStepCanBeInterruptedAndRepeated() throws IOException {
        start(3);
        for (String step :
                List.of("authkeys", "cibadmin", "stop pacemaker", "stop corosync", "cat > cib.xml", "start systole")) {
            interrupt("takeover", step);
        }
        assertThat(cluster.run("node2", "systole migrate takeover").text()).contains("started on node1");
        // Longer than initdead, after which a node that has not started would be fenced.
        await().during(Duration.ofSeconds(50))
                .atMost(Duration.ofSeconds(70))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(this::assertUndisturbed);
        interrupt("takeover", "enable systole");
        complete("takeover");

        for (String step : List.of(
                "cibadmin",
                "stop systole",
                "clients --remove",
                "start corosync",
                "start pacemaker",
                "enable corosync")) {
            interrupt("back", step);
        }
        complete("back");
    }

    @Test
    void anUnfinishedMigrationCanBeReversedAndAPlannedMoveKeepsMaintenanceMode() throws IOException {
        start(2);
        interrupt("takeover", "start systole");
        complete("back");

        interrupt("takeover", "stop pacemaker");
        cluster.require("node2", "crm_resource --ban -r web --node node2");
        Programs.Ended held = migrate("takeover");
        assertThat(held.exit()).isEqualTo(1);
        assertThat(held.text()).contains("planned: Move server", "stays in maintenance mode");
        assertUndisturbed();

        cluster.require("node1", "crm_resource --clear -r web");
        complete("takeover");
        assertRecoversAKilledDaemon();
    }

    @Test
    void theCheckBlocksOnAClosedPortAndOnAPairThatWouldNotFailOver() throws IOException {
        start(2);
        new LinkCuts(bed).matching("udp dport 3435", (from, to) -> to == 2);
        cluster.require("node1", "crm_attribute -n stonith-enabled -v false; crm_resource --wait");

        Programs.Ended check = migrate("check");

        assertThat(check.exit()).as(check.text()).isEqualTo(1);
        assertThat(check.text())
                .contains(
                        "BLOCKED  node2: UDP port 3435 receives nothing",
                        "BLOCKED  [two-node] node1 could not take over")
                .doesNotContain("TCP port", "UDP port 3335");
        assertUndisturbed();
    }
}
