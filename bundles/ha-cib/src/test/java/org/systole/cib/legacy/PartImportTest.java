package org.systole.cib.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.cib.CibRequest;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.Samples;
import org.systole.cib.change.CibChanges;
import org.systole.cib.change.Outcome;

/** Heartbeat 2 was filled by {@code cibadmin -C -o resources -x host1.xml}, one file for each resource. */
class PartImportTest {
    private static final String OLD = """
            <primitive id="vm" class="ocf" type="Dummy" provider="heartbeat">
              <operations><op id="vm-1" name="monitor" interval="10s" timeout="60s" prereq="nothing"/></operations>
              <instance_attributes id="vm"><attributes>
                <nvpair id="vm-2" name="target_role" value="started"/>
                <nvpair id="vm-3" name="state" value="/run/vm"/>
              </attributes></instance_attributes>
            </primitive>
            """;

    private static Element modern(String part) {
        return PartImport.modernise(Samples.parse(part)).cib();
    }

    private static String loaded(String part, String scope) {
        CibRequest request =
                new CibRequest(Operation.CREATE, scope, java.util.Optional.of(modern(part)), "root", "cibadmin", "");
        Outcome outcome = CibChanges.apply(Samples.pair(), request);
        assertThat(outcome).isInstanceOf(Outcome.Changed.class);
        return ((Outcome.Changed) outcome).cib().toString();
    }

    @Test
    void aSectionAndAnObjectCanBeLoaded() {
        assertThat(loaded("<resources>" + OLD + "</resources>", "/cib/configuration/resources"))
                .contains("/run/vm", "target-role")
                .doesNotContain("prereq", "target_role");
        assertThat(loaded(OLD, "")).contains("/run/vm");
        assertThat(loaded("<rsc_order id='o' from='web' to='mail'/>", "")).contains("id=\"o\" first=\"mail\"");
    }

    @Test
    void saysWhatItChanged() {
        assertThat(PartImport.modernise(Samples.parse(OLD)).notes())
                .isNotEmpty()
                .noneMatch(n -> n.sentence().contains("stonith-enabled"));
    }

    @Test
    void leavesModernPartsAsTheyAre() {
        for (String modern : new String[] {
            "<primitive id='a' class='ocf' provider='heartbeat' type='Dummy'><operations>"
                    + "<op id='a-m' name='monitor'/></operations></primitive>",
            "<nvpair id='a' name='b' value='c'/>",
            "<constraints><rsc_order id='o' first='a' then='b'/></constraints>"
        }) {
            Element given = Samples.parse(modern);
            assertThat(PartImport.modernise(given).cib()).isSameAs(given);
        }
    }
}
