package org.systole.core.command.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.systole.cib.Xml;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.request.Caller;

/** XPath expressions of a user whom ACLs restrict. */
class RestrictedXPathTest {
    private static FakeCluster cluster(int locations, String permission) throws Xml.Malformed {
        String constraints = IntStream.range(0, locations)
                .mapToObj(i -> "<rsc_location id='l" + i + "' rsc='web' node='n" + i + "' score='1'/>")
                .collect(Collectors.joining());
        return FakeCluster.of(Xml.parse(
                "test",
                "<cib admin_epoch='0' epoch='1' num_updates='0'><configuration><crm_config>"
                        + "<cluster_property_set id='o'><nvpair id='e' name='enable-acl' value='true'/>"
                        + "</cluster_property_set></crm_config><nodes/><resources>"
                        + "<primitive id='web' class='ocf' provider='heartbeat' type='Dummy'>"
                        + "<instance_attributes id='i'><nvpair id='s' name='password' value='apple'/>"
                        + "</instance_attributes></primitive></resources><constraints>" + constraints
                        + "</constraints><acls><acl_role id='r'><acl_permission id='all' kind='read' xpath='/cib'/>"
                        + "<acl_permission id='p' " + permission + "/></acl_role>"
                        + "<acl_target id='ana'><role id='r'/></acl_target></acls></configuration><status/></cib>"));
    }

    private static String asAna(FakeCluster cluster, String... line) {
        FakeTerminal terminal = new FakeTerminal().by(Caller.user("ana", List.of(Caller.MEMBERS)));
        Typed.on(cluster, terminal, line);
        return terminal.out() + terminal.err();
    }

    private static String deleteAll(FakeCluster cluster, String xpath) {
        return asAna(cluster, "cibadmin", "--delete-all", "--force", "--xpath", xpath);
    }

    @Test
    @Tag("extended")
    void deletesAnyNumberOfMatches() throws Xml.Malformed {
        FakeCluster cluster = cluster(700, "kind='write' xpath='//constraints'");

        String output = deleteAll(cluster, "//rsc_location[@id!='l5']");

        assertThat(cluster.snapshot()
                        .cib()
                        .childOrEmpty("configuration")
                        .childOrEmpty("constraints")
                        .children()
                        .size())
                .as(output)
                .isOne();
    }

    @Test
    void anExpressionThatFailsOnTheVisiblePartIsNotEvaluatedOnTheRest() throws Xml.Malformed {
        FakeCluster cluster = cluster(1, "kind='write' xpath='//constraints'");

        assertThat(deleteAll(cluster, "//nvpair[@value='***' and count(1)] | //rsc_location[//@value='apple']"))
                .contains("is not a valid XPath");
    }

    @Test
    void aStoredDenialThatCannotBeEvaluatedLocksTheUserOutUntilItIsRepaired() throws Xml.Malformed {
        FakeCluster cluster = cluster(1, "kind='deny' xpath='//primitive['");
        assertThat(asAna(cluster, "cibadmin", "--query")).contains("ACL permission p cannot be evaluated");

        FakeTerminal root = new FakeTerminal();
        Typed.on(cluster, root, "cibadmin", "--modify", "--xml-text", "<acl_permission id='p' xpath='//op['/>");
        assertThat(root.err()).contains("bad-xpath");
        Typed.on(cluster, root, "cibadmin", "--modify", "--xml-text", "<acl_permission id='p' xpath='//op'/>");

        assertThat(asAna(cluster, "cibadmin", "--query", "--scope", "resources"))
                .contains("web");
    }
}
