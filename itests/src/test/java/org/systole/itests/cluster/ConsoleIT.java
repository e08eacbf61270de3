package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.browser.ConsoleUser;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;

/**
 * An operator with a browser on another host, over TLS. The page says what the commands say, a button does what it
 * promised, and the page moves to another node when its own loses power.
 */
@Tag("cluster")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ConsoleIT {
    static final String OVER_TLS = "console.address=0.0.0.0\nconsole.guests=yes\njolokia.port=0\njmx.port=0\n";
    static final String PASSWORD = "correct horse";

    private static final Pattern STARTED = Pattern.compile("(\\w+)\\s+\\(\\S+\\):\\s+Started (\\w+)");
    private static final String XML = "Configuration as XML";

    @TempDir
    private Path work;

    private TestCluster cluster;
    private ConsoleUser user;

    @Test
    void anOperatorSeesActsAndContinuesWhenTheServingNodeDies() throws Exception {
        try (TestCluster started =
                        TestCluster.start("console", ClusterSpec.empty(3).withFile("management.conf", OVER_TLS));
                ConsoleUser opened = ConsoleUser.onClient(work, started.bed())) {
            cluster = started;
            user = opened;
            configure();
            user.open("https://node1:7630/");
            theOverviewSaysWhatTheCommandsSay();
            aButtonDoesWhatItPromised();
            theConfigurationIsCheckedAppliedAndRolledBack();
            theOtherScreensSayWhatTheCommandsSay();
            aReportOfAllNodesIsDownloaded();
            thePageMovesToAnotherNodeWithItsLogin();
            eachButtonDoesWhatItsCommandDoes();
            eventsAreFilteredAndExported();
            itFollowsTheClusterBehindAProxyThatBuffers();
        }
    }

    private void configure() throws IOException {
        StringBuilder groups = new StringBuilder();
        for (String group : List.of("files", "mail", "records")) {
            groups.append("<group id='" + group + "'>");
            for (String part : List.of("address", "disk", "server")) {
                groups.append("<primitive id='" + group + "_" + part
                        + "' class='ocf' provider='external' type='PVFS2-notify'/>");
            }
            groups.append("</group>");
        }
        cluster.configure("resources", groups.toString());
        cluster.configure(
                "constraints", "<rsc_location id='records-near-the-archive' rsc='records' node='node3' score='100'/>");
        cluster.require("node1", "echo '" + PASSWORD + "' | systole user add ana administrator");
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(running()).hasSize(9).containsEntry("records_disk", "node3"));
    }

    /** Where everything runs, according to crm_mon. */
    private Map<String, String> running() {
        return STARTED.matcher(cluster.status().text("node2"))
                .results()
                .collect(Collectors.toMap(m -> m.group(1), m -> m.group(2), (a, b) -> a + b, TreeMap::new));
    }

    private void theOverviewSaysWhatTheCommandsSay() throws IOException, InterruptedException {
        user.sees("Healthy").sees("records-near-the-archive prefers this node").noLongerSees("…");
        user.inspect("overview");
        List.of("files", "mail", "records").forEach(group -> user.click("Members of " + group));
        String shown = user.browser().ask("""
                return [...document.querySelectorAll('#matrix tr.depth1')].map((row) => row.querySelector('.name')
                    .textContent + '=' + row.querySelector('.place:has(.good)').dataset.node).join('\\n')""");
        assertThat(shown.lines())
                .containsExactlyInAnyOrderElementsOf(
                        running().entrySet().stream().map(Object::toString).toList());
    }

    private void aButtonDoesWhatItPromised() throws IOException, InterruptedException {
        user.click("Standby: node3").enter("ana", PASSWORD).sees("stop records_disk on node3");
        user.inspect("order");
        assertThat(running()).as("nothing has happened yet").containsEntry("records_disk", "node3");

        user.execute().sees("Node node3 is standby");

        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(running()).hasSize(9).doesNotContainValue("node3"));
        assertThat(cluster.require("node1", "cat /var/lib/systole/var/log/audit.log"))
                .contains("user=ana way=web command=\"systole standby node3 --expect=");
        cluster.require("node1", "crm_attribute -n cluster-name -v '<i>\"Krankenhaus Süd\"</i>'");
        user.sees("<i>\"Krankenhaus Süd\"</i>");
        cluster.require("node1", "crm_attribute -n cluster-name -D");
    }

    private void theConfigurationIsCheckedAppliedAndRolledBack() throws IOException, InterruptedException {
        user.goTo("Configuration").sees("Valid").replace(XML, "type=\"PVFS2-notify\"", "typo=\"PVFS2-notify\"");
        user.until("return /Line \\d+.*typo/s.test(document.querySelector('.findings').innerText)");
        user.inspect("configuration");
        user.replace(XML, "typo=", "type=").replace(XML, "score=\"100\"", "score=\"200\"");
        cluster.require("node2", "crm_attribute -n batch-limit -v 7");
        user.sees("its changes will be kept").sees("100 -> 200").fill("Reason", "it's <b>nearer</b>");
        user.click("Preview").sees("Dry run, nothing was changed");
        assertThat(constraint()).contains("score=\"100\"");

        user.execute().sees("it's <b>nearer</b>").hasValue("Reason", "");

        assertThat(constraint()).contains("score=\"200\"");
        assertThat(cluster.require("node2", "crm_attribute -n batch-limit -G")).contains("value=7");
        user.click("Roll back").sees("200 -> 100").execute();
        assertThat(constraint()).contains("score=\"100\"");
        user.until("return /rollback/i.test(document.querySelector('#versions tbody tr').innerText)");
        assertThat(user.texts("#versions tbody tr").getFirst()).doesNotContain("nearer");
    }

    private String constraint() {
        return cluster.require("node1", "cibadmin -Q -A \"//rsc_location[@id='records-near-the-archive']\"");
    }

    private void theOtherScreensSayWhatTheCommandsSay() throws IOException, InterruptedException {
        user.goTo("What if").fill("Simulated event for node2", "is lost").sees("Resulting placement");
        List<String> starts = cluster.require("node1", "systole simulate --node-fail node2")
                .lines()
                .filter(line -> line.startsWith("  start "))
                .map(String::strip)
                .toList();
        assertThat(user.texts(".steps li")).isNotEmpty().containsAll(starts);
        user.inspect("what-if");

        List<String> findings = cluster.require("node1", "systole fencing check 2>&1 >/dev/null || true")
                .lines()
                .filter(line -> line.contains("has no fence device"))
                .toList();
        assertThat(findings).hasSize(3);
        assertThat(user.goTo("Fencing").sees("Fencing is disabled").text()).contains(findings);

        user.goTo("Plug-ins")
                .sees("(shipped) on all nodes")
                .sees("notifier webhook")
                .sees("resource files_address");
        user.goTo("Overview").click("Check failover targets").sees("would validate the resources");
        user.click("Execute").sees("No check has failed").click("Close");
    }

    private void aReportOfAllNodesIsDownloaded() throws InterruptedException {
        user.click("Create report").sees("Collects logs").click("Execute").sees("Download");
        assertThat(user.browser().ask("""
                const archive = await fetch(document.querySelector('dialog a[download]').href);
                const tar = await new Response(archive.body.pipeThrough(new DecompressionStream('gzip'))).text();
                return tar.match(/systole-report-[0-9-]+[/][a-z0-9.]+/g)""")).contains("/report.txt", "/node1", "/node2", "/node3");
        user.click("Close");
    }

    /** It stays while input would be lost. */
    private void thePageMovesToAnotherNodeWithItsLogin() throws IOException, InterruptedException {
        user.goTo("Users").fill("Name", "typed");
        cluster.bed().powerCut("node1");
        user.sees("node1 is not responding").sees("Your input would be lost").hasValue("Name", "typed");

        user.goTo("Outages").sees("node1 stopped responding").sees("ana (administrator)");

        assertThat(user.browser().ask("return location.href")).matches("https://node[23]:7630/#outages");
        user.sees("node1 is no longer in view").sees("running on").sees("longest");
        user.until("return document.querySelectorAll('.track .unplanned').length > 0")
                .inspect("outages");
    }

    private void order(String button, String proof) {
        user.click(button).execute();
        await().atMost(TestCluster.LIMIT).untilAsserted(() -> cluster.require("node2", proof));
    }

    /** It begins with node2 at work, and node3 in standby. */
    private void eachButtonDoesWhatItsCommandDoes() throws IOException, InterruptedException {
        String records = "crm_mon -1 -r | grep records_server | grep ";
        user.goTo("Overview");
        order("Bring online", "crm_resource --wait && crm_mon -1 | grep 'Online:.*node3'");
        user.click("records")
                .hasValue("Move to", "node2")
                .sees("of records_disk")
                .inspect("service");
        order("Move", "crm_resource --wait && " + records + "node2");
        order("Stop", records + "Stopped");
        order("Unmanage", records + "unmanaged");
        order("Start", records + "-v disabled");
        order("Manage", records + "Started");
        cluster.require(
                "node2",
                "crm_resource --wait && crm_resource --fail -r records_server"
                        + " -N $(crm_resource --locate --quiet -r records_server) && crm_resource --wait");
        order("Clean up", "systole history audit | grep 'web.*resource cleanup'");
        user.closeDialog();
        order("Start maintenance: node3", "crm_attribute -N node3 -n maintenance -G | grep true");
        order("Start cluster maintenance", "crm_attribute -n maintenance-mode -G | grep true");
        order("End maintenance: node3", "crm_attribute -N node3 -n maintenance -G | grep false");
        order("End cluster maintenance", "crm_attribute -n maintenance-mode -G | grep false");
    }

    private void eventsAreFilteredAndExported() throws InterruptedException {
        user.fill("Filter events", "records_disk").until("""
                const events = [...document.querySelectorAll('.events li')];
                return events.length > 0 && events.every((event) => event.innerText.includes('records_disk'))""");
        assertThat(user.browser().ask("return (await fetch(document.getElementById('export').href)).text()"))
                .contains("records_disk")
                .doesNotContain("mail_disk");
    }

    private void itFollowsTheClusterBehindAProxyThatBuffers() throws IOException {
        Files.writeString(work.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid; events {}
                http { access_log off; server { listen 127.0.0.1:8080; location / {
                  proxy_pass https://%s:7630;
                  proxy_ignore_headers X-Accel-Buffering; proxy_buffer_size 1m; proxy_buffers 4 1m;
                } } }
                """.formatted(
                        cluster.bed().addresses().node(2)));
        try (Servers servers = new Servers(cluster.bed()::onClient, work)) {
            servers.start("nginx", 8080, "/usr/sbin/nginx -p $PWD -e stderr -c nginx.conf");
            user.open("http://127.0.0.1:8080/").sees("records");
            cluster.require("node2", "crm_attribute -n cluster-name -v proxied");
            user.sees("proxied")
                    .until("return performance.getEntriesByType('resource').some((e) => e.name.endsWith('brief=yes'))");
        }
    }
}
