package org.systole.cib.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.SettingRetention.Source;

class HoldsTest {
    private static Element parse(String xml) {
        return assertDoesNotThrow(() -> Xml.parse("test", xml));
    }

    private static Element configuration(String resources) {
        return parse("<configuration><crm_config/><nodes/><resources>" + resources
                + "</resources><constraints/></configuration>");
    }

    private static String role(String owner, String value) {
        return "<meta_attributes id='%1$s-m'><nvpair id='%1$s-r' name='target-role' value='%2$s'/></meta_attributes>"
                .formatted(owner, value);
    }

    private static String primitive(String id, String content) {
        return "<primitive id='" + id + "' class='systemd' type='unit'>" + content + "</primitive>";
    }

    private static String group(String id, String content) {
        return "<group id='" + id + "'>" + content + "</group>";
    }

    /** Each resource that has a target role of its own, with the value. */
    private static List<String> roles(Element document) {
        return document.descendants()
                .flatMap(owner -> owner.children("meta_attributes")
                        .flatMap(set -> set.children("nvpair"))
                        .map(pair -> owner.id() + "=" + pair.attribute("value", "")))
                .toList();
    }

    private static List<String> rolesAfter(String current, String wanted, Source source) {
        return roles(new SettingRetention(configuration(current), configuration(wanted), source).configuration());
    }

    @ParameterizedTest
    @EnumSource(names = {"FILE", "HISTORY", "CIBADMIN", "OBJECT"})
    void aHoldFollowsItsPrimitive(Source source) {
        String own = primitive("a", role("a", "Stopped"));
        String inherited = group("g", role("g", "Stopped") + primitive("a", ""));

        assertThat(rolesAfter(own, primitive("a", ""), source)).containsExactly("a=Stopped");
        assertThat(rolesAfter(own, primitive("renamed", ""), source)).containsExactly("renamed=Stopped");
        assertThat(rolesAfter(inherited, group("g", primitive("a", "")), source))
                .containsExactly("g=Stopped");
        assertThat(rolesAfter(inherited, group("other", primitive("a", "")), source))
                .containsExactly("a=Stopped");
        assertThat(rolesAfter(inherited, "", source)).isEmpty();
    }

    @Test
    void aFileStatesAValueAndAVersionDoesNot() {
        String own = primitive("a", role("a", "Stopped"));
        String inherited = group("g", role("g", "Stopped") + primitive("a", ""));
        String started = primitive("a", role("a", "Started"));

        assertThat(rolesAfter(own, started, Source.FILE)).containsExactly("a=Started");
        assertThat(rolesAfter(inherited, started, Source.FILE)).containsExactly("a=Started");
        assertThat(rolesAfter(own, started, Source.HISTORY)).containsExactly("a=Stopped");
        assertThat(rolesAfter(inherited, group("g", started), Source.HISTORY)).containsExactly("g=Stopped");
    }

    @ParameterizedTest
    @EnumSource(names = {"FILE", "CIBADMIN"})
    void aMemberOverridesAHoldOnlyWhereItsParentIsStatedToo(Source source) {
        String held = group("g", role("g", "Stopped") + primitive("a", ""));
        String started = primitive("a", role("a", "Started"));
        String added = primitive("b", role("b", "Started")) + primitive("a", "");

        assertThat(rolesAfter(held, group("g", started), source)).containsExactly("g=Stopped");
        assertThat(rolesAfter(held, group("g", added), source)).containsExactly("g=Stopped");
        assertThat(rolesAfter(held, group("renamed", started), source)).containsExactly("a=Stopped");
        assertThat(rolesAfter(held, group("g", role("g", "Started") + started), source))
                .containsExactly("g=Started", "a=Started");
        assertThat(rolesAfter(held, group("g", role("g", "Stopped") + started), source))
                .containsExactly("g=Stopped", "a=Started");
    }

    @Test
    void aGroupDoesNotEndTheHoldOfItsClone() {
        String held = "<clone id='c'>" + role("c", "Stopped") + group("g", primitive("a", "")) + "</clone>";
        String wanted = "<clone id='c'>" + group("g", role("g", "Started") + primitive("a", "")) + "</clone>";

        assertThat(rolesAfter(held, wanted, Source.FILE)).containsExactly("c=Stopped", "g=Started", "a=Stopped");
    }

    @Test
    void aScheduleIsNoHold() {
        String scheduled = role("a", "Stopped").replace("<nvpair", "<rule id='sunday'/><nvpair");

        assertThat(rolesAfter(primitive("a", scheduled), primitive("a", ""), Source.FILE))
                .isEmpty();
    }

    @Test
    void anExportHasAReleaseOnlyWhereItHasAnEffect() {
        String started = primitive("a", role("a", "Started"));
        String stoppedGroup = group("g", role("g", "Stopped") + started);

        assertThat(roles(Authorship.exported(configuration(started)))).isEmpty();
        assertThat(roles(Authorship.exported(configuration(stoppedGroup)))).containsExactly("g=Stopped", "a=Started");
        assertThat(rolesAfter(started, group("g", role("g", "Stopped") + primitive("a", "")), Source.FILE))
                .containsExactly("g=Stopped");
    }

    @ParameterizedTest
    @CsvSource({
        // the current version, and a copy of it that was edited as a file
        "5, noon, '', false",
        "7, noon, /cib/configuration, false",
        "5, noon, /cib/configuration/resources, false",
        // an earlier version, also one whose edits have raised its epoch
        "4, noon, '', true",
        "5, morning, '', true",
        "9, morning, /cib/configuration/resources, true"
    })
    void onlyACopyOfTheCurrentVersionEndsAHoldByOmission(String epoch, String written, String scope, boolean stays) {
        Element root = Element.of("cib", "validate-with", "pacemaker-3.9", "epoch", "5", "cib-last-written", "noon");
        Element cib = root.and(configuration(primitive("a", role("a", "Stopped"))));
        Element payload =
                root.with("epoch", epoch).with("cib-last-written", written).and(configuration(primitive("a", "")));

        assertThat(roles(replaced(cib, scope, payload))).hasSize(stays ? 1 : 0);
        assertThat(roles(replaced(cib, "", parse(primitive("a", ""))))).containsExactly("a=Stopped");
    }

    private static Element replaced(Element cib, String scope, Element payload) {
        return CibChanges.draft(
                cib, new CibRequest(CibRequest.Operation.REPLACE, scope, Optional.of(payload), "root", "cibadmin", ""));
    }
}
