package org.systole.cib.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.cib.verify.Verified.FENCE;
import static org.systole.cib.verify.Verified.agent;
import static org.systole.cib.verify.Verified.dummy;
import static org.systole.cib.verify.Verified.only;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.cib.Samples;
import org.systole.cib.verify.Finding.Severity;

/** Verification sees fence devices as the node does, and reports those that cannot work. */
class VerifyFenceDevicesTest {
    private static List<Finding> verify(String resources) {
        return Verifier.verify(Samples.cib(
                "", "<node id='1' uname='alpha'/><node id='2' uname='beta'/>", dummy("a") + resources, "", ""));
    }

    private static String device(String type, String... parameters) {
        return agent("f", type, parameters).replace("class='ocf' provider='heartbeat'", "class='stonith'");
    }

    @Test
    void aMapMayUseEqualsSigns() {
        assertThat(verify(device("apc", "pcmk_host_map", "alpha=1;beta=2"))).isEmpty();
    }

    @Test
    void theHostListOfATemplateCounts() {
        String template = device("apc", "pcmk_host_list", "alpha").replace("primitive", "template");

        only(verify(template + "<primitive id='g' template='f'/>"), Severity.WARNING, "node-without-fencing", "beta");
    }

    @Test
    void aDeviceInAStoppedCloneIsNoDevice() {
        assertThat(verify("<clone id='c'><meta_attributes id='m'><nvpair id='r' name='target-role' value='Stopped'/>"
                        + "</meta_attributes>" + FENCE + "</clone>"))
                .extracting(Finding::code)
                .contains("no-fence-device");
    }

    @Test
    void onePlugForSeveralNodesIsReported() {
        assertThat(verify(device("fence_virsh", "plug", "vm", "pcmk_host_list", "alpha beta")))
                .extracting(Finding::code)
                .containsExactlyInAnyOrder("fence-device-targets", "node-without-fencing", "node-without-fencing");
    }

    @Test
    void aBuiltInDriverHasNoOtherActions() {
        only(
                verify(device("fence_apc", "pcmk_host_list", "alpha beta", "pcmk_off_action", "reboot")),
                Severity.WARNING,
                "no-effect",
                "f",
                "pcmk_off_action");
        assertThat(verify(device("apc", "pcmk_off_action", "off", "pcmk_reboot_action", "off")))
                .isEmpty();
        assertThat(verify(device("fence_ipmilan", "pcmk_host_list", "alpha beta", "pcmk_off_action", "reboot")))
                .isEmpty();
    }

    @Test
    void fenceScsiNeedsKeys() {
        assertThat(verify(device("fence_scsi", "pcmk_host_list", "alpha beta")))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.severity()).isEqualTo(Severity.INFO);
                    assertThat(finding.fix()).contains("systole clients", "pcmk_host_argument=key");
                });
        assertThat(verify(device("fence_scsi", "pcmk_host_argument", "key", "pcmk_host_map", "alpha:a1;beta:a2")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"controld", "lvmlockd", "clvm", "o2cb"})
    void theLockManagerCannotRun(String type) {
        only(
                verify(FENCE + dummy("dlm").replace("'heartbeat' type='Dummy'", "'pacemaker' type='" + type + "'")),
                Severity.WARNING,
                "needs-corosync",
                "dlm",
                "DLM");
    }
}
