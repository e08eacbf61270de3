package org.systole.core.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.change.Increment;
import org.systole.core.request.Answer;
import org.systole.core.request.Caller;
import org.systole.core.request.Verb;

class VerbCodecTest {
    private static final NodeId NODE = new NodeId("node1");

    @Test
    void anAttributeTravelsWithItsDelay() {
        Verb verb = new Verb.SetTransientAttribute(NODE, "pingd", Optional.of("a <b>"), "root attrd_updater", 5000);

        assertThat(VerbCodec.verb(VerbCodec.encode(verb))).isEqualTo(verb);
    }

    /** As an earlier version writes and reads it. */
    @Test
    void withoutADelayItIsAsItWas() {
        Verb verb = new Verb.SetTransientAttribute(NODE, "pingd", Optional.empty(), "root crm_attribute");

        assertThat(new String(VerbCodec.encode(verb), StandardCharsets.UTF_8)).doesNotContain("delay");
        assertThat(VerbCodec.verb(VerbCodec.encode(verb))).isEqualTo(verb);
    }

    @Test
    void whoeverItIsForTravelsWithIt() {
        Verb verb = new Verb.OnBehalf(
                new Verb.Drain(NODE, "ana crm_node"), Caller.user("ana", List.of("domain users", "haclient")));

        assertThat(VerbCodec.verb(VerbCodec.encode(verb))).isEqualTo(verb);
    }

    @Test
    void anAnswerSaysHowFarItsSenderWas() {
        Answer done = new Answer.Done("changed", List.of("take care"));

        assertThat(VerbCodec.answered(VerbCodec.encode(done, 12))).isEqualTo(new VerbCodec.Answered(done, 12));
    }

    @Test
    void anIncrementTravelsWithTheExpectedValue() {
        Verb verb = new Verb.SetTransientAttribute(
                NODE, "c", Optional.of("2"), "root crm_attribute", 0, Optional.of(new Increment(-3)));

        assertThat(VerbCodec.verb(VerbCodec.encode(verb))).isEqualTo(verb);
    }

    @Test
    void aPositionInTheMessageDoesNotReachTheFindings() {
        CibRequest request =
                new CibRequest(CibRequest.Operation.PATCH, "", Optional.of(Element.of("diff")), "", "", "");
        Verb decoded = VerbCodec.verb(VerbCodec.encode(new Verb.ChangeConfiguration(request, "test")));

        assertThat(((Verb.ChangeConfiguration) decoded).request().payload().map(Element::location))
                .contains(Element.Location.NONE);
    }
}
