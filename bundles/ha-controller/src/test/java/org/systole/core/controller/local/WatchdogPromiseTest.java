package org.systole.core.controller.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.core.controller.Members;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.Capabilities;

class WatchdogPromiseTest {
    private static final String MARK = Capabilities.WATCHDOG + "21000";
    private static final SortedSet<String> BOUND = new TreeSet<>(List.of(MARK));
    private static final SortedSet<String> FREE = new TreeSet<>(List.of(MARK, Capabilities.FEEDS_ALONE));
    private static final Submission TAKEN = new Submission(How.ACCEPTED, "");

    private static WatchdogPromise where(String timeout, SortedSet<String> inTheLog) {
        String options = "<crm_config><cluster_property_set id='o'><nvpair id='t' name='stonith-watchdog-timeout'"
                + " value='" + timeout + "'/></cluster_property_set></crm_config><resources/>";
        return new WatchdogPromise(new Members(options, inTheLog.toArray(String[]::new)).known);
    }

    @Test
    void aNodeWithAWatchdogSaysThatItFeedsAloneWhileTheOptionIsNotSet() {
        SortedSet<String> offered = new TreeSet<>(BOUND);

        assertThat(where("0", BOUND).word(offered)).isTrue();
        assertThat(where("0", BOUND).word(offered)).isFalse();
        assertThat(offered).isEqualTo(FREE);
        assertThat(where("-1", FREE).word(offered)).isTrue();
        assertThat(offered).isEqualTo(BOUND);
        assertThat(where("0", BOUND).word(new TreeSet<>(List.of("ocf:x:Y")))).isFalse();
    }

    @Test
    void theOptionBindsAndSoDoesWhatTheLogHasThisNodeSay() {
        assertThat(where("-1", FREE).binds()).isTrue();
        assertThat(where("0", BOUND).binds()).isTrue();
        assertThat(where("0", FREE).binds()).isFalse();
        assertThat(where("0", new TreeSet<>()).binds()).isFalse();
    }

    @Test
    void aPromiseThatMayBeOnItsWayBindsUntilALaterWordIsTaken() {
        WatchdogPromise promise = where("0", FREE);
        Knowledge.TicketHolder earlier = promise.offering(FREE, s -> {});
        promise.offering(BOUND, s -> {}).settled(new Submission(How.UNKNOWN, "no answer"));

        earlier.settled(TAKEN);
        promise.offering(FREE, s -> {}).settled(new Submission(How.UNKNOWN, ""));
        assertThat(promise.binds()).isTrue();
        assertThat(promise.isTakenBackBy(FREE)).isTrue();

        promise.offering(FREE, s -> {}).settled(TAKEN);
        assertThat(promise.binds()).isFalse();
        assertThat(promise.isTakenBackBy(FREE)).isFalse();
    }

    @Test
    void aNodeWhoseEndTheOthersWaitForTakesNothingBack() {
        WatchdogPromise promise = where("0", FREE);
        promise.offering(BOUND, s -> {}).settled(TAKEN);

        promise.offering(FREE, s -> {}).settled(new Submission(How.ACCEPTED, "node3 is UNCLEAN"));

        assertThat(promise.binds()).isTrue();
    }
}
