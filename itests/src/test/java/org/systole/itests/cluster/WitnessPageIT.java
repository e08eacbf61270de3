package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Fencing;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Block;
import org.systole.itests.page.Page;
import org.systole.testbed.PowerEvent;
import org.systole.testbed.Programs;
import org.systole.testbed.story.PowerUnit;
import org.systole.testbed.story.Workspace;
import org.systole.testkit.PrivateSystemd;

/** Follows docs/how-to/witness.md: two pairs share a witness machine, on which a real systemd runs the shipped unit. */
@Tag("cluster")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class WitnessPageIT {
    private static final List<Block> BLOCKS = Page.of("how-to/witness.md").blocks();
    private static final String MACHINE = "node5";
    private static final String UNITS = "/etc/systemd/system";
    private static final Pair SHOP = new Pair("shop", 1);
    private static final Pair MAIL = new Pair("mail", 3);

    private TestCluster cluster;

    /** Two machines with consecutive numbers, and one address as their service. */
    private record Pair(String name, int number) {
        String first() {
            return "node" + number;
        }

        String second() {
            return "node" + (number + 1);
        }

        List<String> nodes() {
            return List.of(first(), second());
        }
    }

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void twoPairsShareOneMachine() throws IOException {
        assumeTrue(PrivateSystemd.isInstalled(), "systemd is not installed");
        cluster = TestCluster.prepare("witnesses", ClusterSpec.ofMachines(5).withFencing(Fencing.POWER_STRIP));
        List.of(SHOP, MAIL).parallelStream().forEach(this::create);
        PrivateSystemd systemd = startSystemd();
        try (systemd) {
            // A witness gets the pair's settings, and has no such device.
            cluster.require(SHOP.first(), "echo watchdog /dev/watchdog >> /var/lib/systole/ha.cf");
            addWitness(SHOP, 1);
            sharesAPortOnlyWithItsOwnAddress();
            changePort(MAIL);
            addWitness(MAIL, 1);
            instancesAreIsolated();
            drawsNoWarningAndIsNotFenced();
            onePairFailsOver();
            packageScriptsFindTheInstances();
        }
    }

    private void create(Pair pair) {
        for (String node : pair.nodes()) {
            cluster.require(
                    node,
                    "echo key-of-%s-0123456789abcdef | systole configure /var/lib/systole --unicast - %s=%s %s=%s"
                            .formatted(
                                    pair.name(),
                                    pair.first(),
                                    address(pair.first()),
                                    pair.second(),
                                    address(pair.second())));
        }
        pair.nodes().parallelStream().forEach(cluster::startSoftware);
        awaitStatus(pair.first(), pair.first() + " ok  " + pair.second() + " ok");
        cluster.require(
                pair.first(),
                createFenceDevice(pair) + "\nsystole resource create address IPaddr2 ip=" + service(pair) + " --wait");
    }

    private String createFenceDevice(Pair pair) {
        return "echo %s | systole stonith create power apc ip=%s community=- pcmk_host_map='%s:%d;%s:%d' 2>&1"
                .formatted(
                        PowerUnit.COMMUNITY,
                        cluster.bed().addresses().strip(),
                        pair.first(),
                        pair.number(),
                        pair.second(),
                        pair.number() + 1);
    }

    private PrivateSystemd startSystemd() throws IOException {
        cluster.require(
                MACHINE,
                "echo arbiter > /etc/hostname; rm -r %1$s; mkdir %1$s; cp /opt/systole/etc/systole-witness@.service %1$s"
                        .formatted(UNITS));
        String pid = String.valueOf(cluster.bed().pid1(MACHINE).orElseThrow());
        return PrivateSystemd.startSystem(List.of("nsenter", "-t", pid, "-m", "-u", "-i", "-n", "-p", "--"), UNITS);
    }

    private void addWitness(Pair pair, int block) {
        String commands = withToken(block, pair);
        require(commands.replace("192.0.2.31", secondAddress()));
        awaitHealthy(pair);
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(BLOCKS.get(2)
                                .missing(onMachine(commands(2, pair)).text()))
                        .isEmpty());
    }

    private String withToken(int block, Pair pair) {
        return commands(block, pair).replace("systole join -", "echo " + invite(pair) + " | systole join -");
    }

    private String invite(Pair pair) {
        Matcher token = Pattern.compile("enter this token:\\s+(\\S+)")
                .matcher(cluster.require(pair.first(), commands(0, pair)));
        assertThat(token.find()).isTrue();
        return token.group(1);
    }

    private void sharesAPortOnlyWithItsOwnAddress() {
        Programs.Ended refused = onMachine(withToken(1, MAIL));
        assertThat(refused.exit()).as(refused.text()).isEqualTo(77);
        assertThat(refused.text()).contains("/var/lib/systole-witness/shop", "port to 3336", "--address");

        require("ip addr add " + secondAddress() + "/24 dev eth0");
        addWitness(MAIL, 7);
        awaitHealthy(SHOP);

        require(commands(9, MAIL) + "ip addr del " + secondAddress() + "/24 dev eth0");
        await().atMost(TestCluster.LIMIT).untilAsserted(() -> cluster.require(MAIL.first(), commands(10, MAIL)));
        assertThat(require("ls /var/lib/systole-witness/ /var/lib/private/systole-witness/"))
                .doesNotContain("mail");
        awaitStatus(MAIL.first(), "HEALTHY");
    }

    /** The pairs' machines have no systemd, so the test stops and starts their nodes. */
    private void changePort(Pair pair) {
        List<String> before = holders(pair);
        cluster.require(pair.first(), commands(3, pair));
        for (String node : pair.nodes()) {
            cluster.stopSoftware(node);
            cluster.require(node, commands(4, pair).replace("systemctl stop systole\n", ""));
        }
        assertThat(holders(pair)).hasSize(1).isEqualTo(before);
        assertThat(commands(5, pair)).endsWith("\nsystemctl start systole\n");
        pair.nodes().parallelStream().forEach(cluster::startSoftware);
        await().atMost(TestCluster.LIMIT).untilAsserted(() -> cluster.require(pair.first(), commands(6, pair)));
        awaitStatus(pair.first(), "HEALTHY");
    }

    private void instancesAreIsolated() {
        String pids = """
                shop=$(systemctl show -P MainPID systole-witness@shop)
                mail=$(systemctl show -P MainPID systole-witness@mail)
                """;
        assertThat(require(pids + "stat -c %u /proc/$shop /proc/$mail").lines())
                .hasSize(2)
                .doesNotHaveDuplicates()
                .doesNotContain("0");
        String asShop = pids + "nsenter -t $shop -m -S $(stat -c %u /proc/$shop) -G $(stat -c %g /proc/$shop) ";
        assertThat(require(asShop + "cat /var/lib/systole-witness/shop/authkeys"))
                .contains("key-of-shop");
        for (String directory : List.of(
                "/var/lib/systole-witness",
                "/var/lib/private/systole-witness",
                "/proc/$mail/root/var/lib/systole-witness")) {
            assertThat(require(pids + "cat " + directory + "/mail/authkeys")).contains("key-of-mail");
            assertThat(onMachine(asShop + "cat " + directory + "/mail/authkeys").text())
                    .containsPattern("Permission denied|No such file");
        }
        assertThat(require(pids + "grep CapBnd /proc/$shop/status")).contains("0000000000000000");
        assertThat(require("ss -Hltn")).doesNotContain(":7630", ":8778", ":8779", ":9664");
        for (String command :
                List.of("reboot", "backup /run/copy", "apply -f /etc/hostname", "status --output-to /run/copy")) {
            Programs.Ended refused = onMachine("systole " + command + " --base /var/lib/systole-witness/shop");
            assertThat(refused.text()).as(command).contains("not available for a witness instance");
        }
        require("test ! -e /run/copy");
        System.out.println(require(pids + "grep -E '^(Rss|Pss):' /proc/$shop/smaps_rollup /proc/$mail/smaps_rollup"));
    }

    private void drawsNoWarningAndIsNotFenced() {
        String node = MAIL.first();
        cluster.require(node, "systole stonith delete power");
        assertThat(cluster.require(node, createFenceDevice(MAIL))).doesNotContain("arbiter");
        assertThat(cluster.run(node, "systole fence reboot arbiter").text()).contains("never fenced");
        awaitHealthy(MAIL);
        assertThat(cluster.require(node, "systole verify -V 2>&1; systole fencing drill 2>&1"))
                .doesNotContain("arbiter");
        // A busy machine can delay the first join.
        assertThat(require("grep -vE 'SY-(1014|1190)' /var/lib/systole-witness/shop/var/log/systole.log"))
                .doesNotContain(" WARN ", " ERROR ");

        String pid = "systemctl show -P MainPID systole-witness@mail";
        String killed = require(pid);
        require("systemctl kill --signal=KILL systole-witness@mail");
        await().atMost(TestCluster.LIMIT).until(() -> !List.of(killed, "0\n").contains(require(pid)));
        require(commands(8, MAIL));
        awaitHealthy(SHOP);
        awaitHealthy(MAIL);
        assertThat(cluster.fencings()).isEmpty();
    }

    private void onePairFailsOver() {
        String lost = holders(SHOP).get(0);
        String survivor = lost.equals(SHOP.first()) ? SHOP.second() : SHOP.first();
        List<String> undisturbed = holders(MAIL);
        cluster.bed().powerCut(lost);
        await().atMost(TestCluster.LIMIT).until(() -> {
            assertThat(status(MAIL.first())).contains("HEALTHY");
            return holds(survivor, SHOP);
        });
        assertThat(status(MAIL.first())).contains("HEALTHY");
        assertThat(holders(MAIL)).isEqualTo(undisturbed);
        assertThat(cluster.bed().powerEvents()).extracting(PowerEvent::node).containsOnly(lost);
    }

    /** The scripts of the RPM are run whole. Those of the deb would change the shared /opt/systole. */
    private void packageScriptsFindTheInstances() {
        Path sources = Workspace.find().root().resolve("distribution/src");
        assertThat(require("sh " + sources.resolve("rpm/after-installation.sh") + " 2"))
                .contains("try-restart");
        require("sh " + sources.resolve("rpm/before-removal.sh") + " 0");
        assertThat(require("pgrep java || true; ls -R " + UNITS + " | grep '@[a-z]' || true"))
                .isEmpty();
        require("grep systole-witness " + sources.resolve("deb/control/prerm") + " | sh -e");
    }

    private void awaitHealthy(Pair pair) {
        awaitStatus(pair.first(), "HEALTHY", "arbiter ");
    }

    private void awaitStatus(String node, String... texts) {
        await().atMost(TestCluster.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(status(node)).contains(texts));
    }

    private String status(String node) {
        return cluster.run(node, "systole status").text();
    }

    /** The nodes that have the pair's address, according to the kernel. */
    private List<String> holders(Pair pair) {
        return pair.nodes().stream().filter(node -> holds(node, pair)).toList();
    }

    private boolean holds(String node, Pair pair) {
        return cluster.require(node, "ip -o addr").contains(" " + service(pair) + "/");
    }

    private String address(String node) {
        return cluster.bed().addresses().node(cluster.bed().number(node));
    }

    private String service(Pair pair) {
        return cluster.bed().addresses().virtual(pair.number());
    }

    private String secondAddress() {
        return cluster.bed().addresses().virtual(0);
    }

    private static String commands(int block, Pair pair) {
        return BLOCKS.get(block).commands().replaceAll("shop|mail", pair.name());
    }

    private Programs.Ended onMachine(String script) {
        return cluster.run(
                MACHINE, PrivateSystemd.ENTER_SYSTEM + " bash -ec \"$(cat <<'END'\n" + script + "\nEND\n)\"");
    }

    private String require(String script) {
        Programs.Ended ended = onMachine(script);
        assertThat(ended.exit())
                .as(() -> script + ": " + ended.text()
                        + onMachine("systemctl status 'systole-witness@*' || tail /var/lib/systole-witness/*/var/log/*")
                                .text())
                .isZero();
        return ended.output();
    }
}
