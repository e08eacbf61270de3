package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.systole.itests.browser.Browser;
import org.systole.itests.fixture.TestCluster;

/**
 * The screens behind the first one, for an administrator on the cluster of {@link ConsoleIT}: what they say is what the
 * commands say, and nothing changes before it is asked for.
 */
final class OtherScreens {
    private static final String STATUS = "document.querySelector('dialog [role=status]').textContent";
    private static final String PLAN = "document.querySelector('dialog pre')?.textContent";

    private final TestCluster cluster;
    private final Browser browser;
    private final Consumer<String> awaitShown;

    /** @param awaitShown waits until this is true in the page */
    OtherScreens(TestCluster cluster, Browser browser, Consumer<String> awaitShown) {
        this.cluster = cluster;
        this.browser = browser;
        this.awaitShown = awaitShown;
    }

    /** Opens a screen by its address. */
    void show(String screen) throws InterruptedException {
        browser.ask("location.hash = '#" + screen + "'; return 0");
        awaitShown.accept("document.querySelector('#screens a[aria-current]').hash === '#" + screen + "'");
    }

    /** The password that the dialogue asks for, which is open. */
    void giveThePasswordOf(String node) throws IOException, InterruptedException {
        String password = Files.readString(cluster.bed().inside(node, "/var/lib/systole/var/admin.password"));
        browser.ask("document.getElementById('password').value = '" + password.strip() + "';"
                + " document.querySelector('dialog button.main').click(); return 0");
    }

    private void confirm() throws InterruptedException {
        browser.ask("document.querySelector('dialog button.main').click(); return 0");
    }

    private void close() throws InterruptedException {
        browser.ask("document.getElementById('dialog').close(); return 0");
    }

    private List<String> started() {
        return cluster.status()
                .text("node2")
                .lines()
                .filter(l -> l.contains("Started"))
                .toList();
    }

    /** The scheduler's plan for a loss that does not happen. */
    void whatIfSaysWhatTheSimulatorSays() throws InterruptedException {
        List<String> before = started();
        show("what-if");
        browser.ask("const fate = document.querySelector('[aria-label=\"Simulated event for node2\"]');"
                + " fate.value = 'lost'; fate.dispatchEvent(new Event('change'));"
                + " document.querySelector('#screen button.main').click(); return 0");
        awaitShown.accept("document.getElementById('answer').textContent.includes('would stay')");

        List<String> starts = cluster.require("node1", "systole simulate --node-fail node2")
                .lines()
                .filter(line -> line.startsWith("  start "))
                .map(String::strip)
                .toList();
        assertThat(starts).isNotEmpty();
        assertThat(browser.ask("return [...document.querySelectorAll('.steps li')].map(l => l.textContent).join('\\n')")
                        .lines())
                .containsAll(starts);
        assertThat(started()).as("nothing happened").isEqualTo(before);
    }

    /** Leaves a mistake in the text. */
    void theConfigurationIsCheckedWhileTyped() throws InterruptedException {
        show("configuration");
        awaitShown.accept("document.getElementById('review').textContent.includes('alid')");
        type("type=\"PVFS2-notify\"", "typo=\"PVFS2-notify\"");
        awaitShown.accept("/Line \\d+.*typo/.test(document.querySelector('.findings').textContent)");
    }

    /** Somebody edits while somebody else works; both get what they want, and the first then goes back. */
    void itIsPlannedAppliedAndTakenBack() throws InterruptedException {
        type("typo=\"PVFS2-notify\"", "type=\"PVFS2-notify\"");
        type("score=\"100\"", "score=\"200\"");
        cluster.require("node2", "crm_attribute -n batch-limit -v 7");
        awaitShown.accept("document.getElementById('base').textContent.includes('its changes will be kept')");
        awaitShown.accept("document.querySelector('#review pre').textContent.includes('100 -> 200')");
        browser.ask("document.getElementById('reason').value = 'it\\'s <b>nearer</b>';"
                + " document.getElementById('apply').click(); return 0");
        awaitShown.accept(PLAN + ".includes('Dry run, nothing was changed')");
        assertThat(constraint()).contains("score=\"100\"");
        confirm();
        awaitShown.accept(STATUS + " === 'Done.'");
        close();

        assertThat(constraint()).contains("score=\"200\"");
        assertThat(cluster.require("node2", "crm_attribute -n batch-limit -G")).contains("value=7");
        assertThat(cluster.require("node1", "systole config history")).contains("it's <b>nearer</b>");
        takeBack();
    }

