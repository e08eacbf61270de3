package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.MarkerResources;
import org.systole.itests.fixture.Shared;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;

/** Users of the nodes' own do what they may, and nothing else comes of what they type. */
@Tag("cluster")
@Tag("gate")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class AccessIT {
    private static final int FORBIDDEN = 4;
    private static final int NO_FILE = 66;
    private static final int NO_PERMISSION = 77;

    /** ana and ben are members, eve is none. */
    private static final String USERS = """
            getent group haclient || groupadd --system haclient
            useradd --no-create-home --groups haclient ana
            useradd --no-create-home --groups haclient ben
            useradd --no-create-home eve
            """;

    private static final String ACLS = """
            <acls>
              <acl_role id="lamplighter">
                <acl_permission id="p1" kind="read" xpath="/cib"/>
                <acl_permission id="p2" kind="write" reference="lamp"/>
              </acl_role>
              <acl_target id="ben"><role id="lamplighter"/></acl_target>
            </acls>
            """;

    private TestCluster cluster;
    private MarkerResources lamps;

    private Programs.Ended as(String user, String... words) {
        String[] all = new String[words.length + 4];
        System.arraycopy(new String[] {"setpriv", "--reuid=" + user, "--regid=" + user, "--init-groups"}, 0, all, 0, 4);
        System.arraycopy(words, 0, all, 4, words.length);
        return cluster.bed().exec(Duration.ofSeconds(60), "node2", all);
    }

    private String may(String user, String... words) {
        Programs.Ended ended = as(user, words);
        assertThat(ended.exit())
                .as("%s: %s: %s", user, String.join(" ", words), ended.text())
                .isZero();
        return ended.output();
    }

    private void mayNot(int code, String user, String... words) {
        Programs.Ended ended = as(user, words);
        assertThat(ended.exit())
                .as("%s: %s: %s", user, String.join(" ", words), ended.text())
                .isEqualTo(code);
    }

    private static String primitive(String lamp, String colour) {
        return "<primitive id='" + lamp + "' class='ocf' provider='test' type='Marker'><instance_attributes id='" + lamp
                + "-a'><nvpair id='" + lamp + "-c' name='color' value='" + colour + "'/></instance_attributes>"
                + "</primitive>";
    }

    @Test
    void everyoneDoesWhatHeMay(@Shared TestCluster shared) {
        cluster = shared;
        lamps = new MarkerResources(cluster, "node2");
        cluster.onEachNode(node -> cluster.require(node, USERS));

        members();
        users();
        roles();
        everybodyIsJudgedByTheAcls();
        secrets();

        cluster.require("node2", "systole user remove ola");
    }

    private void members() {
        may("ana", "cibadmin", "-C", "-o", "resources", "-X", primitive("lamp", "red"));
        may("ana", "crm_resource", "-r", "lamp", "--move", "-N", "node1", "--force");
        lamps.awaitActive("node1:lamp.red");
        // The agent acts before its result is recorded.
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(may("ana", "crm_mon", "-1")).contains("Started node1"));

        mayNot(NO_PERMISSION, "eve", "crm_mon", "-1");
        mayNot(NO_PERMISSION, "eve", "cibadmin", "-D", "-X", "<primitive id='lamp'/>");
        mayNot(FORBIDDEN, "ana", "stonith_admin", "--confirm", "node1");
        mayNot(NO_FILE, "ana", "cibadmin", "-R", "-x", "/var/lib/systole/authkeys");
        mayNot(2, "ana", "ls", "/var/lib/systole/run/operations");
        lamps.awaitActive("node1:lamp.red");
    }

    /** What a program of this name and password gets from a node over HTTP, and the number of the answer behind it. */
    private String http(String node, String user, String url) {
        return cluster.bed()
                .exec(
                        node,
                        "sh",
                        "-c",
                        "printf 'user = \"" + user + ":correct horse\"' | curl -s -K - -w ' %{http_code}' " + url)
                .output();
    }

    private String jolokia(String node, String user, String path) {
        return http(node, user, "'http://127.0.0.1:8778/jolokia/" + path + "'");
    }

    private static final String LAMP = "exec/org.systole:type=Resource,resource=%22lamp%22/";

    /** Made at one node, good at all; each does what his role says, and every node knows who did what. */
    private void users() {
        for (String user : new String[] {"ola operator", "vic viewer"}) {
            cluster.require("node2", "printf 'correct horse' | systole user add " + user);
        }
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(jolokia("node3", "ola", LAMP + "why"))
                        .contains("node1")
                        .endsWith(" 200"));

        assertThat(jolokia("node3", "vic", LAMP + "stop")).contains("has the viewer role, which is read-only");
        assertThat(jolokia(
                        "node3",
                        "ola",
                        "exec/org.systole:type=Config/modify/%3Cprimitive%20id=%27lamp%27%20description=%27x%27!/%3E"))
                .contains("no role allows ola to make this change");
        lamps.awaitActive("node1:lamp.red");
        assertThat(jolokia("node3", "ola", LAMP + "stop")).contains("\"status\":200");
        lamps.awaitActive();
        assertThat(jolokia("node3", "ola", LAMP + "start")).contains("\"status\":200");
        lamps.awaitActive("node1:lamp.red");

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(cluster.bed().nodes())
                        .allSatisfy(node -> assertThat(cluster.bed()
                                        .exec(node, "systole", "history", "audit", "--all")
                                        .output())
                                .containsPattern("node2 +root +socket +- +systole user add ola operator")
                                .containsPattern(
                                        "node3 +vic +jmx +127.0.0.1 +crm_resource .* refused: permission denied: vic")
                                .containsPattern("node3 +ola +jmx +127.0.0.1 +crm_resource .* done: ")
                                .doesNotContain("correct horse")));
        aLoginIsGoodEverywhere();
        cluster.require("node2", "systole user remove vic");
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(
                        () -> assertThat(jolokia("node1", "vic", "version")).endsWith(" 401"));
    }

    private void aLoginIsGoodEverywhere() {
        String page = "http://127.0.0.1:7630";
        String cookie = cluster.bed()
                .exec(
                        "node3",
                        "sh",
                        "-c",
                        "curl -s -o /dev/null -c - -H 'Origin: " + page + "' -d 'user=vic&password=correct+horse' "
                                + page + "/api/login | awk '/systole/ { print $6 \"=\" $7 }'")
                .output()
                .strip();
        assertThat(cookie).startsWith("systole-7630=");
        assertThat(http("node1", "", "-b '" + cookie + "' " + page + "/api/events"))
                .endsWith(" 200");
    }

    private void everybodyIsJudgedByTheAcls() {
        assertThat(jolokia("node1", "ola", "version")).as("has no role there").endsWith(" 403");
    }

    private void roles() {
        may("root", "cibadmin", "-C", "-o", "resources", "-X", primitive("lantern", "white"));
        cluster.require("node2", "crm_resource -r lantern --move -N node1 --force");
        may("root", "cibadmin", "-M", "-c", "-X", "<configuration>" + ACLS + "</configuration>");
        cluster.require("node2", "crm_attribute -n enable-acl -v true");
        lamps.awaitActive("node1:lamp.red", "node1:lantern.white");

        mayNot(FORBIDDEN, "ana", "cibadmin", "-Q");
        mayNot(FORBIDDEN, "ana", "cibadmin", "-D", "-X", "<primitive id='lamp'/>");
        mayNot(FORBIDDEN, "ben", "crm_resource", "-r", "lantern", "--meta", "-p", "target-role", "-v", "Stopped");
        mayNot(FORBIDDEN, "ben", "crm_standby", "-N", "node1", "-v", "on");
        may("ben", "crm_resource", "-r", "lamp", "--meta", "-p", "target-role", "-v", "Stopped");
        lamps.awaitActive("node1:lantern.white");
    }

    /** The colour is the secret; node3 is away when it is set, and lights the lamp with it. */
    private void secrets() {
        cluster.stopSoftware("node3");
        cluster.require("node2", "cibsecret set lamp color ultramarine");
        cluster.startSoftware("node3");
        cluster.status().awaitAllOnline();
        cluster.require("node2", "crm_resource -r lamp --move -N node3 --force");
        may("ben", "crm_resource", "-r", "lamp", "--meta", "-p", "target-role", "-v", "Started");
        lamps.awaitActive("node1:lantern.white", "node3:lamp.ultramarine");

        assertThat(may("ben", "cibsecret", "get", "lamp", "color")).isEqualTo("ultramarine\n");
        mayNot(FORBIDDEN, "ana", "cibsecret", "get", "lamp", "color");
        assertThat(cluster.require("node2", "cibadmin -Q")).contains("lrm://").doesNotContain("ultramarine");
        assertThat(cluster.bed().nodes())
                .allSatisfy(node -> assertThat(cluster.bed()
                                .exec(
                                        node,
                                        "grep",
                                        "-rlI",
                                        "ultramarine",
                                        "/var/lib/systole/var/log",
                                        "/var/lib/systole/var/cib.xml")
                                .output())
                        .isEmpty());
    }
}
