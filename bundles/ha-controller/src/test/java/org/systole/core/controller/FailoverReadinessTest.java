package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.Capabilities;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.status.AssumedCluster;

class FailoverReadinessTest {
    private static final String WATCHDOG = Capabilities.WATCHDOG + 20_000;
    private static final String PDU = device("pdu", "strip", "");
    private static final String BOTH =
            "<fencing-topology><fencing-level id='l' target='node2' index='1' devices='pdu,spare'/></fencing-topology>";

    private Members cluster;

    private static String device(String id, String type, String parameters) {
        return "<primitive id='" + id + "' class='stonith' type='" + type + "'><instance_attributes id='" + id + "-i'>"
                + parameters.replaceAll("([a-z_-]+)=(\\S+)", "<nvpair id='" + id + "$1' name='$1' value='$2'/>")
                + "</instance_attributes></primitive>";
    }

    private void configure(String resources, String more, String... capabilities) {
        cluster = new Members(
                "<resources>" + resources + "</resources>" + more,
                Stream.concat(Stream.of("stonith:strip", LogLevel.WORD + LogLevel.NEWEST), Stream.of(capabilities))
                        .toArray(String[]::new));
    }

    private void checkPdu(NodeId executor, boolean ok, NodeId... readable) {
        checkPdu(executor, ok, "", readable);
    }

    private void checkPdu(NodeId executor, boolean ok, String said, NodeId... readable) {
        String digest = FencingDevices.of(cluster.known.state)
                .device("pdu")
                .orElseThrow()
                .digest();
        DeviceReport report =
                new DeviceReport("pdu", executor, digest, ok, new TreeSet<>(List.of(readable)), said, 100);
        cluster.apply(new Entry.DevicesProved(executor, Members.life(executor), List.of(report), 100));
    }

    private FailoverReadiness readiness() {
        return new FailoverReadiness(cluster.known.state, cluster.known.view, 100);
    }

    private List<String> problems() {
        return readiness().problems().stream().map(Problem::id).toList();
    }

    @Test
    void reportsANodeWhileTheCheckFailsOnAllOtherNodes() {
        configure(device("pdu", "strip", "pcmk_reboot_timeout=9 pcmk_delay_base=2"), "");
        checkPdu(Members.SELF, true);
        checkPdu(Members.NODE1, false);
        assertThat(problems()).as("node2 has not checked yet").isEmpty();
        assertThat(readiness().ifLost(Members.NODE1).method()).isEqualTo("detected in 3 s, fenced by pdu in 2 to 11 s");

        checkPdu(Members.NODE2, false);
        assertThat(problems()).containsExactly("failover-no-fencing:node3");

        checkPdu(Members.NODE1, true);
        assertThat(problems()).isEmpty();
    }

    @Test
    void theVoteOfANodeThatCannotWriteDoesNotCount() {
        configure(PDU, "");
        List<Problem> reported = List.of(ProblemCode.DISK_FAILED.of(Members.NODE1, "read-only"));
        FailoverReadiness readiness = new FailoverReadiness(cluster.known.state, cluster.known.view, 100, reported);

        assertThat(readiness.ifLost(Members.NODE1).obstacle()).isEmpty();
        assertThat(readiness.ifLost(Members.NODE2).obstacle().orElseThrow().cause())
                .isEqualTo("one more failure would end the quorum, because node1 cannot write to disk");
    }

    private void readAsOff(String device, NodeId executor, long at, NodeId... off) {
        String digest = FencingDevices.of(cluster.known.state)
                .device(device)
                .orElseThrow()
                .digest();
        DeviceReport report = new DeviceReport(
                device, executor, digest, true, new TreeSet<>(Members.NODES), "", at, new TreeSet<>(List.of(off)));
        cluster.apply(new Entry.DevicesProved(executor, Members.life(executor), List.of(report), at));
    }