    private void takeBack() throws InterruptedException {
        awaitShown.accept("document.querySelector('#versions tbody tr').textContent.includes('it\\'s <b>nearer</b>')");
        browser.ask("document.querySelector('[aria-label^=\"Roll back to version\"]').click(); return 0");
        awaitShown.accept(PLAN + ".includes('200 -> 100')");
        confirm();
        awaitShown.accept(STATUS + " === 'Done.'");
        close();
        assertThat(constraint()).contains("score=\"100\"");
    }

    private void type(String from, String to) throws InterruptedException {
        browser.ask("const text = document.getElementById('text'); text.value = text.value.replace('" + from + "', '"
                + to + "'); text.dispatchEvent(new Event('input')); return 0");
    }

    private String constraint() {
        return cluster.require("node1", "cibadmin -Q -A \"//rsc_location[@id='records-near-the-archive']\"");
    }

    void fencingSaysWhatTheCheckSays() throws InterruptedException {
        show("fencing");
        awaitShown.accept("document.querySelectorAll('#screen .findings li').length > 0");
        String shown = browser.ask("return document.getElementById('screen').textContent");

        List<String> found = cluster.require("node1", "systole fencing check 2>&1 >/dev/null || true")
                .lines()
                .filter(l -> l.contains("has no fence device"))
                .toList();
        assertThat(found).hasSize(3);
        assertThat(shown).contains(found).contains("Fencing is disabled: no node will be fenced");

        browser.ask("document.querySelector('[data-key^=drill]').click(); return 0");
        awaitShown.accept(PLAN + ".includes('would check its fence devices')");
        confirm();
        awaitShown.accept(STATUS + ".startsWith('The device check found problems')");
        close();
    }

    void theFailoverTargetsCanBeChecked() throws InterruptedException {
        show("overview");
        browser.ask("document.getElementById('check-failover').click(); return 0");
        awaitShown.accept(PLAN + ".includes('would validate the resources')");
        confirm();
        awaitShown.accept(PLAN + ".includes('No check has failed')");
        close();
    }

    void thePlugInsOfAllNodesAreListed() throws InterruptedException {
        show("plugins");
        awaitShown.accept("document.getElementById('screen').textContent.includes('(shipped) on all nodes')");
        assertThat(browser.ask("return document.getElementById('screen').textContent"))
                .contains("org.systole.agent-ipaddr", "notifier webhook", "resource files_address");
    }

    /** On the node that took the page over, which has a password of its own. */
    void theFailoverIsToldServiceByService(String lost) throws IOException, InterruptedException {
        show("outages");
        browser.ask("document.querySelector('#screen button.main').click(); return 0");
        giveThePasswordOf(browser.ask("return location.hostname"));
        awaitShown.accept(
                "document.getElementById('screen').textContent.includes('" + lost + " is no longer in view')");
        awaitShown.accept("document.getElementById('screen').textContent.includes('running on')");
        assertThat(browser.ask("return document.querySelector('.availability').textContent"))
                .contains("longest", "%");
        assertThat(browser.ask("return document.querySelectorAll('.track .unplanned').length"))
                .isNotEqualTo("0");
    }

    private void press(String button, String plan) throws InterruptedException {
        browser.ask("document.getElementById('" + button + "').click(); return 0");
        awaitShown.accept(PLAN + ".includes('" + plan + "')");
        confirm();
        awaitShown.accept(STATUS + " === 'Done.'");
    }

