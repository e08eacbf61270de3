package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NameValueSetsTest {
    private final EditedCluster cluster = new EditedCluster().withUnits("a", "b", "c");

    @Test
    void anUnchangedValueSubmitsNothing() {
        assertThat(cluster.run("resource update a meta priority=1", "resource update a meta priority=1"))
                .startsWith("Nothing to do");
    }

    @Test
    void setsWithRulesStayAndSharedSetsAreRefused() {
        EditedCluster other = new EditedCluster("""
        <resources><primitive id='a' class='systemd' type='a'><meta_attributes id='m'><rule id='r' score='1'>
        <date_expression id='e' operation='gt' start='2030-01-01'/></rule>
        <nvpair id='p' name='priority' value='9'/></meta_attributes></primitive>
        <primitive id='b' class='systemd' type='b'><meta_attributes id-ref='m'/></primitive>
        </resources><constraints/>""");
        assertThat(other.run("resource update a meta priority=1", "resource show a"))
                .containsSubsequence("priority=9", "rule r", "priority=1");
        assertThat(other.refusal("resource update b meta priority=1")).contains("'m' is shared");
    }
}
