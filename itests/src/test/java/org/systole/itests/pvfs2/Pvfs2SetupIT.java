package org.systole.itests.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Fencing;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Page;
import org.systole.testbed.Programs;
import org.systole.testbed.story.FileClient;
import org.systole.testbed.story.Workspace;

/** {@code systole pvfs2 setup} and {@code apply}, as the manual describes them, judged by a client. */
@Tag("cluster")
@Timeout(value = 12, unit = TimeUnit.MINUTES)
class Pvfs2SetupIT {
    private static final String FILE = "/etc/pvfs2/pvfs2-fs.conf";
    private static final Page OPERATING = Page.of("how-to/pvfs2.md");
    private static final String APPLY = OPERATING.commands().get(0).strip();
    private static final String SETUP =
            Page.of("getting-started/pvfs2-setup.md").commands().get(0).strip();

    private final byte[] content = new byte[2_000_000];
    private TestCluster cluster;
    private FileClient client;

    private TestCluster start(String name, ClusterSpec spec) throws IOException {
        new Random(1).nextBytes(content);
        cluster = TestCluster.start(
                name, spec.withFencing(Fencing.POWER_SWITCH).withDisks(6).withInstalledPvfs2());
        client = new FileClient(cluster.bed(), cluster.pvfs2(), List.of(address(0)), "pvfs2-fs");
        write(FILE, example());
        return cluster;
    }

    private String address(int server) {
        return cluster.bed().addresses().virtual(server);
    }

    private String example() throws IOException {
        return Files.readString(Workspace.find().examples().resolve("pvfs2-fs.conf"))
                .replace("192.168.77.", address(0).replaceFirst("[0-9]+$", ""));
    }

