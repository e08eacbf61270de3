package org.systole.core.command.administration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.core.command.configuration.Apply;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.status.PluginCrash;

class PluginResumeTest {
    private final FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));

    static PluginCrash crash(String alert) {
        return new PluginCrash(
                "notifier", "pager", "deliver", alert, "demo", "abc", "node1", "p", PluginCrash.Evidence.CRASH, 1);
    }

    private String run(String... words) {
        FakeTerminal terminal = new FakeTerminal();
        Typed.on(cluster, terminal, words);
        return terminal.out() + terminal.err();
    }

    private List<PluginCrash> stored() {
        return PluginCrash.parse(cluster.snapshot().report().summary().options().get(PluginCrash.OPTION));
    }

    @Test
    void resumingForgetsOnlyTheNamedCrashes() {
        List<PluginCrash> crashes = List.of(crash("ops"), crash("dba"), crash("web"));
        run("crm_attribute", "-n", PluginCrash.OPTION, "-v", PluginCrash.format(crashes));

        assertThat(run("systole", "plugin", "resume", "opz")).contains("one of: demo, pager, ops, dba, web");
        run("systole", "plugin", "resume", "ops");
        assertThat(stored()).containsExactly(crash("dba"), crash("web"));
        run("systole", "plugin", "resume", "demo");
        assertThat(stored()).isEmpty();
    }

    @Test
    void anExportOmitsTheCrashes() {
        store(crash("ops"));

        assertThat(run("systole", "config", "export")).contains("properties:").doesNotContain(PluginCrash.OPTION);
    }

    @Test
    void applyNeitherResumesNorSuspends() {
        Element never = configuration();
        store(crash("ops"));
        Element suspended = configuration();
        assertThat(Apply.wanted(suspended, never, true)).isEqualTo(suspended);

        run("systole", "plugin", "resume", "ops");
        Element resumed = configuration();
        assertThat(Apply.wanted(resumed, suspended, false)).isEqualTo(resumed);
        assertThat(Apply.wanted(resumed, suspended, true)).isEqualTo(resumed);
        assertThat(Apply.wanted(never, suspended, false)).isEqualTo(never);
    }

    private void store(PluginCrash crash) {
        run("crm_attribute", "-n", PluginCrash.OPTION, "-v", PluginCrash.format(List.of(crash)));
    }

    private Element configuration() {
        return cluster.snapshot().cib().childOrEmpty("configuration");
    }
}
