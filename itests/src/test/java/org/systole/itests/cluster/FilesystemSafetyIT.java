package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;

/** Three nodes see the same disks. The kernel's mount tables show that no two of them mount one. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class FilesystemSafetyIT {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final List<String> LOOP_DEVICES = new ArrayList<>();

    @TempDir
    static Path images;

    private static TestCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        assumeFalse(System.getProperty("java.home").startsWith("/home/"), "the nodes need /home for their Java");
        cluster = TestCluster.start("filesystem-safety", ClusterSpec.empty(3));
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
        LOOP_DEVICES.forEach(device -> Programs.run(List.of("losetup", "-d", device)));
    }

    @Test
    void neverMountsAClonedExt4() throws IOException {
        String disk = sharedDisk("cloned");
        String clone = "<clone id='data-clone'>" + filesystem("data", "%s" + parameters("p", "%s", "/var/data", "%s"))
                + "</clone>";

        Files.writeString(cluster.bed().inside("node1", "/var/tmp/clone.xml"), clone.formatted("", disk, "ext4"));
        Programs.Ended refused =
                cluster.bed().exec(SOON, "node1", "cibadmin", "-C", "-o", "resources", "-x", "/var/tmp/clone.xml");
        assertThat(refused.exit()).as(refused.text()).isEqualTo(78);
        assertThat(refused.text()).contains("cloned-mount");

        // No check of the configuration knows transient attributes, so this clone reaches the agents.
        String whereAttached = parameters("attached", disk, "/var/data", "auto")
                .replaceFirst(
                        ">",
                        " score='1'><rule id='r' score='INFINITY'>"
                                + "<expression id='e' attribute='attached' operation='defined'/></rule>");
        for (String node : cluster.bed().nodes()) {
            cluster.require(node, "crm_attribute -l reboot -N " + node + " -n attached -v yes");
        }
        await().atMost(SOON)
                .until(() ->
                        cluster.require("node1", "cibadmin -Q -o status").split("name=\"attached\"", -1).length == 4);
        cluster.configure("resources", clone.formatted(whereAttached, "filer:/none", "nonesuch"));

        await().atMost(SOON).until(() -> {
            assertThat(holders(disk)).isEmpty();
            return cluster.status().text("node1").contains("is in a clone");
        });
        cluster.require("node1", "crm_resource --wait");
        assertThat(holders(disk)).isEmpty();
        assertThat(Programs.require(List.of("dumpe2fs", "-h", disk))).containsPattern("Mount count: +0\n");
    }

    @Test
    void unmountsHomeWhenItMovesOrStops() throws IOException {
        String disk = sharedDisk("home");
        for (String node : cluster.bed().nodes()) {
            // In its own mount namespace, a node has the machine's /home bound there.
            cluster.require(node, "mkdir -p /home; mount --make-rprivate /; ! mountpoint -q /home || umount -l /home");
            cluster.require(node, "cd /home; setsid sleep 3000 <&- >&- 2>&- & echo $! > /run/bystander");
        }
        cluster.configure("resources", filesystem("home", parameters("p", disk, "/home", "ext4")));
        await().atMost(SOON).until(() -> holders(disk).size() == 1);
        String first = holders(disk).get(0);
        String second = first.equals("node1") ? "node2" : "node1";
        cluster.require(first, "cd /home; echo kept > file; setsid sleep 3000 <&- >&- 2>&- &");

        cluster.require("node1", "crm_resource -r home --move --node " + second);
        await().atMost(SOON).until(() -> holders(disk).contains(second));

        assertThat(holders(disk)).containsExactly(second);
        assertThat(cluster.require(second, "cat /home/file").strip()).isEqualTo("kept");
        assertThat(cluster.require(first, "readlink /proc/$(cat /run/bystander)/cwd")
                        .strip())
                .isEqualTo("/home");

        cluster.require("node1", "crm_resource -r home --clear; crm_resource -r home --meta -p target-role -v Stopped");
        await().atMost(SOON).until(() -> cluster.status().text("node1").matches("(?s).*home\\s[^\n]*Stopped.*"));
        cluster.require("node1", "crm_resource --wait");
        assertThat(holders(disk)).isEmpty();
    }

    @Test
    void neverMountsADiskThatTheSystemOfAnotherNodeHas() throws IOException {
        String disk = sharedDisk("system");
        cluster.require("node1", "mkdir -p /boot; mount --make-rprivate /; mount " + disk + " /boot");
        String expiry = "<meta_attributes id='meta'><nvpair id='expiry' name='failure-timeout' value='2s'/>"
                + "</meta_attributes>";

        assertThatThrownBy(() -> cluster.configure(
                        "resources", filesystem("system", expiry + parameters("s", disk, "/var/data", "ext4"))))
                .hasMessageContaining("outside the cluster");
        cluster.require("node1", "cibadmin -R -o resources -x /var/tmp/section.xml --force");

        await().atMost(SOON).until(() -> cluster.status().text("node1").contains("is a system mount point"));
        // The failure expires several times meanwhile. The superblock counts even a brief mount.
        await().during(Duration.ofSeconds(10))
                .atMost(Duration.ofSeconds(30))
                .until(() -> Programs.require(List.of("dumpe2fs", "-h", disk)).matches("(?s).*Mount count: +1\n.*"));
        assertThat(holders(disk)).containsExactly("node1");

        cluster.require("node1", "umount /boot; crm_resource --cleanup -r system");
        await().atMost(SOON).until(() -> cluster.status().text("node1").matches("(?s).*system\\s[^\n]*Started.*"));
        assertThat(holders(disk)).hasSize(1);
    }

    @Test
    void refusesToSwitchToADiskThatAnotherNodeHasMountedInItsDirectory() throws IOException {
        String before = sharedDisk("before");
        String after = sharedDisk("after");
        cluster.configure("resources", filesystem("switched", parameters("w", before, "/var/switched", "ext4")));
        await().atMost(SOON).until(() -> holders(before).size() == 1);
        cluster.require("node1", "crm_resource --wait");
        String other = holders(before).contains("node1") ? "node2" : "node1";
        cluster.require(other, "mkdir -p /var/switched; mount --make-rprivate /; mount " + after + " /var/switched");
        String update = "systole resource update switched device=" + after + " --wait";

        assertThatThrownBy(() -> cluster.require("node1", update)).hasMessageContaining("outside the cluster");
        assertThat(holders(after)).containsExactly(other);

        cluster.require("node1", "systole constraint location switched avoids " + other);
        assertThatThrownBy(() -> cluster.require("node1", update)).hasMessageContaining("outside the cluster");

        // On a banned node, another disk in the directory is harmless.
        cluster.require(other, "umount /var/switched; mount " + sharedDisk("backup") + " /var/switched");
        cluster.require("node1", update);
        assertThat(holders(after)).hasSize(1);
        assertThat(holders(before)).isEmpty();

        cluster.require(other, "umount /var/switched");
        cluster.configure("constraints", "");
    }

    @Test
    void neverMountsOneDiskThatTwoResourcesNameDifferently() throws IOException {
        String disk = sharedDisk("aliased");
        for (String node : cluster.bed().nodes()) {
            cluster.require(node, "ln -s " + disk + " /dev/alias");
        }
        String disabled = "<meta_attributes id='%1$s-meta'><nvpair id='%1$s-role' name='target-role'"
                + " value='Stopped'/></meta_attributes>";
        cluster.configure(
                "resources",
                filesystem("node1-fs", disabled.formatted("a") + parameters("a", disk, "/var/a", "ext4"))
                        + filesystem(
                                "node2-fs", disabled.formatted("b") + parameters("b", "/dev/alias", "/var/b", "ext4")));
        cluster.require("node1", "crm_resource -r node1-fs --move -N node1; crm_resource -r node2-fs --move -N node2");
        cluster.require("node1", "crm_resource --wait");

        cluster.require("node1", "cibadmin --delete-all --force --xpath '//primitive/meta_attributes'");

        await().atMost(SOON).until(() -> {
            assertThat(holders(disk)).hasSizeLessThan(2);
            return holders(disk).size() == 1
                    && cluster.bed()
                            .exec(SOON, "node3", "systole", "status")
                            .text()
                            .contains("is using the file system");
        });
        assertThat(Programs.require(List.of("dumpe2fs", "-h", disk))).containsPattern("Mount count: +1\n");
        String first = holders(disk).get(0);
        String second = first.equals("node1") ? "node2" : "node1";

        cluster.require("node1", "crm_resource -r " + first + "-fs --meta -p target-role -v Stopped");

        await().atMost(SOON).until(() -> holders(disk).contains(second));
        assertThat(holders(disk)).containsExactly(second);
        cluster.require(
                "node1", "crm_resource -r " + second + "-fs --meta -p target-role -v Stopped; crm_resource --wait");
        cluster.configure("constraints", "");
    }

    private static String sharedDisk(String name) {
        String image = images.resolve(name).toString();
        Programs.require(List.of("mkfs.ext4", "-q", image, "16m"));
        String device =
                Programs.require(List.of("losetup", "-f", "--show", image)).strip();
        LOOP_DEVICES.add(device);
        for (String node : cluster.bed().nodes()) {
            cluster.require(node, "mknod " + device + " b 7 " + device.substring("/dev/loop".length()));
        }
        return device;
    }

    private static List<String> holders(String device) throws IOException {
        List<String> holders = new ArrayList<>();
        for (String node : cluster.bed().nodes()) {
            Path table = Path.of("/proc/" + cluster.bed().pid1(node).orElseThrow() + "/mountinfo");
            if (Files.readString(table).contains(" " + device + " ")) {
                holders.add(node);
            }
        }
        return holders;
    }

    private static String filesystem(String id, String content) {
        return "<primitive id='" + id + "' class='ocf' provider='heartbeat' type='Filesystem'>" + content
                + "</primitive>";
    }

    private static String parameters(String id, String device, String directory, String type) {
        return "<instance_attributes id='" + id + "'><nvpair id='" + id + "-d' name='device' value='" + device
                + "'/><nvpair id='" + id + "-m' name='directory' value='" + directory + "'/><nvpair id='" + id
                + "-t' name='fstype' value='" + type + "'/></instance_attributes>";
    }
}
