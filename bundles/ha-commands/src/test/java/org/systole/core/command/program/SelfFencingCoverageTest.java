package org.systole.core.command.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.ClusterAccess;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.model.Leadership;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.DeviceReports;
import org.systole.core.state.NodeRecord;

/** What {@code systole fencing check} says of a node that has to reset itself. */
class SelfFencingCoverageTest {
    private static final NodeId NODE = new NodeId("node1");
    private static final String WATCHDOG = NodeRecord.WATCHDOG + 20_000;

    private static String coverage(String configuration, String... capabilities) throws Xml.Malformed {
        Element cib = Xml.parse("test", "<cib><configuration>" + configuration + "</configuration></cib>");
        SortedMap<NodeId, SortedSet<String>> agents = new TreeMap<>(Map.of(NODE, new TreeSet<>(List.of(capabilities))));
        ClusterAccess.Snapshot snapshot = new ClusterAccess.Snapshot(
                NODE,
                cib,
                Leadership.NONE,
                true,
                new TreeSet<>(agents.keySet()),
                Optional.empty(),
                agents,
                List.of(),
                List.of());
        List<DeviceReport> checks = FencingDevices.of(cib, Instant.EPOCH, ZoneOffset.UTC).all().stream()
                .map(device -> new DeviceReport(
                        device.id(), new NodeId("node2"), device.digest(), true, new TreeSet<>(), "", 0))
                .toList();
        return new FencingCoverage(snapshot, new DeviceReports(checks, 0), 0)
                .told()
                .toString();
    }

    @ParameterizedTest
    @CsvSource({"-1, false", "20s, false", "19s, true", "0, true"})
    void aWatchdogCoversANodeIfTheClusterWaitsLongEnough(String timeout, boolean uncovered) throws Xml.Malformed {
        String options =
                "<crm_config><cluster_property_set id='o'><nvpair id='w' name='stonith-watchdog-timeout' value='"
                        + timeout + "'/></cluster_property_set></crm_config>";
        assertThat(coverage(options, WATCHDOG).contains("cannot be recovered")).isEqualTo(uncovered);
        assertThat(coverage(options)).contains("cannot be recovered");
    }

    @Test
    void anSbdDiskCoversOnlyANodeThatWatchesIt() throws Xml.Malformed {
        String device = "<resources><primitive id='sbd' class='stonith' type='external/sbd'/></resources>";
        assertThat(coverage(device, WATCHDOG)).contains("does not watch its SBD slot");
        assertThat(coverage(device, WATCHDOG, NodeRecord.MAILBOX + "boot:id")).doesNotContain("no device check");
        assertThat(coverage(device, NodeRecord.SBD + "boot:uuid")).doesNotContain("no device check");
    }
}
