package org.systole.cib.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.cib.Element;
import org.systole.cib.Xml;

class AccessTest {
    private static Element cib(String permissions) throws Xml.Malformed {
        return Xml.parse("test", """
                <cib>
                  <configuration>
                    <crm_config><s id="s"><nvpair id="e" name="enable-acl" value="true"/></s></crm_config>
                    <resources><p id="web" a="1"><q id="secret"/></p></resources>
                    <acls>
                      <acl_role id="r">%s</acl_role>
                      <acl_target id="ana"><role id="r"/></acl_target>
                    </acls>
                  </configuration>
                </cib>
                """.formatted(permissions));
    }

    private static String readable(String permissions) throws Xml.Malformed {
        return Access.of(cib(permissions), "ana")
                .orElseThrow()
                .readable()
                .map(e -> Xml.compact(e.childOrEmpty("configuration").childOrEmpty("resources")))
                .orElse("");
    }

    @Test
    void showsWhatLeadsToWhatMayBeRead() throws Xml.Malformed {
        assertThat(readable("<acl_permission kind='write' reference='secret'/>"))
                .isEqualTo("<resources><p id=\"web\"><q id=\"secret\"/></p></resources>");
    }

    /** A resource may have the name of its administrator, who could otherwise give herself any role. */
    @Test
    void aReferenceGrantsNothingOnAnAccount() throws Xml.Malformed {
        Element cib = cib("<acl_permission kind='write' reference='ana'/>");

        assertThat(Access.of(cib, "ana").orElseThrow().readable()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"web, remote, true", "w, remote, true", "w, Dummy, false"})
    void aReferenceToAnOrdinaryResourceGrantsNothingOnANodeOfItsName(String resource, String type, boolean granted)
            throws Xml.Malformed {
        Element cib = Xml.parse("test", """
                <cib><configuration><nodes><node id='w' uname='w' type='remote'/></nodes>
                <resources><primitive id='%s' class='ocf' provider='pacemaker' type='%s'/></resources>
                </configuration></cib>""".formatted(resource, type));
        Element permission = Element.of("acl_permission", "kind", "write", "reference", "w");

        Element readable =
                Access.granting(cib, "ana", List.of(permission)).readable().orElseThrow();

        assertThat(readable.anyMatch(element -> element.name().equals("node"))).isEqualTo(granted);
    }

    @Test
    void aReferenceCanHideAnAccount() throws Xml.Malformed {
        Element cib = cib("<acl_permission kind='read' xpath='/cib'/><acl_permission kind='deny' reference='ana'/>");

        assertThat(Xml.compact(Access.of(cib, "ana").orElseThrow().readable().orElseThrow()))
                .contains("acl_role")
                .doesNotContain("acl_target");
    }

    @Test
    void theNearestPermissionCountsAndDenialBeforeAllElse() throws Xml.Malformed {
        assertThat(readable("<acl_permission kind='read' xpath='/cib'/><acl_permission kind='deny' object-type='q'/>"
                        + "<acl_permission kind='write' xpath='//q'/>"))
                .isEqualTo("<resources><p id=\"web\" a=\"1\"/></resources>");
    }

    @Test
    void whoHasNoPermissionsReadsNothing() throws Xml.Malformed {
        assertThat(Access.of(cib(""), "eve").orElseThrow().readable()).isEmpty();
    }

    @Test
    void groupsHaveRolesToo() throws Xml.Malformed {
        Element cib = Xml.parse(
                "test",
                Xml.compact(cib("<acl_permission kind='read' xpath='/cib'/>"))
                        .replace("<acl_target id=\"ana\">", "<acl_group id=\"g\" name=\"ops\">")
                        .replace("</acl_target>", "</acl_group>"));

        assertThat(Access.of(cib, "eve", Set.of("ops")).orElseThrow().readsAll())
                .isTrue();
        assertThat(Access.of(cib, "ops", Set.of("g")).orElseThrow().readable()).isEmpty();
    }

    @Test
    void secretsAreShownToWhoeverMayWriteThem() throws Xml.Malformed {
        Element cib = Xml.parse(
                "test",
                Xml.compact(cib("<acl_permission kind='%s' xpath='/cib'/>"))
                        .replace("<q id=\"secret\"/>", "<nvpair id=\"n\" name=\"passwd\" value=\"x1\"/>"));
        for (String kind : List.of("read", "write")) {
            Element with = Xml.parse("test", Xml.compact(cib).replace("%s", kind));

            assertThat(Access.of(with, "ana")
                            .orElseThrow()
                            .readable()
                            .orElseThrow()
                            .toString())
                    .contains(kind.equals("read") ? "value=\"***\"" : "value=\"x1\"");
        }
    }

    @Test
    void withoutAclsNothingIsToBeSaid() throws Xml.Malformed {
        assertThat(Access.of(Xml.parse("test", "<cib/>"), "ana")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"xpath='//q['", "xpath='/'", "xpath='//q[count(1)]'", ""})
    void aPermissionThatCannotBeEvaluatedNeverWidensAccess(String selection) throws Xml.Malformed {
        Access denied = Access.of(
                        cib("<acl_permission kind='write' xpath='/cib'/><acl_permission kind='write' reference='web'/>"
                                + "<acl_permission kind='deny' " + selection + "/>"),
                        "ana")
                .orElseThrow();

        assertThat(denied.readable()).isEmpty();
        assertThat(denied.writesAnything()).isFalse();
        assertThat(readable("<acl_permission kind='read' reference='secret'/><acl_permission kind='write' " + selection
                        + "/>"))
                .isEqualTo("<resources><p id=\"web\"><q id=\"secret\"/></p></resources>");
    }

    @Test
    void aMissingRoleMayHaveDeniedAnything() throws Xml.Malformed {
        Element cib = Xml.parse(
                "test",
                Xml.compact(cib("<acl_permission kind='read' xpath='/cib'/>"))
                        .replace("</acl_target>", "<role id='gone'/></acl_target>"));

        assertThat(Access.of(cib, "ana").orElseThrow().readable()).isEmpty();
    }

    @Test
    void anInvalidValueOfEnableAclEnforcesThem() throws Xml.Malformed {
        String text = Xml.compact(cib(""));

        assertThat(Access.inForce(Xml.parse("test", text.replace("true", "ture"))))
                .isTrue();
        for (String off : List.of("no", "#default")) {
            assertThat(Access.inForce(Xml.parse("test", text.replace("true", off))))
                    .isFalse();
        }
    }

    @Test
    void aLongDenialHidesExactlyWhatItSelects() throws Xml.Malformed {
        for (String xpath : List.of(
                "//x[@id=\"a|b\"] | ".repeat(3000) + "//q",
                "//q[" + "(@id=\"x\") or ".repeat(150) + "@id=\"secret\"]")) {
            assertThat(readable("<acl_permission kind='read' xpath='/cib'/><acl_permission kind='deny' xpath='" + xpath
                            + "'/>"))
                    .isEqualTo("<resources><p id=\"web\" a=\"1\"/></resources>");
        }
    }
}