    void aTestMessageIsDelivered() throws IOException, InterruptedException {
        // The coordinator delivers, and it can be any node.
        List<String> nodes = cluster.bed().nodes();
        nodes.forEach(node -> cluster.require(
                node,
                "printf '#!/bin/sh\\ncat >> /var/tmp/told\\n' > /etc/systole/tell; chmod 755 /etc/systole/tell;"
                        + " touch /var/tmp/told"));
        cluster.configure(
                "alerts",
                "<alert id='tell' path='command'><instance_attributes id='t'>"
                        + "<nvpair id='t-p' name='program' value='/etc/systole/tell'/></instance_attributes></alert>");
        press("test-message", "would be notified");
        assertThat(nodes.stream()
                        .map(node -> cluster.require(node, "cat /var/tmp/told"))
                        .collect(Collectors.joining()))
                .containsOnlyOnce("This is a test message");
        close();
    }

    void aReportOfAllNodesIsDownloaded() throws InterruptedException {
        press("report", "Collects logs");
        assertThat(browser.ask("const got = await fetch(document.querySelector('dialog a[download]').href);"
                        + " const tar = await new Response(got.body.pipeThrough(new DecompressionStream('gzip'))).text();"
                        + " return tar.match(/systole-report-[0-9-]+[/][a-z0-9.]+/g)"))
                .contains("/report.txt", "/node1", "/node2", "/node3");
        close();
    }

    /** Presses a button of the overview or of the service "records", then waits until the command succeeds. */
    private void order(String key, String proof) throws InterruptedException {
        String open = key.endsWith("records") ? "await (await import('./details.js')).service('records'), " : "";
        awaitShown.accept(open + "document.querySelector('[data-key=\"" + key + "\"]').click(), true");
        awaitShown.accept("document.querySelector('dialog button.main')?.disabled === false");
        confirm();
        awaitShown.accept(STATUS + " === 'Done.'");
        close();
        await().atMost(Duration.ofSeconds(90)).untilAsserted(() -> cluster.require("node2", proof));
    }

    /** With node2 at work, and node3 in standby. */
    void eachButtonDoesWhatItsCommandDoes() throws InterruptedException {
        show("overview");
        String records = "crm_mon -1 -r | grep records_server | grep ";
        order("online node3", "crm_resource --wait && crm_mon -1 | grep 'Online:.*node3'");
        // A page that has not seen it return to node3 offers node3 as the target, and that move changes nothing.
        awaitShown.accept("Object.keys((await import('./live.js')).resource('records').places).join() === 'node3'");
        order("move records", "crm_resource --wait && cibadmin -Q -o constraints | grep cli-prefer-records");
        order("stop records", records + "Stopped");
        order("unmanage records", records + "unmanaged");
        order("start records", records + "-v disabled");
        order("manage records", records + "Started");
        cluster.require(
                "node2",
                "crm_resource --wait && crm_resource --fail -r records_server"
                        + " -N $(crm_resource --locate --quiet -r records_server) && crm_resource --wait");
        order("cleanup records", "systole history audit | grep 'web.*resource cleanup'");
        order("maintain node3", "crm_attribute -N node3 -n maintenance -G | grep true");
        order("maintain ", "crm_attribute -n maintenance-mode -G | grep true");
        order("resume node3", "crm_attribute -N node3 -n maintenance -G | grep false");
        order("resume ", "crm_attribute -n maintenance-mode -G | grep false");
    }

    void eventsAreFilteredAndExportedAndAServiceTellsItsStory() throws InterruptedException {
        browser.ask("const sift = document.getElementById('sift'); sift.value = 'records_disk';"
                + " sift.dispatchEvent(new Event('input')); return 0");
        awaitShown.accept(
                "[...document.querySelectorAll('.events li')]" + ".every(e => e.textContent.includes('records_disk'))");
        assertThat(browser.ask("return (await fetch(document.getElementById('export').href)).text()"))
                .contains("records_disk")
                .doesNotContain("mail_disk");
        browser.ask("location.hash = '#service/records'; return 0");
        awaitShown.accept(
                "/records-near-the-archive.*of records_disk/s" + ".test(document.querySelector('.story').textContent)");
    }
}
