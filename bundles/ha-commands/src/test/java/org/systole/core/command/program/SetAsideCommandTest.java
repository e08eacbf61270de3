package org.systole.core.command.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Terminal;
import org.systole.core.request.Verb;
import org.systole.core.state.Entry;

class SetAsideCommandTest {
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
