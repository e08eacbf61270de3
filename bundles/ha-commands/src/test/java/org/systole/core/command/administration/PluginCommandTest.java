package org.systole.core.command.administration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakePluginCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.console.PluginView;
import org.systole.core.console.PreviewToken;
import org.systole.core.plugin.PluginFile;
import org.systole.core.request.Caller;

/** Also covers {@link PluginListing}, {@link PluginInspection} and {@link PluginChanges}. */
class PluginCommandTest {
    private final FakePluginCluster cluster = new FakePluginCluster();
    private final FakeTerminal terminal = new FakeTerminal().file("a.jar", "PK").file("text", "UEs=");

    private ExitCode run(String line) {
        terminal.clear();
        return cluster.commands().run(List.of(("systole " + line).split(" ")), terminal);
    }

    @Test
    void listGroupsEqualNodesAndExplainsFailures() {
        assertThat(run("plugin list")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).isEqualTo("""
                NAME  VERSION  SHA-256       ORIGIN   STATE       NODES        SERVICES  USED BY
                demo  2.0.0    222222222222  cluster  active      node1,node2  ocf:x:Y   web,pager
                demo  2.0.0    222222222222  cluster  unresolved  node3        ocf:x:Y   web,pager
                node3: needs x
                ! demo differs
                """);
    }

    @Test
    void showHasARowForEveryNode() {
        run("plugin show demo");
        assertThat(terminal.out())
                .contains("1.0.0 (111111111111)", "resource web, alert pager", "2".repeat(64))
                .containsPattern("node4 +- +- +- +absent");

        assertThat(run("plugin show dem")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(terminal.err()).contains("Did you mean 'demo'?");
    }

    @Test
    void jsonHasArraysOfNodesServicesAndDependents() {
        run("plugin list --output-as json");

        assertThat(terminal.out())
                .contains(
                        "\"nodes\":[{\"element\":\"node\",\"name\":\"node1\"",
                        "\"name\":\"node3\"",
                        "{\"element\":\"service\",\"type\":\"agent\",\"name\":\"ocf:x:Y\"}",
                        "{\"element\":\"alert\",\"id\":\"pager\"}",
                        "\"message\":\"demo differs\"");
    }

    @Test
    void inspectPrintsATableOrAnArrayForEachPart() {
        assertThat(run("plugin inspect demo --node node2")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out())
                .startsWith("demo is active on node2.")
                .contains("a.B   unsatisfied  waits for x.Y", "Optional imports without a provider: sun.x")
                .containsPattern("a.B +room +lobby +default")
                .doesNotContain("needs x");

        run("plugin inspect demo --output-as json");
        assertThat(terminal.out())
                .contains("\"active\":true", "\"libraries\":[{", "\"operation\":\"start\",\"count\":12,");
    }

    @Test
    void inspectShowsSettingsValuesOnlyToAdministrators() {
        terminal.by(Caller.user("max", List.of(Caller.MEMBERS)));

        for (String format : List.of("text", "json", "xml")) {
            assertThat(run("plugin inspect demo --output-as " + format)).isEqualTo(ExitCode.OK);
            assertThat(terminal.out()).contains("room", "***").doesNotContain("lobby");
        }
    }

    @Test
    void inspectSaysWhyANodeHasNothingToShow() {
        assertThat(run("plugin inspect demo --node node3")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out())
                .contains("no active bundle on node3", "unresolved", "needs x")
                .doesNotContain("Imports");
        assertThat(run("plugin inspect demo --node node4")).isEqualTo(ExitCode.NOT_CONNECTED);
        assertThat(terminal.err()).contains("on node4: it is not a member", "systole plugin show demo");
        assertThat(run("plugin inspect demo --node nodee1")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(terminal.err()).contains("Did you mean 'node1'?");
    }

    @Test
    void aDifferenceDegradesTheStatus() {
        assertThat(run("status")).isEqualTo(ExitCode.ERROR);
        assertThat(terminal.out()).contains("! demo differs").doesNotContain("HEALTHY");
    }

    @Test
    void installWaitsForTheRolloutAndAuditsItsResult() {
        assertThat(run("plugin install --base64 text")).isEqualTo(ExitCode.OK);
        cluster.succeeds = false;
        assertThat(run("plugin install a.jar")).isEqualTo(ExitCode.ERROR);

        assertThat(cluster.stored).containsExactly("PK", "PK");
        assertThat(cluster.requests.get(0).holders()).containsExactly(new NodeId("node1"));
        assertThat(cluster.audit).containsSubsequence("ana test done: succeeded", "ana test failed: rolled back");
    }

    @Test
    void installWarnsOfSettingsThatNothingReads() {
        cluster.problems.add("no active plug-in reads the settings other; rename them");
        cluster.problems.add("no active plug-in reads the settings demo; rename them");

        assertThat(run("plugin install a.jar")).isEqualTo(ExitCode.OK);
        assertThat(terminal.err()).contains("reads the settings demo").doesNotContain("other");
        assertThat(run("plugin remove demo --yes")).isEqualTo(ExitCode.OK);
        assertThat(terminal.err()).isEmpty();
    }

    /** The other jar has the same version, so only its checksum tells it apart. */
    @ParameterizedTest
    @ValueSource(strings = {"plugin install a.jar", "plugin remove demo --yes", "plugin rollback demo"})
    void aPreviewTokenHoldsOnlyWhileTheSameJarIsInstalled(String command) {
        assertThat(run(command + " --dry-run")).isEqualTo(ExitCode.OK);
        String expecting =
                command + " --expect " + PreviewToken.in(terminal.out()).orElseThrow();
        PluginView.Jar previewed = cluster.installed;

        cluster.installed = new PluginView.Jar(previewed.version(), "4".repeat(64));
        assertThat(run(expecting).number()).isEqualTo(120);
        assertThat(cluster.requests).isEmpty();
        assertThat(cluster.stored).isEmpty();

        cluster.installed = previewed;
        assertThat(run(expecting)).as(terminal::err).isEqualTo(ExitCode.OK);
        assertThat(cluster.requests).hasSize(1);
    }

    @Test
    void aDryRunStoresNothing() {
        assertThat(run("plugin install a.jar --dry-run")).isEqualTo(ExitCode.OK);

        assertThat(terminal.out()).contains("would activate demo 3.0.0", "tried again with the change: user");
        assertThat(cluster.stored).isEmpty();
        assertThat(cluster.requests).isEmpty();
    }

    @Test
    void removeFirstSaysWhatDependsOnThePlugIn() {
        assertThat(run("plugin remove demo")).isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.out()).isEqualTo("These depend on demo:\n  resource web\n  alert pager\n");
        assertThat(cluster.requests).isEmpty();

        assertThat(run("plugin remove demo --yes")).isEqualTo(ExitCode.OK);
        assertThat(cluster.requests.get(0).set().removed()).containsExactly("demo");
    }

    @Test
    void removeAlsoNamesAPlugInThatUsesALibraryWithoutImportingIt() {
        installWithoutImporters("lib", cluster.installed.version());

        assertThat(run("plugin remove lib")).isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.out()).isEqualTo("These depend on lib:\n  plug-in user\n");
        assertThat(cluster.requests).isEmpty();
    }

