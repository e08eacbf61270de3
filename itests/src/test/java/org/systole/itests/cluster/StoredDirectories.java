package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.RolloutBundles;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;
import org.systole.testbed.BedOptions;
import org.systole.testbed.NodeProcess;
import org.systole.testbed.Programs;
import org.systole.testbed.story.Workspace;

/**
 * The base directories that the released versions write for a cluster of one node. Each release continues with the
 * directory of the one before it, as at a site that installed every release, and adds what it newly stores.
 */
final class StoredDirectories {
    private static final Duration SOON = TestCluster.LONG_LIMIT;
    static final String NODE = "node1";
    static final String ADDRESS = "10.99.0.1";
    static final String USER = "watcher";
    static final String PASSWORD = "stored-by-a-release";
    static final String SECRET = "not in the configuration";
    static final String TICKET = "east";
    static final String WORKER = "io1";
    static final String REASON = "moved to another rack";

    private static final String BASE = "/var/lib/systole";
    private static final String CIB = """
            <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
            <crm_config><cluster_property_set id="options">
            <nvpair id="options-fencing" name="stonith-enabled" value="false"/>
            <nvpair id="options-quorum" name="no-quorum-policy" value="freeze"/>
            </cluster_property_set></crm_config><nodes/>
            <resources>
            <group id="pair">
            <primitive id="a" class="ocf" provider="external" type="PVFS2-notify"><instance_attributes id="a-values">
            <nvpair id="a-title" name="title" value="Café &amp; &lt;bar&gt;"/></instance_attributes>
            <operations><op id="a-monitor" name="monitor" interval="10s" timeout="20s"/></operations></primitive>
            <primitive id="b" class="ocf" provider="external" type="PVFS2-notify"/>
            </group>
            <clone id="copies"><primitive id="cp" class="ocf" provider="external" type="PVFS2-notify"/></clone>
            <primitive id="off" class="ocf" provider="external" type="PVFS2-notify"><meta_attributes id="off-meta">
            <nvpair id="off-role" name="target-role" value="Stopped"/></meta_attributes></primitive>
            </resources>
            <constraints><rsc_location id="home" rsc="pair" node="node1" score="50"/>
            <rsc_order id="pair-first" first="pair" then="copies" kind="Optional"/>
            <rsc_colocation id="together" rsc="off" with-rsc="pair" score="INFINITY"/></constraints>
            <rsc_defaults><meta_attributes id="defaults">
            <nvpair id="defaults-stickiness" name="resource-stickiness" value="10"/></meta_attributes></rsc_defaults>
            </configuration><status/></cib>
            """;

    private final Path store;

    private StoredDirectories(Path store) {
        this.store = store;
    }

    /** Runs each release in turn, and writes what it leaves into its {@link ReleasedFiles} below {@code store}. */
    static void write(Path store, Path work) throws IOException {
        StoredDirectories stored = new StoredDirectories(store);
        try (Bed bed = createBed("released-directory-writer")) {
            Released.LOG_FORMAT_1.install(bed, NODE);
            configure(bed);
            start(bed);
            changeUntilASnapshotIsWritten(bed);
            // The management bundles start some seconds after the node.
            await().atMost(SOON).until(() -> Files.exists(bed.inside(NODE, BASE + "/var/admin.password")));
            shell(bed, "crm_attribute -N node1 -n rack -v 7");
            stored.stopAndCopy(bed, Released.LOG_FORMAT_1);

            Released.LOG_FORMAT_3.install(bed, NODE);
            start(bed);
            shell(bed, "echo " + PASSWORD + " | systole user add " + USER + " viewer");
            shell(bed, "echo " + SECRET + " | cibsecret set b title -");
            shell(bed, "crm_ticket -t " + TICKET + " --grant --force");
            shell(bed, "systole timings deadtime=4s");
            shell(bed, "crm_attribute -N node1 -n rack -v 8 --reason '" + REASON + "'");
            stored.stopAndCopy(bed, Released.LOG_FORMAT_3);

            Released.LOG_FORMAT_4.install(bed, NODE);
            start(bed);
            for (String version : List.of("1.0.0", "2.0.0")) {
                copy(
                        RolloutBundles.build(Files.createDirectory(work.resolve(version)), version, 0),
                        bed.inside(NODE, "/var/tmp/plugin.jar"));
                shell(bed, "systole plugin install /var/tmp/plugin.jar");
            }
            shell(bed, "systole resource create plugged ocf:demo:Rollout");
            stored.stopAndCopy(bed, Released.LOG_FORMAT_4);

            Released.LOG_FORMAT_5.install(bed, NODE);
            start(bed);
            shell(bed, "systole worker add " + WORKER);
            shell(
                    bed,
                    "systole constraint location plugged prefers node1=100 " + WORKER
                            + "=0 resource-discovery=exclusive");
            stored.backUpAndExport(bed, Released.LOG_FORMAT_5);
            stored.stopAndCopy(bed, Released.LOG_FORMAT_5);

            Released.LOG_FORMAT_6.install(bed, NODE);
            start(bed);
            // The worker has never joined, so it keeps the cluster at the level with which it was added.
            shell(bed, "cibadmin -D -X '<rsc_location id=\"location-plugged-" + WORKER + "\"/>'");
            shell(bed, "systole remove " + WORKER + " && systole worker add --new " + WORKER);
            shell(bed, "echo " + SECRET + " | systole resource update a password=- --force");
            assertThat(shell(bed, "cibadmin -Q")).doesNotContain(SECRET);
            stored.backUpAndExport(bed, Released.LOG_FORMAT_6);
            stored.stopAndCopy(bed, Released.LOG_FORMAT_6);
        }
    }

