package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.cluster.ClusterUnderTest.SOON;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
    static final String NODE = "node1";
    static final String ADDRESS = "10.99.0.1";
    static final String USER = "watcher";
    static final String PASSWORD = "stored-by-a-release";
    static final String SECRET = "not in the configuration";
    static final String TICKET = "east";
    static final String REASON = "moved to another rack";

    private static final String BASE = "/var/lib/systole";
    private static final String CIB =
            """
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

    /** Runs each release in turn, and keeps a copy of the directory that it leaves below {@code store}. */
    static StoredDirectories write(Path store) throws IOException {
        StoredDirectories stored = new StoredDirectories(store);
        try (Bed bed = createBed("released-directory-writer")) {
            Released.LOG_FORMAT_1.install(bed, NODE);
            configure(bed);
            start(bed);
            changeUntilASnapshotIsWritten(bed);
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
                        RolloutBundles.build(Files.createDirectory(store.resolve(version)), version, 0),
                        bed.inside(NODE, "/var/tmp/plugin.jar"));
                shell(bed, "systole plugin install /var/tmp/plugin.jar");
            }
            shell(bed, "systole resource create plugged ocf:demo:Rollout");
            stored.stopAndCopy(bed, Released.LOG_FORMAT_4);
        }
        return stored;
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

    /** Gives the node the directory that a release left. */
    void restore(Released release, Bed bed) {
        copy(store.resolve(release.toString()), bed.inside(NODE, BASE));
    }

    /** Returns the configuration as the release printed it before it stopped. */
    String configuration(Released release) throws IOException {
        return Files.readString(store.resolve(release + ".xml"));
    }

    private static void configure(Bed bed) throws IOException {
        Files.writeString(bed.inside(NODE, "/etc/hosts"), "127.0.0.1 localhost\n" + ADDRESS + " " + NODE + "\n");
        Files.writeString(bed.inside(NODE, "/var/tmp/key"), PlainCluster.KEY);
        shell(bed, "chmod 600 /var/tmp/key && systole configure " + BASE + " 239.192.0.9 @/var/tmp/key " + NODE);
        Files.writeString(bed.inside(NODE, BASE + "/cib.xml"), CIB);
    }

    private static void start(Bed bed) {
        bed.startNode(NODE);
        await().atMost(SOON).untilAsserted(() -> assertThat(
                        bed.exec(NODE, "ls", "/run/systole-notify").output().lines())
                .containsExactlyInAnyOrder("node1-a", "node1-b", "node1-cp"));
    }

    /** Two megabytes of log entries make a snapshot due, so the directory gets both a snapshot and later entries. */
    private static void changeUntilASnapshotIsWritten(Bed bed) {
        shell(
                bed,
                "for n in $(seq 40); do crm_attribute -N node1 -n filler -v $(printf %0120000d $n) || exit 1;" + " ls "
                        + BASE + "/var/raft | grep -q snapshot && exit 0; done; echo no snapshot; exit 1");
        shell(bed, "crm_attribute -N node1 -n filler -D");
    }

    private void stopAndCopy(Bed bed, Released release) throws IOException {
        Files.writeString(store.resolve(release + ".xml"), shell(bed, "cibadmin -Q -o configuration"));
        NodeProcess process = bed.nodeProcess(NODE).orElseThrow();
        shell(bed, "kill $(cat " + BASE + "/run/systole.pid)");
        await().atMost(SOON).until(() -> !process.isAlive());
        assertThat(process.exitValue()).hasValue(0);
        copy(bed.inside(NODE, BASE), store.resolve(release.toString()));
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