    @Test
    void removeNamesTheReaderOfSettingsAndNeedsNoConfirmation() {
        installWithoutImporters("user.cfg", PluginFile.SETTINGS_VERSION);

        assertThat(run("plugin remove user.cfg")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).startsWith("These depend on user.cfg:\n  plug-in user\n");
    }

    private void installWithoutImporters(String name, String version) {
        Optional<PluginView.Jar> jar = Optional.of(new PluginView.Jar(version, "4".repeat(64)));
        PluginView.Dependents none = new PluginView.Dependents(List.of(), List.of(), List.of());
        cluster.others.add(new PluginView.Plugin(name, jar, Optional.empty(), true, List.of(), none));
    }

    @Test
    void severalFilesAreOneRequest() {
        terminal.file("b.jar", "PK2");

        assertThat(run("plugin install a.jar b.jar")).isEqualTo(ExitCode.OK);

        assertThat(cluster.stored).containsExactly("PK", "PK2");
        assertThat(cluster.requests).hasSize(1);
        assertThat(cluster.requests.get(0).set().names()).containsExactly("b.jar", "demo");
    }

    @Test
    void rollbackOfAMemberUndoesItsWholeSetAndRemovesWhatWasNewInIt() {
        PluginView.Dependents demo = new PluginView.Dependents(List.of(), List.of(), List.of("demo"));
        cluster.others.add(new PluginView.Plugin(
                "lib", Optional.of(cluster.installed), Optional.empty(), List.of("demo"), true, List.of(), demo));

        assertThat(run("plugin rollback lib")).as(terminal::err).isEqualTo(ExitCode.OK);

        assertThat(cluster.requests.get(0).set().jars()).containsExactly(FakePluginCluster.OLD);
        assertThat(cluster.requests.get(0).set().removed()).containsExactly("lib");
    }

    @Test
    void rollbackInstallsThePreviousJar() {
        run("plugin rollback demo");

        assertThat(cluster.requests.get(0).set().jars()).containsExactly(FakePluginCluster.OLD);
    }

    @ParameterizedTest
    @CsvSource({"local,delete it: /deploy/own.jar on node2", "shipped,It is shipped with Systole"})
    void rollbackOfAPlugInThatIsNotClusterWideNamesWhatWorks(String origin, String remedy) {
        PluginView.Copy copy =
                new PluginView.Copy("node2", "1", "", origin, "active", "/deploy/own.jar", List.of(), "");
        PluginView.Dependents none = new PluginView.Dependents(List.of(), List.of(), List.of());
        cluster.others.add(new PluginView.Plugin("own", Optional.empty(), Optional.empty(), true, List.of(copy), none));

        assertThat(run("plugin rollback own")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(terminal.err()).contains(remedy).doesNotContain("plugin remove");
    }

    @Test
    void othersMayListButEachOfTheirChangesIsRefusedAndAudited() {
        terminal.by(Caller.user("max", List.of(Caller.MEMBERS)));

        assertThat(run("plugin list")).isEqualTo(ExitCode.OK);
        for (String change : List.of("install a.jar", "remove demo --yes", "rollback demo")) {
            assertThat(run("plugin " + change)).isEqualTo(ExitCode.NOT_ALLOWED);
        }
        assertThat(cluster.stored).isEmpty();
        assertThat(cluster.audit).hasSize(3).allMatch(line -> line.startsWith("max test refused: permission denied"));
    }

    @Test
    void badRequestsChangeNothing() {
        assertThat(run("plugin install text")).isEqualTo(ExitCode.DATA);
        assertThat(run("plugin install missing.jar")).isEqualTo(ExitCode.NO_INPUT);
        assertThat(run("plugin install a.jar text")).isEqualTo(ExitCode.DATA);
        assertThat(run("plugin instal a.jar")).isEqualTo(ExitCode.USAGE);
        cluster.rollouts.add(new PluginView.Rollout("other", "demo", true, false, "busy"));
        assertThat(run("plugin install a.jar")).isEqualTo(ExitCode.OLD);
        cluster.available = false;
        assertThat(run("plugin install a.jar")).isEqualTo(ExitCode.NOT_CONNECTED);

        assertThat(cluster.requests).isEmpty();
    }
}