    /** Creates a machine with the address under which the directories are written. */
    static Bed createBed(String name) {
        Workspace workspace = Workspace.find();
        Path distribution =
                workspace.distribution().orElseThrow(() -> new BedException("the distribution is not built"));
        Bed bed = Bed.create(new BedOptions(1, 1, distribution, workspace.tools(), workspace.logs(name)));
        try {
            shell(bed, "ip address flush dev eth0 && ip address add " + ADDRESS + "/24 dev eth0");
            return bed;
        } catch (RuntimeException | AssertionError e) {
            bed.close();
            throw e;
        }
    }

    /** Gives the node the committed directory that a release left. */
    static void restore(Released release, Bed bed) {
        String archive = ReleasedFiles.committed(release).baseArchive().toString();
        Programs.require(
                List.of("tar", "-xpzf", archive, "-C", bed.inside(NODE, BASE).toString()));
    }

    private static void configure(Bed bed) throws IOException {
        Files.writeString(bed.inside(NODE, "/etc/hosts"), "127.0.0.1 localhost\n" + ADDRESS + " " + NODE + "\n");
        Files.writeString(bed.inside(NODE, "/var/tmp/key"), SystoleStack.KEY);
        shell(bed, "chmod 600 /var/tmp/key && systole configure " + BASE + " 239.192.0.9 @/var/tmp/key " + NODE);
        Files.writeString(bed.inside(NODE, BASE + "/cib.xml"), CIB);
    }

    private static void start(Bed bed) {
        bed.startNode(NODE);
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(bed.exec(NODE, "ls", "/run/systole-notify")
                                .output()
                                .lines())
                        .containsExactlyInAnyOrder("node1-a", "node1-b", "node1-cp"));
    }

    /** Two megabytes of log entries make a snapshot due, so the directory gets both a snapshot and later entries. */
    private static void changeUntilASnapshotIsWritten(Bed bed) {
        shell(
                bed,
                "for n in $(seq 40); do crm_attribute -N node1 -n filler -v $(printf %0120000d $n) || exit 1;" + " ls "
                        + BASE + "/var/raft | grep -qx snapshot && exit 0; done; echo no snapshot; exit 1");
        shell(bed, "crm_attribute -N node1 -n filler -D");
    }

    private void backUpAndExport(Bed bed, Released release) throws IOException {
        ReleasedFiles files = ReleasedFiles.below(store, release);
        shell(bed, "systole backup /var/tmp/cluster.backup");
        copy(bed.inside(NODE, "/var/tmp/cluster.backup"), files.backup());
        Files.writeString(files.exportedYaml(), shell(bed, "systole config export"));
    }

    private void stopAndCopy(Bed bed, Released release) throws IOException {
        ReleasedFiles files = ReleasedFiles.below(store, release);
        Files.writeString(files.configuration(), shell(bed, "cibadmin -Q -o configuration"));
        NodeProcess process = bed.nodeProcess(NODE).orElseThrow();
        shell(bed, "kill $(cat " + BASE + "/run/systole.pid)");
        await().atMost(SOON).until(() -> !process.isAlive());
        assertThat(process.exitValue()).hasValue(0);
        String base = bed.inside(NODE, BASE).toString();
        String archive = files.baseArchive().toString();
        // The cache holds only copies of bundles, which would add 10 MB to each archive.
        Programs.require(List.of("tar", "-czf", archive, "--sort=name", "--exclude=./var/cache/*", "-C", base, "."));
        Released.replace(bed, NODE);
    }

    private static void copy(Path from, Path to) {
        Programs.require(List.of("cp", "-aT", from.toString(), to.toString()));
    }

    private static String shell(Bed bed, String command) {
        Programs.Ended ended = bed.exec(SOON, NODE, "bash", "-c", command);
        assertThat(ended.exit()).as("%s: %s", command, ended.text()).isZero();
        return ended.output();
    }
}
