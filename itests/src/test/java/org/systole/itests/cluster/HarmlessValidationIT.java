package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;

/** Dry runs and failover checks with Debian's agents, judged by the checksums of the nodes' files. */
@Tag("cluster")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class HarmlessValidationIT {
    private static final String AGENTS = "/usr/lib/ocf/resource.d/heartbeat/";
    private static final String TRACES = "/var/lib/systole/var/log/trace";

    /** Lists all that belongs to the node alone, except the files of Systole and its JVM. */
    private static final String FILES = """
            files() {
                find / /etc /var /run /tmp /dev /dev/shm -xdev \\( -path /var/lib/systole -o -path '/run/systole*' \\
                    -o -path '/var/log/systole*' -o -path '/tmp/hsperfdata*' -o -path /proc -o -path /sys \\) \\
                    -prune -o "$@"
            }
            { files -printf '%p %y %m %U %G %l\\n'; files -type f -exec md5sum {} +; } | sort -u
            """;

    private static final Pattern PARAMETER = Pattern.compile("<parameter\\s[^>]*?name=\"([^\"]+)\"[^>]*>");

    private TestCluster cluster;

    @BeforeEach
    void needsTheAgents() {
        assumeTrue(Files.isExecutable(Path.of(AGENTS + "anything")), "skipped: apt-get install resource-agents");
    }

    private List<String> files(String node) {
        return cluster.require(node, FILES).lines().toList();
    }

    private void assertUnchanged(String node, List<String> before) {
        List<String> after = files(node);
        assertThat(after.stream().filter(line -> !before.contains(line))).isEmpty();
        assertThat(after).hasSameSizeAs(before);
    }

    /** Returns the trace of the validation, which is empty if the script did not end within the dry run's limit. */
    private String dryRun(String id, String definition) {
        return cluster.require(
                "node1",
                "mkdir -p /var/lib/systole/run/trace; touch /var/lib/systole/run/trace/" + id
                        + "; systole resource create " + id + " " + definition + " --dry-run > /dev/null 2>&1 || true"
                        + "; grep -hsx 'exit code [0-9]* after .*' " + TRACES + "/" + id + ".validate-all.* || true");
    }

    @Test
    void aDryRunLeavesPostgresAbleToStart() throws IOException {
        assumeTrue(Files.isExecutable(PostgresIT.PROGRAMS.resolve("postgres")), "skipped: needs postgresql-15");
        try (TestCluster started = TestCluster.start("dry-run-pgsql", ClusterSpec.empty(1))) {
            cluster = started;
            cluster.require("node1", """
                    rm -rf /etc/postgresql/15
                    install -d -o postgres -g postgres /var/lib/postgresql /var/log/postgresql /run/postgresql
                    pg_createcluster --locale C.UTF-8 --port 5432 15 main -- --no-sync
                    """);
            String parameters = "pgctl=" + PostgresIT.PROGRAMS + "/pg_ctl pgdata=/var/lib/postgresql/15/main"
                    + " config=/etc/postgresql/15/main/postgresql.conf rep_mode=sync node_list=node1"
                    + " master_ip=10.0.0.99 restore_command=false socketdir=/run/postgresql"
                    + " tmpdir=/var/lib/postgresql/tmp";
            List<String> before = files("node1");

            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(() -> assertThat(dryRun("db", "pgsql " + parameters + " promotable"))
                            .contains("exit code 0 "));

            assertUnchanged("node1", before);
            cluster.require("node1", "pg_ctlcluster 15 main start; pg_ctlcluster 15 main stop");
            // The same validation without Systole does change the configuration.
            cluster.require(
                    "node1",
                    "env OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=db OCF_RESKEY_CRM_meta_master_max=1 "
                            + parameters.replaceAll("(\\w+=)", "OCF_RESKEY_$1") + " " + AGENTS + "pgsql validate-all"
                            + " || true; grep recovery.conf /etc/postgresql/15/main/postgresql.conf");
        }
    }

    @Test
    void theFailoverCheckDoesNotBreakTheFailover() throws IOException {
        try (TestCluster started = TestCluster.start("check-symlink", ClusterSpec.empty(2))) {
            cluster = started;
            cluster.onEachNode(node -> cluster.require(node, "mkdir -p /var/local /var/shared/logs"));
            cluster.require("node1", """
                    systole property set stonith-enabled=false
                    systole standby node2 --wait
                    systole resource create link symlink link=/var/local/logs target=/var/shared/logs --group app
                    systole resource create daemon anything binfile=/bin/sleep cmdline_options=3600 \\
                        logfile=/var/local/logs/out pidfile=/run/daemon.pid --group app --wait
                    """);
            List<String> before = files("node2");
            cluster.require("node1", "systole online node2 --wait");

            assertThat(cluster.require("node1", "systole failover check app"))
                    .contains("No check has failed.")
                    .doesNotContain("unchecked", "no response");

            assertUnchanged("node2", before);
            assertThat(cluster.run("node2", "systole agent ocf:heartbeat:anything start -p binfile=/bin/sleep")
                            .text())
                    .contains("nothing was started", "resource daemon on node1");
            cluster.require("node1", "systole standby node1 --wait");
            await().atMost(TestCluster.LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> cluster.run("node2", "test -L /var/local/logs && kill -0 $(cat /run/daemon.pid)")
                                    .exit()
                            == 0);
        }
    }

    @Test
    void noAgentOfDebianChangesAFileInADryRun() throws IOException {
        try (TestCluster started = TestCluster.start("dry-run-all", ClusterSpec.empty(1))) {
            cluster = started;
            List<String> types = cluster.require("node1", "systole agent list ocf")
                    .lines()
                    .filter(line -> line.matches("ocf:(heartbeat|pacemaker):\\S+"))
                    .toList();
            List<String> before = files("node1");

            List<String> notRun = new ArrayList<>();
            for (String type : types) {
                if (dryRun(type.replaceAll("\\W", "_"), type + " " + parameters(type))
                        .isBlank()) {
                    notRun.add(type);
                }
            }

            System.out.println(types.size() + " scripts; refused earlier, without validation or too slow: " + notRun);
            assertUnchanged("node1", before);
            assertThat(types.size() - notRun.size()).as("except %s", notRun).isGreaterThan(100);
            // The comparison does notice what a validation creates.
            cluster.run(
                    "node1",
                    "OCF_ROOT=/usr/lib/ocf OCF_RESKEY_binfile=/bin/sleep OCF_RESKEY_logfile=/var/new/log " + AGENTS
                            + "anything validate-all");
            assertThat(files("node1")).anyMatch(line -> line.startsWith("/var/new "));
        }
    }

    /** The required parameters, and those for which scripts create directories, as paths that do not exist. */
    private String parameters(String type) {
        String script =
                "/usr/lib/ocf/resource.d/" + type.substring("ocf:".length()).replace(':', '/');
        // Only the dry run is to be judged, so this call's files go elsewhere.
        String metadata = cluster.run(
                        "node1",
                        "unshare -m sh -c 'mount -nt tmpfs run /run; OCF_ROOT=/usr/lib/ocf " + script + " meta-data'")
                .output();
        return PARAMETER
                .matcher(metadata)
                .results()
                .filter(match -> match.group().contains("required=\"1\"")
                        || match.group(1).matches("(pid|log)_?(file|dir)?"))
                .map(match -> match.group(1))
                .distinct()
                .map(name -> name + (name.startsWith("bin") ? "=/bin/sleep" : "=/var/new/" + name + "/file"))
                .collect(Collectors.joining(" "));
    }
}
