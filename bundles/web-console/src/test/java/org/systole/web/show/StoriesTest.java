package org.systole.web.show;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.management.event.Event;

class StoriesTest {
    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+1", "-1", "@SUM(A1)", "\t=1", " =1", "\r\n=1", "|x", "＝1"})
    void aSpreadsheetRunsNoNameAsAFormula(String name) {
        String table = Stories.table(List.of(new Event(1, 0, "org.systole.node.lost", name, "say \"no\"")));

        assertThat(table)
                .startsWith("number,time,type,object,message\r\n")
                .contains(",\"'" + name + "\",")
                .endsWith("\"say \"\"no\"\"\"\r\n");
    }

    @Test
    void findsWhatHasAllTheWords() {
        Event lost = new Event(1, 0, "org.systole.node.lost", "node1", "node1 changed from online to OFFLINE.");
        Event started = new Event(2, 0, "org.systole.resource.started", "web", "web is Started on node1.");

        assertThat(Stories.matching(List.of(lost, started), "")).hasSize(2);
        assertThat(Stories.matching(List.of(lost, started), " offline  NODE1 ")).containsExactly(lost);
        assertThat(Stories.matching(List.of(lost, started), "web offline")).isEmpty();
    }

    @Test
    void usualTextStaysAsItIs() {
        assertThat(Stories.table(List.of(new Event(7, 0, "t", "node1", "node1 is online."))))
                .endsWith("\"7\",\"1970-01-01T00:00:00Z\",\"t\",\"node1\",\"node1 is online.\"\r\n");
    }
}
