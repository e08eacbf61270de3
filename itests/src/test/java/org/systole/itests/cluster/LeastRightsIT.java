package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.powerstrip.PowerStrip;

/** What a new worker, a guest and a replaced fence device get by default. node1 is the voter. */
@Tag("cluster")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class LeastRightsIT {
    private static final String VOTER = "node1";
    private static final String WORKER = "node2";
    private static final String CURL = "curl -sk -m 60 -w ' %{http_code}' ";

    private TestCluster cluster;

    @Test
    void theDefaultsGiveTheLeastRight() throws IOException {
        ClusterSpec spec = ClusterSpec.empty(1)
                .withSpareMachines(1)
                .withSettings("keepalive 2", "deadtime 30")
                .withFile("management.conf", "metrics.address=0.0.0.0\nconsole.address=0.0.0.0\n");
        try (TestCluster started = TestCluster.start("least-rights", spec)) {
            cluster = started;
            cluster.require(VOTER, "systole property set stonith-enabled=false");
            aNewWorkerCannotAdminister();
            aGuestOnAnotherMachineGetsOnlyTheHealth();
            anotherHostKeyGetsNoPasswordUntilItIsConfirmed();
        }
    }

    private void aNewWorkerCannotAdminister() {
        String token = cluster.require(VOTER, "systole invite --quiet").strip();
        assertThat(cluster.require(WORKER, "echo " + token + " | systole join --worker -"))
                .contains("It has the workers' key");
        String keys = "cat /var/lib/systole/authkeys";
        assertThat(cluster.require(WORKER, keys))
                .isEqualTo(cluster.require(VOTER, "systole worker key"))
                .doesNotContain(cluster.require(VOTER, keys + " | awk '/sha1/ {print $3}'")
                        .strip());
        cluster.startSoftware(WORKER);
        awaitOutput(WORKER, "systole status", "2/2");

        for (String command : new String[] {
            "echo battery-staple | systole user add eve administrator", "systole property set cluster-delay=61s"
        }) {
            assertThat(cluster.run(WORKER, command).text()).as(command).contains("workers' key");
        }
        assertThat(cluster.require(VOTER, "systole user list; systole config xml"))
                .doesNotContainPattern("\\beve\\b")
                .doesNotContain("61s");
    }

    private void aGuestOnAnotherMachineGetsOnlyTheHealth() {
        String voter = cluster.bed().addresses().node(1);
        awaitOutput(WORKER, CURL + voter + ":9664/health/ready", "yes 200");
        assertThat(cluster.run(WORKER, CURL + voter + ":9664/metrics").output())
                .contains("set metrics.guests=no")
                .endsWith(" 403");
        awaitOutput(WORKER, CURL + "https://" + voter + ":7630/", " 200");
        String live = "curl -skN -m 5 -w ' %{http_code}' https://" + voter + ":7630/api/live";
        assertThat(cluster.run(WORKER, live).output()).endsWith(" 200").doesNotContain(WORKER);
    }

    private void anotherHostKeyGetsNoPasswordUntilItIsConfirmed() {
        startStrip();
        cluster.require(
                VOTER,
                "systole stonith create strip fence_apc ip=127.0.0.1 ipport=2222 username=apc password=apc"
                        + " pcmk_host_map='node1:1;node2:2' --force");
        awaitOutput(VOTER, "systole fencing check", "verified by node1");
        String remembered = cluster.require(VOTER, "cat /var/lib/systole/var/ssh-host-keys/127.0.0.1_2222");

        cluster.require(VOTER, "echo quit >> /run/strip.control");
        awaitOutput(VOTER, "ss -Hltn sport = :2222 | wc -l", "0");
        startStrip();
        awaitOutput(VOTER, "systole fencing drill; systole fencing check", "this node remembers " + remembered.strip());
        assertThat(cluster.require(VOTER, "cat /run/strip.log")).doesNotContainPattern("(?m) login");

        cluster.require(
                VOTER,
                "systole stonith update strip $(systole fencing check"
                        + " | grep -om 1 'ssh_host_key=SHA256:[[:alnum:]+/]*')");
        awaitOutput(VOTER, "systole fencing check", "verified by node1");
    }

    /** Each start generates a host key. */
    private void startStrip() {
        cluster.require(
                VOTER,
                "setsid %s/bin/java -XX:TieredStopAtLevel=1 -cp %s %s --listen 127.0.0.1:1161 --console apc-cli"
                                .formatted(
                                        System.getProperty("java.home"),
                                        System.getProperty("java.class.path"),
                                        PowerStrip.class.getName())
                        + " --ssh-port 2222 --control /run/strip.control > /run/strip.log 2>&1 < /dev/null &");
        awaitOutput(VOTER, "ss -Hltn sport = :2222; cat /run/strip.log", "LISTEN");
    }

    private void awaitOutput(String node, String script, String text) {
        await().atMost(TestCluster.LIMIT)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(
                                cluster.run(node, "set +e; " + script).text().replaceAll("\\s+", " "))
                        .contains(text));
    }
}
