package org.systole.launcher.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.startlevel.FrameworkStartLevel;
import org.osgi.framework.wiring.FrameworkWiring;
import org.systole.launcher.Platform;

class GuardedFrameworkTest {
    @Test
    void onlyTheLauncherStopsIt(@TempDir Path cache) throws Exception {
        Bundle framework;
        try (Platform platform = Platform.start(cache)) {
            framework = platform.context().getBundle();
            FrameworkStartLevel level = framework.adapt(FrameworkStartLevel.class);

            assertThatThrownBy(framework::stop).hasMessage("a plug-in must not stop the OSGi framework");
            assertThatThrownBy(() -> framework.stop(Bundle.STOP_TRANSIENT)).hasMessageContaining("must not stop");
            assertThatThrownBy(framework::update).hasMessageContaining("must not restart");
            assertThatThrownBy(() -> level.setStartLevel(1)).isInstanceOf(SecurityException.class);
            assertThatThrownBy(() -> framework.adapt(FrameworkWiring.class).refreshBundles(null))
                    .isInstanceOf(SecurityException.class);
            assertThat(level.getStartLevel()).isEqualTo(100);
            assertThat(framework.getState()).isEqualTo(Bundle.ACTIVE);
        }
        assertThat(framework.getState()).isEqualTo(Bundle.RESOLVED);
    }
}
