package org.systole.core.command.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.core.command.ClusterAccess;

class GuardedClusterTest {
    /** A new way to read the cluster must not go past the guard unseen. */
    @Test
    void everyWayIntoTheClusterIsGuarded() {
        List<String> guarded = Arrays.stream(GuardedCluster.class.getDeclaredMethods())
                .map(Method::getName)
                .toList();

        assertThat(Arrays.stream(ClusterAccess.class.getDeclaredMethods())
                        .filter(m -> !m.isSynthetic())
                        .map(Method::getName))
                .isNotEmpty()
                .allMatch(guarded::contains);
    }
}
