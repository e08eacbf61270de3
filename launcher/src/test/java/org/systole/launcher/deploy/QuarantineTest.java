package org.systole.launcher.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.boot.NodePlugins.Origin;

class QuarantineTest {
    private final PlugInFile local = TestJars.file("deploy/a.jar", Origin.LOCAL, "1");
    private final PlugInFile cluster = TestJars.file("var/plugins/a.jar", Origin.CLUSTER, "1");

    @TempDir
    Path directory;

    private Quarantine nextProcess() {
        return new Quarantine(Optional.of(directory.resolve("quarantine")));
    }

    @Test
    void holdsOnlyTheJarWhoseActivationDidNotEnd() {
        Quarantine first = nextProcess();
        first.begin(cluster);
        first.end(cluster);
        first.begin(local);

        assertThat(first.failure(local)).isEmpty();
        assertThat(nextProcess().failure(local)).isPresent();
        assertThat(nextProcess().failure(cluster)).isEmpty();
    }

    @Test
    void aCleanShutdownBlamesNoJar() {
        Quarantine first = nextProcess();
        first.begin(local);
        first.close(false);

        assertThat(nextProcess().failure(local)).isEmpty();
    }

    @Test
    void anExitByAPlugInKeepsTheMarkerThroughTheShutdown() {
        Quarantine first = nextProcess();
        first.begin(local);
        first.close(true);
        first.end(local);
        first.close(false);

        assertThat(nextProcess().failure(local)).isPresent();
    }

    @Test
    void touchingALocalFileReleasesIt() {
        nextProcess().begin(local);
        Stamp later = new Stamp(1, FileTime.fromMillis(1), "");
        PlugInFile touched = new PlugInFile(local.path(), later, Origin.LOCAL, "a", local.version(), local.sha256());
        Quarantine second = nextProcess();

        second.retainLocal(List.of(local));
        assertThat(nextProcess().failure(local)).isPresent();
        assertThat(second.failure(touched)).isEmpty();

        second.retainLocal(List.of(touched));
        assertThat(directory.resolve("quarantine")).isEmptyDirectory();
    }

    @Test
    void aClusterJarIsHeldWithoutAFileUntilItsNameIsRemoved() {
        nextProcess().begin(cluster);
        Quarantine second = nextProcess();

        second.retainLocal(List.of());
        second.releaseCluster("other");
        assertThat(second.failure(cluster)).isPresent();

        second.releaseCluster("a");
        assertThat(nextProcess().failure(cluster)).isEmpty();
    }

    private Quarantine inBoot(String boot) {
        return new Quarantine(Optional.of(directory), boot);
    }

    @Test
    void aPowerCutDuringTheActivationAllowsOneMoreAttempt() {
        inBoot("1").begin(local);
        Quarantine second = inBoot("2");
        assertThat(second.failure(local)).isEmpty();

        second.begin(local);
        assertThat(inBoot("3").failure(local)).isPresent();
    }

    @Test
    void aQuarantineOutlastsAReboot() {
        inBoot("1").begin(local);

        assertThat(inBoot("1").failure(local)).isPresent();
        assertThat(inBoot("2").failure(local)).isPresent();
    }
}
