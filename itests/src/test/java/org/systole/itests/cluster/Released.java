package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;
import org.systole.testbed.Programs;
import org.systole.testbed.story.Workspace;

/** The released versions, oldest first. {@code .ci/build-releases} builds them from the repository's history. */
public enum Released {
    LOG_FORMAT_1("9beef32", 1),
    LOG_FORMAT_3("c0933ce", 3),
    LOG_FORMAT_4("b6d9d5e", 4),
    LOG_FORMAT_5("bddd6b3", 5),
    LOG_FORMAT_6("3a5f6bf", 6);

    /** The only release that a node runs beside. */
    public static final Released LAST = LOG_FORMAT_6;

    private static final String DISTRIBUTION = "/var/lib/released-";

    private final String commit;
    private final int logFormat;

    Released(String commit, int logFormat) {
        this.commit = commit;
        this.logFormat = logFormat;
    }

    int logFormat() {
        return logFormat;
    }

    /** Puts plug-ins of the released distribution where a node prefers them to those it comes with. */
    void plugIns(Bed bed, String node, List<String> names) throws IOException {
        Path to = distribution(bed.inside(node, DISTRIBUTION + commit));
        for (String name : names) {
            Files.copy(to.resolve("plugins/" + name), bed.inside(node, "/var/lib/systole/deploy/" + name));
        }
    }

    /** Has a node use the released distribution, until it is replaced or the node's power is cut. */
    void install(Bed bed, String node) {
        Path to = bed.inside(node, DISTRIBUTION + commit);
        if (!Files.exists(to)) {
            distribution(to);
        }
        require(bed, node, "mount", "--bind", DISTRIBUTION + commit, "/opt/systole");
    }

    /** Has a node use the distribution that was built. */
    static void replace(Bed bed, String node) {
        require(bed, node, "umount", "/opt/systole");
    }

    /** Restarts a member with the distribution that was built, and waits until all members are online. */
    static void upgrade(TestCluster cluster, String node) {
        cluster.stopSoftware(node);
        replace(cluster.bed(), node);
        cluster.startSoftware(node);
        cluster.status().awaitAllOnline();
    }

    /** Stops all members, and starts them with the distribution that was built. */
    static void upgradeAllAtOnce(TestCluster cluster) {
        cluster.members().forEach(cluster::stopSoftware);
        cluster.members().forEach(node -> replace(cluster.bed(), node));
        cluster.members().forEach(cluster::startSoftware);
        cluster.status().awaitAllOnline();
    }

    /** Unpacks the released distribution. */
    public Path distribution(Path to) {
        try {
            Files.createDirectories(to);
        } catch (IOException e) {
            throw new BedException("cannot make " + to, e);
        }
        Programs.require(List.of("tar", "-xzf", archive().toString(), "-C", to.toString(), "--strip-components=1"));
        return to;
    }

    private Path archive() {
        Path script = Workspace.find().root().resolve(".ci/build-releases");
        Programs.Ended built = Programs.run(Duration.ofMinutes(20), List.of(script.toString()), "");
        assertThat(built.exit()).as(built.text()).isZero();
        return Path.of(built.output().strip(), commit + ".tar.gz");
    }

    private static void require(Bed bed, String node, String... words) {
        Programs.Ended ended = bed.exec(Duration.ofSeconds(30), node, words);
        if (ended.exit() != 0) {
            throw new BedException(String.join(" ", words) + " on " + node + ": " + ended.text());
        }
    }

    @Override
    public String toString() {
        return commit;
    }
}
