package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PropertyTypeTest {
    private final EditedCluster cluster = new EditedCluster().withUnits("a", "b", "c");

    @Test
    void bothNamesOfAnOptionMeanOneValue() {
        assertThat(cluster.run(
                        "property set stonith-enabled=true", "property set fencing-enabled=false", "property list"))
                .isEqualTo("property stonith-enabled value=false\n");
        assertThat(cluster.run("property show fencing-enabled")).contains("default=true", "value=false");
        assertThat(cluster.run("property unset fencing-enabled", "property list"))
                .isEmpty();
    }

    @Test
    void oneBadValueRefusesAll() {
        assertThat(cluster.refusal("property set batch-limit=5 no-quorum-policy=wait"))
                .contains("no-quorum-policy");
        assertThat(cluster.refusal("property set batch-limt=5")).contains("did you mean 'batch-limit'?");
    }
}
