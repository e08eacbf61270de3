package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.PlugInBuilder;
import org.systole.testbed.BedException;

/** The voter node1, the worker node2 with the workers' key, and the worker node3 with the cluster key. */
@Tag("cluster")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class WorkersKeyIT {
    private static final String BASE = "/var/lib/systole";
    private static final String DENIED = "only the workers' key";
    private static final String AGENT = """
            #!/bin/sh
            id=${OCF_RESOURCE_INSTANCE%:*}
            state=/var/tmp/$id.state
            case $1 in
            meta-data) echo '<resource-agent name="App"><parameters><parameter name="password"/>
                <parameter name="token"/></parameters><actions><action name="promote" timeout="60"/>
                <action name="demote" timeout="60"/></actions></resource-agent>' ;;
            start) echo "start $id $OCF_RESKEY_password $OCF_RESKEY_token" >> /var/tmp/calls; echo 0 > $state
                [ $id != db ] || crm_attribute --promotion -v 10 ;;
            promote) crm_attribute -l forever -n db-data-status -v LATEST &&
                crm_attribute -n db_REPL_INFO -s replication -v $(uname -n) &&
                crm_attribute -l reboot -N node3 -n db-status -v follower && echo 8 > $state ;;
            demote) echo 0 > $state ;;
            stop) echo "stop $id $OCF_RESKEY_password $OCF_RESKEY_token" >> /var/tmp/calls; rm -f $state ;;
            monitor) exit $(cat $state 2>/dev/null || echo 7) ;;
            esac
            """;

    private TestCluster cluster;

    @Test
    void theWorkersKeySufficesForAgentsAndForNothingElse() throws IOException {
        ClusterSpec spec = ClusterSpec.empty(1).withSpareMachines(2).withSettings("keepalive 2", "deadtime 30");
        try (TestCluster started = TestCluster.start("workers-key", spec)) {
            cluster = started;
            configure();
            agentsWork();
            aWaitSeesWhatWasDoneOnAnotherNode();
            changesAreRefused();
            aVotersPluginArrives();
            secretsOutsideTheScopeNeverArrive();
            aResourceThatLeavesTheScopeStopsWithItsSecrets();
            aRotationStopsNothing();
            aRebootWithinDeadtimeIsNoLoss();
        }
    }

    /** Here node1 and node2 are workers, and node3 to node5 are voters. */
    @Test
    void workersThatSwitchToTheirKeyOutliveTheVotersAndFailOver() throws IOException {
        List<String> voters = List.of("node3", "node4", "node5");
        try (TestCluster started =
                TestCluster.start("workers-key-failover", ClusterSpec.ofNodes(5).withWorkers())) {
            cluster = started;
            String daemon = cluster.require("node2", "cat /run/daemon.pid");
            for (String worker : List.of("node1", "node2")) {
                Files.writeString(
                        cluster.bed().inside(worker, BASE + "/authkeys"),
                        cluster.require("node3", "systole worker key"));
                awaitOutput(worker, "crm_attribute -l reboot -N node3 -n switched -v no 2>&1", DENIED);
                awaitOutput(worker, "systole status", "HEALTHY");
            }

            voters.forEach(cluster::cutPower);
            awaitOutput("node2", "systole status", "has no session with a voter");
            cluster.awaitService("node2");
            voters.forEach(cluster::restorePower);
            awaitOutput("node2", "systole status", "HEALTHY");
            assertThat(cluster.require("node2", "cat /run/daemon.pid")).isEqualTo(daemon);

            cluster.bed().pause("node2");
            cluster.awaitService("node1");
            assertThat(cluster.fencings()).containsExactly("node2");
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    private void awaitOutput(String node, String command, String text) {
        await().atMost(TestCluster.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreException(BedException.class)
                .untilAsserted(
                        () -> assertThat(cluster.run(node, command).text()).contains(text));
    }

    private void join(String node, String options) throws IOException {
        cluster.require(node, "systole join " + options + " " + cluster.require("node1", "systole invite --quiet"));
        cluster.require(node, "mkdir -p " + BASE + "/ocf/resource.d/test");
        Files.writeString(cluster.bed().inside(node, BASE + "/ocf/resource.d/test/App"), AGENT);
        cluster.require(
                node,
                "cd " + BASE + "; chmod 755 ocf/resource.d/test/App;"
                        + " printf 'ocf_root = %s/ocf\\nsystemctl =\\n' $PWD > agent-ocf.conf");
        cluster.startSoftware(node);
    }

    private void configure() throws IOException {
        cluster.require("node1", "systole property set stonith-enabled=false");
        join("node2", "--worker");
        join("node3", "--worker --cluster-key");
        assertThat(cluster.require("node2", "cat " + BASE + "/authkeys"))
                .isEqualTo(cluster.require("node1", "systole worker key"));
        awaitOutput("node1", "systole status", "3/3");
        cluster.require("node1", "echo hidden-login-1 | systole user add ana administrator");
        String agent = "class='ocf' provider='test' type='App'";
        cluster.require(
                "node3",
                "cibadmin --modify --allow-create --xml-text \"<configuration><resources>"
                        + "<primitive id='mine' " + agent + ">" + secrets("mine", "violet") + "</primitive>"
                        + "<primitive id='other' " + agent + ">" + secrets("other", "hidden-plain") + "</primitive>"
                        + "<clone id='dbs'><meta_attributes id='m'><nvpair id='p' name='promotable' value='true'/>"
                        + "</meta_attributes><primitive id='db' " + agent + "/></clone></resources><constraints>"
                        + scope("mine", "node2", "") + scope("other", "node3", "") + scope("dbs", "node2", "")
                        + scope("dbs", "node3", "-INFINITY") + "</constraints><alerts><alert id='a' path='/bin/true'>"
                        + "<recipient id='r' value='hidden-recipient'/></alert></alerts></configuration>\"");
        cluster.require("node3", "cibsecret set mine token indigo; cibsecret set other token hidden-stored");
        cluster.require("node3", "systole resource enable mine; systole resource enable other");
    }

    private static String secrets(String id, String password) {
        return ("<instance_attributes id='%1$s-i'><nvpair id='%1$s-p' name='password' value='%2$s'/>"
                        + "</instance_attributes><meta_attributes id='%1$s-m'>"
                        + "<nvpair id='%1$s-t' name='target-role' value='Stopped'/></meta_attributes>")
                .formatted(id, password);
    }

    private static String scope(String id, String node, String score) {
        return "<rsc_location id='%1$s-%2$s' rsc='%1$s' node='%2$s' score='%3$s' resource-discovery='exclusive'/>"
                .formatted(id, node, score.isEmpty() ? "1" : score);
    }

    private void agentsWork() {
        awaitOutput("node2", "cat /var/tmp/calls", "start mine violet indigo");
        awaitOutput("node3", "cat /var/tmp/calls", "start other hidden-plain hidden-stored");
        awaitOutput("node2", "cat /var/tmp/db.state", "8");
        assertThat(cluster.require("node1", "cibadmin -Q")).contains("db_REPL_INFO", "LATEST", "follower");
    }

    /** Another node's attribute does not concern the worker, so it would arrive only with the next batch. */
    private void aWaitSeesWhatWasDoneOnAnotherNode() {
        for (int round = 0; round < 3; round++) {
            cluster.require("node1", "crm_attribute -l reboot -n round -v " + round);
            assertThat(cluster.require("node2", "systole wait >&2 && crm_attribute -l reboot -N node1 -n round -G"))
                    .contains("value=" + round);
        }
    }

    private void changesAreRefused() throws IOException {
        Files.copy(
                new PlugInBuilder(cluster.bed().directory().resolve("flag")).flag(),
                cluster.bed().inside("node2", "/var/tmp/flag.jar"));
        String configuration = cluster.require("node1", "cibadmin -Q --scope configuration");
        cluster.require("node2", "systole standby node2 --dry-run");
        for (String command : List.of(
                "systole resource disable other",
                "systole resource disable other --dry-run",
                "systole failover check",
                "systole failover check --dry-run",
                "systole property set maintenance-mode=true",
                "systole standby node3",
                "crm_attribute -l reboot -N node3 -n terminate -v true",
                "crm_resource --fail -r other -N node3",
                "cibsecret get other token",
                "systole plugin install /var/tmp/flag.jar",
                "systole worker add node9",
                "systole user list",
                "crm_resource --force-check -r other",
                "systole backup /var/tmp/backup")) {
            assertThat(cluster.run("node2", "! " + command + " 2>&1 && echo failed")
                            .text())
                    .as(command)
                    .contains(DENIED, "failed");
        }
        assertThat(cluster.require("node1", "cibadmin -Q --scope configuration"))
                .isEqualTo(configuration);
        assertThat(cluster.require("node1", "cibadmin -Q; systole plugin list")).doesNotContain("terminate", "flag");
    }

    private void aVotersPluginArrives() throws IOException {
        Files.copy(
                cluster.bed().inside("node2", "/var/tmp/flag.jar"),
                cluster.bed().inside("node1", "/var/tmp/flag.jar"));
        assertThat(cluster.require("node1", "systole plugin install /var/tmp/flag.jar 2>&1"))
                .doesNotContain(DENIED);
        awaitOutput("node2", "crm_resource --list-agents ocf:demo", "Flag");
    }

    private void secretsOutsideTheScopeNeverArrive() {
        String key = cluster.require("node1", "awk '$1 == 1 { print $3 }' " + BASE + "/authkeys")
                .strip();
        String search = "(cibadmin -Q; systole history audit; find " + BASE + "/{authkeys,var,run} -type f -size -4M"
                + " -exec cat {} + || :) | grep -aoE 'hidden-[a-z]+|violet|" + key + "' | sort -u";
        assertThat(cluster.require("node3", search)).contains("hidden-plain", "hidden-recipient", key);
        assertThat(cluster.require("node2", search).lines()).containsExactly("violet");
        assertThat(cluster.require("node3", "systole user list")).contains("ana");
        cluster.require("node2", "crm_resource --force-check -r mine");
    }

    private void aResourceThatLeavesTheScopeStopsWithItsSecrets() {
        cluster.require("node1", "cibadmin --modify --xml-text \"<rsc_location id='mine-node2' node='node3'/>\"");
        awaitOutput("node2", "cat /var/tmp/calls", "stop mine violet indigo");
        awaitOutput("node2", "cibsecret get mine token 2>&1", DENIED);
    }

    /** A worker that boots from an image has no stored token. */
    private void aRebootWithinDeadtimeIsNoLoss() {
        cluster.require("node2", "rm /var/tmp/db.state /var/tmp/calls " + BASE + "/var/*-token");
        cluster.bed().powerCut("node2");
        cluster.startSoftware("node2");
        await().atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreException(BedException.class)
                .until(() -> cluster.run("node2", "cat /var/tmp/calls").text().contains("start db"));
        assertThat(cluster.require("node1", "cat " + BASE + "/var/log/systole.log"))
                .contains("SY-1001 node2")
                .doesNotContain("SY-1002 node2");
    }

    private void aRotationStopsNothing() throws IOException {
        String keys = BASE + "/authkeys";
        for (String node : List.of("node1", "node3")) {
            cluster.require(node, "echo 2 sha1 a-second-key-of-sufficient-length >> " + keys);
        }
        awaitOutput("node1", "systole status", "authkeys of node2 lacks a key");
        Files.writeString(cluster.bed().inside("node2", keys), cluster.require("node1", "systole worker key"));
        for (String node : List.of("node3", "node1")) {
            cluster.require(node, "sed -i 's/^auth .*/auth 2/; /^1 /d' " + keys);
        }
        awaitOutput("node1", "systole worker key | grep -c ' worker ' | sed 's/.*/keys=&/'", "keys=1");
        Files.writeString(cluster.bed().inside("node2", keys), cluster.require("node1", "systole worker key"));
        cluster.require("node2", "crm_attribute -l reboot -n rotated -v yes");
        awaitOutput("node1", "crm_attribute -l reboot -N node2 -n rotated -G", "yes");
        assertThat(cluster.require("node2", "cat /var/tmp/calls")).doesNotContain("stop db");
    }
}
