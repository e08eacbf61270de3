package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;

class StalledMembersTest {
    private static final List<Address> MEMBERS = List.of(new UUID(0, 1), new UUID(0, 2), new UUID(0, 3));

    private final StalledMembers stalled = new StalledMembers();

    private List<Address> eligibleAfter(Duration time) {
        return stalled.eligible(MEMBERS, members -> members.size() >= 2, time.toNanos());
    }

    @Test
    void aStalledMemberIsExcludedUntilItsAnnouncementExpires() {
        stalled.announced(MEMBERS.get(0), 0);

        assertThat(eligibleAfter(Duration.ofSeconds(1))).isEqualTo(MEMBERS.subList(1, 3));
        assertThat(eligibleAfter(Duration.ofSeconds(3))).isEqualTo(MEMBERS);
    }

    @Test
    void nobodyIsExcludedIfTheRestIsNoMajority() {
        stalled.announced(MEMBERS.get(0), 0);
        stalled.announced(MEMBERS.get(1), 0);

        assertThat(eligibleAfter(Duration.ZERO)).isEqualTo(MEMBERS);
    }
}
