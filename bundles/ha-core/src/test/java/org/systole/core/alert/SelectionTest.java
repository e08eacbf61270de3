package org.systole.core.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.ClusterEvent.Kind;
import org.systole.cib.Xml;
import org.systole.cib.view.Alert;
import org.systole.cib.view.rule.RuleContext;

class SelectionTest {
    private static Selection of(String content) throws Xml.Malformed {
        String xml =
                "<configuration><alerts><alert id='a' path='email'>" + content + "</alert></alerts></configuration>";
        return new Selection(Alert.allOf(Xml.parse("test", xml), RuleContext.at(Instant.EPOCH))
                .get(0)
                .filter());
    }

    private static Selection meta(String name, String value) throws Xml.Malformed {
        return of(
                "<meta_attributes id='m'><nvpair id='n' name='" + name + "' value='" + value + "'/></meta_attributes>");
    }

    private static ClusterEvent event(Kind kind, String node, String resource) {
        return new ClusterEvent("1", Instant.EPOCH, kind, node, resource, "t", "", Map.of("group", "web"));
    }

    private static List<Kind> kinds(Selection selection) {
        return Arrays.stream(Kind.values())
                .filter(k -> selection.takes(event(k, "", "")))
                .toList();
    }

    @Test
    void withoutAChoiceEverythingIsTold() throws Xml.Malformed {
        assertThat(kinds(of(""))).containsExactly(Kind.values());
        assertThat(kinds(meta("enabled", "false"))).isEmpty();
    }

    @Test
    void selectNamesPacemakersGroups() throws Xml.Malformed {
        assertThat(kinds(of("<select><select_fencing/><select_nodes/></select>")))
                .containsExactly(
                        Kind.NODE_JOINED, Kind.NODE_LOST, Kind.NODE_LEFT, Kind.NODE_FENCED, Kind.FENCING_FAILED);
    }

    @Test
    void kindsAndSeverityNarrowItDown() throws Xml.Malformed {
        assertThat(kinds(meta("kinds", "quorum, node.lost")))
                .containsExactly(Kind.NODE_LOST, Kind.QUORUM_GAINED, Kind.QUORUM_LOST);
        assertThat(kinds(meta("severity", "critical")))
                .containsExactly(Kind.NODE_LOST, Kind.FENCING_FAILED, Kind.QUORUM_LOST, Kind.RESOURCE_BLOCKED);
        assertThat(kinds(meta("severity", "warning"))).hasSize(9);
    }

    @Test
    void nodesAndResourcesAreForEventsThatHaveOne() throws Xml.Malformed {
        assertThat(meta("nodes", "node1 node2").takes(event(Kind.NODE_LOST, "node2", "")))
                .isTrue();
        assertThat(meta("nodes", "node1").takes(event(Kind.NODE_LOST, "node2", "")))
                .isFalse();
        assertThat(meta("nodes", "node1").takes(event(Kind.QUORUM_LOST, "", "")))
                .isTrue();
        for (String right : List.of("fs", "web", "x,fs")) {
            assertThat(meta("resources", right).takes(event(Kind.RESOURCE_FAILED, "node2", "fs:1")))
                    .isTrue();
        }
        assertThat(meta("resources", "f").takes(event(Kind.RESOURCE_FAILED, "node2", "fs")))
                .isFalse();
    }
}
