package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.View;
import org.jgroups.ViewId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;

class LeftBehindTest {
    private static final long PATIENCE = 3000;
    private static final Address FIRST = life("first", 1);
    private static final Address SECOND = life("second", 1);
    private static final Address SELF = life("self", 1);
    private static final List<Address> OTHERS = List.of(FIRST, SECOND);

    private final List<List<Address>> doubted = new ArrayList<>();
    private final List<List<Address>> suspected = new ArrayList<>();
    private final List<List<Address>> givenUp = new ArrayList<>();
    private long now;
    private View own = View.create(FIRST, 5, FIRST, SECOND, SELF);
    private final LeftBehind watch = new LeftBehind(() -> now, suspected::add);

    private static Address life(String name, int number) {
        return new MemberAddress(new NodeId(name), new Incarnation("uuid", "boot", number), "disk").generate();
    }

    @BeforeEach
    void listen() {
        watch.onDoubt(doubted::add);
        watch.onVerdict(givenUp::add);
        watch.patience(PATIENCE);
    }

    private void told(long at, Address sender, Address creator, long view) {
        now = at;
        watch.told(SELF, own, sender, new ViewId(creator, view));
    }

    @Test
    void theSameViewAndTheViewsOfStrangersMeanNothing() {
        Address stranger = life("stranger", 1);
        for (long at : List.of(0L, PATIENCE)) {
            told(at, FIRST, FIRST, 5);
            told(at, stranger, stranger, 9);
        }

        assertThat(doubted).isEmpty();
        assertThat(suspected).isEmpty();
    }

    @Test
    void aLaterViewRaisesADoubtAtOnceAndASuspicionEachTimeItHasLasted() {
        told(100, FIRST, FIRST, 6);
        assertThat(doubted).containsExactly(OTHERS);
        told(PATIENCE + 99, FIRST, FIRST, 6);
        assertThat(suspected).isEmpty();

        told(PATIENCE + 100, SECOND, SECOND, 5);
        told(PATIENCE + 200, FIRST, FIRST, 6);
        assertThat(suspected).containsExactly(OTHERS);
        told(2 * PATIENCE + 100, FIRST, FIRST, 6);
        assertThat(suspected).hasSize(2);
    }

    @Test
    void onlyWhoHasGoneIsSuspectedWhileAnotherMemberSharesTheView() {
        told(0, SECOND, SECOND, 6);
        told(100, FIRST, FIRST, 5);
        told(PATIENCE, SECOND, SECOND, 6);
        assertThat(suspected).containsExactly(List.of(SECOND));

        told(PATIENCE + 100, SELF, FIRST, 5);
        told(2 * PATIENCE, SECOND, SECOND, 6);
        assertThat(suspected).containsExactly(List.of(SECOND), OTHERS);
    }

    @Test
    void whoHasShownALaterViewWithoutThisNodeIsGivenUpUnaskedAndEarlierLivesWithIt() {
        told(0, FIRST, FIRST, 7);
        watch.shown(SELF, own, List.of(own, View.create(FIRST, 7, FIRST, life("second", 2))));
        assertThat(givenUp).as("a merge may yet come").isEmpty();

        told(PATIENCE, FIRST, FIRST, 7);

        assertThat(givenUp).containsExactly(OTHERS);
        assertThat(suspected).isEmpty();
    }

    @Test
    void aLaterViewWithThisNodeAnEarlierOneAndOneOfStrangersGiveUpNobody() {
        Address copy = life("second", 2);
        told(0, FIRST, FIRST, 6);
        watch.shown(
                SELF,
                own,
                List.of(
                        View.create(FIRST, 6, FIRST, SELF),
                        View.create(SECOND, 4, SECOND),
                        View.create(copy, 9, copy)));

        told(PATIENCE, FIRST, FIRST, 6);

        assertThat(givenUp).isEmpty();
    }

    @Test
    void theTimeIsCountedAnewInEachView() {
        told(0, FIRST, FIRST, 6);
        own = View.create(FIRST, 6, FIRST, SECOND, SELF);
        told(10 * PATIENCE, FIRST, FIRST, 7);

        assertThat(suspected).isEmpty();
    }

    @Test
    void nobodyIsSuspectedForAMemberThatIsBehindItself() {
        told(0, SECOND, FIRST, 4);
        told(PATIENCE, SECOND, FIRST, 4);

        assertThat(doubted).hasSize(2);
        assertThat(suspected).isEmpty();
    }
}
