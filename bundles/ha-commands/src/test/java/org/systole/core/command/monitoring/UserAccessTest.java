package org.systole.core.command.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.cib.Xml;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Terminal;

class UserAccessTest {
    private static final String CIB = """
            <cib epoch="1"><configuration><crm_config><cluster_property_set id="options">
              <nvpair id="acl" name="enable-acl" value="true"/></cluster_property_set></crm_config>
              <nodes/><resources/><constraints/><acls>
                <acl_role id="reader"><acl_permission id="r" kind="read" xpath="/cib"/></acl_role>
                <acl_role id="writer"><acl_permission id="w" kind="write" xpath="/cib"/></acl_role>
                <acl_group id="systole-viewer"><role id="reader"/></acl_group>
                <acl_group id="systole-operator"><role id="writer"/></acl_group>
                <acl_group id="daemon"><role id="reader"/></acl_group>
              </acls></configuration><status/></cib>
            """;

    private final FakeTerminal terminal = new FakeTerminal().file(Terminal.PASSWORD, "correct horse\n");
    private final FakeCluster cluster;

    UserAccessTest() throws Xml.Malformed {
        cluster = FakeCluster.of(Xml.parse("test", CIB));
    }

    private ExitCode showAccess(String user) {
        terminal.clear();
        return Typed.on(cluster, terminal, "systole", "config", "xml", "--user", user, "--show-access");
    }

    @Test
    void aDirectoryUserIsShownWithEachRole() {
        assertThat(showAccess("pam:ana")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).containsSubsequence("viewer role", "READABLE", "operator role", "WRITABLE");
    }

    @Test
    void aClusterUserHasTheGroupOfItsRole() {
        assertThat(Typed.on(cluster, terminal, "systole", "user", "add", "ola-7", "operator"))
                .isEqualTo(ExitCode.OK);

        assertThat(showAccess("ola-7")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).contains("WRITABLE").doesNotContain("READABLE");
    }

    @Test
    void aLinuxAccountHasItsGroupsAndAnUnknownNameHasNone() {
        assertThat(showAccess("daemon")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).contains("READABLE");
        assertThat(showAccess("no-such-account")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).doesNotContain("READABLE", "WRITABLE");
    }

    @Test
    void noAclAppliesToAnAdministrator() {
        assertThat(showAccess("root")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(showAccess("admin")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
    }
}
