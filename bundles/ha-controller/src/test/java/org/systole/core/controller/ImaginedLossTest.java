package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.Entry;

class ImaginedLossTest {
    @Test
    void goesFromTheLossOverTheFencingToTheStartElsewhere() {
        Knowledge known = new Household("<crm_config/><nodes/><resources>" + Household.primitive("web", "Y", "10.0.0.1")
                        + "<primitive id='power' class='stonith' type='z'/></resources><constraints>"
                        + "<rsc_location id='l' rsc='web' node='node1' score='100'/></constraints>")
                .members
                .known;

        List<Entry> entries = ImaginedLoss.of(Members.NODE1, Members.NODE2, known.state, known.view);

        assertThat(entries)
                .extracting(e -> e.getClass().getSimpleName())
                .containsSubsequence("Barrier", "Lost", "FenceIntent", "FenceResult", "Intents");
        assertThat(((Entry.Intents) entries.get(entries.size() - 1)).intents())
                .anyMatch(i ->
                        i.operation().equals("start") && i.resource().value().equals("web"));
    }
}
