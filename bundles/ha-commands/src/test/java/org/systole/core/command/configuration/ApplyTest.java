package org.systole.core.command.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;

class ApplyTest {
    private static final String FILE = """
            <configuration>
              <crm_config><cluster_property_set id="cib-bootstrap-options">
                <nvpair id="o2" name="no-quorum-policy" value="stop"/></cluster_property_set></crm_config>
              <resources><primitive id="server0_fs" class="ocf" provider="heartbeat" type="Filesystem">
                <operations><op id="m" name="monitor" interval="5s"/></operations></primitive>
                <primitive id="new" class="ocf" provider="heartbeat" type="Dummy"/></resources>
            </configuration>
            """;

    private final FakeTerminal terminal = new FakeTerminal();
    private final FakeCluster cluster =
            FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).planning();

    private ExitCode apply(String... words) {
        List<String> line = new ArrayList<>(List.of("systole", "apply", "-f", "site.xml"));
        line.addAll(List.of(words));
        return Typed.on(cluster, terminal, line.toArray(String[]::new));
    }

    private Optional<Element> object(String id) {
        return cluster.snapshot()
                .cib()
                .childOrEmpty("configuration")
                .descendants()
                .filter(e -> e.id().equals(id))
                .findFirst();
    }

    @Test
    void makesObjectsAsInTheFileAndLeavesTheOthers() {
        terminal.file("site.xml", FILE);
        assertThat(apply("--exit-code")).isEqualTo(ExitCode.INVALID);
        assertThat(terminal.out()).contains("+ primitive new\n", "    op m interval: (none) -> 5s\n");
        assertThat(object("new")).isPresent();
        assertThat(object("server0").orElseThrow().children())
                .as("it stays in its group, at its place")
                .extracting(Element::id)
                .containsExactly("server0_address", "server0_fs", "server0_daemon");
        assertThat(object("o1")).as("an option that the file does not name").isPresent();
        assertThat(object("o2").orElseThrow().attribute("value", "")).isEqualTo("stop");

        assertThat(apply("--exit-code")).as("once more").isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).contains("Nothing to do");
    }

    @Test
    void removesWhatTheFileLacksOnlyWhenToldTo() {
        terminal.file(
                "site.xml",
                "<configuration><resources><primitive id=\"new\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\"/>"
                        + "</resources><constraints/></configuration>");
        assertThat(apply("--prune")).isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.out()).contains("This change stops running resources:", "server0_address on node1 stops");
        assertThat(object("server0")).isPresent();
        assertThat(apply("--prune", "--yes")).isEqualTo(ExitCode.OK);
        assertThat(object("server0")).isEmpty();
        assertThat(object("o1")).as("the file has no such section").isPresent();
    }

    @Test
    void changesNothingOnADryRun() {
        terminal.file("site.xml", FILE);
        assertThat(apply("--dry-run")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).contains("+ primitive new", "Dry run, nothing was changed");
        assertThat(object("new")).isEmpty();
        assertThat(cluster.asked()).isEmpty();
    }

    /** Ana edits a copy of version 0.12 while somebody else changes the cluster. */
    @Test
    void makesOnlyTheChangesOfAnEditedVersion() {
        String version = Xml.print(cluster.snapshot().cib().childOrEmpty("configuration"));
        Typed.on(cluster, terminal, "crm_attribute", "-n", "batch-limit", "-v", "5");
        terminal.file("site.xml", version.replace("id=\"server0_fs\"", "id=\"server0_fs\" description=\"new\""));

        assertThat(apply("--prune", "--since", "0.12")).isEqualTo(ExitCode.OK);

        assertThat(object("server0_fs").orElseThrow().attribute("description", ""))
                .isEqualTo("new");
        assertThat(Xml.print(cluster.snapshot().cib())).as("of somebody else").contains("batch-limit");
    }

    @Test
    void refusesAnEditThatSomebodyElseOvertook() {
        String version = Xml.print(cluster.snapshot().cib().childOrEmpty("configuration"));
        Typed.on(
                cluster, terminal, "crm_attribute", "-n", "no-quorum-policy", "-v", "stop", "--reason", "the new rack");
        Element now = cluster.snapshot().cib();
        terminal.file("site.xml", version.replace("value=\"freeze\"", "value=\"demote\""));

        assertThat(apply("--prune", "--since", "0.12", "--dry-run")).isEqualTo(ExitCode.OLD);
        assertThat(apply("--prune", "--since", "0.12")).isEqualTo(ExitCode.OLD);

        assertThat(terminal.err()).contains("was changed by ana with crm_attribute", "the new rack");
        assertThat(cluster.snapshot().cib()).isEqualTo(now);
        assertThat(apply("--since", "0.99")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
    }

    @Test
    void refusesWhatIsNoConfiguration() {
        terminal.file("site.xml", "<primitive id=\"new\"/>");
        assertThat(apply()).isEqualTo(ExitCode.DATA);
        assertThat(terminal.err()).contains("site.xml", "<primitive>", "<resources>");
        terminal.file("site.xml", "<resources><primitive id=\"new\"");
        assertThat(apply()).isEqualTo(ExitCode.DATA);
        terminal.file("site.xml", "<resources><primitive id=\"new\" class=\"ocf\"/></resources>");
        assertThat(apply()).as("it has no type").isEqualTo(ExitCode.CONFIGURATION);
        assertThat(cluster.asked()).isEmpty();
    }
}
