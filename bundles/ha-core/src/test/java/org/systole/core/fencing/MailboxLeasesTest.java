package org.systole.core.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.fencing.MailboxDriver.Message;
import org.systole.api.fencing.MailboxDriver.Reading;

/** With a watchdog of 5 s and a msgwait of 20 s, evidence is valid for 13 s. */
class MailboxLeasesTest {
    private final MailboxLeases leases = new MailboxLeases(Duration.ofSeconds(5));

    @BeforeEach
    void start() {
        leases.reconcile(Set.of(), Set.of());
    }

    private void read(long at, int quorum, String... ids) {
        for (String id : ids) {
            leases.read(new Reading(id, quorum, Duration.ofSeconds(20), Message.NONE), at);
        }
    }

    @Test
    void theWatchdogExpiresBeforeMessageWaitEnds() {
        read(0, 1, "a");
        assertThat(leases.needsRenewal(4000)).isFalse();
        assertThat(leases.needsRenewal(5000)).isTrue();
        assertThat(leases.mayFeed(13_000)).isTrue();
        assertThat(leases.mayFeed(13_001)).isFalse();
        leases.wasOnlineAt(10_000);
        assertThat(leases.mayFeed(23_000)).isTrue();
        assertThat(leases.mayFeed(23_001)).isFalse();
    }

    @Test
    void oneOfTwoOrThreeDisksMayBeLost() {
        read(0, 2, "a", "b");
        read(60_000, 2, "a");
        assertThat(leases.mayFeed(60_000)).isTrue();
        read(0, 2, "c");
        assertThat(leases.mayFeed(60_000)).isFalse();
        read(60_000, 2, "c");
        assertThat(leases.mayFeed(60_000)).isTrue();
    }

    @Test
    void anUnusedMailboxBindsUntilItsWithdrawalIsCommitted() {
        read(0, 1, "a");
        leases.reconcile(Set.of(), Set.of());
        assertThat(leases.offered()).containsExactly("a");
        leases.reconcile(Set.of("a"), Set.of());
        leases.reconcile(Set.of("a"), Set.of());
        assertThat(leases.offered()).isEmpty();
        assertThat(leases.mayFeed(60_000)).isFalse();
        leases.reconcile(Set.of(), Set.of());
        assertThat(leases.mayFeed(60_000)).isTrue();
    }

    @Test
    void aRestartedProcessFeedsOnlyAfterTheMailboxesOfItsPredecessorAreWithdrawn() {
        MailboxLeases restarted = new MailboxLeases(Duration.ofSeconds(5));
        restarted.reconcile(Set.of("a"), Set.of());
        assertThat(restarted.mayFeed(0)).isFalse();
        restarted.reconcile(Set.of(), Set.of());
        assertThat(restarted.mayFeed(0)).isTrue();
    }
}
