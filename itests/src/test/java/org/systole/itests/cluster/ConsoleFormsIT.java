package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.browser.Browser;
import org.systole.itests.browser.ConsoleUser;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;
import org.systole.testbed.story.DemoAccess;
import org.systole.testbed.story.PowerUnit;

/** Builds the quick start's service in a browser, through the ports that {@code ./run} forwards. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ConsoleFormsIT {
    private TestCluster cluster;
    private QuickstartSteps steps;
    private ConsoleUser user;
    private DemoAccess access;

    @Test
    void formsBuildAServiceThatSurvivesAPowerCut(@TempDir Path work) throws Exception {
        try (TestCluster started = TestCluster.prepare("console-forms", QuickstartSteps.spec())) {
            cluster = started;
            steps = new QuickstartSteps(cluster);
            steps.createCluster();
            access = DemoAccess.open(cluster.bed());
            awaitInterfaces();
            try (Browser browser = Browser.start(work, ConsoleFormsIT::withoutOtherHosts, Map.of())) {
                user = new ConsoleUser(browser);
                browser.open(access.console());
                await().atMost(QuickstartSteps.LIMIT)
                        .ignoreExceptions()
                        .until(() -> user.text().contains("Nodes online"));
                user.logIn(DemoAccess.USER, access.password()).sees("demo (administrator)");
                anEmptyClusterBeginsWithFencing();
                build(390);
                user.click("Overview").click("web").click("Stop").execute();
                steps.run("node1", "crm_resource --wait");
                user.click("web")
                        .click("Delete")
                        .execute()
                        .click("power")
                        .click("Delete")
                        .execute();
                build(1280);
                invalidInputChangesNothing();
                theOtherGuidesGiveValidPlans();
                editsRestartsAndBans();
                editsTheSettings();
                editsConstraints();
                offersToConfirmAnOutage();
                aRollbackDoesNoMoreThanItsPreview();
                aViewerCannotChangeAnything();

                cluster.bed().powerCut("node1");

                steps.awaitWebServer("node2");
                user.sees("Connected to node2").sees("vera (viewer)");
                awaitInterfaces();
            }
        }
    }

    private static List<String> withoutOtherHosts(List<String> command) {
        return Stream.concat(command.stream(), Stream.of("--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"))
                .toList();
    }

    @SuppressWarnings("BanJNDI") // the server is this test's own
    private void awaitInterfaces() {
        await().atMost(QuickstartSteps.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .untilAsserted(() -> {
                    assertThat(get(access.console())).contains("<title>");
                    assertThat(get(access.metrics())).contains("ha_cluster_");
                    assertThat(get(access.jolokia() + "search/org.systole:*")).contains("type=Cluster");
                    Map<String, String[]> login =
                            Map.of(JMXConnector.CREDENTIALS, new String[] {DemoAccess.USER, access.password()});
                    try (JMXConnector jmx = JMXConnectorFactory.connect(new JMXServiceURL(access.jmx()), login)) {
                        assertThat(jmx.getMBeanServerConnection().getDomains()).contains("org.systole");
                    }
                });
    }

    private String get(String url) {
        return Programs.require(
                List.of("curl", "-sS", "--noproxy", "*", "-K", "-", url),
                "user = " + DemoAccess.USER + ":" + access.password());
    }

    private void anEmptyClusterBeginsWithFencing() throws IOException, InterruptedException {
        user.browser().look(1280, 900, false);
        user.sees("Not set up yet").sees("no nodes without fencing").inspect("empty", 1280);
        user.click("Add a fence device")
                .sees("Begin with a fence device")
                .sees("Emits audible beeps")
                .inspect("first-step", 1280);
        user.click("Overview");
    }

    private void build(int width) throws IOException, InterruptedException {
        user.browser().look(width, 900, width < 600);
        user.click("Create").sees("Agent catalogue").inspect("create", width);
        user.click("Fence device")
                .search("apc_snmp")
                .sees("APC")
                .click("stonith:fence_apc_snmp")
                .fill("Name", "power")
                .fill("Nodes", "node1:1;node2:2")
                .fill("ip", cluster.bed().addresses().strip())
                .fill("community", PowerUnit.COMMUNITY)
                .inspect("fence-form", width);
        assertThat(user.click("Preview").sees("systole stonith create power").text())
                .doesNotContain(PowerUnit.COMMUNITY);
        user.click("Execute").sees("The test passed.").click("×").sees("Healthy");
        webForm("web", cluster.example().address(0)).inspect("web-form", width);
        user.click("Preview").sees("start web-server").inspect("web-preview", width);
        assertThat(user.text()).contains("systole batch").doesNotContainIgnoringCase("warning");
        user.execute();
        steps.awaitWebServer("node1");
        user.click("Fencing").sees("power").inspect("fencing", width);
        assertThat(user.click("Logs")
                        .sees("Create web")
                        .sees("The console is at")
                        .text())
                .doesNotContain(PowerUnit.COMMUNITY);
        assertThat(user.browser().ask("return document.querySelector('.audit td[data-label=User]').innerText"))
                .isEqualTo(DemoAccess.USER);
        user.inspect("logs", width);
    }

    private ConsoleUser guide(String title, String name) {
        return user.click("Overview")
                .sees("Nodes online")
                .click("Create")
                .click(title)
                .fill("Service name", name);
    }

    private ConsoleUser webForm(String name, String address) {
        return guide("Web server", name)
                .fill("IP address", address)
                .fill("Server", "ocf:heartbeat:nginx")
                .fill("Preferred node", "node1");
    }

    private void invalidInputChangesNothing() {
        String before = steps.run("node1", "cibadmin -Q -o configuration");
        webForm("web", cluster.example().address(1))
                .click("Preview")
                .sees("already in use")
                .cannotClick("Execute")
                .click("Cancel");
        webForm("other", "<b>it's</b>")
                .click("Preview")
                .sees("<b>it's</b> of other-address is not a numeric IP address")
                .cannotClick("Execute")
                .click("Cancel");
        assertThat(steps.run("node1", "cibadmin -Q -o configuration")).isEqualTo(before);
    }

    private void theOtherGuidesGiveValidPlans() {
        guide("NFS export", "nfs")
                .fill("IP address", cluster.example().address(2))
                .fill("Shared disk", "LABEL=label2")
                .fill("Mount point", "/san/2")
                .fill("Exported directory", "export")
                .fill("Clients", "*")
                .click("Preview")
                .sees("start nfs-export")
                .click("Cancel");
        guide("IP address", "pair")
                .fill("IP address", cluster.example().address(2))
                .click("Preview")
                .execute();
        guide("File system", "pair")
                .fill("Shared disk", "LABEL=label2")
                .fill("Mount point", "/san/2")
                .click("Preview")
                .execute();
        guide("PVFS2 server", "files")
                .fill("IP address", cluster.example().address(1))
                .fill("Shared disk", "LABEL=label1")
                .fill("Mount point", "/san/1")
                .fill("Alias", "virtual2")
                .fill("Initialize an empty disk", "yes")
                .click("Preview")
                .execute();
        await().atMost(QuickstartSteps.LIMIT)
                .until(() -> cluster.example().serving(1).isPresent());
        assertThat(steps.run("node1", "! systole status")).contains("storage-creation:files-server");
        steps.run("node1", "systole resource update files-server create_storage=no");
        steps.run("node1", "systole acknowledge pvfs2-server-missing"); // the file has four servers
        steps.awaitHealthy();
    }

    private void editsRestartsAndBans() throws IOException, InterruptedException {
        assertThat(user.click("power").sees("in the secret store").text()).doesNotContain(PowerUnit.COMMUNITY);
        user.inspect("details", 1280);
        user.click("Edit parameters")
                .fill("pcmk_host_map", "node2:2;node1:1")
                .click("Preview")
                .execute();
        assertThat(steps.run("node1", "cibadmin -Q"))
                .contains("node2:2;node1:1")
                .doesNotContain(PowerUnit.COMMUNITY);
        assertThat(steps.run("node1", "cibsecret get power community")).contains(PowerUnit.COMMUNITY);
        String process = steps.run("node1", "cat /run/nginx.pid");
        user.click("web").click("Restart").execute();
        assertThat(steps.run("node1", "cat /run/nginx.pid")).isNotEqualTo(process);
        user.click("web").click("Ban").execute();
        steps.awaitWebServer("node2");
        user.click("web").click("Clear move or ban").execute();
        steps.awaitWebServer("node1");
        user.click("node1").sees("web-address").click("×");
    }

    private void editsTheSettings() throws IOException, InterruptedException {
        steps.run("node1", "systole resource create helper Dummy --wait");
        user.sees("helper")
                .click("Settings")
                .click("Add clone")
                .fill("Resource", "helper")
                .click("Preview")
                .execute()
                .sees("helper-clone");
        user.click("Add location")
                .fill("Resource", "pair")
                .fill("Node", "node2")
                .click("Preview")
                .execute();
        user.click("Add colocation")
                .fill("Resource", "pair")
                .fill("Runs with", "web")
                .fill("Score", "-5")
                .click("Preview")
                .execute();
        user.click("Add order")
                .fill("First", "helper-clone")
                .fill("Then", "pair")
                .inspect("order-form", 1280);
        user.click("Preview").execute();
        user.click("Add alert agent")
                .fill("Name", "log")
                .fill("Path", "/bin/true")
                .click("Preview")
                .execute();
        user.click("Add e-mail alert")
                .fill("Name", "mail")
                .fill("E-mail address", "ops@example.org")
                .fill("Mail server", "127.0.0.1")
                .click("Preview")
                .sees("added alert mail")
                .click("Cancel");
        user.click("Set option")
                .fill("Option", "batch-limit")
                .fill("Value", "7")
                .click("Preview")
                .execute()
                .sees("batch-limit")
                .inspect("settings", 1280);
        assertThat(steps.run("node1", "systole config export"))
                .contains(
                        "clone: helper-clone",
                        "location-pair-node2",
                        "score: '-5'",
                        "first: helper-clone",
                        "path: /bin/true",
                        "batch-limit: '7'");
        user.browser().look(390, 900, true);
        user.inspect("settings", 390);
        user.browser().look(1280, 900, false);
        user.click("Remove").sees("constraint delete location-web-node1").execute();
        assertThat(steps.run("node1", "systole constraint list")).doesNotContain("location-web-node1");
    }

    private void editsConstraints() throws IOException, InterruptedException {
        user.sees("pair should not run with web (score -5).").sees("pair starts after helper-clone starts.");
        user.click("Edit location-pair-node2").fill("Relation", "avoids").fill("Score", "50");
        user.inspect("edit-location", 1280);
        user.click("Preview").execute().sees("pair avoids node2 (score -50).");
        user.click("Edit order-helper-clone-pair")
                .fill("Kind", "Optional")
                .click("Preview")
                .execute()
                .sees("if both happen together");
        user.click("Add location rule")
                .fill("Resource", "pair")
                .fill("Score", "3")
                .fill("Nodes where", "site eq \"a b\" or (defined rack and date gt 2020-01-01)")
                .click("Preview")
                .execute();
        int before = Integer.parseInt(epoch());
        user.click("Edit location-pair")
                .fill("Score", "4")
                .click("Preview")
                .execute()
                .sees("pair prefers nodes where site is a b or (rack is set and it is after 2020-01-01) (score 4).");
        assertThat(epoch()).isEqualTo(String.valueOf(before + 1));
        user.inspect("constraints", 1280);
        user.click("Overview").click("pair").sees("pair avoids node2").click("×");
    }

    private void offersToConfirmAnOutage() {
        steps.run("node1", "systole resource disable helper-clone --wait");
        String stopped = epoch();
        steps.run("node1", "systole resource enable helper-clone --wait");
        user.click("Configuration")
                .click("Roll back to version 0." + stopped)
                .click("Execute")
                .sees("Not executed yet")
                .click("Execute and stop services")
                .sees("Done.")
                .click("Close");
        assertThat(steps.run("node1", "systole resource show helper-clone")).contains("target-role=Stopped");
    }

    private void aRollbackDoesNoMoreThanItsPreview() {
        String earlier = epoch();
        steps.run("node1", "systole property set batch-limit=17 --wait");
        user.click("Roll back to version 0." + earlier).sees("batch-limit").sees("Dry run");
        steps.run("node2", "systole resource create colleague Dummy --disabled --wait");
        steps.run("node1", "systole wait");

        user.click("Execute").sees("the effect has changed since the preview").sees("- primitive colleague");
        assertThat(steps.run("node1", "cibadmin -Q -o configuration")).contains("colleague", "value=\"17\"");

        user.execute();
        assertThat(steps.run("node1", "cibadmin -Q -o configuration")).doesNotContain("colleague", "value=\"17\"");
    }

    private String epoch() {
        return steps.run("node1", "cibadmin -Q | grep -oPm1 ' epoch=.\\K[0-9]+'")
                .strip();
    }

    private void aViewerCannotChangeAnything() throws IOException, InterruptedException {
        user.click("Users")
                .fill("Name", "vera")
                .fill("Password", "correct horse")
                .click("Preview")
                .execute()
                .sees("vera")
                .inspect("users", 1280);
        user.click("Log out").logIn("vera", "correct horse").sees("requires the role administrator");
        user.click("Logs")
                .sees("Only administrators")
                .click("Overview")
                .cannotClick("Fence")
                .cannotClick("Create report");
        assertThat(user.browser().ask("""
                const { post } = await import('./orders.js');
                return (await post('api/batch', { text: 'resource disable web', run: 'yes' })).exit""")).isEqualTo("4");
    }
}
