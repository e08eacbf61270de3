package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.OneOfTwo.NODE2;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.core.controller.event.Event;
import org.systole.core.request.Verb;
import org.systole.core.state.Capabilities;

/** Without two-node mode, the loss of its peer costs the active node its quorum. */
class QuorumGraceTest {
    private static final String GRACE = "no-quorum-grace=30s";

    @Test
    void thePolicyAppliesWhenTheGracePeriodEnds() {
        OneOfTwo node = new OneOfTwo(NODE2, GRACE).losePeer();

        assertThat(node.after(29).operations).isEmpty();
        assertThat(node.after(1).operations).contains("stop web");
    }

    @Test
    void eachLossOfQuorumHasItsOwnPeriod() {
        OneOfTwo node = new OneOfTwo(NODE2, GRACE)
                .losePeer()
                .after(20)
                .see(true)
                .elect()
                .after(5);

        assertThat(node.losePeer().after(20).operations).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stonith-enabled=false", "startup-fencing=false", "stonith-watchdog-timeout=20s"})
    void thereIsNoneIfATakeoverNeedsNoConfirmedPowerCut(String option) {
        assertThat(new OneOfTwo(NODE2, GRACE, option).losePeer().operations).contains("stop web");
    }

    @Test
    void thereIsNoneWithOnlyAFabricDevice() {
        OneOfTwo node = new OneOfTwo(NODE2, GRACE)
                .tell(new Event.AgentsChanged(OneOfTwo.agents(Capabilities.word(Trait.OFF_ONLY, "z"))))
                .after(1);

        assertThat(node.losePeer().operations).contains("stop web");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "power"})
    void anAgentOfUnknownKindMustBeDeclaredAsAPowerDevice(String kind) {
        String meta = "<meta_attributes id='k'><nvpair id='v' name='fencing-kind' value='power'/></meta_attributes>";
        Element device =
                Members.xml("<primitive id='power' type='fence_site'>" + (kind.isEmpty() ? "" : meta) + "</primitive>");
        CibRequest request = new CibRequest(CibRequest.Operation.MODIFY, "", Optional.of(device), "root", "test", "");
        OneOfTwo node = new OneOfTwo(NODE2, GRACE)
                .tell(new Event.AgentsChanged(OneOfTwo.agents("stonith:fence_site")))
                .tell(new Event.Asked(1, new Verb.ChangeConfiguration(request, "root")))
                .after(1);

        assertThat(node.losePeer().operations.contains("stop web")).isEqualTo(kind.isEmpty());
    }

    @Test
    void thereIsNoneIfAResourceRequiresOnlyQuorum() {
        Element meta = Members.xml(
                "<meta_attributes id='m'><nvpair id='r' name='requires' value='quorum'/></meta_attributes>");
        CibRequest request = new CibRequest(CibRequest.Operation.MODIFY, "", Optional.of(meta), "root", "test", "");
        OneOfTwo node = new OneOfTwo(NODE2, GRACE)
                .tell(new Event.Asked(1, new Verb.ChangeConfiguration(request, "root")))
                .after(1);

        assertThat(node.losePeer().operations).contains("stop web");
    }

    static Stream<Event> ownFaults() {
        return Stream.of(new Event.DrainSelf(), new Event.LogUsable(false), new Event.Paused(5000));
    }

    @ParameterizedTest
    @MethodSource("ownFaults")
    void aShutdownOrAFaultOfTheNodeEndsIt(Event event) {
        assertThat(new OneOfTwo(NODE2, GRACE).losePeer().tell(event).operations).contains("stop web");
    }
}
