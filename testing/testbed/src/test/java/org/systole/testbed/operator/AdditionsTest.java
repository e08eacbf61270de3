package org.systole.testbed.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.testbed.operator.ConfigurationTest.SUPPLIES;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class AdditionsTest {
    private final Configuration first = ConfigurationTest.first();

    /** What is typed is read again, beside what is there: no address and no disk is taken twice. */
    @Test
    void addsOnlyWhatIsFree() {
        Additions additions = new Additions(new Random(5), new Elements(SUPPLIES), new Values(new Random(6), SUPPLIES));
        for (int i = 0; i < 300; i++) {
            String typed = additions.any(first).orElseThrow().commands().get(0).get(5);
            Configuration added = Configuration.of("<cib><resources>" + typed + "</resources></cib>");
            List<String> things = new ArrayList<>();
            added.resources().forEach(resource -> things.add(Things.of(resource)));
            first.resources().forEach(resource -> things.add(Things.of(resource)));

            assertThat(added.resources()).isNotEmpty();
            assertThat(things).doesNotHaveDuplicates();
            assertThat(Additions.isPossible(added.resources(), first)).isTrue();
        }
        assertThat(Additions.isPossible(first.resources().subList(0, 3), first)).isFalse();
    }

    @Test
    void knowsWhatAServerStandsOn() {
        assertThat(first.resources())
                .filteredOn(resource -> Additions.carriesServer(resource, first))
                .extracting(Resource::id)
                .containsExactly("server0_address", "server0_fs", "server1_address", "server1_fs");
    }
}
