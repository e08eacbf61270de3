package org.systole.core.node.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.api.model.NodeId;
import org.systole.core.request.Verb;
import org.systole.core.request.VerbSamples;

/** The compiler cannot check that each request type is decoded, so this test does. */
class VerbWireFormatTest {
    /** All types but the one that the receiving node handles itself. */
    static Stream<Verb> sentRequests() {
        return VerbSamples.all().filter(verb -> !(verb instanceof Verb.TakeAttribute));
    }

    @ParameterizedTest
    @MethodSource("sentRequests")
    void everyRequestTypeSurvivesARoundTrip(Verb verb) {
        assertThat(VerbCodec.verb(VerbCodec.encode(verb))).isEqualTo(verb);
    }

    @Test
    void aConfirmedRebootSurvivesARoundTrip() {
        Verb unfence = new Verb.Fence(new NodeId("node2"), "on", "why", "ana test", 0, true);

        assertThat(VerbCodec.verb(VerbCodec.encode(unfence))).isEqualTo(unfence);
    }

    @Test
    void aLocalRequestIsNotEncoded() {
        assertThatThrownBy(() -> VerbCodec.encode(VerbSamples.of(Verb.TakeAttribute.class)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("cannot encode the request");
    }

    /** Nodes of released versions read these messages. Add lines, but do not change any. */
    @Test
    void theWireFormatIsStable() {
        assertThat(sentRequests()
                        .map(verb -> new String(VerbCodec.encode(verb), UTF_8).strip() + "\n")
                        .sorted()
                        .collect(Collectors.joining()))
                .isEqualTo("""
                        <add-node node="node9" reached-at="192.0.2.9 198.51.100.9" user="ana" client="test" origin="test for ana"/>
                        <attribute node="node2" name="load" delay="5000" value="2" increment="value+=1" origin="ana test"/>
                        <check-targets origin="ana test"><resource id="web"/></check-targets>
                        <cleanup resource="mail" node="node2" origin="ana test"/>
                        <configure operation="MODIFY" target="" user="ana" client="test" reason="why" force="true" origin="ana test"><primitive id="mail" description="changed"/></configure>
                        <confirm node="node2" origin="ana test"/>
                        <drain node="node2" origin="ana test" on-behalf-of="ana" in-groups="haclient&#10;users"/>
                        <drain node="node2" origin="ana test"/>
                        <fail resource="mail" node="node2" origin="ana test"/>
                        <fence node="node2" how="off" reason="why" delay="7" origin="ana test"/>
                        <file-update path="/f" revision="2" readers="mail" superseded="" undisturbed="mail" content="AQ==" origin="ana test"/>
                        <forget-fencings node="node2" origin="ana test"/>
                        <login user="ola" session="id" until="9" origin="ana test"/>
                        <nodes user="ana" client="test" origin="test for ana"><witness node="node2" votes-only="true"/></nodes>
                        <plugin id="7" name="demo" origin="ana test"><holder node="node2"/><jar version="1.0.0" sha256="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/></plugin>
                        <prove-devices origin="ana test"/>
                        <release-brake reason="why" origin="ana test"/>
                        <remove-node node="node2" user="ana" client="test" origin="test for ana"/>
                        <restart resource="mail" node="node2" origin="ana test"/>
                        <secret resource="mail" name="passwd" value="value" origin="ana test"/>
                        <ticket id="site" forget="false" origin="ana test"><set name="granted" value="true"/></ticket>
                        <user name="ola" role="operator" digest="hash" origin="ana test"/>
                        """);
    }
}
