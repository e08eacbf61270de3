package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.browser.Browser;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.story.Workspace;

/** Prometheus and hawtio, as their makers ship them, on a live cluster. Run by {@code benchmarks/watchers}. */
@Tag("cluster")
@Tag("soak")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class WatchersIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String PASSWORD = "correct horse battery";
    private static final Path HAWTIO = Path.of("target/hawtio-war.war");
    private static final String PAGE = "http://127.0.0.1:8080/hawtio/";
    private static final String PROMETHEUS = """
            global: {scrape_interval: 1s, evaluation_interval: 1s}
            rule_files: [%s]
            scrape_configs:
              - job_name: systole
                scheme: https
                tls_config: {ca_file: node1.pem, server_name: node1}
                basic_auth: {username: watcher, password_file: password}
                static_configs: [{targets: ['%s'], labels: {cluster: test}}]
            """;

    @TempDir
    private Path work;

    private static void addUser(TestCluster cluster, String role) throws IOException {
        Files.writeString(cluster.bed().inside("node1", "/var/tmp/password"), PASSWORD);
        cluster.require("node1", "systole user add watcher " + role + " < /var/tmp/password");
    }

    @Test
    void prometheusLogsInAndFiresTheShippedRulesWhenQuorumIsLost() throws IOException {
        try (TestCluster cluster = TestCluster.start(
                        "prometheus",
                        ClusterSpec.empty(3)
                                .withFile("management.conf", "metrics.address=0.0.0.0\nmetrics.guests=no\n"));
                Servers servers = new Servers(cluster.bed()::onClient, work)) {
            addUser(cluster, "viewer");
            String node = cluster.bed().addresses().node(1) + ":9664";
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(servers.ask("curl", "-ski", "https://" + node + "/metrics"))
                            .startsWith("HTTP/1.1 401"));
            Files.writeString(
                    work.resolve("node1.pem"),
                    cluster.require(
                            "node1",
                            "openssl s_client -connect 127.0.0.1:9664 < /dev/null 2> /dev/null | openssl x509"));
            Files.writeString(work.resolve("password"), PASSWORD);
            Path rules = Workspace.find().distribution().orElseThrow().resolve("examples/monitoring/alerts.yml");
            Files.writeString(work.resolve("prometheus.yml"), PROMETHEUS.formatted(rules.toAbsolutePath(), node));
            servers.start("prometheus", 9090, "prometheus --config.file=prometheus.yml --storage.tsdb.path=data");
            awaitTrue(servers, "ha_cluster_corosync_quorate == 1 unless on () ALERTS{alertname='SystoleNoQuorum'}");

            cluster.bed().powerCut("node2");
            cluster.bed().powerCut("node3");

            awaitTrue(servers, "ALERTS{alertname='SystoleNoQuorum',alertstate='firing'}");
            awaitTrue(servers, "resets(up[1h]) == 0"); // no scrape failed after the first good one
        }
    }

    private static void awaitTrue(Servers servers, String query) {
        await(query)
                .atMost(SOON)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(servers.ask(
                                "curl",
                                "-s",
                                "--data-urlencode",
                                "query=" + query,
                                "http://127.0.0.1:9090/api/v1/query"))
                        .contains("\"value\":"));
    }

    @Test
    void hawtioLogsInReadsAndActs() throws IOException, InterruptedException {
        assertThat(HAWTIO).as("the Maven profile hawtio fetches it").exists();
        try (TestCluster cluster = TestCluster.start("hawtio", ClusterSpec.empty(1))) {
            addUser(cluster, "operator");
            String node = String.valueOf(cluster.bed().pid1("node1").orElseThrow());
            UnaryOperator<List<String>> onNode =
                    words -> Stream.concat(Stream.of("nsenter", "-t", node, "-n", "--"), words.stream())
                            .toList();
            try (Servers servers = new Servers(onNode, work);
                    Browser browser = Browser.start(work, onNode, Map.of())) {
                startHawtio(servers);
                browser.look(1280, 800, false);
                browser.open(PAGE + "connect/remote");
                inPage(browser, "return document.body.innerText.includes('Add connection')");
                browser.ask("localStorage['connect.connections'] = JSON.stringify({c: {id: 'c', name: 'node1',"
                        + " scheme: 'http', host: '127.0.0.1', port: 8778, path: '/jolokia/'}})");
                browser.open(PAGE + "?con=c");
                type(browser, "connect-login-form-username", "watcher");
                type(browser, "connect-login-form-password", PASSWORD);
                for (String button : List.of("Log in", "Expand all", "node1")) {
                    press(browser, button);
                }
                inPage(browser, "return /State\\s+online/.test(document.body.innerText)");
                inPage(
                        browser,
                        "[...document.querySelectorAll('a')].find(a => a.innerText === 'Operations').click();"
                                + " return true");
                String standby = "[...document.querySelectorAll('li')].findLast(l => /standby\\(/.test(l.innerText))";
                inPage(browser, standby + ".querySelector('button').click(); return true");
                press(browser, "Execute");

                await().atMost(SOON)
                        .untilAsserted(() -> assertThat(cluster.require("node1", "systole history audit"))
                                .containsPattern("watcher +jmx .*systole standby node1"));
                assertThat(cluster.status().text("node1")).contains("standby");
                browser.picture(Path.of("target/hawtio.png"));
            }
        }
    }

    private void startHawtio(Servers servers) throws IOException {
        servers.ask("cp", "-rL", "/usr/share/tomcat10/skel/conf", work.toString());
        Files.copy(HAWTIO, Files.createDirectory(work.resolve("webapps")).resolve("hawtio.war"));
        servers.start(
                "tomcat",
                8080,
                "env CATALINA_BASE=$PWD CATALINA_TMPDIR=$PWD CATALINA_OPTS='-XX:TieredStopAtLevel=1"
                        + " -Dhawtio.authenticationEnabled=false' /usr/share/tomcat10/bin/catalina.sh run");
        await().atMost(SOON)
                .until(() -> servers.printed("tomcat").contains("Server startup")
                        && servers.ask("ss", "-Hlnt").contains(":8778 "));
    }

    private static void type(Browser browser, String field, String text) throws InterruptedException {
        inPage(browser, "document.getElementById('" + field + "').focus(); return true");
        browser.call("Input.insertText", "{\"text\":\"" + text + "\"}");
    }

    private static void press(Browser browser, String label) {
        inPage(
                browser,
                "[...document.querySelectorAll('button')].find(b => b.checkVisibility()"
                        + " && b.innerText.replaceAll('\"', '').trim() === '" + label + "').click(); return true");
    }

    /** Runs the script until it returns true. */
    private static void inPage(Browser browser, String script) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreException(IllegalStateException.class)
                .untilAsserted(() -> assertThat(browser.ask("try {" + script + "} catch (e) { return e }"))
                        .as("%s in %s", script, browser.ask("return location + ' ' + document.body.innerText"))
                        .isEqualTo("true"));
    }
}