    /** Only node1 gets the file. */
    private void write(String path, String text) throws IOException {
        Path file = cluster.bed().inside("node1", path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private String refusal(String command, int exitCode) {
        Programs.Ended ended = cluster.run("node1", command);
        assertThat(ended.exit()).as("%s: %s", command, ended.text()).isEqualTo(exitCode);
        return ended.errors();
    }

    private void awaitStatus(String node, String... texts) {
        await().atMost(TestCluster.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() ->
                        assertThat(cluster.run(node, "systole status").text()).contains(texts));
    }

    private void assertANewClientWrites(String name) throws InterruptedException {
        assertThat(client.awaitWritable(TestCluster.LIMIT)).isTrue();
        assertThat(client.write(name, content).exit()).isZero();
        assertThat(client.read(name).orElseThrow()).isEqualTo(content);
    }

    @Test
    void aFileIsChangedAndAServerIsAddedOnVoters() throws IOException, InterruptedException {
        try (TestCluster voters = start("pvfs2-voters", ClusterSpec.empty(3))) {
            changesTheFile();
            changesTheFileWhileAllServersAreStopped();
            addsAServer();
            reportsAndRestoresADeletedServer();
            assertThat(voters.fencings()).isEmpty();
        }
    }

    @Test
    void aFileIsChangedAndAServerIsAddedOnWorkers() throws IOException, InterruptedException {
        try (TestCluster workers = start("pvfs2-workers", ClusterSpec.empty(5).withWorkers())) {
            changesTheFile();
            addsAServer();
            assertThat(workers.fencings()).isEmpty();
        }
    }

    @Test
    void aWitnessGetsNoServerAndNoFile() throws IOException, InterruptedException {
        try (TestCluster pair = start("pvfs2-witness", ClusterSpec.empty(3))) {
            pair.stopSoftware("node3");
            await().atMost(TestCluster.LIMIT).untilAsserted(() -> pair.require("node1", "systole witness node3"));
            pair.startSoftware("node3");
            awaitStatus("node1", "HEALTHY", "online 3/3");
            pair.stopSoftware("node3");
            awaitStatus("node1", "online 2/3");
            Programs.Ended setup = pair.run("node1", SETUP);
            assertThat(setup.exit()).as(setup.text()).isZero();
            assertThat(setup.text()).doesNotContain("node3");

            pair.startSoftware("node3");
            awaitStatus("node3", "HEALTHY");
            pair.require("node1", "echo '# a comment' >> " + FILE);
            assertThat(pair.require("node1", APPLY)).contains("Restarted").doesNotContain("node3");
            assertANewClientWrites("applied");
            awaitStatus("node3", "HEALTHY");
            assertThat(pair.bed().inside("node3", FILE)).doesNotExist();
        }
    }

    private void changesTheFile() throws IOException, InterruptedException {
        cluster.require("node1", SETUP);
        assertANewClientWrites("before");
        awaitStatus("node3", "HEALTHY");

        cluster.require("node2", "rm " + FILE);
        await().atMost(TestCluster.LIMIT)
                .until(() -> cluster.run("node2", "test -s " + FILE).exit() == 0);

        cluster.require("node1", "echo '# a comment' >> " + FILE);
        awaitStatus("node3", "shared-file:" + FILE, "was edited on node1");
        cluster.require("node1", "crm_resource --restart -r pvfs2-virtual1-server");
        assertANewClientWrites("unmixed");
        awaitStatus("node3", "shared-file:" + FILE + ".edited");
        cluster.require("node1", "cp " + FILE + ".edited " + FILE);
        assertThat(cluster.require("node1", APPLY)).contains("Restarted", "virtual");
        assertThat(cluster.require("node2", "cat " + FILE)).contains("# a comment");
        assertANewClientWrites("applied");
        assertThat(cluster.require("node1", APPLY)).contains("Nothing to do");

        cluster.require("node1", "sed -i 's#/var/log/pvfs2-virtual2#/absent/pvfs2-virtual2#' " + FILE);
        assertThat(refusal(APPLY, 1))
                .contains("pvfs2-virtual2-server did not start", "/absent/", "restored, and the resources are running");
        assertANewClientWrites("restored");
        awaitStatus("node3", "HEALTHY");
    }

    private void changesTheFileWhileAllServersAreStopped() throws IOException, InterruptedException {
        String valid = Files.readString(cluster.bed().inside("node1", FILE));
        String each = "for n in 1 2 3 4; do systole resource %s pvfs2-virtual$n-server; done; crm_resource --wait";
        cluster.require("node1", each.formatted("disable"));
        write(FILE, valid.replace("</Aliases>", "Alias other tcp://" + address(5) + ":3334\n</Aliases>"));
        assertThat(refusal(APPLY, 78)).contains("without the new server other");
        assertThat(cluster.run("node1", "crm_verify -L").text()).contains("pvfs2-unmanaged-alias");
        write(FILE, valid.replace("ID 4711", "ID 4712"));
        assertThat(refusal(APPLY, 78)).contains("ID 4711");

        cluster.require("node1", APPLY + " --force; " + each.formatted("enable"));
        awaitStatus("node3", "resource-stopped");
        write(FILE, valid);
        cluster.require("node1", APPLY + " --force");

        assertANewClientWrites("retried");
        cluster.require("node1", "systole rebalance");
    }

    private void addsAServer() throws IOException, InterruptedException {
        String add = OPERATING.commands().get(1).strip().replace("10.0.5.105", address(4));
        assertThat(refusal(add.replace("label4", "lable4"), 1)).contains("virtual5-server did not start", "lable4");
        awaitStatus("node3", "storage-creation:pvfs2-virtual5-server");
        assertThat(cluster.require("node2", "cat " + FILE)).doesNotContain("virtual5");
        cluster.require("node2", APPLY + " --dry-run");
        assertANewClientWrites("meanwhile");
        cluster.require("node1", add);

        client = new FileClient(cluster.bed(), cluster.pvfs2(), List.of(address(4)), "pvfs2-fs");
        assertANewClientWrites("through-the-new-server");
        assertThat(client.read("before").orElseThrow()).isEqualTo(content);
        assertThat(cluster.members().stream()
                        .map(node -> cluster.run(node, "find /san/4 -path '*/bstreams/*' -type f -size +100k"))
                        .map(Programs.Ended::output))
                .as("the new server holds a part of the file")
                .anyMatch(files -> !files.isBlank());
        assertThat(refusal(add.replace("label4", "label5"), 107)).contains("already uses LABEL=label4");
        awaitStatus("node3", "HEALTHY");
    }

    private void reportsAndRestoresADeletedServer() throws IOException, InterruptedException {
        cluster.require(
                "node1", "systole resource disable pvfs2-virtual5 --wait; systole resource delete pvfs2-virtual5");
        awaitStatus("node3", "pvfs2-server-missing:" + FILE, "no resource runs virtual5");
        cluster.require("node1", "systole pvfs2 setup " + FILE + " virtual5=LABEL=label4");
        assertANewClientWrites("complete");
        awaitStatus("node3", "HEALTHY");
    }

    @Test
    void setupHarmsNoDiskAndAgreesWithTheServer() throws IOException, InterruptedException {
        try (TestCluster single = start("pvfs2-disks", ClusterSpec.empty(1))) {
            refusesWhatTheServerRefuses();
            write(FILE, example().replaceAll("(/san/[0-3])/", "$1/pvfs2/"));
            single.require("node1", """
                    mount LABEL=label0 /san/0; pvfs2-server -f -a virtual1 %s; umount /san/0
                    mount LABEL=label1 /san/1; echo mine > /san/1/thesis; umount /san/1
                    """.formatted(FILE));

            assertThat(refusal(SETUP, 1))
                    .contains("storage space /san/0/pvfs2/pvfs2/", "virtual1=LABEL=label0,/san/0.")
                    .contains("it contains /san/1/pvfs2/thesis");
            assertThat(single.require("node1", "ls /san/0/pvfs2 /san/1/pvfs2")).doesNotContain("data", "meta");

            single.require("node1", SETUP.replace("label0", "label0,/san/0").replace("label1", "label4"));
            assertANewClientWrites("corrected");
            assertThat(single.require("node1", "systole config export")).doesNotContain("initialize");
            addsASecondFileSystem();
        }
    }

    private void refusesWhatTheServerRefuses() throws IOException {
        String valid = example().replace("/san/", "/var/tmp/san/");
        Map<String, String> mistakes = Map.of(
                "Include", valid + "Include /dev/null\n",
                "<Aliases> here", valid.replace("</Defaults>", ""),
                "ClientRetryLimit here", valid.replace("Server virtual1", "Server virtual1\nClientRetryLimit 600"),
                "TroveSyncData here", valid.replace("<Defaults>", "<Defaults>\nTroveSyncData yes"),
                "a <FileSystem> without", valid.replaceAll("(?s)<MetaHandleRanges>.*</DataHandleRanges>", ""));
        String create = "rm -rf /var/tmp/san; mkdir -p /var/tmp/san/0; pvfs2-server -f -a virtual1 " + FILE;
        write(FILE, valid);
        cluster.require("node1", create + "; " + SETUP + " --dry-run");
        for (Map.Entry<String, String> mistake : mistakes.entrySet()) {
            write(FILE, mistake.getValue());
            refusal(create, 1);
            assertThat(refusal(SETUP, 78)).containsPattern(FILE + ":[0-9]+: the server refuses " + mistake.getKey());
        }
        write(FILE, valid + "<Defaults>\nDataStorageSpace /var/tmp/san/late\n</Defaults>\n");
        assertThat(cluster.require("node1", create + "; ls /var/tmp/san")).contains("late");
        assertThat(refusal(SETUP, 78)).contains("/var/tmp/san");
    }

    private void addsASecondFileSystem() throws IOException, InterruptedException {
        String first = Files.readString(cluster.bed().inside("node1", FILE));
        String section = first.substring(first.indexOf("<Filesystem>"))
                .replace("pvfs2-fs", "scratch")
                .replace("4711", "4712");
        write(FILE, first + section);
        assertThat(refusal(SETUP.split("virtual1", 2)[0], 78)).contains("no storage for another file system");
        write(FILE, first);

        String own = first.substring(0, first.indexOf("<Filesystem>")) + section;
        for (int other : IntStream.rangeClosed(2, 4).toArray()) {
            own = own.replaceAll("(?s)<ServerOptions>\\s*Server virtual" + other + ".*?</ServerOptions>", "")
                    .replaceAll(".* virtual" + other + " .*", "");
        }
        own = own.replace(address(0), address(5)).replace("/san/0/", "/san/5/");
        String setup = "systole pvfs2 setup /etc/pvfs2/scratch.conf --create-storage virtual1=LABEL=label5";
        write("/etc/pvfs2/scratch.conf", own);
        assertThat(refusal(setup, 108)).contains("aliases of their own");
        write("/etc/pvfs2/scratch.conf", own.replace("virtual1", "scratch1"));
        cluster.require("node1", setup.replace("virtual1", "scratch1"));

        assertANewClientWrites("first");
        client = new FileClient(cluster.bed(), cluster.pvfs2(), List.of(address(5)), "scratch");
        assertANewClientWrites("second");
    }
}
