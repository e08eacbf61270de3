package org.systole.testbed.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.testbed.watch.Operations.Operation;

class ScopeTest {
    private final Configuration now = ConfigurationTest.first();
    private final Operation daemon = new Operation("07:58:42", "node1", "start", "server0_daemon");
    private final Operation disk = new Operation("07:58:43", "node2", "stop", "disk0");
    private final Scope scope = new Scope();

    @Test
    void findsWhatWasTouchedWithoutAReason() {
        scope.add(Change.byHand(Change.Kind.KILL_DAEMON, "virtual1"), now);

        assertThat(scope.beyond(List.of(daemon, disk), now)).containsExactly(disk);
    }

    @Test
    void takesInWholeGroupsAndWhatIsNew() {
        scope.add(Change.typed(Change.Kind.PARAMETER, "server0_fs", List.of()), now);
        scope.add(Change.typed(Change.Kind.ADD, "disk0", List.of()), Configuration.of("<cib/>"));

        assertThat(scope.beyond(List.of(daemon, disk), now)).isEmpty();
    }

    @Test
    void aNodeThatIsLostConcernsAll() {
        scope.add(Change.byHand(Change.Kind.CUT_POWER, "node1"), now);

        assertThat(scope.beyond(List.of(daemon, disk), now)).isEmpty();
    }
}
