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
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.browser.ConsoleUser;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;
import org.systole.testbed.story.DemoAccess;
import org.systole.testbed.story.PowerUnit;

/** Builds the quick start's service in a browser, through the ports that {@code ./run} forwards. */
@Tag("cluster")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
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
            try (ConsoleUser opened = ConsoleUser.onLoopback(work)) {
                user = opened.open(access.console());
                user.logIn(DemoAccess.USER, access.password()).sees("demo (administrator)");
                anEmptyClusterBeginsWithFencing();
                build();
                invalidInputChangesNothing();
                theOtherGuidesLeadToRunningServices();
                alertsReachTheirReceivers(work);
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
        user.sees("Not set up yet").sees("no nodes without fencing").inspect("empty");
        user.click("Add a fence device")
                .sees("Begin with a fence device")
                .sees("Emits audible beeps")
                .inspect("create");
    }

    private void build() throws IOException, InterruptedException {
        user.click("Fence device")
                .fill("Find an agent", "apc_snmp")
                .sees("APC")
                .click("stonith:fence_apc_snmp")
                .fill("Name", "power")
                .fill("Nodes", "node1:1;node2:2")
                .fill("ip", cluster.bed().addresses().strip())
                .fill("community", PowerUnit.COMMUNITY)
                .inspect("fence-form");
        assertThat(user.click("Preview").sees("systole stonith create power").text())
                .doesNotContain(PowerUnit.COMMUNITY);
        user.click("Execute").sees("power has passed its test.").click("Close").sees("Healthy");
        webForm("web", cluster.example().address(0)).inspect("web-form");
        user.click("Preview").sees("start web-server").inspect("web-preview");
        assertThat(user.text()).contains("systole batch").doesNotContainIgnoringCase("warning");
        user.execute().sees("Nodes online");
        steps.awaitWebServer("node1");
        assertThat(user.goTo("Logs")
                        .sees("reason=Create web")
                        .sees("The console is at")
                        .text())
                .doesNotContain(PowerUnit.COMMUNITY);
        assertThat(user.texts(".audit td[data-label=User]").getFirst()).isEqualTo(DemoAccess.USER);
        user.inspect("logs");
    }

    private ConsoleUser guide(String title, String name) {
        return user.goTo("Overview").goTo("Create").click(title).fill("Service name", name);
    }

    private ConsoleUser webForm(String name, String address) {
        return guide("Web server", name)
                .fill("IP address", address)
                .fill("Server", "ocf:heartbeat:nginx")
                .fill("Preferred node", "node1");
    }

    private void invalidInputChangesNothing() {
        String before = steps.run("node1", "cibadmin -Q -o configuration");
        webForm("power", cluster.example().address(1)).click("Preview").seesErrorBeside("Service name", "power");
        webForm("other", "<b>it's</b>")
                .click("Preview")
                .seesErrorBeside("IP address", "<b>it's</b> of other-address is not a numeric IP address")
                .click("Clear");
        assertThat(steps.run("node1", "cibadmin -Q -o configuration")).isEqualTo(before);
    }

    private void awaitOnANode(String script) {
        await().atMost(QuickstartSteps.LIMIT)
                .until(() -> cluster.members().stream()
                        .anyMatch(node -> cluster.run(node, script).exit() == 0));
    }

    /** The test bed's kernel has no NFS server, so Debian's two agents only declare their parameters. */
    private void replaceTheNfsAgents() {
        cluster.onEachNode(node -> cluster.require(node, """
                for agent in nfsserver exportfs; do
                    real=/usr/lib/ocf/resource.d/heartbeat/$agent
                    OCF_ROOT=/usr/lib/ocf $real meta-data > /var/tmp/$agent.xml
                    cat > /var/tmp/$agent <<END
                #!/bin/sh
                case \\$1 in
                    meta-data) cat /var/tmp/$agent.xml;;
                    start) mountpoint -q /san/3 && env | grep OCF_RESKEY > /run/$agent.started;;
                    stop) rm -f /run/$agent.started;;
                    monitor) test -e /run/$agent.started || exit 7;;
                esac
                END
                    chmod 755 /var/tmp/$agent
                    mount --bind /var/tmp/$agent $real
                done"""));
    }

    private void theOtherGuidesLeadToRunningServices() {
        replaceTheNfsAgents();
        guide("NFS export", "nfs")
                .fill("IP address", cluster.example().address(3))
                .fill("Shared disk", "LABEL=label3")
                .fill("Mount point", "/san/3")
                .fill("Exported directory", "export")
                .fill("Clients", "*")
                .click("Preview")
                .execute();
        awaitOnANode("grep -q directory=/san/3/export /run/exportfs.started && ip -o address | grep -qF "
                + cluster.example().address(3) + "/");
        user.sees("Nodes online").click("nfs").click("Delete").execute("Execute and stop services");
        await().atMost(QuickstartSteps.LIMIT)
                .untilAsserted(() -> cluster.onEachNode(node -> cluster.require(node, "! mountpoint /san/3")));

        for (int address : List.of(2, 3)) {
            guide("IP address", "pair")
                    .fill("IP address", cluster.example().address(address))
                    .click("Preview")
                    .execute()
                    .sees("Nodes online");
        }
        guide("File system", "pair")
                .fill("Shared disk", "LABEL=label2")
                .fill("Mount point", "/san/2")
                .click("Preview")
                .execute()
                .sees("Nodes online");
        awaitOnANode("mountpoint /san/2 && ip -o address | grep -F "
                + cluster.example().address(3) + "/");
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
        steps.run("node1", "systole wait");
        user.click("Change the parameter").sees("create_storage").execute();
        steps.run("node1", "systole acknowledge pvfs2-server-missing"); // the file has four servers
        steps.awaitHealthy();
    }

    private void alertsReachTheirReceivers(Path work) throws IOException, InterruptedException {
        String client = cluster.bed().addresses().client();
        Files.writeString(work.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid; events {}
                http {
                  log_format hook '$uri';
                  server { listen 8080; access_log hooks hook; return 204; }
                }
                """);
        try (Servers servers = new Servers(cluster.bed()::onClient, work)) {
            servers.start("nginx", 8080, "/usr/sbin/nginx -p $PWD -e stderr -c nginx.conf");
            servers.start("mails", 2525, "/usr/bin/python3 -u -m aiosmtpd -n -l 0.0.0.0:2525");
            user.goTo("Settings").click("Add alert").fill("Name", "mail").fill("Notifier", "email");
            user.fill("Recipient", "ops@example.org").fill("smtp_host", client).fill("smtp_port", "2525");
            user.click("Preview").execute().sees("email to ops@example.org");
            user.click("Add alert").fill("Name", "hook").fill("Notifier", "webhook");
            user.fill("Recipient", "chat").fill("secret_url", "http://" + client + ":8080/XYZZY-1");
            assertThat(user.click("Preview").sees("secret_url=***").text()).doesNotContain("XYZZY");
            user.execute().click("Send test alert").execute();
            assertThat(servers.printed("hooks")).contains("/XYZZY-1");
            assertThat(servers.printed("mails"))
                    .contains("ops@example.org")
                    .containsOnlyOnce("] This is a test message");

            user.click("Edit hook").fill("Recipient", "team");
            user.click("Replace secret_url")
                    .fill("secret_url", "http://" + client + ":8080/XYZZY-2")
                    .click("Preview")
                    .execute();
            user.sees("webhook to team").click("Send test alert").execute().inspect("alerts");

            assertThat(servers.printed("hooks")).endsWith("/XYZZY-2\n");
            assertThat(user.text() + steps.run("node1", "cibadmin -Q; systole history audit"))
                    .doesNotContain("XYZZY");
            user.click("Remove hook").execute().click("Remove mail").execute().goTo("Overview");
        }
    }

    private void editsRestartsAndBans() throws IOException, InterruptedException {
        assertThat(user.click("power").sees("in the secret store").text()).doesNotContain(PowerUnit.COMMUNITY);
        user.inspect("details");
        user.click("Edit parameters")
                .fill("pcmk_host_map", "node2:2;node1:1")
                .click("Preview")
                .click("Execute")
                .sees("power has passed its test.")
                .click("Close");
        assertThat(steps.run("node1", "cibadmin -Q"))
                .contains("node2:2;node1:1")
                .doesNotContain(PowerUnit.COMMUNITY);
        assertThat(steps.run("node1", "cibsecret get power community")).contains(PowerUnit.COMMUNITY);
        String process = steps.run("node1", "cat /run/nginx.pid");
        user.closeDialog()
                .click("web")
                .click("Restart")
                .sees("stop web-server")
                .sees("start web-server on node1")
                .execute();
        assertThat(steps.run("node1", "cat /run/nginx.pid")).isNotEqualTo(process);
        user.click("Ban").execute();
        steps.awaitWebServer("node2");
        user.click("Clear move or ban").execute();
        steps.awaitWebServer("node1");
        user.closeDialog().click("node1").sees("web-address").closeDialog();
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
                .inspect("order-form");
        user.click("Preview").execute();
        user.click("Add alert")
                .fill("Name", "log")
                .fill("Notifier", "a Pacemaker alert agent")
                .fill("Path", "/bin/true")
                .click("Preview")
                .execute();
        user.click("Set option")
                .fill("Option", "batch-limit")
                .fill("Value", "7")
                .click("Preview")
                .execute()
                .sees("batch-limit")
                .inspect("settings");
        assertThat(steps.run("node1", "systole config export"))
                .contains(
                        "clone: helper-clone",
                        "location-pair-node2",
                        "score: '-5'",
                        "first: helper-clone",
                        "path: /bin/true",
                        "batch-limit: '7'");
        user.click("Remove location-web-node1")
                .sees("constraint delete location-web-node1")
                .execute();
        assertThat(steps.run("node1", "systole constraint list")).doesNotContain("location-web-node1");
    }

    private void editsConstraints() throws IOException, InterruptedException {
        user.sees("pair should not run with web (score -5).").sees("pair starts after helper-clone starts.");
        user.click("Edit location-pair-node2").fill("Score", "50");
        user.inspect("edit-location");
        user.click("Preview").execute().sees("pair prefers node2 (score 50).");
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
        user.inspect("constraints");
        user.click("Overview").click("pair").sees("pair prefers node2").closeDialog();
    }

    private void offersToConfirmAnOutage() {
        steps.run("node1", "systole resource disable helper-clone --wait");
        String stopped = epoch();
        steps.run("node1", "systole resource enable helper-clone --wait");
        user.click("Configuration").click("Roll back to version 0." + stopped).execute("Execute and stop services");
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
                .inspect("users");
        user.click("Log out").logIn("vera", "correct horse").sees("requires the role administrator");
        user.goTo("Overview").cannotClick("Fence").cannotClick("Create report");
        assertThat(user.browser().ask("""
                const { commandFields, post } = await import('./model/requests.js');
                return (await post('api/command', commandFields(['resource', 'disable', 'web']))).result.status.code""")).isEqualTo("4");
    }
}