    @Test
    void aLevelWhosePowerDevicesAllReadARunningNodeAsOffDoesNotCoverIt() {
        configure(PDU + device("spare", "strip", ""), BOTH);
        readAsOff("pdu", Members.NODE1, 100, Members.NODE2);
        assertThat(problems()).as("its other supply may be on").isEmpty();

        readAsOff("spare", Members.NODE1, 100, Members.NODE2);
        assertThat(problems()).containsExactly("failover-no-fencing:node2");
        assertThat(readiness().ifLost(Members.NODE2).obstacle().orElseThrow().cause())
                .contains("reads as off at pdu and spare");

        readAsOff("spare", Members.SELF, 101);
        assertThat(problems()).isEmpty();
    }

    @Test
    void aBrokenDeviceIsNamedAlthoughAnotherLevelWorks() {
        configure(device("spare", "strip", "") + PDU, "");
        Members.NODES.forEach(node -> checkPdu(node, false));
        assertThat(problems()).containsExactly("fence-device:pdu");

        Members.NODES.forEach(node -> readAsOff("pdu", node, 101, Members.NODE2));
        assertThat(problems()).containsExactly("fence-device:node2");
        assertThat(readiness().ifLost(Members.NODE2).obstacle()).isEmpty();
    }

    @Test
    void theCheckOfALostNodeDoesNotCount() {
        configure(PDU, "");
        checkPdu(Members.NODE1, false);
        checkPdu(Members.NODE2, true);
        cluster.lost(Members.NODE2);

        assertThat(problems()).contains("failover-no-fencing:node3");
    }

    @Test
    void reportsOnlyNodesWhoseOutletWasNotRead() {
        configure(PDU, "");
        Members.NODES.forEach(node -> checkPdu(node, false, Members.NODE2));

        assertThat(problems()).containsExactly("failover-no-fencing:node1", "failover-no-fencing:node3");
    }

    @Test
    void oneWorkingLevelIsEnoughButNeedsAllItsDevices() {
        configure(PDU + device("spare", "strip", ""), BOTH);
        Members.NODES.forEach(node -> checkPdu(node, false));

        assertThat(problems()).containsExactly("fence-device:pdu", "failover-no-fencing:node2");
    }

    @Test
    void oneNodeMustBeAllowedToUseAllDevicesOfALevel() {
        configure(
                PDU + device("spare", "strip", ""),
                BOTH + "<constraints><rsc_location id='a' rsc='pdu' node='node1' score='-INFINITY'/>"
                        + "<rsc_location id='b' rsc='spare' node='node3' score='-INFINITY'/></constraints>");

        assertThat(problems()).containsExactly("failover-no-fencing:node2");
    }

