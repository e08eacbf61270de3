package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;
import org.systole.testbed.story.Workspace;

/** Users of the nodes' own do what they may, and nothing else comes of what they type. */
@Tag("cluster")
@Tag("gate")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class AccessIT {
    private static final int FORBIDDEN = 4;
    private static final int NO_FILE = 66;
    private static final int NO_PERMISSION = 77;

    /** ana and ben are members, eve is none. */
    private static final String USERS =
            """
            getent group haclient || groupadd --system haclient
            useradd --no-create-home --groups haclient ana
            useradd --no-create-home --groups haclient ben
            useradd --no-create-home eve
            """;

    private static final String ACLS =
            """
            <acls>
              <acl_role id="lamplighter">
                <acl_permission id="p1" kind="read" xpath="/cib"/>
                <acl_permission id="p2" kind="write" reference="lamp"/>
              </acl_role>
              <acl_target id="ben"><role id="lamplighter"/></acl_target>
            </acls>
            """;

    private static Programs.Ended as(Lamps lamps, String user, String... words) {
        String[] all = new String[words.length + 4];
        System.arraycopy(new String[] {"setpriv", "--reuid=" + user, "--regid=" + user, "--init-groups"}, 0, all, 0, 4);
        System.arraycopy(words, 0, all, 4, words.length);
        return lamps.bed().exec(Duration.ofSeconds(60), "node2", all);
    }

    private static String may(Lamps lamps, String user, String... words) {
        Programs.Ended ended = as(lamps, user, words);
        assertThat(ended.exit())
                .as("%s: %s: %s", user, String.join(" ", words), ended.text())
                .isZero();
        return ended.output();
    }

    private static void mayNot(int code, Lamps lamps, String user, String... words) {
        Programs.Ended ended = as(lamps, user, words);
        assertThat(ended.exit())
                .as("%s: %s: %s", user, String.join(" ", words), ended.text())
                .isEqualTo(code);
    }

    private static String primitive(String lamp, String colour) {
        return "<primitive id='" + lamp + "' class='ocf' provider='test' type='Lamp'><instance_attributes id='" + lamp
                + "-a'><nvpair id='" + lamp + "-c' name='colour' value='" + colour + "'/></instance_attributes>"
                + "</primitive>";
    }

    @Test
    void everyoneDoesWhatHeMay() throws IOException {
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());
        try (Lamps lamps = Lamps.create(Workspace.find(), "access")) {
            lamps.prepare();
            for (String node : lamps.bed().nodes()) {
                Programs.Ended made = lamps.bed().exec(node, "sh", "-ec", USERS);
                assertThat(made.exit()).as(made.text()).isZero();
                lamps.start(node);
            }
            lamps.awaitOnline();

            members(lamps);
            users(lamps);
            roles(lamps);
            everybodyIsJudgedByTheAcls(lamps);
            secrets(lamps);
        }
    }

    private static void members(Lamps lamps) {
        may(lamps, "ana", "cibadmin", "-C", "-o", "resources", "-X", primitive("lamp", "red"));
        may(lamps, "ana", "crm_resource", "-r", "lamp", "--move", "-N", "node1", "--force");
        lamps.awaitLit("node1:lamp.red");
        // The agent acts before its result is recorded.
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(may(lamps, "ana", "crm_mon", "-1"))
                .contains("Started node1"));

        mayNot(NO_PERMISSION, lamps, "eve", "crm_mon", "-1");
        mayNot(NO_PERMISSION, lamps, "eve", "cibadmin", "-D", "-X", "<primitive id='lamp'/>");
        mayNot(FORBIDDEN, lamps, "ana", "stonith_admin", "--confirm", "node1");
        mayNot(NO_FILE, lamps, "ana", "cibadmin", "-R", "-x", "/var/lib/systole/authkeys");
        mayNot(2, lamps, "ana", "ls", "/var/lib/systole/run/operations");
        lamps.awaitLit("node1:lamp.red");
    }

    /** What a program of this name and password gets from a node over HTTP, and the number of the answer behind it. */
    private static String http(Lamps lamps, String node, String user, String url) {
        return lamps.bed()
                .exec(
                        node,
                        "sh",
                        "-c",
                        "printf 'user = \"" + user + ":correct horse\"' | curl -s -K - -w ' %{http_code}' " + url)
                .output();
    }

    private static String jolokia(Lamps lamps, String node, String user, String path) {
        return http(lamps, node, user, "'http://127.0.0.1:8778/jolokia/" + path + "'");
    }

    private static final String LAMP = "exec/org.systole:type=Resource,resource=%22lamp%22/";

    /** Made at one node, good at all; each does what his role says, and every node knows who did what. */
    private static void users(Lamps lamps) {
        for (String user : new String[] {"ola operator", "vic viewer"}) {
            lamps.ask("sh", "-ec", "printf 'correct horse' | systole user add " + user);
        }
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(jolokia(lamps, "node3", "ola", LAMP + "why"))
                        .contains("node1")
                        .endsWith(" 200"));

        assertThat(jolokia(lamps, "node3", "vic", LAMP + "stop")).contains("has the viewer role, which is read-only");
        assertThat(jolokia(
                        lamps,
                        "node3",
                        "ola",
                        "exec/org.systole:type=Config/modify/%3Cprimitive%20id=%27lamp%27%20description=%27x%27!/%3E"))
                .contains("no role allows ola to make this change");
        lamps.awaitLit("node1:lamp.red");
        assertThat(jolokia(lamps, "node3", "ola", LAMP + "stop")).contains("\"status\":200");
        lamps.awaitLit();
        assertThat(jolokia(lamps, "node3", "ola", LAMP + "start")).contains("\"status\":200");
        lamps.awaitLit("node1:lamp.red");

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(lamps.bed().nodes()).allSatisfy(node -> assertThat(lamps.bed()
                                .exec(node, "systole", "history", "audit", "--all")
                                .output())
                        .containsPattern("node2 +root +socket +- +systole user add ola operator")
                        .containsPattern("node3 +vic +jmx +127.0.0.1 +crm_resource .* refused: permission denied: vic")
                        .containsPattern("node3 +ola +jmx +127.0.0.1 +crm_resource .* done: ")
                        .doesNotContain("correct horse")));
        aLoginIsGoodEverywhere(lamps);
        lamps.ask("systole", "user", "remove", "vic");
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(jolokia(lamps, "node1", "vic", "version"))
                .endsWith(" 401"));
    }

    private static void aLoginIsGoodEverywhere(Lamps lamps) {
        String page = "http://127.0.0.1:7630";
        String cookie = lamps.bed()
                .exec(
                        "node3",
                        "sh",
                        "-c",
                        "curl -s -o /dev/null -c - -H 'Origin: " + page + "' -d 'user=vic&password=correct+horse' "
                                + page + "/api/login | awk '/systole/ { print $6 \"=\" $7 }'")
                .output()
                .strip();
        assertThat(cookie).startsWith("systole-7630=");
        assertThat(http(lamps, "node1", "", "-b '" + cookie + "' " + page + "/api/events"))
                .endsWith(" 200");
    }

    private static void everybodyIsJudgedByTheAcls(Lamps lamps) {
        assertThat(jolokia(lamps, "node1", "ola", "version"))
                .as("has no role there")
                .endsWith(" 403");
    }

    private static void roles(Lamps lamps) {
        lamps.ask("cibadmin", "-C", "-o", "resources", "-X", primitive("lantern", "white"));
        lamps.ask("crm_resource", "-r", "lantern", "--move", "-N", "node1", "--force");
        lamps.ask("cibadmin", "-M", "-c", "-X", "<configuration>" + ACLS + "</configuration>");
        lamps.ask("crm_attribute", "-n", "enable-acl", "-v", "true");
        lamps.awaitLit("node1:lamp.red", "node1:lantern.white");

        mayNot(FORBIDDEN, lamps, "ana", "cibadmin", "-Q");
        mayNot(FORBIDDEN, lamps, "ana", "cibadmin", "-D", "-X", "<primitive id='lamp'/>");
        mayNot(
                FORBIDDEN,
                lamps,
                "ben",
                "crm_resource",
                "-r",
                "lantern",
                "--meta",
                "-p",
                "target-role",
                "-v",
                "Stopped");
        mayNot(FORBIDDEN, lamps, "ben", "crm_standby", "-N", "node1", "-v", "on");
        may(lamps, "ben", "crm_resource", "-r", "lamp", "--meta", "-p", "target-role", "-v", "Stopped");
        lamps.awaitLit("node1:lantern.white");
    }

    /** The colour is the secret; node3 is away when it is set, and lights the lamp with it. */
    private static void secrets(Lamps lamps) {
        lamps.stop("node3");
        lamps.ask("cibsecret", "set", "lamp", "colour", "ultramarine");
        lamps.start("node3");
        lamps.awaitOnline();
        lamps.ask("crm_resource", "-r", "lamp", "--move", "-N", "node3", "--force");
        may(lamps, "ben", "crm_resource", "-r", "lamp", "--meta", "-p", "target-role", "-v", "Started");
        lamps.awaitLit("node1:lantern.white", "node3:lamp.ultramarine");

        assertThat(may(lamps, "ben", "cibsecret", "get", "lamp", "colour")).isEqualTo("ultramarine\n");
        mayNot(FORBIDDEN, lamps, "ana", "cibsecret", "get", "lamp", "colour");
        assertThat(lamps.ask("cibadmin", "-Q")).contains("lrm://").doesNotContain("ultramarine");
        assertThat(lamps.bed().nodes()).allSatisfy(node -> assertThat(lamps.bed()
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
