package org.systole.cib.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.cib.CibRequest;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.Samples;
import org.systole.cib.Xml;
import org.systole.cib.change.CibChanges;
import org.systole.cib.change.Outcome;
import org.systole.cib.patch.CibPatch;

class SecretsTest {
    private final Element cib = with("strip", "hunter2");
    private final Element shown = Secrets.masked(cib);

    private static Element strip(String id, String password) {
        return Samples.parse("<primitive id='" + id + "' class='stonith' type='apc'><instance_attributes id='" + id
                + "-a'><nvpair id='" + id + "-p' name='passwd' value='" + password + "'/><nvpair id='" + id
                + "-h' name='ipaddr' value='10.99.0.1'/></instance_attributes></primitive>");
    }

    private static Element with(String id, String password) {
        Element configuration = Samples.pair().childOrEmpty("configuration");
        return Samples.pair()
                .replacing(configuration.replacing(
                        configuration.childOrEmpty("resources").and(strip(id, password))));
    }

    private Outcome apply(Operation operation, Element payload) {
        return CibChanges.apply(cib, new CibRequest(operation, "", Optional.of(payload), "ana", "test", ""));
    }

    private static String text(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Changed.class);
        return Xml.compact(((Outcome.Changed) outcome).cib());
    }

    @Test
    void aDocumentWithStarsCanBeEditedAndWrittenBack() {
        assertThat(Xml.compact(shown)).doesNotContain("hunter2").contains("10.99.0.1");
        Element edited = Samples.parse(Xml.compact(shown).replace("10.99.0.1", "10.99.0.2"));

        assertThat(text(apply(Operation.REPLACE, edited))).contains("hunter2", "10.99.0.2");
        assertThat(text(apply(Operation.PATCH, CibPatch.between(shown, edited))))
                .contains("hunter2", "10.99.0.2");
    }

    @Test
    void whatIsShownWithStarsCanBeChangedAndDeletedByAPatch() {
        Element other = Samples.parse(Xml.compact(shown).replace("***", "swordfish"));
        Element without = Samples.pair().with("epoch", shown.attribute("epoch", ""));

        assertThat(text(apply(Operation.PATCH, CibPatch.between(shown, other))))
                .contains("swordfish")
                .doesNotContain("hunter2");
        assertThat(text(apply(Operation.PATCH, CibPatch.between(shown, without))))
                .doesNotContain("hunter2");
    }

    @Test
    void starsForWhatHasNoSecretAreRefused() {
        assertThat(apply(Operation.CREATE, strip("copy", "***")))
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        no -> assertThat(no.sentence()).contains("passwd (copy-p)", "specify the actual secret"));
    }

    /** Another object must not get the secret, unless it is the same one under a new name. */
    @Test
    void aSecretStaysWithItsObject() {
        String renamed = Xml.compact(shown).replace("id=\"strip\"", "id=\"other\"");

        assertThat(text(apply(Operation.REPLACE, Samples.parse(renamed)))).contains("hunter2");
        assertThat(apply(Operation.REPLACE, Samples.parse(renamed.replace("10.99.0.1", "10.99.0.2"))))
                .isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void secretsInsideValuesAndRecipientsSurviveAnEdit() {
        Element stored = Samples.parse("""
                <configuration><primitive id='fs' description='pass=first'><instance_attributes id='a'>
                  <nvpair id='o' name='options' value='ro,password=second'/></instance_attributes></primitive>
                <bundle id='b'><podman image='i' options='-e TOKEN=third'/></bundle>
                <alert id='chat'><recipient id='r1' value='http://a/fourth'/><recipient id='r2' value='http://a/fifth'/>
                </alert></configuration>""");
        Element masked = Secrets.masked(stored);
        assertThat(Xml.compact(masked)).doesNotContain("first", "second", "third", "fourth", "fifth");
        assertThat(Secrets.hasStarsInsideValues(masked)).isTrue();
        assertThat(Secrets.hasStarsInsideValues(shown)).isFalse();
        Element edited = Samples.parse(Xml.compact(masked).replace("ro,", "rw,"));
        assertThat(Xml.compact(Secrets.restored(stored, edited)))
                .isEqualTo(Xml.compact(stored).replace("ro,", "rw,"));
        Element renamed = Samples.parse(Xml.compact(masked).replace("\"r2\"", "\"r3\""));
        assertThat(Secrets.lost(stored, Secrets.restored(stored, renamed))).contains("recipient (r3)");
    }

    @Test
    void otherTextMayBeStars() {
        Element payload = Samples.parse("<primitive id='strip' description='***'/>");

        assertThat(text(apply(Operation.MODIFY, payload))).contains("description=\"***\"");
    }
}
