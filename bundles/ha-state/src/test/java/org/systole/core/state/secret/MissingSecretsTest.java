package org.systole.core.state.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.model.Problem;
import org.systole.core.state.KeptSecrets;

class MissingSecretsTest {
    private static final String CONFIGURATION = """
            <configuration><resources>
              <template id="base" class="ocf" provider="x" type="Y">
                <instance_attributes id="t"><nvpair id="t1" name="password" value="lrm://"/></instance_attributes>
              </template>
              <primitive id="inherits" template="base"/>
              <primitive id="overrides" template="base">
                <instance_attributes id="o"><nvpair id="o1" name="password" value="file:/etc/p"/></instance_attributes>
              </primitive>
              <primitive id="power" class="stonith" type="fence_x">
                <instance_attributes id="p"><nvpair id="p1" name="passwd" value="lrm://"/></instance_attributes>
              </primitive>
              <primitive id="stored" template="base"/>
              <primitive id="watched" class="ocf" provider="x" type="Y"><operations>
                <op id="m" name="monitor" interval="10s">
                  <instance_attributes id="w"><nvpair id="w1" name="pin" value="lrm://"/></instance_attributes>
                </op>
              </operations></primitive>
            </resources><alerts><alert id="mail" path="email">
              <instance_attributes id="a"><nvpair id="a1" name="password" value="lrm://"/></instance_attributes>
            </alert></alerts></configuration>
            """;

    @Test
    void namesEachReferenceThatTakesEffectWithItsCommand() throws Xml.Malformed {
        KeptSecrets secrets = KeptSecrets.NONE.with(new ResourceId("stored"), "password", Optional.of("s3cret"));

        MissingSecrets missing = MissingSecrets.of(Xml.parse("test", CONFIGURATION), secrets);

        assertThat(missing.problems())
                .extracting(Problem::remedy)
                .containsExactly(
                        "To store it: systole secret set inherits password",
                        "To store it: systole alert update mail password=-",
                        "To store it: systole secret set power passwd",
                        "To store it: systole secret set watched pin");
        assertThat(missing.problems().get(0).cause()).contains("so inherits cannot start");
        assertThat(missing.problems().get(2).cause()).contains("so power cannot fence");
        Element status = missing.markedIn(Element.of("status"));
        assertThat(status.attribute(MissingSecrets.STATUS_ATTRIBUTE)).contains("inherits mail power watched");
        assertThat(missing.since(missing).markedIn(status)).isEqualTo(Element.of("status"));
    }
}