    @Test
    void noDeviceIsNeededWithoutResourcesOrWithoutFencing() {
        configure("", "");
        assertThat(problems()).isEmpty();
        configure(CoordinatedCluster.service("web"), CoordinatedCluster.options("stonith-enabled=false"));
        assertThat(problems()).isEmpty();
        configure(CoordinatedCluster.service("web"), "");
        assertThat(problems()).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"-1, 0", "20s, 0", "19s, 3", "0, 3"})
    void aWatchdogCoversANodeIfTheClusterWaitsLongEnough(String timeout, int uncovered) {
        String options = CoordinatedCluster.options("stonith-watchdog-timeout=" + timeout);
        configure(CoordinatedCluster.service("web"), options, WATCHDOG);
        assertThat(problems()).hasSize(uncovered);
        configure(CoordinatedCluster.service("web"), options);
        assertThat(problems()).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"-1, true, true", "-1, false, false", "0, true, false"})
    void warnsThatALossOfQuorumResetsNodesWithWatchdogs(String timeout, boolean armed, boolean warns) {
        String options = CoordinatedCluster.options("stonith-watchdog-timeout=" + timeout);
        configure(PDU, options, armed ? new String[] {WATCHDOG} : new String[0]);
        cluster.see(List.of(Members.NODE1, Members.SELF));

        String cause =
                readiness().ifLost(Members.NODE1).obstacle().orElseThrow().cause();

        assertThat(cause).startsWith("one more failure");
        assertThat(cause.contains("clean shutdown") && cause.contains("reset")).isEqualTo(warns);
    }

    @ParameterizedTest
    @CsvSource({"systole:mailbox:boot:id, 0", "systole:sbd:boot:uuid, 0", "systole:mailbox:earlier:id, 3"})
    void anSbdDiskCoversOnlyANodeThatWatchesIt(String watch, int uncovered) {
        configure(device("sbd", "external/sbd", ""), "", "stonith:external/sbd", WATCHDOG, watch);
        assertThat(problems()).hasSize(uncovered);
    }

    @ParameterizedTest
    @CsvSource({
        "external/site, '', 3",
        "external/site, accept-exit-code=true, 0",
        "fence_site, '', 3",
        "fence_site, pcmk_status_action=state, 0",
        "fence_kdump, '', 3"
    })
    void aDeviceThatCannotConfirmIsNoCoverage(String type, String parameters, int uncovered) {
        configure(device("d", type, parameters), "", "stonith:" + type, Capabilities.word(Trait.CANNOT_BE_READ, type));
        assertThat(problems()).hasSize(uncovered);
    }

    @Test
    void reportsAWarningOfAPassedCheckUntilTheNextCheck() {
        configure(PDU, "");
        checkPdu(new NodeId("node1"), true, "read back; warning: no fallback");
        assertThat(problems()).containsExactly("fence-device:pdu");

        checkPdu(new NodeId("node1"), true, "read back");
        assertThat(problems()).isEmpty();
    }

    @Test
    void findsASharedOutletInOneDeviceAndAcrossDevices() {
        configure(device("pdu", "strip", "pcmk_host_map=node1:1;node2:2;node3:2"), "");
        assertThat(problems()).containsExactly("shared-outlet:node2");

        String first = PDU + device("a", "external/ipmi", "hostname=node1 ipaddr=bmc1");
        configure(first + device("b", "external/ipmi", "hostname=node2 ipaddr=bmc1"), "");
        assertThat(problems()).containsExactly("shared-outlet:node1");
        configure(first + device("b", "external/ipmi", "hostname=node2 ipaddr=bmc2"), "");
        assertThat(problems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "fence_apc, '', true, ''",
        "fence_apc, '', false, fencing is disabled",
        "fence_scsi, '', true, no device that cuts",
        "fence_crosslink, '', true, no device that cuts",
        "fence_site, '', true, ''",
        "fence_azure_arm, network_fencing=1, true, no device that cuts",
        "fence_apc, delay=10, true, head start",
        "external/libvirt, '', true, can never confirm"
    })
    void judgesAPairFromItsConfigurationAlone(String type, String parameters, boolean enabled, String expected) {
        Element cib = Members.xml("<cib><configuration>" + CoordinatedCluster.options("stonith-enabled=" + enabled)
                + "<nodes><node id='1' uname='a'/><node id='2' uname='b'/></nodes><resources>"
                + device("d1", "fence_apc", "pcmk_host_list=a")
                + device("d2", type, "pcmk_host_list=b " + parameters) + "</resources></configuration></cib>");

        String causes =
                String.join("\n", Problem.causes(AssumedCluster.of(cib, 0).problems()));

        assertThat(causes).contains(expected);
        assertThat(causes.isEmpty()).as(causes).isEqualTo(expected.isEmpty());
    }

    @Test
    void aDeviceCountsOnlyWhenAnotherNodeHasCheckedIt() {
        configure(PDU, "");
        checkPdu(Members.NODE1, true);
        assertThat(readiness().problems(true)).extracting(Problem::id).containsExactly("fence-device");

        checkPdu(Members.NODE2, true);
        assertThat(readiness().problems(true)).isEmpty();
    }
}
