package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.browser.ConsoleUser;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.story.PowerUnit;

/**
 * Two administrators work on two nodes at once. Every screen follows the cluster and keeps their input, a result
 * belongs to what was asked, and forms come from declarations.
 */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleModelIT {
    private static final String XML = "Configuration as XML";
    private static final List<String> SCREENS = List.of(
            "Create", "Settings", "What if", "Configuration", "Fencing", "Plug-ins", "Outages", "Logs", "Users");

    private static TestCluster cluster;
    private static ConsoleUser ana;
    private static ConsoleUser bob;

    @BeforeAll
    @Timeout(value = 8, unit = TimeUnit.MINUTES)
    static void start(@TempDir Path work) throws IOException, InterruptedException {
        cluster = TestCluster.start(
                "console-model",
                ClusterSpec.ofExample(3).withSettings("deadtime 10").withFile("management.conf", ConsoleIT.OVER_TLS));
        for (String name : List.of("ana", "bob")) {
            run("echo '" + ConsoleIT.PASSWORD + "' | systole user add " + name + " administrator");
        }
        run("systole resource create app Dummy --wait");
        ana = ConsoleUser.onClient(work.resolve("ana"), cluster.bed());
        bob = ConsoleUser.onClient(work.resolve("bob"), cluster.bed());
        ana.open("https://node1:7630/").logIn("ana", ConsoleIT.PASSWORD);
        bob.open("https://node2:7630/").logIn("bob", ConsoleIT.PASSWORD);
    }

    @AfterAll
    static void stop() {
        try (TestCluster _ = cluster;
                ConsoleUser _ = ana;
                ConsoleUser _ = bob) {
            cluster = null;
        }
    }

    @BeforeEach
    void showTheOverview() {
        for (ConsoleUser user : List.of(ana, bob)) {
            user.until("find('button', 'Close the dialog')?.click(); return scope === document.body")
                    .goTo("Overview");
        }
    }

    private static String run(String script) {
        return cluster.require("node1", script);
    }

    @Test
    @Order(1)
    void aColleaguesChangeShowsInListsAndFormsAndKeepsTheInput() throws InterruptedException {
        ana.goTo("Settings").click("Add location").fill("Resource", "app").fill("Node", "node1");
        bob.goTo("Settings");
        ana.click("Preview").execute();
        bob.sees("app prefers node1 (score 100)")
                .click("Edit location-app-node1")
                .fill("Score", "70");

        ana.click("Edit location-app-node1")
                .fill("Node", "node3")
                .fill("Score", "90")
                .click("Preview")
                .execute();

        bob.hasValue("Node", "node3").hasValue("Score", "70").sees("Current value: 90");
        bob.reload()
                .click("Edit location-app-node1")
                .hasValue("Score", "70")
                .click("Preview")
                .execute();
        ana.sees("app prefers node3 (score 70)");

        bob.goTo("Create").click("IP address").fill("Service name", "half-typed");
        ana.goTo("Users")
                .fill("Name", "carl")
                .fill("Password", ConsoleIT.PASSWORD)
                .click("Preview")
                .execute();
        bob.goTo("Users").sees("carl");
        ana.click("Remove: carl").execute();
        bob.noLongerSees("carl").goTo("Logs").sees("user remove carl");
        ana.goTo("Settings").click("Remove location-app-node1").execute();
        bob.sees("Remove location-app-node1").goTo("Create").click("IP address").hasValue("Service name", "half-typed");
        bob.click("Clear").hasValue("Service name", "");
    }

    @Test
    @Order(2)
    void theEditorFollowsTheClusterAndResolvesAConflictWithoutRetyping() {
        ana.goTo("Configuration").sees("No changes.").goTo("Overview");
        run("systole constraint location app prefers node2=11");
        ana.goTo("Configuration").hasPart(XML, "score=\"11\"").replace(XML, "score=\"11\"", "score=\"12\"");
        ana.sees("11 -> 12");

        bob.goTo("Settings")
                .click("Edit location-app-node2")
                .fill("Score", "13")
                .click("Preview")
                .execute();
        run("systole property set batch-limit=9");

        ana.sees("1 error").click("Keep my changes").sees("13 -> 12").hasPart(XML, "batch-limit");
        ana.click("Preview").execute();
        bob.sees("app prefers node2 (score 12)").sees("batch-limit");
    }

    @Test
    @Order(3)
    void aDraftBelongsToItsUserAndANewRoleShowsAtOnce() throws InterruptedException {
        bob.goTo("Configuration").replace(XML, "<resources>", "<resources><!-- private -->");
        bob.goTo("Users").fill("Name", "private");
        ana.goTo("Users")
                .click("Change role: bob")
                .fill("Role", "viewer")
                .click("Preview")
                .execute();
        bob.sees("bob (viewer)")
                .sees("requires the role administrator")
                .goTo("Logs")
                .sees("user role bob viewer");
        assertThat(bob.text()).doesNotContain("Only administrators", "Log of");
        bob.goTo("Overview").cannotClick("Standby: node3");
        ana.click("Change role: bob")
                .hasValue("Role", "viewer")
                .fill("Role", "administrator")
                .click("Preview")
                .execute();
        bob.sees("bob (administrator)").goTo("Configuration").hasPart(XML, "private");

        bob.click("Log out")
                .logIn("ana", ConsoleIT.PASSWORD)
                .sees("No changes.")
                .goTo("Users")
                .hasValue("Name", "");

        assertThat(bob.browser().ask("return JSON.stringify(sessionStorage)")).doesNotContain("private");
        bob.click("Log out").logIn("bob", ConsoleIT.PASSWORD);
    }

    @Test
    @Order(4)
    void detailsFollowAFailureAndItsRemedyIsAButton() throws InterruptedException {
        run("systole move app node2 && systole standby node1 --wait");
        ana.click("app").hasValue("Move to", "node3");
        run("systole online node1 --wait");
        ana.fill("Move to", "node3");
        bob.goTo("Outages");

        run("systole resource update app state=/no/such/directory/state --force; true");

        ana.sees("/no/such/directory/state")
                .sees("failed too often to be retried")
                .hasValue("Move to", "node3");
        ana.until("return document.querySelectorAll('.story tr.failed').length > 0");
        bob.sees("app has been down");
        ana.browser().ask("history.back(); return 0");
        ana.sees("Nodes online");
        ana.click("Clean up").sees("resource cleanup app").click("Cancel");
        run("systole resource update app state= --force");
        bob.noLongerSees("app has been down");
        run("systole resource cleanup app --wait");
    }

    @Test
    @Order(5)
    void theTestOfADeviceIsItsOwnAndFollowsEveryChange() throws IOException, InterruptedException {
        bob.goTo("Fencing");
        ana.goTo("Create")
                .click("Fence device")
                .fill("Find an agent", "apc_snmp")
                .click("stonith:fence_apc_snmp");
        ana.fill("Name", "second")
                .fill("Nodes", "node1:1")
                .fill("ip", cluster.bed().addresses().strip());
        ana.fill("community", "wrong-community").click("Preview").click("Execute");
        ana.sees("second has failed its test").inspect("device-test").click("Close");
        bob.sees("the last check failed");

        ana.click("second").sees("in the secret store").click("Edit parameters").click("Replace community");
        ana.fill("community", PowerUnit.COMMUNITY)
                .inspect("device-form")
                .click("Preview")
                .click("Execute");

        assertThat(ana.sees("second has passed its test").text()).doesNotContain(PowerUnit.COMMUNITY);
        assertThat(run("cibsecret get second community").strip()).isEqualTo(PowerUnit.COMMUNITY);
        bob.noLongerSees("the last check failed");
        run("systole stonith delete second --force");
    }

    @Test
    @Order(6)
    void anActionIsFoundAgainAfterItsDialogItsPageOrItsResponseIsLost() throws IOException, InterruptedException {
        bob.goTo("Fencing").sees("Every node can be fenced");
        cluster.powerStrip().order("dead");
        try {
            ana.goTo("Fencing")
                    .click("Check all devices")
                    .click("Execute")
                    .sees("Running.")
                    .click("Close");
            ana.reload()
                    .until("return /failed\\s+Check all devices/.test(document.getElementById('actions')?.innerText)");
            ana.sees("the last check failed")
                    .inspect("fencing")
                    .click("Show: Check all devices")
                    .sees("It has failed.");
            bob.sees("the last check failed").noLongerSees("Every node can be fenced");
            assertThat(bob.texts("#actions li")).isEmpty();
        } finally {
            cluster.powerStrip().order("alive");
        }
        ana.click("Close").click("Check all devices").sees("Dry run");
        ana.browser().ask("""
                const send = fetch;
                window.fetch = async (path, request) => {
                  const response = await send(path, request);
                  if (!request?.body?.has?.('title')) return response;
                  window.fetch = send;
                  throw new TypeError('Failed to fetch');
                };
                return 0""");
        ana.execute();
        bob.sees("Every node can be fenced");
    }

    @Test
    @Order(7)
    void aDrillsVerdictStaysWithItsService() {
        ana.sees("Healthy").click("app").click("Drill: app").execute("Execute and interrupt");
        bob.click("app").until("return /Last drill: passed/.test(scope.innerText)");

        cluster.run(
                "node1",
                "systole drill app --yes --check 'test ! -e /run/checked && touch /run/checked'"
                        + " --check-timeout 2");

        bob.until("return /Last drill: failed/.test(scope.innerText)");
    }

    @Test
    @Order(8)
    void mistakesAppearBesideTheirFieldsAndKeepTheInput() throws IOException, InterruptedException {
        ana.goTo("Users").fill("Name", "dora").fill("Password", "short").click("Preview");
        ana.seesErrorBeside("Password", "8")
                .hasValue("Name", "dora")
                .hasValue("Password", "short")
                .click("Clear");

        ana.goTo("Settings").click("Add alert").fill("Name", "mail").fill("Notifier", "email");
        ana.fill("Recipient", "ops@example.org")
                .fill("smtp_host", "127.0.0.1")
                .fill("smtp_port", "abc")
                .click("Preview");
        ana.seesErrorBeside("smtp_port", "abc").inspect("alert-form");
        ana.fill("Notifier", "webhook").fill("Recipient", "127.0.0.1:9/hook").click("Preview");
        ana.seesErrorBeside("Recipient", "http").fill("Recipient", "http://127.0.0.1:9/hook");
        ana.fill("format", "slak")
                .click("Preview")
                .seesErrorBeside("format", "slak")
                .click("Cancel");

        run("systole property set batch-limit=9");
        ana.click("Set option")
                .fill("Option", "batch-limit")
                .hasValue("Value", "9")
                .fill("Value", "many");
        ana.click("Preview").seesErrorBeside("Value", "many").click("Cancel");

        ana.goTo("Create").click("IP address").fill("Service name", "server0").fill("IP address", "<b>it's</b>");
        ana.click("Preview").seesErrorBeside("IP address", "<b>it's</b>").click("Clear");
    }

    @Test
    @Order(9)
    void whatIfFollowsItsInputsAndPredictsALossOfQuorum() throws IOException, InterruptedException {
        ana.goTo("What if")
                .fill("Failing service", "server1")
                .sees("start server1_daemon")
                .reload();
        ana.hasValue("Failing service", "server1").sees("start server1_daemon");
        run("systole resource disable app --wait && systole property set no-quorum-policy=stop");
        ana.fill("Failing service", "app")
                .noLongerSees("server1_daemon on")
                .until("return scope.querySelector('#answer .problem') !== null");
        assertThat(ana.text()).doesNotContain("No actions");
        ana.fill("Failing service", "none").fill("Simulated event for node2", "is lost");
        ana.fill("Simulated event for node3", "is lost").sees("would have no quorum");
        List<String> predicted = ana.texts("#answer tbody tr");
        assertThat(predicted).hasSizeGreaterThanOrEqualTo(4).allMatch(row -> row.endsWith(" stopped"));

        cluster.bed().powerCut("node2");
        cluster.bed().powerCut("node3");

        ana.goTo("Overview").sees("No quorum");
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(run("ip -o address; cat /proc/mounts"))
                        .doesNotContain("/san/")
                        .doesNotContain(
                                cluster.example().address(0) + "/",
                                cluster.example().address(1) + "/")
                        .doesNotContain(
                                cluster.example().address(2) + "/",
                                cluster.example().address(3) + "/"));
        ana.until("return document.querySelectorAll('#matrix .chip.good').length === 0")
                .inspect("no-quorum");
        for (String screen : SCREENS) {
            ana.goTo(screen).sees("node1 has no quorum").noLongerSees("Every node can be fenced");
        }
        ana.goTo("Outages").sees("Nothing has been recorded since").inspect("outages-without-quorum");
    }
}
