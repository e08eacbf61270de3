package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.browser.Browser;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;

/**
 * An operator with a browser, on a host of his own: what the page says is what the commands say, a button does what it
 * promised, and when the node behind the page loses its power the page goes on elsewhere. Makes the pictures of
 * docs/how-to/console.md: {@code -Dconsole.pictures=../docs/images}.
 */
@Tag("cluster")
@Timeout(value = 9, unit = TimeUnit.MINUTES)
class ConsoleIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final Path PICTURES = Path.of(System.getProperty("console.pictures", "target/console"));
    private static final Pattern STARTED = Pattern.compile("(\\w+)\\s+\\(\\S+\\):\\s+Started (\\w+)");
    private static final String CLUSTER = "<i>\"Krankenhaus Süd\"</i>";

    @TempDir
    private Path work;

    private TestCluster cluster;
    private Browser browser;
    private OtherScreens screens;

    @Test
    void anOperatorSeesActsAndGoesOnWhenTheNodeBehindThePageDies() throws Exception {
        try (TestCluster started = TestCluster.start(
                "console",
                ClusterSpec.empty(3)
                        .withFile(
                                "management.conf",
                                "console.address=0.0.0.0\nconsole.guests=yes\njolokia.port=0\njmx.port=0\n"))) {
            cluster = started;
            configure();
            Bed bed = cluster.bed();
            Map<String, String> names = new TreeMap<>();
            bed.nodes().forEach(n -> names.put(n, bed.addresses().node(bed.number(n))));
            try (Browser opened = Browser.start(work, bed::onClient, names)) {
                browser = opened;
                browser.look(1280, 900, false);
                awaitPage("https://node1:7630/");
                screens = new OtherScreens(cluster, browser, this::awaitShown);
                saysWhatTheCommandsSay();
                everybodyCanUseIt("console", true);
                aButtonDoesWhatItPromised();
                theOtherScreensToo();
                thePageOutlivesItsNode();
                screens.theFailoverIsToldServiceByService("node1");
                everybodyCanUseIt("console-outages", false);
                screens.eachButtonDoesWhatItsCommandDoes();
                screens.eventsAreFilteredAndExportedAndAServiceTellsItsStory();
                everybodyCanUseIt("console-service", false);
                itFollowsTheClusterBehindAProxyThatBuffers(names.get("node2"));
            }
        }
    }

    private void configure() throws IOException {
        StringBuilder groups = new StringBuilder();
        for (String group : new String[] {"files", "mail", "records"}) {
            groups.append("<group id='" + group + "'>");
            for (String part : new String[] {"address", "disk", "server"}) {
                groups.append("<primitive id='" + group + "_" + part
                        + "' class='ocf' provider='external' type='PVFS2-notify'/>");
            }
            groups.append("</group>");
        }
        cluster.configure("resources", groups.toString());
        cluster.configure(
                "constraints", "<rsc_location id='records-near-the-archive' rsc='records' node='node3' score='100'/>");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(running()).hasSize(9).containsEntry("records_disk", "node3"));
    }

    /** Where everything runs, as crm_mon says. */
    private Map<String, String> running() {
        return STARTED.matcher(cluster.status().text("node2"))
                .results()
                .collect(Collectors.toMap(m -> m.group(1), m -> m.group(2), (a, b) -> a + b, TreeMap::new));
    }

    /** The console opens a moment after the node; a browser does not try again by itself. */
    private void awaitPage(String url) {
        await().atMost(SOON).pollInterval(Duration.ofSeconds(1)).until(() -> {
            browser.open(url);
            return shows("document.querySelectorAll('#matrix tbody tr').length > 0 || new Promise(r => setTimeout(() =>"
                    + " r(document.querySelectorAll('#matrix tbody tr').length > 0), 3000))");
        });
    }

    private boolean shows(String condition) throws InterruptedException {
        try {
            return browser.ask("return " + condition).equals("true");
        } catch (IllegalStateException e) {
            return false; // the page is just being replaced by another
        }
    }

    private void awaitShown(String condition) {
        await().atMost(SOON).pollInterval(Duration.ofMillis(500)).until(() -> shows(condition));
    }

    private void saysWhatTheCommandsSay() throws InterruptedException {
        awaitShown("document.getElementById('headline').textContent === 'Healthy'");
        awaitShown("!document.getElementById('matrix').textContent.includes('…')");
        browser.ask("document.querySelectorAll('.fold[aria-expanded=false]').forEach(f => f.click()); return 0");
        String shown = browser.ask(
                "return [...document.querySelectorAll('#matrix tr.depth1')].map(row =>"
                        + " row.querySelector('.name').textContent + '=' + [...row.querySelectorAll('td.place')]"
                        + ".filter(cell => cell.textContent.startsWith('running')).map(cell => cell.dataset.node)).join('\\n')");

        assertThat(new TreeSet<>(shown.lines().toList()))
                .isEqualTo(running().entrySet().stream()
                        .map(Map.Entry::toString)
                        .collect(Collectors.toCollection(TreeSet::new)));
        assertThat(browser.ask("return [...document.querySelectorAll('#matrix tr.depth0')]"
                        + ".find(row => row.textContent.includes('records')).querySelector('.why').textContent"))
                .contains("records-near-the-archive");
        browser.ask("document.querySelectorAll('.fold[aria-expanded=true]').forEach(f => f.click()); return 0");
    }

    private void theOtherScreensToo() throws IOException, InterruptedException {
        screens.whatIfSaysWhatTheSimulatorSays();
        everybodyCanUseIt("console-what-if", false);
        screens.theConfigurationIsCheckedWhileTyped();
        everybodyCanUseIt("console-configuration", false);
        screens.itIsPlannedAppliedAndTakenBack();
        screens.fencingSaysWhatTheCheckSays();
        everybodyCanUseIt("console-fencing", false);
        screens.theFailoverTargetsCanBeChecked();
        screens.thePlugInsOfAllNodesAreListed();
        everybodyCanUseIt("console-plugins", false);
        screens.show("overview");
        screens.aTestMessageIsDelivered();
        screens.aReportOfAllNodesIsDownloaded();
    }

    /**
     * Light and dark, large and small; the checker knows colours, names of controls, order and roles.
     *
     * @param all whether also light where it is small, and dark where it is large
     */
    private void everybodyCanUseIt(String screen, boolean all) throws IOException, InterruptedException {
        Files.createDirectories(PICTURES);
        String axe;
        try (InputStream in = getClass().getResourceAsStream("/axe.min.js")) {
            axe = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        browser.ask(axe + "; return 0");
        for (boolean dark : new boolean[] {false, true}) {
            for (int width : new int[] {1280, 390}) {
                if (!all && dark != width < 600) {
                    continue;
                }
                browser.look(width, 900, dark);
                String name = screen + "-" + (width < 600 ? "phone" : "desk") + (dark ? "-dark" : "") + ".png";
                if (dark == width < 600) {
                    browser.picture(PICTURES.resolve(name));
                }
                assertThat(browser.ask(
                                "const found = await axe.run(); return found.passes.length < 20 ? 'not checked' :"
                                        + " found.violations.filter(v => ['serious', 'critical'].includes(v.impact))"
                                        + ".map(v => v.id + ' ' + v.nodes.map(n => n.target))"))
                        .as("what people may stumble over in %s", name)
                        .isEmpty();
                assertThat(browser.ask("return document.documentElement.scrollWidth <= " + width))
                        .as("%s fits", name)
                        .isEqualTo("true");
            }
        }
        browser.look(1280, 900, false);
    }

    private void aButtonDoesWhatItPromised() throws IOException, InterruptedException {
        browser.ask("document.querySelector('[data-key=\"standby node3\"]').click(); return 0");
        screens.giveThePasswordOf("node1");
        awaitShown("document.querySelector('dialog pre')?.textContent.includes('stop records_disk on node3')");
        browser.picture(PICTURES.resolve("console-order.png"));
        assertThat(running()).as("nothing happened yet").containsEntry("records_disk", "node3");

        browser.ask("document.querySelector('dialog button.main').click(); return 0");

        await().atMost(SOON)
                .untilAsserted(() -> assertThat(running()).hasSize(9).doesNotContainValue("node3"));
        awaitShown("document.getElementById('problems').textContent.includes('Node node3 is standby')");
        assertThat(cluster.require("node1", "cat /var/lib/systole/var/log/audit.log"))
                .contains("user=admin way=web command=\"systole standby node3 --expect=");
        browser.ask("document.getElementById('dialog').close(); return 0");
        cluster.require("node1", "crm_attribute -n cluster-name -v '" + CLUSTER + "'");
        awaitShown("document.getElementById('cluster').textContent === '" + CLUSTER + "'");
    }

    private void thePageOutlivesItsNode() {
        cluster.bed().powerCut("node1");

        awaitShown("!location.host.startsWith('node1') && document.getElementById('seen')"
                + ".textContent.includes('node1 stopped responding')");
        awaitShown("document.getElementById('problems').textContent.includes('ode node1 is')");
    }

    private void itFollowsTheClusterBehindAProxyThatBuffers(String node) throws IOException, InterruptedException {
        Files.writeString(
                work.resolve("nginx.conf"),
                "daemon off; master_process off; pid nginx.pid; events {}"
                        + " http { access_log off; server { listen 127.0.0.1:8080; location / { proxy_pass https://"
                        + node
                        + ":7630; proxy_ignore_headers X-Accel-Buffering; proxy_buffer_size 1m; proxy_buffers 4 1m; } } }");
        try (Servers servers = new Servers(cluster.bed()::onClient, work)) {
            servers.start("nginx", 8080, "/usr/sbin/nginx -p $PWD -e stderr -c nginx.conf");
            browser.open("http://127.0.0.1:8080/");
            awaitShown("location.port === '8080' && document.querySelectorAll('#matrix tbody tr').length > 0");
            cluster.require("node2", "crm_attribute -n cluster-name -v proxied");
            awaitShown("document.getElementById('cluster').textContent === 'proxied'");
            awaitShown("performance.getEntriesByType('resource').some(asked => asked.name.endsWith('brief=yes'))");
        }
    }
}
