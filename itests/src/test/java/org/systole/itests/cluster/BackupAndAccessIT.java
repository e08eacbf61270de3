package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.SiteBundles;

/** A cluster with a site's agent, settings, users and marked secrets. Its nodes have the usual heap limit. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class BackupAndAccessIT {
    private static final String MARK = "XYZZY";
    private static final String PREFIX =
            "cd /var/tmp; B=/var/lib/systole; J=127.0.0.1:8778/jolokia; C=http://127.0.0.1:7630;"
                    + " viewer() { curl -s -m 30 -u 'vic:XYZZY login' \"$@\"; }; ";
    private static TestCluster cluster;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        cluster = TestCluster.start("backup-access", ClusterSpec.ofNodes(3), SystoleStack::new);
        Files.copy(new SiteBundles(directory).build(1, "", ""), cluster.bed().inside("node1", "/var/tmp/site.jar"));
        require("node1", """
                echo 'token = XYZZY-setting ' > demo.site.cfg
                systole plugin install demo.site.cfg; systole plugin install site.jar
                echo 'XYZZY login' | systole user add vic viewer
                systole resource create site ocf:demo:Site file=/run/site --disabled
                echo XYZZY-kept | cibsecret set site pin -
                systole constraint create location site prefers node3; systole resource enable site
                """);
        awaitSiteService();
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static String require(String node, String script) {
        return cluster.require(node, PREFIX + script);
    }

    private static String output(String node, String script) {
        return cluster.run(node, PREFIX + script).text();
    }

    private static void awaitOutput(String node, String script, String expected) {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(output(node, script)).contains(expected));
    }

    private static void awaitSiteService() {
        awaitOutput("node3", "cat /run/site; echo .", "XYZZY-kept XYZZY-setting.");
        awaitOutput("node1", "systole status", "HEALTHY");
        for (String node : cluster.bed().nodes()) {
            awaitOutput(node, "curl -f $C/ && viewer $J/version", "\"status\":200");
        }
    }

    @Test
    void erasedNodesAreRestoredFromOneFile() throws Exception {
        assertThat(require("node1", "systole backup saved; stat -c %a saved")).contains("\n600");
        byte[] saved = Files.readAllBytes(cluster.bed().inside("node1", "/var/tmp/saved"));
        assertThat(output("node1", "systole restore saved")).contains("already holds a cluster");
        require("node1", "systole drain --all");
        await().atMost(TestCluster.LIMIT)
                .until(() -> cluster.bed().nodes().stream().noneMatch(cluster.stack()::isRunning));
        cluster.onEachNode(node -> {
            Files.write(cluster.bed().inside(node, "/var/tmp/saved"), saved);
            require(node, "find $B -mindepth 1 -delete; rm -r /usr/lib/ocf/resource.d/test; head -c -1 saved > short");
            assertThat(output(node, "systole restore short")).contains("damaged");
            assertThat(require(node, "ls -A $B")).isBlank();
            require(node, "systole restore saved");
        });

        cluster.onEachNode(cluster::startSoftware);
        cluster.awaitSettled();

        assertThat(output("node3", "test ! -e /run/site; systole status")).contains("maintenance mode");
        require("node2", "systole property set maintenance-mode=false");
        cluster.awaitService("node.");
        awaitSiteService();
        assertThat(cluster.fencings()).isEmpty();
    }

    @Test
    void secretsAppearInNoOutputOfAViewerAndInNoLogOrReport() {
        require("node1", """
                crm_attribute -N node1 -n db_password -v XYZZY-attribute
                attrd_updater -n api_token -U XYZZY-transient
                systole resource create idle ocf:pacemaker:Dummy --disabled
                for name in passwd apikey test_pass; do crm_resource -r idle -p $name -v @XYZZY-$name; done
                systole resource create echo ocf:demo:Site file=/missing/file --disabled
                crm_resource -r echo -p pin -v env:XYZZY-echoed; systole resource enable echo; crm_resource --wait
                """);
        String cookie = logIn();
        StringBuilder all = new StringBuilder(require(
                "node1",
                "curl -s 127.0.0.1:9664/metrics 127.0.0.1:9664/health/cluster; viewer \"$J/read/org.systole:*\";"
                        + " curl -sN -m 1 -b " + cookie
                        + " $C/api/{live,events,changes,fencing,plugins,node?name=node1} || true;"
                        + " systole report --output report.tar.gz; tar -xOf report.tar.gz | tr -cd '[:print:]'"));
        for (String command : List.of(
                "cibadmin -Q",
                "crm_mon -1 -A -f",
                "systole diagnose",
                "systole history audit",
                "systole config history",
                "systole resource show idle",
                "systole plugin show demo.site.cfg",
                "systole backup-state")) {
            all.append(require(
                    "node1",
                    "viewer $J -d '{\"type\":\"exec\",\"mbean\":\"org.systole:type=Cluster\","
                            + "\"operation\":\"run\",\"arguments\":[[\"" + command.replace(" ", "\",\"") + "\"]]}'"));
        }
        cluster.bed().nodes().forEach(node -> all.append(require(node, "cat $B/var/log/*.log")));
        require("node1", "systole resource delete echo --force; systole resource delete idle");

        assertThat(Stream.of(
                                "name=\"db_password\",node=",
                                "cannot write with",
                                "apikey='***'",
                                "Cluster-wide:",
                                "a backup contains all secrets")
                        .filter(text -> all.indexOf(text) < 0))
                .isEmpty();
        assertThat(Pattern.compile(MARK)
                        .matcher(all)
                        .results()
                        .map(found -> all.substring(found.start() - 150, found.end())))
                .isEmpty();
    }

    private static String logIn() {
        return require(
                        "node1",
                        "curl -si -H \"Origin: $C\" -d 'user=vic&password=XYZZY+login' $C/api/login | grep -o 'systole-7630=[^;]*'")
                .strip();
    }

    @Test
    void aLogoutEndsTheSessionOnAllNodes() {
        String cookie = logIn();
        String other = logIn();
        String read = "curl -s -o /dev/null -w %{http_code} $C/api/events -b ";
        assertThat(require("node2", read + cookie)).contains("200");

        require("node1", "curl -sf -H \"Origin: $C\" -d '' $C/api/logout -b " + cookie);

        awaitOutput("node2", read + cookie, "403");
        assertThat(require("node2", read + other)).contains("200");
    }

    @Test
    void enablingAclsWarnsOfALockedOutUser() {
        assertThat(output("node1", "systole property set enable-acl=true")).contains("vic cannot use JMX");
        assertThat(output("node1", "viewer $J/version")).contains("lacks an ACL role");
        require("node1", "systole property unset enable-acl");
    }

    @Test
    void settingsThatDifferAreAProblemUntilOneFileIsInstalled() {
        require("node2", "echo a=1 > $B/deploy/demo.other.cfg");
        awaitOutput("node1", "systole status", "demo.other.cfg differ between node1, node3 (no file) and node2");
        require("node2", "mv $B/deploy/demo.other.cfg $B/deploy/cluster/");
        awaitOutput("node1", "systole plugin list | grep -c 'demo.other.cfg.*cluster *active *all'", "1");
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(output("node1", "systole status"))
                        .contains("no active plug-in reads the settings demo.other.cfg")
                        .doesNotContain("differ between", "rollout"));
        require("node1", "systole plugin remove demo.other.cfg");
        awaitOutput("node1", "systole status", "HEALTHY");
    }

    @Test
    void inputOfManyTimesTheUsualSizeIsProcessed() {
        long pid = cluster.pid("node1", "java");
        assertThat(require("node1", """
                seq -f 'resource create r%.0f ocf:pacemaker:Dummy' 100 | systole batch --dry-run
                printf %02000d 1 | cibsecret set site pin - --dry-run
                mkdir padded; cp -p $B/{ha.cf,authkeys} padded; seq -f '# note %.0f' 50000 >> padded/ha.cf
                systole configure imported --import padded
                """)).contains("r100");
        assertThat(output("node1", "yes '1 2 3 4' | head -c 1000000 > near; systole pvfs2 setup $PWD/near a=LABEL=a"))
                .contains("Alias lines");
        assertThat(output(
                        "node1",
                        "(echo '<resources>'; seq -f '<a id=\"a%.0f\"/>' 390000; echo '</resources>') > near.xml;"
                                + " cibadmin -R -o resources -x near.xml 2>&1 | head -c 2000"))
                .contains("limit of 20000");
        assertThat(output("node1", "sed -i 20000,390000d near.xml; cibadmin -C -o resources -x near.xml"))
                .contains("ended after 100 errors");
        awaitOutput("node1", "systole status", "HEALTHY");
        assertThat(cluster.pid("node1", "java")).isEqualTo(pid);
        assertThat(cluster.fencings()).isEmpty();
    }

    @Test
    void oversizedInputIsRefusedInOneLineAndTheNodeContinues() {
        long pid = cluster.pid("node1", "java");
        require("node1", """
                yes '1 2 3 4 5 6 7 8' | head -n 1040000 > table.cfg; truncate -s 300M huge
                (echo '<cib>'; yes '<a/>' | head -n 3000000 | tr -d '\\n'; echo '</cib>') > tags.xml
                mkdir old keys; ln huge old/corosync.conf; (echo 'totem {'; seq -f 'k%.0f: 1' 50000) > keys/corosync.conf
                seq -f 'key%.0f = value' 5000 > demo.large.cfg; systole plugin install demo.large.cfg
                systole plugin remove demo.large.cfg
                """);
        for (String command : List.of(
                "systole pvfs2 setup $PWD/table.cfg a=LABEL=a --dry-run",
                "systole plugin install table.cfg",
                "systole plugin install huge",
                "systole batch -f table.cfg",
                "cibsecret set site pin - < table.cfg",
                "systole user password vic < table.cfg",
                "systole apply -f tags.xml",
                "crm_verify -x huge",
                "systole configure new --import old --key @key",
                "systole configure new --import keys --key @key",
                "systole configure new 239.192.0.2 @huge node1",
                "systole join @huge --base new",
                "head -c 550000 table.cfg | viewer $J --data-binary @-")) {
            assertThat(output("node1", "export JDK_JAVA_OPTIONS=-Xmx128m; " + command + " 2>&1 | grep -v JDK_JAVA"))
                    .as(command)
                    .contains("limit")
                    .hasLineCount(1);
        }
        assertThat(require("node1", "printf '%100000s{\"type\":\"version\"}' '' | viewer $J -d @-"))
                .contains("\"status\":200");
        assertThat(require("node1", "curl -s -w %{http_code} -u $(printf %020000d 1):x $J/version"))
                .contains("401");
        assertThat(output("node1", "curl -s -w %{http_code} -H \"Cookie: a=$(printf %0100000d 1)\" $C/"))
                .contains("000");
        require("node1", "truncate -s 300M $B/deploy/huge.cfg");
        awaitOutput("node1", "systole status", "huge.cfg is refused: it exceeds the limit");
        require("node1", "rm $B/deploy/huge.cfg");
        assertThat(cluster.pid("node1", "java")).isEqualTo(pid);
        assertThat(cluster.fencings()).isEmpty();
    }
}
