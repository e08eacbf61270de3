package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.View;
import org.jgroups.stack.Protocol;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;

class MergeGuardTest {
    private final Address a = UUID.randomUUID();
    private final Address b = UUID.randomUUID();
    private final Address c = UUID.randomUUID();
    private final Address d = UUID.randomUUID();
    private final Address e = UUID.randomUUID();

    private static View view(long id, Address... members) {
        return View.create(members[0], id, members);
    }

    /** Who takes part in the merge that node a begins; empty if there is none. */
    private List<Set<Address>> merges(Map<Address, View> reported) {
        List<Set<Address>> merges = new ArrayList<>();
        MergeGuard guard = new MergeGuard();
        guard.setAddress(a);
        guard.setUpProtocol(new Protocol() {
            @Override
            public Object up(Event event) {
                merges.add(event.<Map<Address, View>>getArg().keySet());
                return null;
            }
        });
        guard.up(new Event(Event.MERGE, reported));
        return merges;
    }

    @Test
    void viewsWhoseCoordinatorsAnsweredAreMerged() {
        assertThat(merges(Map.of(a, view(6, a), b, view(5, b, c, d)))).containsExactly(Set.of(a, b));
    }

    @Test
    void aViewIsLeftOutUntilItsCoordinatorHasAnswered() {
        assertThat(merges(Map.of(a, view(6, a), c, view(5, b, c, d)))).isEmpty();
        assertThat(merges(Map.of(a, view(6, a), c, view(5, b, c, a)))).isEmpty();
        assertThat(merges(Map.of(a, view(6, a), c, view(5, b, c, d), e, view(1, e))))
                .containsExactly(Set.of(a, e));
    }

    @Test
    void anOutdatedViewIsMergedWithoutItsCoordinator() {
        assertThat(merges(Map.of(a, view(7, a, b, c), d, view(5, e, a, b, c, d))))
                .containsExactly(Set.of(a, d));
    }
}
