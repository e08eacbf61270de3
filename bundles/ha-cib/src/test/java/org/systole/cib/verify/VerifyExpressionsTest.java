package org.systole.cib.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.cib.Element;
import org.systole.cib.Xml;

/** Covers {@link AclRule} and {@link ExpressionRule}. */
class VerifyExpressionsTest {
    private static Element cib(String constraints, String more) throws Xml.Malformed {
        return Xml.parse(
                "test",
                "<cib admin_epoch='0' epoch='1' num_updates='0'><configuration><crm_config/><nodes/><resources>"
                        + "<primitive id='web' class='ocf' provider='heartbeat' type='Dummy'/>"
                        + "<primitive id='pdu' class='stonith' type='x'/></resources><constraints>" + constraints
                        + "</constraints>" + more + "</configuration></cib>");
    }

    private static Element acl(String permission) throws Xml.Malformed {
        return cib("", "<acls><acl_role id='r'><acl_permission id='p' " + permission + "/></acl_role></acls>");
    }

    private static Element rule(String condition) throws Xml.Malformed {
        return cib(
                "<rsc_location id='l' rsc='web'><rule id='r' score='-INFINITY'>" + condition + "</rule></rsc_location>",
                "");
    }

    private static List<Finding> errors(Element cib) {
        return Verifier.verify(cib).stream().filter(Finding::isError).toList();
    }

    private static void assertRefusedButTolerated(Element cib, String code) {
        assertThat(errors(cib)).singleElement().satisfies(error -> {
            assertThat(error.code()).isEqualTo(code);
            assertThat(Verifier.wasAcceptedByReleases(error)).isTrue();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"//primitive[", "", "/", "count(//a)", "//a[@b and $c]", "//a[b[count(1)]]", "//a[f()]"})
    void anXPathThatCannotBeEvaluatedIsAnError(String xpath) throws Xml.Malformed {
        for (String kind : List.of("deny", "read", "write")) {
            assertRefusedButTolerated(acl("kind='" + kind + "' xpath='" + xpath + "'"), "bad-xpath");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/cib",
                "//a[@b=\"$[|\"] | //c",
                "(//a | //b)[last()]/@c",
                "//a[position() mod 2 = 1][not(../b[1])]",
                "//a[starts-with(name(), \"x\") and count(.//*) > 1]"
            })
    void aValidXPathNeedNotMatch(String xpath) throws Xml.Malformed {
        assertThat(errors(acl("kind='deny' xpath='" + xpath + "'"))).isEmpty();
    }

    /** Otherwise a user who may only read could test guesses of hidden values. */
    @Test
    void theResultDoesNotDependOnTheConfiguration() throws Xml.Malformed {
        String xpath = "kind='deny' xpath='//primitive[@id=\"%s\" and count(1)]'";

        assertThat(errors(acl(xpath.formatted("web")))).hasSameSizeAs(errors(acl(xpath.formatted("other"))));
    }

    @Test
    void aMisspelledObjectTypeIsAWarning() throws Xml.Malformed {
        assertThat(Verifier.verify(acl("kind='deny' object-type='primitiv'")))
                .anyMatch(finding -> finding.fix().equals("did you mean 'primitive'?"));
        assertThat(Verifier.verify(acl("kind='deny' object-type='node_state'")))
                .noneMatch(finding -> finding.object().equals("p"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kind='Deny' xpath='/cib'", "kind='deny' reference='gone'", "kind='write'"})
    void otherUnusablePermissionsAreErrors(String permission) throws Xml.Malformed {
        assertThat(errors(acl(permission))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<date_expression id='d' operation='gt' start='01.02.2026'/>",
                "<date_expression id='d' operation='in_range' start='2026-01-01' end='2026-13-01'/>",
                "<date_expression id='d' operation='date_spec'><date_spec id='s' weekdays='mon'/></date_expression>",
                "<date_expression id='d' operation='date_spec'><date_spec id='s' hours='1,2'/></date_expression>",
                "<date_expression id='d' operation='in_range' start='2026-01-01'><duration id='s' days='x'/>"
                        + "</date_expression>",
                "<rule id='n'><expression id='e' attribute='a' operation='defined'/></rule><rule id-ref='n'/>"
            })
    void aConditionThatCannotBeEvaluatedIsAnError(String condition) throws Xml.Malformed {
        assertRefusedButTolerated(rule(condition), "bad-expression");
    }

    @Test
    void validConditionsAreAccepted() throws Xml.Malformed {
        assertThat(errors(rule("<date_expression id='d' operation='in_range' start='2026-W01-1 10:00:00 +01:00'>"
                        + "<duration id='u' days='3'/></date_expression><date_expression id='e' operation='date_spec'>"
                        + "<date_spec id='s' hours='9-16' years='2026-' months='5' weeks='-9'/></date_expression>")))
                .isEmpty();
    }

    @Test
    void anInvalidPatternIsAnError() throws Xml.Malformed {
        assertRefusedButTolerated(
                cib("<rsc_location id='l' rsc-pattern='!*web' node='a' score='-INFINITY'/>", ""), "bad-expression");
        assertRefusedButTolerated(
                cib(
                        "",
                        "<fencing-topology><fencing-level id='f' target-pattern='n[' index='1' devices='pdu'/>"
                                + "</fencing-topology>"),
                "bad-expression");
    }
}
