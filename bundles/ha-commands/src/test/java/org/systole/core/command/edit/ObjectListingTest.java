package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ObjectListingTest {
    private final EditedCluster cluster = new EditedCluster().withUnits("a", "b", "c");

    @Test
    void markupStaysText() {
        assertThat(cluster.run("resource create ip Address ip=<b>&'\n", "resource show ip"))
                .contains("ip=$'<b>&\\'\\n'");
        assertThat(cluster.run("resource show ip --output-as=xml"))
                .contains("&lt;b")
                .doesNotContain("<b>");
    }

    @Test
    void jsonKeepsEveryMember() {
        assertThat(cluster.run("group create g a b", "group show --output-as=json")
                        .replace(" ", ""))
                .containsSubsequence("\"children\":[", "\"id\":\"a\"", "\"id\":\"b\"");
    }

    @Test
    void aMemberIsShownOnce() {
        assertThat(cluster.run("group create g a b", "resource show")).containsOnlyOnce("resource a ");
    }
}
