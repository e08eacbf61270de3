package org.systole.testbed.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.testbed.watch.Operations.Operation;

class RestartsTest {
    @Test
    void findsAResourceThatIsStartedMoreOftenThanSomethingWasDone() {
        Operation start = new Operation("07:58:42", "node1", "start", "disk0");
        Operation stop = new Operation("07:58:42", "node1", "stop", "disk0");
        Configuration now = ConfigurationTest.first();
        Soundness soundness = new Soundness(ConfigurationTest.SUPPLIES);

        assertThat(Restarts.tooMany(List.of(stop, start, stop, start), 1, now, soundness))
                .containsExactly("disk0 was started 2 times for 1 changes");
        assertThat(Restarts.tooMany(List.of(stop, start, stop, start), 2, now, soundness))
                .isEmpty();
    }
}
