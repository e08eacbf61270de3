package org.systole.cib.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.systole.cib.Samples;
import org.systole.cib.view.resource.Bundle;
import org.systole.cib.view.rule.RuleZone;

class MembersOnlyTest {
    private static final String SERVICE = "<primitive id='web' class='ocf' provider='x' type='Y'/>";
    private static final String NODES = "<node id='1' uname='alpha'/><node id='far' uname='far' type='remote'/>";

    private static Configuration read(String nodes, String resources) {
        return MembersOnly.read(Samples.cib("", nodes, resources, "", ""), Instant.EPOCH, RuleZone.UTC);
    }

    @Test
    void remoteNodesAndGuestsAreNotThere() {
        Configuration read = read(
                NODES,
                "<template id='t' class='ocf' provider='pacemaker' type='remote'/><primitive id='far' template='t'/>"
                        + SERVICE.replace(
                                "/>",
                                "><meta_attributes id='m'><nvpair id='g' name='remote-node' value='guest'/>"
                                        + "</meta_attributes></primitive>"));

        assertThat(read.nodes()).extracting(n -> n.id().value()).containsExactly("alpha");
        assertThat(read.remotes()).isEmpty();
        assertThat(read.implied()).isEmpty();
        assertThat(read.resources()).extracting(r -> r.id().value()).containsExactly("far", "web");
    }

    @Test
    void connectionsAndBundlesMayRunNowhereAndAreNotLookedFor() {
        Configuration read = read(
                "",
                SERVICE + "<primitive id='far' class='ocf' provider='pacemaker' type='remote'/>"
                        + "<bundle id='b'><podman image='i'/></bundle><bundle id='c'><podman image='i'/>"
                        + SERVICE.replace("web", "inside") + "</bundle>");

        assertThat(read.locations())
                .allMatch(l -> l.discovery().equals("never"))
                .extracting(l -> l.resource().value())
                .containsExactly("far", "b", "c");
        assertThat(read.resources()).noneMatch(Bundle.class::isInstance);
        assertThat(read.warnings()).isEmpty();
    }

    @Test
    void allElseIsReadAsItIs() {
        assertThat(read("", SERVICE).locations()).isEmpty();
        assertThat(read(NODES, SERVICE).nodes()).hasSize(1);
    }
}
