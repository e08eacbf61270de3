package org.systole.cib.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.CibRequest;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.access.Access;
import org.systole.cib.patch.CibPatch;

class ProtectiveOptionsTest {
    private static final String EMPTY = "<crm_config/><nodes/><resources/><constraints/>";

    private static Element configuration(String... options) throws Xml.Malformed {
        Element set = Element.of("cluster_property_set", "id", "set");
        for (String option : options) {
            String[] parts = option.split("=", 2);
            set = set.and(Element.of("nvpair", "id", parts[0], "name", parts[0], "value", parts[1]));
        }
        return Xml.parse("test", "<configuration>" + EMPTY + "</configuration>")
                .replacing(Element.of("crm_config").and(set));
    }

    private static Element cib(Element configuration) {
        return Element.of("cib", "epoch", "1").and(configuration);
    }

    private static boolean inForceAfter(Operation operation, String target, Optional<Element> payload)
            throws Xml.Malformed {
        Element cib = cib(configuration("enable-acl=true", "batch-limit=1"));
        Outcome outcome = CibChanges.apply(cib, new CibRequest(operation, target, payload, "root", "cibadmin", ""));
        assertThat(outcome).isInstanceOf(Outcome.Changed.class);
        return Access.inForce(((Outcome.Changed) outcome).cib());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "true|REPLACE||<configuration>" + EMPTY + "</configuration>",
                "true|REPLACE||<crm_config/>",
                "true|REPLACE||<cluster_property_set id='set'/>",
                "true|ERASE||",
                "true|DELETE||<cluster_property_set id='set'/>",
                "true|DELETE_ALL|//cluster_property_set|",
                "false|DELETE||<nvpair id='enable-acl'/>",
                "false|MODIFY||<nvpair id='enable-acl' value='false'/>"
            })
    void onlyARequestThatNamesTheOptionEndsTheAcls(boolean inForce, Operation operation, String target, String xml)
            throws Xml.Malformed {
        Optional<Element> payload = xml == null ? Optional.empty() : Optional.of(Xml.parse("test", xml));
        assertThat(inForceAfter(operation, target == null ? "" : target, payload))
                .isEqualTo(inForce);
    }

    @Test
    void aPatchMustDeleteThePairItself() throws Xml.Malformed {
        Element before = configuration("enable-acl=true", "batch-limit=1");
        Element withoutSet = CibPatch.changes(cib(before), cib(before.replacing(Element.of("crm_config"))));
        assertThat(inForceAfter(Operation.PATCH, "", Optional.of(withoutSet))).isTrue();
        Element withoutPair = CibPatch.changes(cib(before), cib(configuration("batch-limit=1")));
        assertThat(inForceAfter(Operation.PATCH, "", Optional.of(withoutPair))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "enable-acl=true,enable-acl=false",
        "stonith-enabled=true,stonith-enabled=false",
        "fencing-enabled=true,stonith-enabled=no",
        "startup-fencing=true,startup-fencing=false"
    })
    void aFileCanEndProtectionAndARollbackCannot(String on, String off) throws Xml.Malformed {
        Element current = configuration(on);
        Element wanted = configuration(off);
        SettingRetention rollback = new SettingRetention(current, wanted, SettingRetention.Source.HISTORY);
        assertThat(rollback.configuration()).isEqualTo(current);
        assertThat(rollback.summary().orElseThrow()).contains("systole property set " + on.replace("true", "false"));
        assertThat(new SettingRetention(current, wanted, SettingRetention.Source.FILE).configuration())
                .isEqualTo(wanted);
        assertThat(new SettingRetention(wanted, current, SettingRetention.Source.HISTORY).configuration())
                .isEqualTo(current);
    }

    @Test
    void aRollbackKeepsFencingThatIsOnByDefault() throws Xml.Malformed {
        SettingRetention rollback = new SettingRetention(
                configuration(), configuration("stonith-enabled=false"), SettingRetention.Source.HISTORY);
        assertThat(rollback.configuration()).isEqualTo(configuration());
        assertThat(rollback.summary().orElseThrow()).contains("stonith-enabled");
    }
}
