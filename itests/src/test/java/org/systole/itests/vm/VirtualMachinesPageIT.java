package org.systole.itests.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Fencing;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Page;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;
import org.systole.testbed.story.Workspace;

/**
 * The guide's guest under Debian's {@code VirtualDomain}, libvirt and QEMU. Two observers judge whether it runs twice:
 * QEMU's run state on each node, and the guest's own counter on the shared disk.
 */
@Tag("cluster")
@Tag("exclusive")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class VirtualMachinesPageIT {
    private static final Page PAGE = Page.of("how-to/virtual-machines.md");
    private static final String DEFINITION = "/etc/libvirt/vm1.xml";
    private static final Path SCRIPTS =
            Workspace.find().root().resolve("itests/src/test/resources/org/systole/itests/vm");
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int SECTOR = 512;
    private static final int COUNTER = 0;
    private static final int CONFLICT = 1;

    @TempDir
    static Path files;

    private TestCluster cluster;
    private RunStates states;
    private String firstBoot;

    @BeforeAll
    static void buildTheGuest() {
        assumeTrue(
                Stream.of(
                                "/usr/lib/ocf/resource.d/heartbeat/VirtualDomain",
                                "/usr/sbin/libvirtd",
                                "/usr/bin/virsh",
                                "/usr/bin/qemu-system-x86_64",
                                "/usr/share/doc/busybox-static",
                                "/usr/sbin/sshd",
                                "/dev/net/tun")
                        .allMatch(file -> Files.exists(Path.of(file))),
                "skipped: this needs /dev/net/tun and the packages that .ci/test-packages lists for this class");
        Programs.Ended built = Programs.run(LIMIT, List.of(SCRIPTS + "/build-guest.sh", files.toString()), "");
        assertThat(built.exit()).as(built.text()).isZero();
        Programs.require(List.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", files + "/guests"));
    }

    /** The guide's first block installs packages and orders units, which a test node cannot do. */
    @BeforeEach
    void startTheGuestOnNode1(TestInfo test) throws IOException {
        ClusterSpec spec =
                ClusterSpec.empty(3).withFencing(Fencing.POWER_SWITCH).withDisks(1);
        cluster = TestCluster.start("vm-" + test.getTestMethod().orElseThrow().getName(), spec);
        states = cluster.bed().adopt(new RunStates(cluster.bed()));
        try (RandomAccessFile disk = new RandomAccessFile(disk(), "rw")) {
            disk.write("%-511s\n%512s".formatted("0 none", "").getBytes(StandardCharsets.US_ASCII));
        }
        cluster.onEachNode(this::startLibvirt);

        cluster.require("node1", "systole standby node2; systole standby node3");
        cluster.require("node1", PAGE.commands().get(1).replace("timeout=300s", "timeout=40s op stop timeout=45s"));
        cluster.require("node1", "systole online node2 --wait; systole online node3 --wait");
        firstBoot = awaitBootOtherThan("none");
        assertThat(states.latest()).isEqualTo(Map.of("node1", RunStates.RUNNING));
    }

    @AfterEach
    void printWhatHappened() {
        if (cluster != null) {
            try (TestCluster closed = cluster) {
                System.out.println(states.history());
                closed.members().stream()
                        .filter(node -> closed.bed().pid1(node).isPresent())
                        .map(node -> closed.run(node, "tail /var/log/libvirtd.log /var/log/guest.log; systole status"))
                        .forEach(logs -> System.out.println(logs.text()));
            }
        }
    }

    @Test
    void aStandbyKeepsTheGuestAndItsConnection() throws IOException {
        try (GuestConnection connection = new GuestConnection(cluster.bed(), guestAddress())) {
            assertThat(connection.requestBootId()).isEqualTo(firstBoot);

            List<String> commands = PAGE.commands().get(2).lines().toList();
            cluster.require("node1", commands.get(1));
            await().untilAsserted(() -> assertThat(states.latest()).doesNotContainKey("node1"));
            cluster.require("node1", commands.get(2));

            assertThat(connection.requestBootId()).isEqualTo(firstBoot);
        }
        assertThat(awaitBootOtherThan("none")).isEqualTo(firstBoot);
        assertThat(cluster.require("node1", "systole status")).contains("HEALTHY");
        assertThat(cluster.fencings()).isEmpty();
        assertRanOnce();
    }

    @Test
    void theGuestBootsAgainWhenTheSourceIsLost() throws IOException {
        String target = beginSlowMigration();

        cluster.cutPower("node1");

        assertRecovered(target);
        assertThat(cluster.fencings()).containsOnly("node1");
        assertThat(cluster.require(target, "cibadmin -Q -o status"))
                .as("the incomplete guest never counted as started, so no recurring monitor had to find it missing")
                .doesNotContain("fail-count-vm1");
    }

    @Test
    void theGuestBootsAgainWhenTheTargetIsLost() throws IOException {
        String target = beginSlowMigration();

        cluster.cutPower(target);

        assertThat(awaitBootOtherThan("none")).as("the source goes on").isEqualTo(firstBoot);
        assertRecovered("node1");
        assertThat(cluster.fencings()).containsOnly(target);
    }

    @Test
    void aTransferThatTimesOutEndsWithItsAgent() throws IOException {
        beginSlowMigration();

        assertRecovered("node1");
        assertThat(cluster.fencings()).isEmpty();
    }

    /** Also shows that no lock on the disk would hide a fault of the cluster. */
    @Test
    void bothObserversNoticeAGuestThatIsStartedBypassingTheCluster() {
        cluster.require("node2", "virsh create " + DEFINITION);

        await("QEMU's run state shows it").atMost(LIMIT).until(states::ranTwice);
        await("the counter shows it").atMost(LIMIT).until(() -> sector(CONFLICT).startsWith("wrote"));
    }

    /** Returns the target, once it has received a part of the guest's memory. */
    private String beginSlowMigration() {
        cluster.require("node1", "virsh migrate-setspeed vm1 1; systole standby node1");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(
                                cluster.run("node1", "virsh domjobinfo vm1").text())
                        .containsPattern("Memory processed: .* MiB"));
        Map<String, String> now = states.latest();
        assertThat(now).containsEntry("node1", RunStates.RUNNING).containsValue("inmigrate");
        return now.containsKey("node2") ? "node2" : "node3";
    }

    private void assertRecovered(String survivor) throws IOException {
        String boot = awaitBootOtherThan(firstBoot);
        try (GuestConnection connection = new GuestConnection(cluster.bed(), guestAddress())) {
            assertThat(connection.requestBootId()).isEqualTo(boot);
        }
        cluster.require(survivor, "systole wait");
        assertRanOnce();
        assertThat(cluster.require(survivor, "crm_resource -r vm1 -W"))
                .containsOnlyOnce("running on: ")
                .contains(states.latest().keySet());
    }

    private void assertRanOnce() throws IOException {
        assertThat(states.latest().values()).containsExactly(RunStates.RUNNING);
        assertThat(states.ranTwice()).as(states.history()).isFalse();
        assertThat(sector(CONFLICT)).isEmpty();
    }

    /** Waits until a guest with another boot ID increments the counter, and returns that ID. */
    private String awaitBootOtherThan(String earlier) throws IOException {
        String before = sector(COUNTER);
        return await("the counter grows")
                .atMost(LIMIT)
                .until(() -> sector(COUNTER), now -> !now.equals(before) && !now.endsWith(earlier))
                .split(" ", 2)[1];
    }

    private String sector(int number) throws IOException {
        try (RandomAccessFile disk = new RandomAccessFile(disk(), "r")) {
            byte[] content = new byte[SECTOR];
            disk.seek((long) number * SECTOR);
            disk.readFully(content);
            return new String(content, StandardCharsets.US_ASCII).strip();
        }
    }

    private String disk() {
        return cluster.bed().directory().resolve("disks/label0").toString();
    }

    private String guestAddress() {
        return cluster.bed().addresses().management(40);
    }

    private void startLibvirt(String node) throws IOException {
        Bed bed = cluster.bed();
        for (String name : List.of("vmlinuz", "initrd.img")) {
            Files.copy(files.resolve(name), bed.inside(node, "/var/tmp/" + name));
        }
        for (String name : List.of("guests", "guests.pub")) {
            Files.copy(files.resolve(name), bed.inside(node, "/etc/ssh/" + name));
        }
        for (String other : bed.nodes()) {
            cluster.require(node, "echo " + bed.addresses().node(bed.number(other)) + " " + other + " >> /etc/hosts");
        }
        cluster.require(node, Files.readString(SCRIPTS.resolve("start-libvirt.sh")));
        Files.writeString(bed.inside(node, DEFINITION), emulated(PAGE.files().get(DEFINITION)));
    }

    /** The same guest with software emulation, little memory, the test's kernel and a second monitor. */
    private String emulated(String definition) {
        String kernel = "<kernel>/var/tmp/vmlinuz</kernel><initrd>/var/tmp/initrd.img</initrd>"
                + "<cmdline>console=ttyS0 quiet no_timer_check cryptomgr.notests address=%s/24</cmdline>"
                        .formatted(guestAddress());
        String monitor = "<commandline xmlns='http://libvirt.org/schemas/domain/qemu/1.0'><arg value='-qmp'/>"
                + "<arg value='unix:%s,server=on,wait=off'/></commandline>".formatted(RunStates.SOCKET);
        return definition
                .replace("'kvm'", "'qemu'")
                .replace(">2048<", ">160<")
                .replace("<boot dev='hd'/>", kernel)
                .replace("<serial type='pty'/>", "<serial type='pty'><log file='/var/log/guest.log'/></serial>")
                .replace("</domain>", monitor + "</domain>");
    }
}
