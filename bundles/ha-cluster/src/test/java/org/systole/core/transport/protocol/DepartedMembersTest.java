package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jgroups.Address;
import org.jgroups.MergeView;
import org.jgroups.View;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DepartedMembersTest {
    private final Address self = UUID.randomUUID();
    private final Address other = UUID.randomUUID();
    private final Address third = UUID.randomUUID();
    private final DepartedMembers departed = new DepartedMembers();

    @BeforeEach
    void installView() {
        departed.onView(View.create(self, 5, self, other));
    }

    @Test
    void onlyALaterViewOfAMemberCounts() {
        departed.onAlone(other, 5);
        departed.onAlone(third, 9);
        assertThat(departed.contains(other)).isFalse();
        assertThat(departed.contains(third)).isFalse();

        departed.onAlone(other, 6);
        assertThat(departed.contains(other)).isTrue();
    }

    @Test
    void viewsThatTheMemberHasMissedDoNotHideItsDeparture() {
        departed.onView(View.create(self, 7, self, other, third));
        departed.onAlone(other, 6);

        assertThat(departed.onView(View.create(self, 8, self, other))).isEmpty();
        assertThat(departed.contains(other)).isTrue();
    }

    @Test
    void aMergeTakesTheMemberBackAndOutdatesItsAnnouncements() {
        departed.onAlone(other, 6);

        assertThat(departed.onView(new MergeView(self, 7, List.of(self, other), List.of())))
                .containsExactly(other);
        departed.onAlone(other, 6);

        assertThat(departed.contains(other)).isFalse();
    }

    private void announceOutdatedView(int times) {
        for (int count = 0; count < times; count++) {
            departed.onAlone(other, 4);
        }
    }

    @Test
    void aMemberThatKeepsAnnouncingAnEarlierViewHasDeparted() {
        announceOutdatedView(DepartedMembers.MAX_OUTDATED_ANNOUNCEMENTS - 1);
        assertThat(departed.contains(other)).isFalse();

        announceOutdatedView(1);
        assertThat(departed.contains(other)).isTrue();
    }

    @Test
    void aMemberThatInstallsTheViewLateIsTakenBack() {
        announceOutdatedView(DepartedMembers.MAX_OUTDATED_ANNOUNCEMENTS);
        departed.onSameView(other);
        announceOutdatedView(1);

        assertThat(departed.contains(other)).isFalse();
    }

    @Test
    void eachMergeRestartsTheCount() {
        announceOutdatedView(DepartedMembers.MAX_OUTDATED_ANNOUNCEMENTS - 1);
        departed.onView(new MergeView(self, 7, List.of(self, other), List.of()));
        announceOutdatedView(1);

        assertThat(departed.contains(other)).isFalse();
    }

    @Test
    void aRemovedMemberIsForgotten() {
        departed.onAlone(other, 6);
        departed.onView(View.create(self, 6, self));
        departed.onView(View.create(self, 7, self, other));

        assertThat(departed.contains(other)).isFalse();
    }
}
