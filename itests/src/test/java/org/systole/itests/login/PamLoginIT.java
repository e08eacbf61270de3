package org.systole.itests.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.systole.itests.login.LdapDirectory.PASSWORD;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Page;
import org.systole.testbed.story.Workspace;

/** node1 is a voter, and node2 a worker with the workers' key. The set-up is that of the manual. */
@Tag("cluster")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class PamLoginIT {
    private static final String NODE = "node1";
    private static final String WORKER = "node2";
    private static final String CONSOLE = "http://127.0.0.1:7630";
    private static final String VERSION = "http://127.0.0.1:8778/jolokia/version";
    private static final String CURL = "curl -s -m 60 -w ' %{http_code}' ";
    private static final String STANDBY = "crm_attribute -N node1 -n standby -v off";
    private static final String CONFIGURE = "crm_attribute -n cluster-delay -v 61s";
    private static final String CLUSTER_PASSWORD = "battery staple";

    private TestCluster cluster;
    private LdapDirectory directory;

    @Test
    void directoryUsersLogInWithTheRolesOfTheirGroups() throws IOException {
        ClusterSpec spec = ClusterSpec.empty(1)
                .withSpareMachines(1)
                .withSettings("keepalive 2", "deadtime 30")
                .withFile("management.conf", "metrics.guests=no\n");
        try (TestCluster started = TestCluster.start("pam-login", spec)) {
            cluster = started;
            prepare();
            isOffUntilItIsSetUp();
            assertAll(
                    this::groupsGiveRoles,
                    this::unfitAccountsAreRefused,
                    this::aNameGivesNoRights,
                    this::aWorkerGrantsNoMoreThanItHas,
                    this::aHangingDirectoryDelaysNoOtherLogin,
                    this::aRemovedMembershipEndsOpenSessions,
                    this::removalEndsOpenSessions);
            // Checked last, because the log file reports a repeated message only after a minute.
            assertThat(log())
                    .containsOnlyOnce("pam:newcomer logged in to the metrics")
                    .doesNotContain("horse");
        }
    }

    private void prepare() throws IOException {
        directory = new LdapDirectory(cluster);
        List.of("ana", "ben", "vic", "eve", "ola", "admin", "local", "hacluster", "newcomer")
                .forEach(directory::user);
        directory
                .user("locked", "pwdAccountLockedTime: 000001010000Z")
                .user("expired", "shadowExpire: 1")
                .user("stale", "shadowLastChange: 1", "shadowMax: 1")
                .userWithoutPassword("empty")
                .group("ha-admins", "ben", "ola", "locked", "expired", "stale", "empty", "newcomer")
                .group("night shift", "ana")
                .group("staff", "ana", "vic", "admin", "local", "hacluster", "root")
                .start();
        cluster.require(NODE, "systole property set stonith-enabled=false");
        cluster.require(WORKER, "systole join --worker " + cluster.require(NODE, "systole invite --quiet"));
        cluster.startSoftware(WORKER);
        cluster.require(NODE, "echo " + CLUSTER_PASSWORD + " | systole user add ola viewer");
        cluster.require(
                NODE,
                "groupadd ha-operators; for u in unix unix-empty unix-locked; do useradd -M -N -G ha-operators $u; done;"
                        + " groupdel -f staff || true; userdel hacluster || true; passwd -d unix-empty;"
                        + " for u in root unix unix-locked; do echo $u:" + CLUSTER_PASSWORD + " | chpasswd; done;"
                        + " passwd -l unix-locked");
        directory.connect(NODE, "ana");
        directory.connect(WORKER, "ana");
        Path classes = Workspace.find().root().resolve("itests/target/test-classes");
        cluster.require(
                NODE,
                "mkfifo /run/jmx.in /run/jmx.out; setsid %s/bin/java -XX:TieredStopAtLevel=1 -cp %s %s"
                                .formatted(System.getProperty("java.home"), classes, JmxClient.class.getName())
                        + " /run/jmx.in /run/jmx.out > /var/log/jmx-client.log 2>&1 < /dev/null &");
        eventually(
                () -> assertThat(http(NODE, "ola", CLUSTER_PASSWORD, VERSION)).endsWith(" 200"));
    }

    private void isOffUntilItIsSetUp() {
        assertThat(http(NODE, "vic", PASSWORD, VERSION)).endsWith(" 401");
        eventually(() -> assertThat(status()).contains("2/2").doesNotContainIgnoringCase("pam"));
        String section = Page.of("how-to/access.md").text().split("## Directory users", 2)[1];
        List<String> steps = new Page("access", section.replaceAll("(?m)^   ", "")).commands();

        assertThat(cluster.require(
                        NODE,
                        "cd /var/tmp; exec 2>&1; "
                                + steps.get(1).replace("viewers", "readers").strip() + " || echo failed with $?"))
                .contains("login-pam.cfg: unknown setting readers", "failed with 1");
        cluster.require(NODE, "cd /var/tmp; " + steps.get(1));
        eventually(() -> assertThat(log()).contains("SY-2173 No user can log in through PAM: /etc/pam.d/systole"));
        eventually(() -> assertThat(status()).contains("no user can log in through PAM: /etc/pam.d/systole"));
        eventually(() -> assertThat(http(NODE, "ben", PASSWORD, VERSION)).endsWith(" 503"));
        cluster.require(NODE, steps.get(0));
        cluster.require(WORKER, steps.get(0));
        eventually(() -> assertThat(http(NODE, "ben", PASSWORD, VERSION)).endsWith(" 200"));
        eventually(() -> assertThat(status()).contains("2/2").doesNotContainIgnoringCase("pam"));
    }

    private void groupsGiveRoles() {
        assertThat(consoleLogin("ANA", PASSWORD)).endsWith(" 200");
        String session = console("ANA", "/api/session", "");
        assertThat(session).contains("\"user\":\"pam:ana\"", "\"role\":\"operator\"");
        String token = session.replaceFirst("(?s).*\"token\":\"([^\"]+)\".*", "$1");
        assertThat(console(
                        "ANA",
                        "/api/command",
                        "-H 'X-Systole-Token: " + token + "' -d 'kind=NODE&object=node2&verb=standby'"))
                .endsWith(" 200");

        assertThat(jmx("login", "ana", PASSWORD)).isEqualTo("ok");
        assertThat(jmx("run", "ana", STANDBY)).startsWith("ok");
        assertThat(jmx("run", "ana", CONFIGURE)).contains("permission denied");
        assertThat(jolokia(NODE, "vic", PASSWORD, STANDBY)).contains("pam:vic has the viewer role");
        assertThat(jolokia(NODE, "ben", PASSWORD, CONFIGURE)).contains("\"status\":200");
        assertThat(jolokia(NODE, "unix", CLUSTER_PASSWORD, STANDBY)).contains("\"status\":200");
        for (int i = 0; i < 5; i++) {
            eventually(() -> assertThat(http(NODE, "newcomer", PASSWORD, "http://127.0.0.1:9664/metrics"))
                    .endsWith(" 200"));
        }
        eventually(() -> assertThat(cluster.require(NODE, "systole history audit --all"))
                .containsPattern("pam:ana +web +127.0.0.1 .*standby.* done")
                .containsPattern("pam:ana +jmx +127.0.0.1 .*cluster-delay.* refused")
                .containsPattern("pam:ben +jmx +127.0.0.1 .*cluster-delay.* done"));
    }

    private void unfitAccountsAreRefused() throws IOException {
        for (String user :
                List.of("eve", "unknown", "locked", "expired", "stale", "empty", "unix-empty", "unix-locked")) {
            String password = user.startsWith("unix") ? CLUSTER_PASSWORD : PASSWORD;
            assertThat(http(NODE, user, password, VERSION)).as(user).endsWith(" 401");
            // Each refusal throttles the next attempt.
            eventually(() -> assertThat(consoleLogin(user, password)).as(user).endsWith(" 403"));
            eventually(() -> assertThat(jmx("login", user, password)).as(user).contains("invalid user name"));
        }
        assertThat(log())
                .contains(
                        "SY-2170 pam refused a login to JMX from 127.0.0.1: eve is in none of the groups",
                        "pam_authenticate: Authentication failure",
                        "pam_acct_mgmt: Authentication token is no longer valid");
        assertThat(http(NODE, "empty", "", VERSION)).endsWith(" 401");
        assertThat(cluster.require(NODE, curl("vic", "wrong", VERSION) + "; " + curl("vic", PASSWORD, VERSION)))
                .isEqualTo(" 401 429");

        Path service = cluster.bed().inside(NODE, "/etc/pam.d/systole");
        String rules = Files.readString(service);
        Files.writeString(service, "auth sufficient pam_rootok.so\n" + rules);
        assertThat(http(NODE, "BEN", "anything", VERSION)).endsWith(" 401");
        eventually(() -> assertThat(log()).contains("without asking for its password"));
        Files.writeString(service, rules);
    }

    private void aNameGivesNoRights() throws IOException {
        assertThat(http(NODE, "ola", PASSWORD, VERSION)).endsWith(" 401");
        assertThat(http(NODE, "admin", PASSWORD, VERSION)).endsWith(" 401");
        for (String user : List.of("ADMIN", "local", "hacluster", "root")) {
            assertThat(jolokia(NODE, user, user.equals("root") ? CLUSTER_PASSWORD : PASSWORD, CONFIGURE))
                    .containsIgnoringCase("pam:" + user + " has the viewer role");
        }
        cluster.configure("acls", """
                <acl_role id="all"><acl_permission id="all-1" kind="write" xpath="/cib"/></acl_role>
                <acl_target id="vic"><role id="all"/></acl_target>
                <acl_target id="ana-pam" name="pam:ana"><role id="all"/></acl_target>
                """);
        cluster.require(NODE, "systole property set enable-acl=true");
        eventually(() -> assertThat(http(NODE, "vic", PASSWORD, VERSION)).contains("pam:vic lacks an ACL role"));
        assertThat(jmx("run", "ana", CONFIGURE.replace("61", "62"))).startsWith("ok");
        cluster.require(NODE, "systole property set enable-acl=false");
    }

    private void aWorkerGrantsNoMoreThanItHas() {
        eventually(
                () -> assertThat(jolokia(WORKER, "ben", PASSWORD, "crm_mon -1")).contains("\"status\":200"));
        assertThat(jolokia(WORKER, "ben", PASSWORD, CONFIGURE)).contains("workers' key");
    }

    private void aHangingDirectoryDelaysNoOtherLogin() {
        String admin =
                cluster.require(NODE, "cat /var/lib/systole/var/admin.password").strip();
        eventually(
                () -> assertThat(http(NODE, "ola", CLUSTER_PASSWORD, VERSION)).endsWith(" 200"));
        eventually(() -> assertThat(http(NODE, "admin", admin, VERSION)).endsWith(" 200"));
        directory.signal("STOP");
        String clients = "for i in $(seq 12); do %s >> /run/flood & %s >> /run/flood & %s >> /run/flood & done; wait"
                .formatted(
                        CURL + "-u Newcomer:horse " + VERSION,
                        CURL + "-u user$i:horse " + VERSION,
                        CURL + "-o /dev/null -H Origin:" + CONSOLE + " -d user=web$i -d password=horse " + CONSOLE
                                + "/api/login");
        String checks = "pgrep -f '^/usr/bin/python3 -I -S'";
        cluster.require(NODE, "(%s; touch /run/flood.done) > /dev/null 2>&1 < /dev/null &".formatted(clients));
        await().atMost(TestCluster.LIMIT)
                .until(() -> cluster.run(NODE, checks).output().lines().count() >= 4);
        String children = cluster.require(NODE, checks).strip().replace('\n', ' ');

        assertThat(http(NODE, "admin", admin, VERSION)).endsWith(" 200");
        assertThat(http(NODE, "ola", CLUSTER_PASSWORD, VERSION)).endsWith(" 200");
        assertThat(consoleLogin("admin", admin)).endsWith(" 200");
        assertThat(jmx("login", "ola", CLUSTER_PASSWORD)).isEqualTo("ok");
        // The same children still hang, so those logins did not wait for them.
        assertThat(cluster.require(NODE, "for p in " + children + "; do cat /proc/$p/cmdline /proc/$p/environ; done"))
                .contains("pam_authenticate")
                .doesNotContain("horse");
        assertThat(cluster.require(NODE, checks).lines()).hasSizeLessThanOrEqualTo(6);

        eventually(() ->
                assertThat(cluster.run(NODE, "test -e /run/flood.done").exit()).isZero());
        assertThat(cluster.require(NODE, "cat /run/flood")).matches("( 429| 503){36}");
        assertThat(http(NODE, "Vic", PASSWORD, VERSION)).endsWith(" 503");
        assertThat(jmx("login", "Ben", PASSWORD)).contains("the directory is unavailable");
        assertThat(consoleLogin("Eve", PASSWORD)).contains("The directory is unavailable");
        assertThat(log()).contains("SY-2171 Cannot check a user through pam: PAM or the group lookup did not respond");
        eventually(() -> assertThat(jmx("run", "ana", "crm_mon -1")).contains("no longer has permission"));
        eventually(() -> assertThat(cluster.run(NODE, checks).output()).isEmpty());
        assertThat(status()).contains("2/2");

        directory.signal("CONT");
        eventually(() -> assertThat(jmx("run", "ana", "crm_mon -1")).startsWith("ok"));
    }

    private void aRemovedMembershipEndsOpenSessions() {
        assertThat(console("ANA", "/api/events", "")).endsWith(" 200");
        directory.changeMember("delete", "night shift", "ana");
        directory.changeMember("delete", "staff", "ana");
        await().atMost(Duration.ofSeconds(70))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(jmx("run", "ana", "crm_mon -1")).contains("no longer has permission"));
        assertThat(console("ANA", "/api/events", "")).endsWith(" 403");
        assertThat(http(NODE, "ana", PASSWORD, VERSION)).endsWith(" 401");
    }

    private void removalEndsOpenSessions() {
        eventually(() -> assertThat(jmx("login", "ben", PASSWORD)).isEqualTo("ok"));
        assertThat(jmx("login", "vic", PASSWORD)).isEqualTo("ok");
        cluster.require(
                NODE,
                "cd /var/tmp; sed -i /^administrators/d login-pam.cfg;" + " systole plugin install login-pam.cfg");
        eventually(() -> assertThat(jmx("run", "ben", "crm_mon -1")).contains("no longer has permission"));
        assertThat(http(NODE, "ben", PASSWORD, VERSION)).endsWith(" 401");

        eventually(() -> assertThat(jmx("login", "vic", PASSWORD)).isEqualTo("ok"));
        cluster.require(NODE, "systole plugin remove login-pam.cfg");
        eventually(() -> assertThat(jmx("run", "vic", "crm_mon -1")).contains("no longer has permission"));
        assertThat(http(NODE, "vic", PASSWORD, VERSION)).endsWith(" 401");
        assertThat(jmx("run", "ola", "crm_mon -1")).startsWith("ok");
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(75))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(assertion);
    }

    private String status() {
        return cluster.run(NODE, "systole status").text().replaceAll("\\s+", " ");
    }

    private String log() {
        try {
            return Files.readString(cluster.bed().inside(NODE, "/var/lib/systole/var/log/systole.log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String curl(String user, String password, String arguments) {
        return CURL + "-H 'Authorization: Basic " + base64(user + ":" + password) + "' " + arguments;
    }

    /** The response's body, a space and its status. */
    private String http(String node, String user, String password, String arguments) {
        return cluster.run(node, curl(user, password, arguments)).output();
    }

    private String jolokia(String node, String user, String password, String command) {
        String request = "{\"type\":\"exec\",\"mbean\":\"org.systole:type=Cluster\",\"operation\":\"runCommand\","
                + "\"arguments\":[\"" + command + "\"]}";
        return http(node, user, password, "-d '" + request + "' http://127.0.0.1:8778/jolokia/");
    }

    private String consoleLogin(String user, String password) {
        String form = "user=" + user + "&password=" + URLEncoder.encode(password, StandardCharsets.UTF_8);
        return console(user, "/api/login", "-c /run/cookies-" + user + " -d '" + form + "'");
    }

    private String console(String user, String path, String options) {
        return cluster.run(
                        NODE,
                        CURL
                                + "-b /run/cookies-%s -H Origin:%s %s %s"
                                        .formatted(user, CONSOLE, options, CONSOLE + path))
                .output();
    }

    private String jmx(String verb, String user, String text) {
        String request = base64(String.join("\n", verb, user, text, ""));
        return cluster.require(NODE, "echo " + request + " | base64 -d > /run/jmx.in; cat /run/jmx.out");
    }
}
