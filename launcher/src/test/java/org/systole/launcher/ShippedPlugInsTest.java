package org.systole.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShippedPlugInsTest {
    @TempDir
    Path home;

    @TempDir
    Path node;

    @Test
    void areThoseOfTheStartWhateverBecomesOfTheDistribution() throws Exception {
        Path shipped = Files.createDirectory(home.resolve("plugins"));
        Files.writeString(shipped.resolve("agent.jar"), "old");
        Files.writeString(shipped.resolve("gone.jar"), "old");
        try (BaseDirectory base = BaseDirectory.take(node)) {
            Path own = ShippedPlugIns.copy(home, base.resolve("var/cache"));
            Files.writeString(shipped.resolve("agent.jar"), "new");
            Files.delete(shipped.resolve("gone.jar"));
            assertThat(own.resolve("agent.jar")).hasContent("old");
            assertThat(own.resolve("gone.jar")).exists();

            assertThat(ShippedPlugIns.copy(home, base.resolve("var/cache")).resolve("agent.jar"))
                    .as("after a restart")
                    .hasContent("new");
            assertThat(own.resolve("gone.jar")).doesNotExist();
        }
    }

    @Test
    void aDistributionWithoutThemIsRefused() throws Exception {
        try (BaseDirectory base = BaseDirectory.take(node)) {
            assertThat(catchThrowableOfType(Refusal.class, () -> ShippedPlugIns.copy(home, base.resolve("var/cache"))))
                    .hasMessageContaining(home.toString());
        }
    }
}
