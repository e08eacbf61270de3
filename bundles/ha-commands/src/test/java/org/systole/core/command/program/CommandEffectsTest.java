package org.systole.core.command.program;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.cib.Element;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;

/** Commands change what they are told to, and nothing else. */
class CommandEffectsTest {
    private final FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));

    private String run(String line) {
        FakeTerminal terminal = new FakeTerminal();
        Typed.on(cluster, terminal, line.split(" "));
        return (terminal.out() + terminal.err()).strip();
    }

    @Test
    void aGroupsOptionAlsoReplacesThoseOfItsMembers() {
        Element group = cluster.snapshot()
                .cib()
                .descendants()
                .filter(element -> element.name().equals("group"))
                .findFirst()
                .orElseThrow();
        String member =
                "crm_resource --meta -r " + group.childOrEmpty("primitive").id();
        run(member + " -p target-role -v Started");

        run("crm_resource --meta -r " + group.id() + " -p target-role -v Stopped --force");
        assertThat(run(member + " -g target-role")).isEqualTo("Started");

        run("crm_resource --meta -r " + group.id() + " -p target-role -v Stopped");
        assertThat(run(member + " -g target-role")).isEqualTo("Stopped");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-n batch-limit", "-t rsc_defaults -n priority", "-N NODE1 -n rack"})
    void onlyTheNamedSetIsUsed(String target) {
        String command = "crm_attribute -q " + target;
        run(command + " -v 1");

        run(command + " -s night -v 2");

        assertThat(run(command + " -G")).isEqualTo("1\n2");
        assertThat(run(command + " -s night -G")).isEqualTo("2");
    }

    @Test
    void acceptsTheSpellingsThatAgentsUse() {
        run("crm_attribute --node-uname node1 --attr-name master-db --attr-value 5");

        assertThat(run("crm_master -r db -N node1 -l forever -q --get-value")).isEqualTo("5");
        assertThat(run("crm_node -p -l -p")).isEqualTo(run("crm_node -p"));
        assertThat(run("crm_mon -1 -m3")).isEqualTo(run("crm_mon -1 --fence-history=3"));
    }

    @Test
    void aSecondNodeIsNotSilentlyIgnored() {
        Element before = cluster.snapshot().cib();

        assertThat(run("systole standby node1 node2")).contains("unexpected argument 'node2'");
        assertThat(cluster.snapshot().cib()).isEqualTo(before);
    }

    @Test
    void aDryRunIssuesNoToken() {
        assertThat(run("systole invite --dry-run")).startsWith("Dry run").doesNotContain("systole join");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ban server0 node1 lifetime=soon",
                "move server0 node1 lifetime=PT1M",
                "move server0 --promoted",
                "clear server0",
                "cleanup operation=monitor interval=often"
            })
    void systoleNamesNoOptionOfPacemaker(String arguments) {
        assertThat(run("systole resource " + arguments)).isNotEmpty().doesNotContain(" -");
    }

    @Test
    void aMoveWithAnInvalidLifetimeKeepsTheBanOnItsTarget() {
        run("crm_resource -r server0 --ban -N node2");
        Element before = cluster.snapshot().cib();

        assertThat(run("crm_resource -r server0 --move -N node2 -u soon")).contains("not an ISO 8601 duration");
        assertThat(cluster.snapshot().cib()).isEqualTo(before);
    }
}
