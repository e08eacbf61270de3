package org.systole.core.state.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.notify.ClusterEvent;
import org.systole.cib.Element;
import org.systole.cib.patch.CibPatch;
import org.systole.core.controller.ClusterEvents;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.StateBuilder;

/** What people read about real changes of the state. In this package, because it uses {@link StateBuilder}. */
class ClusterEventMessagesTest {
    private final StateBuilder cluster =
            StateBuilder.cluster("n1", "n2").joined("n1").joined("n2").absent("web", "n1", "n2");

    private String after(Runnable step) {
        ClusterState before = cluster.state();
        step.run();
        List<ClusterEvent> events = ClusterEvents.between(before, cluster.state(), new Position(1, 1), 0);
        return String.join("\n", events.stream().map(ClusterEvent::message).toList());
    }

    private String stop() {
        cluster.intent("stop", "web", "n1");
        return after(() -> cluster.result("web", "n1", 0));
    }

    private void disableWeb() {
        Element base = cluster.state().configurationDocument();
        Element configuration = base.childOrEmpty("configuration");
        Element stopped = Element.of("meta_attributes", "id", "m")
                .and(Element.of("nvpair", "id", "m-role", "name", "target-role", "value", "Stopped"));
        Element resources = configuration
                .childOrEmpty("resources")
                .mapChildren(resource -> resource.id().equals("web") ? resource.and(stopped) : resource);
        Element changed = base.with("epoch", "14").replacing(configuration.replacing(resources));
        cluster.apply(new Entry.Configure(CibPatch.between(base, changed), "ana", "cibadmin", "new disk", 100));
    }

    @Test
    void aChangeNamesItsAuthorAndTheStopItsCause() {
        assertThat(after(() -> cluster.started("web", "n1"))).startsWith("Resource web has started on n1.");
        assertThat(after(this::disableWeb))
                .isEqualTo("The configuration was changed to version 0.14 by the user ana with cibadmin."
                        + " Reason: new disk.");
        assertThat(stop()).isEqualTo("Resource web has stopped on n1, because it is disabled.");
    }

    @Test
    void aStopNamesTheStandbyOrTheFailure() {
        cluster.started("web", "n1");
        assertThat(stop()).isEqualTo("Resource web has stopped on n1. For the reason, run \"systole why web\".");

        assertThat(after(() -> cluster.intent("start", "web", "n1").result("web", "n1", 1)))
                .startsWith("Resource web has failed on n1. Reason: start returned 1");
        assertThat(stop()).endsWith("because it had failed.");

        cluster.started("web", "n1");
        cluster.apply(new Entry.SetAttribute(new NodeId("n1"), "standby", Optional.of("on"), 100));
        assertThat(stop()).endsWith("because the node is in standby.");
    }

    @Test
    void aNodeIsFollowedFromItsLossToItsReturn() {
        assertThat(after(() -> cluster.lost("n2"))).startsWith("Node n2 is unclean: it ");
        assertThat(after(() -> cluster.fencing("n2", "n1"))).startsWith("The cluster is fencing n2 (reboot) with ");
        assertThat(after(() -> cluster.fenced("n2", Fencing.Outcome.FAILED)))
                .matches("The attempt at fencing n2 with \\S+ from n1 was not confirmed\\..*")
                .doesNotContain("FAILED");
        cluster.fencing("n2", "n1");
        assertThat(after(() -> cluster.fenced("n2", Fencing.Outcome.CONFIRMED)))
                .startsWith("Node n2 was fenced and is down. Reason: ");
        assertThat(after(() -> cluster.joined("n2", StateBuilder.life("n2", 2, 2))))
                .isEqualTo("Node n2 is online. It has joined the cluster.");
    }
}
