package org.systole.cib.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.verify.Known;
import org.systole.cib.verify.Verifier;

class FenceAgentClassTest {
    @ParameterizedTest
    @CsvSource({
        "fence_azure_arm, network_fencing, 1, FABRIC",
        "fence_azure_arm, network-fencing, yes, FABRIC",
        "fence_azure_arm, network_fencing, lrm://, FABRIC",
        "fence_azure_arm, network_fencing, false, POWER",
        "fence_azure_arm, msi, true, POWER",
        "fence_scsi, key, 1, FABRIC",
        "fence_evacuate, domain, a, EVIDENCE",
        "fence_heuristics_ping, ping_targets, a, EVIDENCE"
    })
    void classifiesByNameAndParameters(String type, String name, String value, FenceAgentClass expected) {
        assertThat(FenceAgentClass.of(type, Map.of(name, value))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "external/libvirt, hostlist, a, can never confirm",
        "fence_ovh, accept-exit-code, no, can never confirm",
        "fence_watchdog, accept-exit-code, true, switches nothing",
        "fence_gce, baremetalsolution, 1, always on",
        "fence_rcd_serial, accept-exit-code, true, pcmk_off_action=reboot",
        "fence_gce, zone, a, method=cycle",
        "fence_ipmilan, method, cycle, method=cycle",
        "fence_ipmilan, pcmk_reboot_action, diag, crash dump"
    })
    void verificationReportsWhatDiffersFromPacemaker(String type, String name, String value, String warning)
            throws Xml.Malformed {
        assertThat(findings(type, name, value)).contains(warning);
    }

    @ParameterizedTest
    @CsvSource({
        "external/libvirt, accept-exit-code, true",
        "external/ipmi, ipaddr, a",
        "fence_kdump, timeout, 60",
        "fence_heuristics_ping, method, cycle"
    })
    void aDeviceThatConfirmsHasNoWarning(String type, String name, String value) throws Xml.Malformed {
        assertThat(findings(type, name, value)).doesNotContain("fence device d");
    }

    private static String findings(String type, String name, String value) throws Xml.Malformed {
        Element cib = Xml.parse(
                "test",
                "<cib><configuration><resources><primitive id='d' class='stonith' type='" + type
                        + "'><instance_attributes id='i'><nvpair id='n' name='" + name + "' value='" + value
                        + "'/></instance_attributes></primitive></resources></configuration></cib>");
        return Verifier.verify(cib, Known.NOTHING).toString();
    }
}
