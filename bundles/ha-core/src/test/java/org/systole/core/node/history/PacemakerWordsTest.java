package org.systole.core.node.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;

class PacemakerWordsTest {
    @Test
    void aTransitionHasTheLinesThatCrmsh4And5LookFor() {
        PacemakerWords words = new PacemakerWords(new NodeId("n1"), ZoneOffset.UTC, 9);

        assertThat(words.begun(0, 3, "pe-input-3.bz2", "", List.of()))
                .contains(
                        "crmd[9]: info: Processing graph 3 ",
                        "pacemaker-schedulerd[9]: notice: Calculated transition 3,");
        assertThat(words.ended(0, 3, "pe-input-3.bz2", 1, true))
                .contains("pacemaker-controld[9]: notice: Transition 3 ", "crmd[9]: notice: Transition 3 ");
    }
}
