package org.systole.cib.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.Xml;

class AclReferencesTest {
    private static String primitive(String id) {
        return "<primitive id='" + id + "' class='ocf' provider='x' type='Y'/>";
    }

    /** The cluster also has a node with the id {@code worker}. */
    private static Outcome replace(String kind, String reference, String before, String after) throws Xml.Malformed {
        Element cib = Xml.parse(
                "test",
                "<cib epoch='1'><configuration><crm_config/><nodes><node id='worker' uname='worker'/></nodes>"
                        + "<resources>" + before + "</resources><constraints/><acls><acl_role id='role'>"
                        + "<acl_permission id='own' kind='" + kind + "' reference='" + reference + "'/>"
                        + "</acl_role></acls></configuration></cib>");
        Optional<Element> payload = Optional.of(Xml.parse("test", "<resources>" + after + "</resources>"));
        return CibChanges.apply(cib, new CibRequest(CibRequest.Operation.REPLACE, "", payload, "root", "cibadmin", ""));
    }

    private static boolean hasPermission(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Changed.class);
        return ((Outcome.Changed) outcome).cib().anyMatch(part -> part.id().equals("own"));
    }

    @Test
    void aPermissionEndsWithItsResource() throws Xml.Malformed {
        assertThat(hasPermission(replace("write", "web", primitive("web"), ""))).isFalse();
        assertThat(hasPermission(replace("deny", "web", primitive("web"), ""))).isFalse();
        assertThat(hasPermission(replace("write", "worker", primitive("worker"), "")))
                .isFalse();
    }

    @Test
    void itStaysWhileItProtectsOrNamesSomething() throws Xml.Malformed {
        String group = "<group id='all'>" + primitive("web") + "</group>";
        assertThat(hasPermission(replace("write", "web", group, primitive("web"))))
                .isTrue();
        assertThat(hasPermission(replace("write", "worker", primitive("web"), "")))
                .isTrue();
        assertThat(hasPermission(replace("deny", "worker", primitive("worker"), "")))
                .isTrue();
    }

    @Test
    void neitherARenameNorAnUngroupingEndsADeny() throws Xml.Malformed {
        String group = "<group id='all'>" + primitive("web") + "</group>";
        assertThat(replace("deny", "web", primitive("web"), primitive("shop")).toString())
                .contains("Refused", "own denies access to web");
        assertThat(replace("deny", "all", group, primitive("web")).toString())
                .contains("Refused", "own denies access to all");
    }
}
