package org.systole.pvfs2.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.NodeRanges;

class ServerPlacementTest {
    private static ServerPlacement of(String nodes, String size, String spares) throws UsageError {
        return ServerPlacement.of(
                NodeRanges.expand(nodes), true, Optional.ofNullable(size), Optional.ofNullable(spares));
    }

    @Test
    void aSmallClusterIsOneDomain() throws UsageError {
        assertThat(of("n[1-3]", null, null).arguments(4)).containsExactly("prefers", "n2=100");
    }

    @Test
    void aLargeClusterFormsPairs() throws UsageError {
        assertThat(of("io[001-256]", null, null).arguments(255))
                .containsExactly("prefers", "io256=100", "io255=0", "resource-discovery=exclusive");
    }

    @Test
    void sparesGetNoServerAndLeftoverNodesJoinTheLastDomain() throws UsageError {
        assertThat(of("n[1-7]", "3", "1").arguments(2))
                .containsExactly("prefers", "n4=100", "n5=0", "n6=0", "n7=0", "resource-discovery=exclusive");
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "5, 0", "two, 0", "2, 2", "2, -1"})
    void impossibleNumbersAreRefused(String size, String spares) {
        assertThatThrownBy(() -> of("n[1-4]", size, spares)).hasMessageContaining("must be a number from");
    }
}
