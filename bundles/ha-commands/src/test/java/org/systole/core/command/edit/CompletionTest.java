package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompletionTest {
    private final EditedCluster cluster = new EditedCluster().withUnits("a", "b", "c");

    @ParameterizedTest
    @CsvSource({
        "resource, remove-op",
        "resource create x, ocf:a:Address",
        "resource create x Address ip=, nic=",
        "resource update a op monitor, timeout=",
        "resource update a meta, priority=",
        "resource delete, b",
        "stonith create x, fence_x",
        "stonith create x fence_x, pcmk_host_list=",
        "constraint order a, then",
        "constraint create location a prefers, node1",
        "property set, batch-limit=",
        "agent describe, Address"
    })
    void offersWhatCanFollow(String typed, String expected) {
        assertThat(cluster.run("complete -- " + typed).lines())
                .contains(expected)
                .doesNotContain("ip=");
    }
}
