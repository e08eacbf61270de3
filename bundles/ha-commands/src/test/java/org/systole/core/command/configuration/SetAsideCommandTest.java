package org.systole.core.command.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.patch.CibPatch;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Terminal;
import org.systole.core.model.Incarnation;
import org.systole.core.request.Verb;
import org.systole.core.state.Entry;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.LogLevel;

class SetAsideCommandTest {
    private static final KeptSecrets PASSWORD =
            KeptSecrets.NONE.with(new ResourceId("strip"), "passwd", Optional.of("secret value"));

    private final FakeTerminal terminal = new FakeTerminal().file(Terminal.PASSWORD, "correct horse");
    private final FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));
    private final List<Object> resolved = new ArrayList<>();

    private ExitCode systole(String line) {
        return Typed.on(cluster, terminal, ("systole " + line).split(" ", -1));
    }

    private void setAside() {
        cluster.withSetAside(new FakeSetAsideLog(cluster.snapshot().cib(), resolved::add));
    }

    @Test
    void thereIsNothingToChooseWithoutALog() {
        assertThat(systole("set-aside show")).isEqualTo(ExitCode.OK);
        assertThat(systole("set-aside restore")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(terminal.err()).contains("on the node that 'systole status' names");
    }

    @Test
    void dismissingChangesNothingInTheCluster() {
        setAside();

        assertThat(systole("set-aside dismiss")).isEqualTo(ExitCode.OK);

        assertThat(terminal.out()).contains("+ primitive web");
        assertThat(cluster.asked()).isEmpty();
        assertThat(resolved).hasSize(1);
    }

    private void setAsideWithSecret(Element configuration) {
        Entry secret = new Entry.Secret(new ResourceId("strip"), "passwd", Optional.of("secret value"), 0);
        Element cib = cluster.snapshot().cib().replacing(configuration);
        cluster.withSetAside(new FakeSetAsideLog(cib, List.of(secret), resolved::add));
    }

    private Element configuration() {
        return cluster.snapshot().cib().childOrEmpty("configuration");
    }

    @Test
    void secretsAreStoredBeforeTheConfigurationCanReferToThem() {
        setAsideWithSecret(configuration().replacing(Element.of("constraints")));

        assertThat(systole("set-aside restore --yes")).as(terminal.err()).isEqualTo(ExitCode.OK);

        assertThat(cluster.asked()).hasExactlyElementsOfTypes(Verb.KeepSecret.class, Verb.ChangeConfiguration.class);
    }

    /** A log in which a change has given the device a password. */
    private void setAsideWithSecretOfAChange(boolean removedAgain) throws Exception {
        Element cib = cluster.snapshot().cib();
        Element before =
                new FakeSetAsideLog(cib, resolved::add).state().orElseThrow().configurationDocument();
        Element after = Xml.parse(
                "test",
                Xml.print(before)
                        .replace(
                                "<nvpair id=\"strip-ip\"",
                                "<nvpair id='strip-passwd' name='passwd' value='lrm://'/><nvpair id='strip-ip'"));
        NodeId node = new NodeId("node1");
        Incarnation incarnation = new Incarnation("machine", "boot", 1);
        List<Entry> changes = new ArrayList<>(List.of(
                new Entry.Joined(0, node, incarnation, 0),
                new Entry.Agents(node, incarnation, new TreeSet<>(List.of(LogLevel.WORD + LogLevel.NEWEST)), 0)));
        changes.add(new Entry.Configure(CibPatch.between(before, after), "root", "test", "", 0, PASSWORD));
        if (removedAgain) {
            changes.add(new Entry.Configure(CibPatch.between(after, before), "root", "test", "", 0));
        }
        FakeSetAsideLog log = new FakeSetAsideLog(cib, changes, resolved::add);
        assertThat(log.state().orElseThrow().secrets().all()).isEqualTo(PASSWORD.all());
        cluster.withSecretsInChanges().withSetAside(log);
    }

    @Test
    void aSecretThatCameWithAChangeIsRestoredWithTheChange() throws Exception {
        setAsideWithSecretOfAChange(false);

        assertThat(systole("set-aside restore --yes")).as(terminal.err()).isEqualTo(ExitCode.OK);

        assertThat(cluster.asked())
                .singleElement()
                .matches(verb -> verb instanceof Verb.ChangeConfiguration change
                        && change.secrets().equals(PASSWORD));
    }

    @Test
    void aSecretWithoutAReferenceIsNotMadePermanent() throws Exception {
        setAsideWithSecretOfAChange(true);

        assertThat(systole("set-aside restore --yes")).as(terminal.err()).isEqualTo(ExitCode.OK);

        assertThat(cluster.asked()).noneMatch(Verb.KeepSecret.class::isInstance);
    }

    @Test
    void forceRestoresAValueThatAnAgentRejects() {
        setAsideWithSecret(configuration().replacing(Element.of("constraints")));

        assertThat(systole("set-aside restore --yes --force"))
                .as(terminal.err())
                .isEqualTo(ExitCode.OK);

        assertThat(cluster.asked())
                .last()
                .matches(verb -> verb instanceof Verb.ChangeConfiguration change && change.force());
    }

    @Test
    void aRefusedRestoreStoresNoSecret() {
        setAsideWithSecret(configuration().replacing(Element.of("constraints")).replacing(Element.of("resources")));

        assertThat(systole("set-aside restore")).as(terminal.err()).isEqualTo(ExitCode.UNSAFE);

        assertThat(cluster.asked()).isEmpty();
    }

    @Test
    void restoringRemovesAUserOnlyWithYes() {
        setAside();
        assertThat(systole("user add vera viewer")).isEqualTo(ExitCode.OK);

        assertThat(systole("set-aside restore")).isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.err()).contains("user vera");
        assertThat(resolved).isEmpty();

        assertThat(systole("set-aside restore --yes")).as(terminal.err()).isEqualTo(ExitCode.OK);
        assertThat(cluster.users().all()).isEmpty();
        assertThat(resolved).hasSize(1);
    }
}
