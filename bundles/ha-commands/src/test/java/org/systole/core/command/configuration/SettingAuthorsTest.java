package org.systole.core.command.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;

/** What Systole, agents and fence handlers have written survives each way to replace the configuration. */
class SettingAuthorsTest {
    private static final String SITE = """
            properties: {batch-limit: 7, stonith-enabled: false}
            nodes:
              - {name: node1, attributes: {rack: a, master-site: b}}
              - {name: node2}
              - {name: node3}
            resources:
              - primitive: db
                agent: ocf:heartbeat:Dummy
                operations: [{name: monitor, interval: 10s}]
                parameters: {state: /run/db, fake: one}
            constraints: []
            """;
    private static final String HANDLER =
            "<rsc_location id='drbd-fence-by-handler-r0-db' rsc='db' node='node2' score='-INFINITY'/>";

    private final FakeCluster cluster =
            FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).planning();
    private String file = "";

    @BeforeEach
    void configure() {
        apply(SITE, "--prune");
        user("crm_attribute -n two-node -v true");
        user("crm_attribute -n no-quorum-grace -v 30s");
        user("crm_attribute -n failure-retry -v true");
    }

    private String run(FakeTerminal terminal, String line) {
        ExitCode code = Typed.on(cluster, terminal.file("file", file), line.split(" "));
        assertThat(code).as("%s: %s", line, terminal.err()).isEqualTo(ExitCode.OK);
        return terminal.out() + terminal.err();
    }

    private String user(String line) {
        return run(new FakeTerminal(), line);
    }

    private void agent(String line) {
        run(new FakeTerminal().file("/proc/self/environ", "OCF_RESOURCE_INSTANCE=db\0"), line);
    }

    private String apply(String text, String options) {
        file = text;
        return user("systole apply -f file --yes " + options);
    }

    private Element configuration() {
        return cluster.snapshot().cib().childOrEmpty("configuration");
    }

    private String xml() {
        return Xml.print(configuration());
    }

    private String version() {
        return ConfigurationHistory.name(CibVersion.of(cluster.snapshot().cib()));
    }

    private void othersWrite() {
        agent("crm_attribute -n leader -v node1");
        agent("crm_attribute -N node1 -n position -v 17");
        agent("crm_attribute -N node1 -z -n cores -v 8");
        agent("crm_resource -r db -z -p memory -v 512");
        agent("crm_resource -r db -p generation -v 3 --force");
        user("crm_resource -r db --ban -N node3");
        user("crm_attribute -n enable-acl -v true");
        user("crm_attribute -n acknowledged-problems -v fence-device");
        file = HANDLER;
        user("cibadmin -C -o constraints -x file");
    }

    @Test
    void theSameFileChangesNothingAndTheExportOmitsWhatOthersWrote() {
        othersWrite();
        Element before = configuration();
        String export = user("systole config export");

        assertThat(apply(SITE, "--exit-code")).contains("Nothing to do");
        assertThat(apply(SITE, "--exit-code --prune").lines())
                .first()
                .asString()
                .contains("Kept", "two-node", "enable-acl", "leader", "memory", "cli-ban-db", "drbd-fence");
        apply(export, "--exit-code --prune");

        assertThat(configuration()).isEqualTo(before);
        assertThat(export)
                .contains("two-node", "enable-acl", "master-site")
                .doesNotContain("leader", "position", "cores", "memory", "generation", "cli-ban", "drbd", "acknowl");
    }

    @Test
    void pruneRemovesWhatUsersWrote() {
        othersWrite();
        user("crm_attribute -n migration-limit -v 2");
        user("crm_resource -r db -z -p disks -v 2");
        agent("crm_resource -r db --meta -p priority -v 2");

        apply(SITE.replace("batch-limit: 7, ", "").replace("rack: a, master-site: b", ""), "--prune");

        assertThat(xml())
                .doesNotContain("batch-limit", "migration-limit", "rack", "master-site", "disks", "priority")
                .contains("two-node", "leader", "position", "cores", "memory", "generation", "cli-ban", "drbd");
    }

    @ParameterizedTest
    @ValueSource(strings = {"resources: []", "{resources: [], constraints: []}"})
    void aResourceTakesItsRecordsWithIt(String empty) {
        othersWrite();

        apply(empty, "--prune");

        assertThat(xml()).doesNotContain("memory", "cli-ban", "drbd");
    }

    @Test
    void aFileOrACommandCanStillChangeAnInitialOption() {
        apply("properties: {two-node: false, enable-acl: false}", "--prune");
        assertThat(user("crm_attribute -n two-node -Gq")).isEqualTo("false\n");

        user("systole property unset two-node");
        user("crm_attribute -n no-quorum-grace -D");
        apply(SITE, "--prune");

        assertThat(xml()).doesNotContain("two-node", "no-quorum-grace");
    }

    /** Version 0.2.0 marked nothing, and exported everything. */
    @ParameterizedTest
    @ValueSource(strings = {"", "--prune"})
    void anOldExportDoesNotRestoreOldRecords(String options) {
        user("crm_attribute -n db_REPL_INFO -s mysql_replication -v node2");
        user("crm_attribute -N node1 -n db-data-status -v DISCONNECT");
        user("crm_attribute -N node1 -n position -v 1");
        agent("crm_attribute -N node1 -n position -v 2");
        Element before = configuration();
        String old = SITE.replace("rack: a", "rack: a, db-data-status: LATEST, position: 1")
                        .replace("constraints: []", "constraints: [{xml: \"" + HANDLER + "\"}]")
                + """
                xml: |
                  <crm_config><cluster_property_set id="mysql_replication">
                    <nvpair id="mysql_replication-db_REPL_INFO" name="db_REPL_INFO" value="node1"/>
                  </cluster_property_set></crm_config>
                """;

        assertThat(apply(old, options))
                .containsPattern("Not written.*: db-data-status, db_REPL_INFO, drbd-fence-by-handler-r0-db, position");

        assertThat(configuration()).isEqualTo(before);
    }

    @Test
    void anAgentOwnsAParameterOnceItHasChangedIt() {
        agent("crm_resource -r db -p state -v /run/db");
        agent("crm_resource -r db -p fake -v two");
        agent("crm_resource -r db -p fake -v three");

        apply(SITE.replace("/run/db", "/run/other"), "");
        assertThat(xml()).contains("/run/other", "\"three\"").doesNotContain("\"one\"", "\"two\"");

        user("crm_resource -r db -d fake");
        apply(SITE, "");
        assertThat(xml()).contains("\"one\"");
    }

    @Test
    void aRollbackUndoesOnlyWhatUsersDid() {
        agent("crm_attribute -n leader -v node5");
        String version = version();
        othersWrite();

        user("systole config rollback " + version + " --yes");

        assertThat(user("crm_attribute -n leader -Gq")).isEqualTo("node1\n");
        assertThat(xml()).contains("memory", "drbd", "enable-acl").doesNotContain("cli-ban");
    }

    @Test
    void theEditorCanDeleteABan() {
        othersWrite();

        apply(xml().replaceAll(".*(cli-ban|drbd|two-node).*\n", ""), "--prune --since " + version());

        assertThat(xml()).contains("two-node", "drbd").doesNotContain("cli-ban");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-R -x file", "-R -o configuration -x file", "-R -o crm_config -x file", "-E --force"})
    void cibadminKeepsTheInitialOptions(String options) {
        file = Xml.print(cluster.snapshot().cib()).replaceAll(".*(two-node|grace|failure-retry|batch-limit).*\n", "");

        user("cibadmin " + options);

        assertThat(xml())
                .contains("two-node", "no-quorum-grace", "failure-retry")
                .doesNotContain("batch-limit");
    }

    @Test
    void cibadminSetsAnInitialOptionThatTheFileHas() {
        file = xml().replace("30s", "5s");

        user("cibadmin -R -x file");

        assertThat(xml()).isEqualTo(file);
    }

    @Test
    void aParameterIsTheUsersAgainOnceACommandHasSetIt() {
        agent("crm_resource -r db -p fake -v two");

        user("systole resource update db fake=three --force");

        assertThat(user("systole config export")).contains("fake: three");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--exit-code", "--exit-code --prune"})
    void theSameFileEndsNoHoldAndChangesNothing(String options) {
        user("systole maintenance off");
        user("systole maintenance off db");
        String export = user("systole config export");
        assertThat(apply(export, options)).contains("Nothing to do").doesNotContain("holds");
        user("systole resource disable db");
        user("systole resource unmanage db");
        user("systole maintenance on db");
        user("systole maintenance on node2");
        user("systole standby node3");
        user("systole maintenance on");

        assertThat(apply(SITE, options)).contains("Nothing to do");
        assertThat(apply(export, options)).contains("Nothing to do", "target-role=Stopped of db");
    }

    @Test
    void theEditorCanDeleteAHold() {
        user("systole resource disable db");

        apply(xml().replaceAll(".*target-role.*\n", ""), "--prune --since " + version());

        assertThat(xml()).doesNotContain("target-role");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<rsc_defaults>%s</rsc_defaults>",
                "<resources><primitive id='db' class='ocf' provider='heartbeat' type='Dummy'>%s</primitive></resources>"
            })
    void applyReportsAnOverriddenValueOnceEachTime(String owner) {
        String sets =
                "<meta_attributes id='high' score='9'><nvpair id='h' name='priority' value='1'/></meta_attributes>"
                        + "<meta_attributes id='low'><nvpair id='l' name='priority' value='%s'/></meta_attributes>";

        for (String value : new String[] {"2", "3", "3"}) {
            assertThat(apply(owner.formatted(sets.formatted(value)), ""))
                    .containsOnlyOnce("has no effect, because the set high");
        }
        assertThat(apply("properties: {batch-limit: 8}", "")).doesNotContain("has no effect");
    }

    @Test
    void aFileEndsAStandbyThatAnAgentHasBegun() {
        agent("crm_attribute -N node2 -n standby -v on");

        apply("nodes: [{name: node2, attributes: {standby: off}}]", "");

        assertThat(user("crm_attribute -N node2 -n standby -Gq")).isEqualTo("off\n");
    }
}
