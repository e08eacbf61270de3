package org.systole.launcher.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.launcher.deploy.TestJars.file;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.boot.NodePlugins.Origin;

class WantedTest {
    private final PlugInFile local = file("deploy/a.jar", Origin.LOCAL, "1.9");
    private final PlugInFile update = file("deploy/a.jar", Origin.LOCAL, "1.10");
    private final PlugInFile cluster = file("var/plugins/a.jar", Origin.CLUSTER, "2");
    private final PlugInFile shipped = file("plugins/a.jar", Origin.SHIPPED, "3");

    @Test
    void ordersByOriginThenVersionThenPath() {
        PlugInFile copy = file("deploy/b.jar", Origin.LOCAL, "1.9");

        assertThat(Wanted.bySymbolicName(List.of(shipped, copy, cluster, local, update))
                        .get("a"))
                .containsExactly(update, local, copy, cluster, shipped);
    }

    @Test
    void fallsBackToTheNextFileWhenNothingIsActive() {
        assertThat(Wanted.first(List.of(local, cluster, shipped), local::equals))
                .contains(cluster);
    }

    @Test
    void keepsTheActiveVersionWhenItsFileIsReplacedByOneThatFails() {
        assertThat(Wanted.next(List.of(update, shipped), update::equals, local, false))
                .contains(local);
    }

    @Test
    void keepsTheActiveVersionWhenItsFileBecomesUnreadable() {
        assertThat(Wanted.next(List.of(shipped), f -> false, local, true)).contains(local);
    }

    @Test
    void aFailedLocalFileDoesNotBlockAClusterPlugIn() {
        assertThat(Wanted.next(List.of(local, cluster, shipped), local::equals, shipped, false))
                .contains(cluster);
    }

    @Test
    void replacesOrRemovesAPlugInWhoseFileWasDeleted() {
        assertThat(Wanted.next(List.of(shipped), f -> false, local, false)).contains(shipped);
        assertThat(Wanted.next(List.of(local), local::equals, cluster, false)).isEmpty();
    }
}
