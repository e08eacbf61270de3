package org.systole.core.controller.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.OneOfTwo.NODE2;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.change.TicketChange;
import org.systole.core.controller.Members;
import org.systole.core.controller.OneOfTwo;
import org.systole.core.controller.event.Event;
import org.systole.core.request.Verb;

/** The resource {@code web} runs under the ticket {@code site}, whose lease lasts 20 s. */
class TicketLeasesTest {
    private OneOfTwo node;

    TicketLeasesTest() {
        start("stop");
    }

    private void start(String lossPolicy, String... options) {
        node = new OneOfTwo(NODE2, options).stepClocks(1_000_000).after(1);
        change(Map.of("granted", "true", "last-granted", in(0), "expires", in(20)));
        Element constraint =
                Members.xml("<rsc_ticket id='t' rsc='web' ticket='site' loss-policy='" + lossPolicy + "'/>");
        CibRequest request =
                new CibRequest(CibRequest.Operation.CREATE, "", Optional.of(constraint), "root", "test", "");
        node.tell(new Event.Asked(1, new Verb.ChangeConfiguration(request, "root")));
    }

    private String in(int seconds) {
        return String.valueOf(node.controller.time() + seconds);
    }

    private void change(Map<String, String> attributes) {
        TicketChange change = new TicketChange("site", new TreeMap<>(attributes), new TreeSet<>(), false);
        node.tell(new Event.Asked(2, new Verb.ChangeTicket(change, "root")));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3600, -3600})
    void theLossPolicyAppliesWhenTheLeaseEndsWhateverTheClocksShow(int step) {
        assertThat(node.after(5).stepClocks(step).after(14).operations).doesNotContain("stop web");

        assertThat(node.after(2).operations).contains("stop web");
        assertThat(node.log).filteredOn(line -> line.contains("SY-2125")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3600, -3600})
    void aRenewedLeaseOutlastsAStepOfTheClocks(int step) {
        node.stepClocks(step);
        for (int renewal = 0; renewal < 4; renewal++) {
            node.after(10);
            change(Map.of("expires", in(20)));
        }

        assertThat(node.operations).doesNotContain("stop web");
        assertThat(node.after(21).operations).contains("stop web");
    }

    @Test
    void aLeaseFromANodeWithASlowClockLastsItsFullTime() {
        change(Map.of("expires", in(20 - 15), "clock-offset", "15"));

        assertThat(node.after(19).operations).doesNotContain("stop web");
        assertThat(node.problems()).doesNotContain("ticket");
        assertThat(node.after(2).operations).contains("stop web");
    }

    @Test
    void aNewTermDoesNotExtendTheLease() {
        assertThat(node.after(15).elect().after(6).operations).contains("stop web");
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 18, 20, 21, 500})
    void aCoordinatorThatHasRestartedRevokesTheTicketWhenTheLeaseIsOver(int secondsIntoLease) {
        node.losePeer().after(secondsIntoLease).restartIn("boot").log.clear();
        node.see(true).elect().stepClocks(0).after(Math.max(0, 20 - secondsIntoLease) + 1);

        assertThat(node.log).filteredOn(line -> line.contains("SY-2125")).hasSize(1);
    }

    @Test
    void aRenewalThatCrossesAStepOfTheClocksDoesNotShortenTheLease() {
        String expires = in(5 + 20);
        node.after(5).stepClocks(3600);
        change(Map.of("expires", expires));

        assertThat(node.after(19).operations).doesNotContain("stop web");
        assertThat(node.after(2).operations).contains("stop web");
    }

    @ParameterizedTest
    @CsvSource({"stop,freeze,true", "stop,ignore,true", "demote,freeze,true", "fence,freeze,true", "freeze,freeze,false"
    })
    void theLeaseAlsoEndsWithoutQuorum(String lossPolicy, String noQuorumPolicy, boolean stops) {
        start(lossPolicy, "no-quorum-policy=" + noQuorumPolicy);

        assertThat(node.losePeer().after(19).operations).doesNotContain("stop web");
        assertThat(node.after(2).operations.contains("stop web")).isEqualTo(stops);
    }

    @Test
    void theLeaseEndsWhileANodeOfAPairWaitsToTakeOver() {
        start("stop", OneOfTwo.ON);

        assertThat(node.losePeer().after(19).operations).doesNotContain("stop web");
        assertThat(node.after(2).operations).contains("stop web");
    }

    @ParameterizedTest
    @ValueSource(ints = {-500, 0, 1})
    void aManualTicketOfBoothHasNoLease(int expires) {
        change(Map.of("expires", in(expires)));

        assertThat(node.after(40).operations).doesNotContain("stop web");
    }

    @Test
    void aManualTicketFromBeforeTheClocksWereSetBackHasNoLease() {
        change(Map.of("granted", "false"));
        change(Map.of("granted", "true", "last-granted", in(30), "expires", in(20)));

        assertThat(node.after(40).log).noneMatch(line -> line.contains("SY-2125"));
    }

    @Test
    void aLeaseThatHasExpiredOnlyByTheClockIsAProblemUntilItIsRenewed() {
        assertThat(node.stepClocks(3600).after(1).problems()).contains("the lease of ticket site has expired");

        change(Map.of("expires", in(20)));
        assertThat(node.problems()).doesNotContain("ticket");
    }
}
