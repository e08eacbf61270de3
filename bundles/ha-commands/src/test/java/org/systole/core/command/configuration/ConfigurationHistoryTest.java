package org.systole.core.command.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.patch.CibPatch;
import org.systole.core.command.ConfigurationVersions;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;

/** {@code systole config} on a cluster whose configuration is at 0.12. */
class ConfigurationHistoryTest {
    private final FakeTerminal terminal = new FakeTerminal();
    private final FakeCluster cluster =
            FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).planning();

    private ExitCode run(String... words) {
        return Typed.on(cluster, terminal, words);
    }

    private Element configuration() {
        return cluster.snapshot().cib().childOrEmpty("configuration");
    }

    private void setOption(String name, String value, String reason) {
        assertThat(run("crm_attribute", "-n", name, "-v", value, "--reason", reason))
                .isEqualTo(ExitCode.OK);
    }

    @Test
    void listsWhoChangedWhatAndWhy() {
        setOption("no-quorum-policy", "stop", "the new\r\nrack");
        assertThat(run("systole", "config", "history")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out().lines().filter(l -> l.startsWith("0.13")))
                .singleElement()
                .asString()
                .contains("crm_attribute", "cluster_property_set cib-bootstrap-options", "the new rack");
    }

    @Test
    void aBulkChangeIsShortenedOnlyForPeople() {
        String resources = IntStream.range(10, 40)
                .mapToObj(i -> "<primitive id='bulk" + i + "' class='ocf' provider='heartbeat' type='Dummy'/>")
                .collect(Collectors.joining("", "<resources>", "</resources>"));
        assertThat(run("cibadmin", "-M", "-c", "-o", "resources", "-X", resources, "--force"))
                .as(terminal.err())
                .isEqualTo(ExitCode.OK);
        terminal.clear();

        assertThat(run("systole", "config", "history")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).contains("primitive bulk15 and 24 more").doesNotContain("bulk39");
        assertThat(run("systole", "config", "blame", "bulk39")).isEqualTo(ExitCode.OK);
        assertThat(run("systole", "config", "history", "--json")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).contains("primitive bulk39");
    }

    @Test
    void showsWhatDiffersButNoSecret() {
        assertThat(run("crm_resource", "-r", "server0_fs", "-p", "password", "-v", "tellnobody", "--force"))
                .isEqualTo(ExitCode.OK);
        setOption("no-quorum-policy", "stop", "");
        terminal.clear();
        assertThat(run("systole", "config", "diff", "0.12")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out())
                .contains("~ cluster_property_set cib-bootstrap-options\n    no-quorum-policy: freeze -> stop\n")
                .contains("~ primitive server0_fs\n    password: (none) -> ***\n")
                .doesNotContain("tellnobody");
    }

    @Test
    void goesBackAndKeepsNothingOfWhatCameAfter() {
        Element before = configuration();
        setOption("no-quorum-policy", "stop", "");
        setOption("batch-limit", "5", "");
        assertThat(run("systole", "config", "rollback", "0.12")).isEqualTo(ExitCode.OK);
        assertThat(configuration()).isEqualTo(before);
        assertThat(run("systole", "config", "rollback", "0.12.0")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).contains("Nothing to do");
    }

    @Test
    void bringsBackNeitherARemovedNodeNorAnEarlierType() {
        String worker = "<node id='w' uname='w' type='remote'/>";
        assertThat(run("cibadmin", "-C", "-o", "nodes", "-X", "<node id='9' uname='old'/>", "--force"))
                .isEqualTo(ExitCode.OK);
        assertThat(run("cibadmin", "-C", "-o", "nodes", "-X", worker)).isEqualTo(ExitCode.OK);
        assertThat(run("cibadmin", "-D", "-o", "nodes", "-X", "<node id='9'/>")).isEqualTo(ExitCode.OK);
        assertThat(run("cibadmin", "-R", "-o", "nodes", "-X", "<node id='w' uname='w'/>", "--force"))
                .isEqualTo(ExitCode.OK);
        Element present = configuration();

        assertThat(run("systole", "config", "rollback", "0.14")).isEqualTo(ExitCode.OK);

        assertThat(configuration()).isEqualTo(present);
        assertThat(terminal.out()).contains("Nothing to do");
    }

    @Test
    void keepsANodeThatHasJoinedSince() {
        Element cib = FakeCluster.document("/commands/healthy.xml");
        Element all = cib.childOrEmpty("configuration");
        Element four = all.childOrEmpty("nodes").mapChildren(node -> node.id().equals("5") ? null : node);
        FakeCluster growing = FakeCluster.of(cib.replacing(all.replacing(four))).planning();
        Typed.on(growing, terminal, "cibadmin", "-C", "-o", "nodes", "-X", "<node id='5' uname='node5'/>");

        assertThat(Typed.on(growing, terminal, "systole", "config", "rollback", "0.12", "--dry-run"))
                .isEqualTo(ExitCode.OK);

        assertThat(terminal.out()).contains("Nothing to do");
    }

    @Test
    void doesNotDeclareARemovedWorkerAgain() {
        String connection = "<primitive id='w' class='ocf' provider='pacemaker' type='remote'/>";
        String location = "<rsc_location id='near' rsc='w' node='node1' score='1'/>";
        assertThat(run("cibadmin", "-C", "-o", "resources", "-X", connection)).isEqualTo(ExitCode.OK);
        assertThat(run("cibadmin", "-C", "-o", "constraints", "-X", location)).isEqualTo(ExitCode.OK);
        assertThat(run("systole", "config", "rollback", "0.12", "--yes")).isEqualTo(ExitCode.OK);
        Element present = configuration();

        assertThat(run("systole", "config", "rollback", "0.14")).isEqualTo(ExitCode.OK);

        assertThat(configuration()).isEqualTo(present);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<resources><group id='g'>%s</group></resources><constraints>"
                        + "<rsc_location id='l' rsc='g' node='node1' score='1'/></constraints>",
                "<resources>%s</resources><tags><tag id='t'><obj_ref id='w'/></tag></tags><constraints>"
                        + "<rsc_order id='o' first='t' then='server0_fs'/></constraints>",
                "<resources>%s</resources><constraints><rsc_location id='l' node='node1' score='1'>"
                        + "<resource_set id='s'><resource_ref id='w'/></resource_set></rsc_location></constraints>",
                "<resources>%s</resources><acls><acl_role id='r'>"
                        + "<acl_permission id='p' kind='write' reference='w'/></acl_role></acls>"
            })
    void leavesOutWhatNeedsTheResourceOfARemovedWorker(String sections) {
        String connection = "<primitive id='w' class='ocf' provider='pacemaker' type='remote'/>";
        String added = "<configuration>" + sections.formatted(connection) + "</configuration>";
        assertThat(run("cibadmin", "-M", "-c", "-X", added)).as(terminal.err()).isEqualTo(ExitCode.OK);
        assertThat(run("systole", "config", "rollback", "0.12", "--yes")).isEqualTo(ExitCode.OK);

        assertThat(run("systole", "config", "rollback", "0.13"))
                .as(terminal.err())
                .isEqualTo(ExitCode.OK);

        assertThat(Xml.compact(configuration())).doesNotContain("\"w\"");
    }

    @Test
    void restoresTheResourceOfAWorkerThatIsStillListed() {
        String connection = "<primitive id='w' class='ocf' provider='pacemaker' type='remote'/>";
        assertThat(run("cibadmin", "-C", "-o", "nodes", "-X", "<node id='w' uname='w' type='remote'/>"))
                .isEqualTo(ExitCode.OK);
        assertThat(run("cibadmin", "-C", "-o", "resources", "-X", connection)).isEqualTo(ExitCode.OK);
        Element earlier = configuration();
        assertThat(run("cibadmin", "-D", "-o", "resources", "-X", connection)).isEqualTo(ExitCode.OK);

        assertThat(run("systole", "config", "rollback", "0.14")).isEqualTo(ExitCode.OK);

        assertThat(configuration()).isEqualTo(earlier);
    }

    @Test
    void stopsNoServiceUnasked() {
        Element before = configuration();
        assertThat(run("crm_resource", "-r", "server0", "--meta", "-p", "target-role", "-v", "Stopped"))
                .isEqualTo(ExitCode.OK);
        String stopped = cluster.versions()
                .all()
                .get(cluster.versions().all().size() - 1)
                .version()
                .toString();
        assertThat(run("cibadmin", "--delete", "--xpath", "//group[@id='server0']/meta_attributes"))
                .isEqualTo(ExitCode.OK);
        terminal.clear();
        assertThat(run("systole", "config", "rollback", stopped)).isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.out())
                .contains("This change stops running resources:\n", "  server0_address on node1 stops\n");
        assertThat(terminal.err()).contains("--yes");
        assertThat(configuration()).isEqualTo(before);
        assertThat(run("systole", "config", "rollback", stopped, "--yes")).isEqualTo(ExitCode.OK);
        assertThat(configuration()).isNotEqualTo(before);
    }

    @Test
    void namesWhoChangedAnObject() {
        assertThat(run(
                        "crm_resource",
                        "-r",
                        "server0_fs",
                        "-p",
                        "device",
                        "-v",
                        "/dev/vdb",
                        "--force",
                        "--reason",
                        "new"))
                .isEqualTo(ExitCode.OK);
        setOption("batch-limit", "5", "other");
        terminal.clear();
        assertThat(run("systole", "config", "blame", "server0_fs")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).contains("0.13", "crm_resource", "new").doesNotContain("0.14", "other");
        assertThat(run("systole", "config", "blame", "server1_fs")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(run("systole", "config", "blame", "nobody")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
    }

    /** Two operators edit the same configuration; the second is told by whom he was overtaken, and why. */
    @Test
    void tellsWhoeverComesSecondWhoWasFirst() {
        Element before = cluster.snapshot().cib();
        Element wanted = before.replacing(before.childOrEmpty("configuration")
                .replacing(before.childOrEmpty("configuration")
                        .childOrEmpty("crm_config")
                        .mapChildren(set -> set.mapChildren(
                                pair -> pair.id().equals("o2") ? pair.with("value", "demote") : pair))));
        terminal.file("edit.xml", Xml.print(CibPatch.between(before, wanted)));
        setOption("no-quorum-policy", "stop", "the new rack");

        assertThat(run("cibadmin", "--patch", "-x", "edit.xml")).isEqualTo(ExitCode.OLD);
        assertThat(terminal.err())
                .contains(
                        "cluster_property_set cib-bootstrap-options was changed by ana with crm_attribute",
                        "(the new rack)");
    }

    @Test
    void namesTheGapsInItsVersions() {
        List.of("61s", "62s", "63s").forEach(value -> setOption("cluster-delay", value, "test"));
        ConfigurationVersions complete = cluster.versions();
        ConfigurationVersions skipping = new ConfigurationVersions() {
            @Override
            public List<Version> all() {
                return complete.all().stream()
                        .filter(version -> version.version().epoch() != 14)
                        .toList();
            }

            @Override
            public Optional<Element> configuration(CibVersion version) {
                return complete.configuration(version);
            }
        };

        assertThatThrownBy(() -> ConfigurationHistory.configuration(skipping, "0.14"))
                .hasMessageContainingAll("it has versions 0.12 to 0.13, 0.15,", "alters nothing");
    }

    @Test
    void refusesWhatItDoesNotKnow() {
        assertThat(run("systole", "config", "rollback", "0.99")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(terminal.err()).contains("no version '0.99'", "it has versions 0.12, see");
        assertThat(run("systole", "config", "rolback", "0.12")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.err()).contains("rollback");
        assertThat(run("systole", "config")).isEqualTo(ExitCode.USAGE);
    }
}
