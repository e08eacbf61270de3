package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.NeedsTestBed;
import org.systole.itests.fixture.TestCluster;
import org.systole.testkit.PrivateSystemd;

/** Units, init scripts and other programs of the machine as resources of real nodes. */
@Timeout(900)
@NeedsTestBed
class SystemServicesIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String NODE = "node1";
    private static final String UNITS = "/var/tmp/units";

    private static final String INIT_SCRIPT = """
            #!/bin/bash
            case $1 in
            start) grep SigBlk /proc/self/status > /run/files;;
            stop) rm -f /run/files;;
            status) [ -e /run/files ] || exit 3;;
            esac
            """;
    private static final String AGENT = """
            #!/bin/sh
            case $1 in
            meta-data) echo '<resource-agent name="Word"><parameters><parameter name="word"/></parameters></resource-agent>';;
            start) echo "$OCF_RESKEY_word $OCF_RESKEY_crm_feature_set" > /run/word;;
            stop) rm -f /run/word;;
            monitor) [ -e /run/word ] || exit 7;;
            esac
            """;
    private static final String FENCE_AGENT = """
            #!/bin/sh
            input=$(cat)
            case "$* $input" in
            *metadata*) echo '<resource-agent name="fence_word"><parameters><parameter name="word"/><parameter name="plug"/>'
              echo '</parameters><actions><action name="on"/><action name="off"/><action name="status"/>'
              echo '<action name="monitor"/></actions></resource-agent>';;
            *) echo "$input" >> /run/fence;;
            esac
            """;
    private static final String WORD_RESOURCES = """
            <primitive id="word" class="ocf" provider="test" type="Word"/>
            <primitive id="disk" class="ocf" provider="heartbeat" type="Filesystem"><instance_attributes id="disk-a">
              <nvpair id="disk-1" name="device" value="tmpfs"/><nvpair id="disk-2" name="fstype" value="tmpfs"/>
              <nvpair id="disk-3" name="directory" value="/run/größe€%1$d"/></instance_attributes></primitive>
            <primitive id="power" class="stonith" type="fence_word"><instance_attributes id="power-a">
              <nvpair id="power-1" name="word" value="größe€%1$d"/><nvpair id="power-2" name="pcmk_host_list" value="node1"/>
              </instance_attributes></primitive>
            """;
    private static final String ALERT = """
            <alerts><alert id="tell" path="command"><instance_attributes id="tell-a">
              <nvpair id="tell-1" name="program" value="/var/tmp/ärger€"/></instance_attributes>
              <recipient id="tell-to" value="jürgen€"/></alert></alerts>
            """;

    private TestCluster cluster;

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private void install(String path, String text) throws IOException {
        Path file = cluster.bed().inside(NODE, path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Through a file, so that the locale of this JVM cannot change the text. */
    private String shell(String script) throws IOException {
        install("/var/tmp/script", script);
        return cluster.require(NODE, "bash -e /var/tmp/script");
    }

    private void awaitOutput(String node, String command, String... expected) {
        await().atMost(SOON)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(cluster.require(node, command + " || true"))
                        .as(() -> command + "\n" + cluster.status().text(node))
                        .contains(expected));
    }

    private PrivateSystemd startSystemd(String node) throws IOException {
        Path units = Files.createDirectories(cluster.bed().inside(node, UNITS));
        Files.writeString(units.resolve("slow.service"), """
                [Service]
                Type=oneshot
                RemainAfterExit=yes
                ExecStart=/bin/sh -c 'until [ -e /run/go ]; do sleep 0.2; done'
                """);
        Files.writeString(units.resolve("db@.service"), """
                [Unit]
                Wants=slow.service
                After=slow.service
                [Service]
                ExecStartPre=/bin/touch /run/started-%i
                ExecStart=/bin/sleep 98765
                """);
        String pid = String.valueOf(cluster.bed().pid1(node).orElseThrow());
        return PrivateSystemd.start(List.of("nsenter", "-t", pid, "-m", "-u", "-i", "-n", "-p", "--"), "/run", UNITS);
    }

    private List<ProcessHandle> databases(String node) {
        return cluster.bed().processesOf(node).stream()
                .filter(process -> process.info().commandLine().orElse("").endsWith("sleep 98765"))
                .toList();
    }

    @Test
    @Tag("cluster")
    void aUnitWhoseQueuedStartTimesOutMovesAndNeverStartsOnTheFirstNode() throws IOException {
        assumeTrue(PrivateSystemd.isInstalled(), "systemd is not installed");
        cluster = TestCluster.start(
                "queued-start",
                ClusterSpec.empty(2)
                        .withFile(
                                "agent-ocf.conf", "systemd_units = " + UNITS + "\nsystemd_runtime = " + UNITS + "\n"));
        PrivateSystemd first = startSystemd("node1");
        PrivateSystemd second = startSystemd("node2");
        try (first;
                second) {
            cluster.require("node2", "touch /run/go");
            awaitOutput(NODE, "crm_resource --list-agents", "systemd:db@\n");
            cluster.require(NODE, """
                    cibadmin -M -c -X '<cib><configuration><resources><primitive id="db" class="systemd" type="db@main">
                    <operations><op id="db-s" name="start" interval="0" timeout="15s"/>
                    <op id="db-m" name="monitor" interval="2s" timeout="20s"/></operations></primitive></resources>
                    <constraints><rsc_location id="first" rsc="db" node="node1" score="100"/></constraints>
                    </configuration></cib>'""");
            awaitOutput("node1", "systemctl list-jobs", "db@main.service");
            await().atMost(SOON).until(() -> databases("node2").size() == 1);

            cluster.require("node1", "touch /run/go");
            awaitOutput("node1", "systemctl list-jobs", "No jobs");
            assertThat(databases("node1")).isEmpty();
            assertThat(cluster.require("node1", "ls /run")).doesNotContain("started-main");
            assertThat(cluster.require("node2", "ls /run")).contains("started-main");
            assertThat(cluster.require(NODE, "crm_verify -LV 2>&1")
                            + cluster.status().text(NODE))
                    .doesNotContain("missing");

            awaitOutput(NODE, "crm_mon -1", "Started node2");
            ProcessHandle killed = databases("node2").get(0);
            killed.destroyForcibly();
            await().atMost(SOON).until(() -> databases("node2").stream().anyMatch(now -> !now.equals(killed)));
        }
    }

    @Test
    @Tag("slow")
    void classServiceRunsAnInitScript() throws IOException {
        cluster = TestCluster.start("class-service", ClusterSpec.empty(1));
        install("/etc/init.d/files", INIT_SCRIPT);
        awaitOutput(NODE, "crm_resource --list-agents service", "files\n");
        assertThat(cluster.require(NODE, "crm_resource --list-standards").lines())
                .contains("lsb", "service");

        cluster.configure("resources", "<primitive id='files' class='service' type='files'/>");

        awaitOutput(NODE, "cat /run/files", "SigBlk:\t0000000000000000");
        assertThat(cluster.require(NODE, "crm_verify -LV 2>&1")).doesNotContain("agent-missing");
        cluster.require(NODE, "crm_resource -r files --meta -p target-role -v Stopped");
        awaitOutput(NODE, "test -e /run/files || echo gone", "gone");
    }

    @Test
    @Tag("slow")
    void clusterMonRunsWithoutFailures() throws IOException {
        assumeTrue(
                Files.exists(Path.of("/usr/lib/ocf/resource.d/pacemaker/ClusterMon")),
                "pacemaker-resource-agents is not installed");
        cluster = TestCluster.start("cluster-mon", ClusterSpec.empty(1));
        cluster.configure("resources", """
                <primitive id="page" class="ocf" provider="pacemaker" type="ClusterMon"><instance_attributes id="page-a">
                <nvpair id="page-1" name="update" value="1"/><nvpair id="page-2" name="htmlfile" value="/run/page.html"/>
                </instance_attributes><operations><op id="page-m" name="monitor" interval="1s" timeout="20s"/></operations>
                </primitive>""");

        awaitOutput(NODE, "cat /run/page.html", "Started node1");
        awaitOutput(NODE, "cibadmin -Q -o status", "page_monitor_1000");
        assertThat(cluster.require(NODE, "crm_mon -1 -f")).doesNotContain("fail-count", "Failed");

        cluster.require(NODE, "crm_resource -r page --meta -p target-role -v Stopped");
        awaitOutput(NODE, "pgrep -f 'page[.]html' || echo ended", "ended");
    }

    @Test
    @Tag("slow")
    void textOutsideAsciiArrivesIntactInEveryLocale() throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/share/i18n/locales/de_DE")), "locales is not installed");
        cluster = TestCluster.start("locales", ClusterSpec.empty(1).withAgent("test/Word", AGENT));
        install("/var/tmp/agents/fence_word", FENCE_AGENT);
        install("/var/tmp/alert", "#!/bin/sh\necho \"$CRM_alert_recipient\" >> /run/alert\n");
        install("/var/tmp/alerts.xml", ALERT);
        shell("mv /var/tmp/alert /var/tmp/ärger€; cibadmin -C -o configuration -x /var/tmp/alerts.xml\n"
                + "localedef -i de_DE -f ISO-8859-1 /var/tmp/latin1");
        List<String> locales = List.of("", "LANG=C", "LC_ALL=POSIX", "LOCPATH=/var/tmp LANG=latin1");
        for (int round = 0; round < locales.size(); round++) {
            String env = "env -u LC_ALL " + locales.get(round);
            cluster.bed().killJvm(NODE);
            shell("rm -f /run/alert; mkdir /run/größe€" + round + "\n" + env
                    + " SYSTOLE_FENCE_AGENTS=/var/tmp/agents setsid -f systole node < /dev/null"
                    + " >> /var/log/systole-console.log 2>&1");
            await().atMost(SOON).until(() -> cluster.status().online(NODE).contains(NODE));
            awaitOutput(NODE, "crm_resource --list-agents", "ocf:test:Word", "fence_word");

            cluster.configure("resources", WORD_RESOURCES.formatted(round));
            String typed = locales.get(round).contains("latin1") ? "$'p\\xe4ss'" : "päss";
            String set = env + " crm_resource -r word -p word -v " + typed + round;
            shell(set);

            awaitOutput(NODE, "cat /run/word", "päss" + round + " " + featureSet());
            awaitOutput(NODE, "cat /proc/mounts", " /run/größe€" + round + " ");
            awaitOutput(NODE, "cat /run/fence", "word=größe€" + round);
            awaitOutput(NODE, "cat /run/alert", "jürgen€");
            assertThat(shell("cibadmin -Q > /run/cib.xml; export CIB_file=/run/cib.xml; " + set + "x; cat $CIB_file"))
                    .contains("value=\"päss" + round + "x\"");
        }
    }

    private String featureSet() {
        return cluster.require(NODE, "cibadmin -Q | grep -o -m 1 'crm_feature_set=\"[^\"]*' | cut -d '\"' -f 2");
    }
}
