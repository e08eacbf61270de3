package org.systole.web.show;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.core.console.ClusterView;
import org.systole.core.console.ClusterView.ResourceView;
import org.systole.management.event.Event;
import org.systole.web.show.Failover.Phase;

/** Two groups, a clone and a device; node1 has run the group files. */
class FailoverTest {
    private final List<Event> events = new ArrayList<>();

    private static ResourceView resource(String id, String kind, String parent, String agent) {
        return new ResourceView(
                id, kind, parent, agent, "Started", List.of(), true, false, false, false, "", 0, List.of());
    }

    private static ClusterView view() {
        ClusterView nothing = ClusterView.unknown("", 0);
        return new ClusterView(
                "",
                "node2",
                0,
                "",
                "",
                "",
                "",
                0,
                true,
                false,
                List.of(),
                List.of(
                        resource("files", "group", "", ""),
                        resource("address", "primitive", "files", "ocf:heartbeat:IPaddr2"),
                        resource("disk", "primitive", "files", "ocf:heartbeat:Filesystem"),
                        resource("mail", "primitive", "", "ocf:heartbeat:postfix"),
                        resource("everywhere", "clone", "", ""),
                        resource("copy", "primitive", "everywhere", "ocf:heartbeat:Dummy"),
                        resource("pdu", "primitive", "", "stonith:apc")),
                List.of(),
                List.of(),
                nothing.plan(),
                nothing.health(),
                nothing.votes());
    }

    private void at(long second, String type, String object) {
        events.add(new Event(events.size() + 1, second * 1000, "org.systole." + type, object, ""));
    }

    private Failover last() {
        return Failover.last(events, view()).orElseThrow();
    }

    @Test
    void withoutALossThereIsNothingToTell() {
        at(1, "resource.started", "mail");

        assertThat(Failover.last(events, view())).isEmpty();
    }

    @Test
    void tellsTheLastLossPhaseByPhaseAndServiceByService() {
        at(1, "node.lost", "node3");
        at(100, "node.lost", "node1");
        at(101, "fencing.started", "node1");
        at(103, "fencing.confirmed", "node1");
        at(103, "resource.stopped", "address");
        at(103, "resource.stopped", "disk");
        at(103, "resource.stopped", "pdu");
        at(103, "resource.moved", "copy");
        at(104, "resource.started", "address");

        assertThat(last().services()).as("half of it").containsOnlyKeys("files").containsEntry("files", 0L);
        assertThat(last().phases()).extracting(Phase::name).containsExactly("noticed", "decided", "fenced");

        at(106, "resource.started", "disk");
        at(900, "resource.started", "mail");

        assertThat(last().services()).containsOnlyKeys("files").containsEntry("files", 106_000L);
        assertThat(last().phases())
                .containsExactly(
                        new Phase("noticed", 100_000),
                        new Phase("decided", 101_000),
                        new Phase("fenced", 103_000),
                        new Phase("started", 106_000));
        assertThat(last().json()).contains("\"services\":[{\"id\":\"files\",\"at\":106000}]");
    }

    @Test
    void aFencingThatTakesLongBelongsToIt() {
        at(100, "node.lost", "node1");
        at(101, "fencing.started", "node1");
        at(1000, "fencing.confirmed", "node1");
        at(1001, "resource.stopped", "mail");
        at(1002, "resource.started", "mail");

        assertThat(last().services()).containsEntry("mail", 1_002_000L);
    }

    @Test
    void listsTheLastTenWithTheirOwnTimes() {
        for (int i = 1; i <= 12; i++) {
            at(i * 10L, "node.lost", "node" + i % 3);
            at(i * 10L + 2, "resource.started", "mail");
        }

        List<Failover> recent = Failover.recent(events, view());

        assertThat(recent)
                .hasSize(10)
                .startsWith(last())
                .allMatch(failover -> failover.services().get("mail") == failover.noticed() + 2000);
    }
}
