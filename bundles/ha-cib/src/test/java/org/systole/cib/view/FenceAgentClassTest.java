package org.systole.cib.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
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
        "fence_aws_vpc_net, secg, a, FABRIC",
        "fence_crosslink, crosscableip, a, EVIDENCE",
        "fence_site, ip, a, UNKNOWN",
        "external/site, ip, a, UNKNOWN",
        "external/libvirt, hostlist, a, POWER",
        "tasmota, ip, a, POWER",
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
        "fence_site, '', true, warning.*systole stonith meta d fencing-kind=power.*",
        "fence_site, '', false, info.*confirmed only by its exit code.*",
        "fence_site, power, true, ''",
        "fence_site, fabric, true, ''",
        "fence_ipmilan, '', true, ''",
        "fence_scsi, power, false, warning.*is ignored.*"
    })
    void verificationReportsAnUndeclaredKind(String type, String kind, boolean twoNodes, String expected)
            throws Xml.Malformed {
        String meta =
                "<meta_attributes id='m'><nvpair id='k' name='fencing-kind' value='" + kind + "'/></meta_attributes>";
        Element cib = Xml.parse(
                "test",
                "<cib><configuration><crm_config><cluster_property_set id='o'><nvpair id='t' name='two-node' value='"
                        + twoNodes + "'/></cluster_property_set></crm_config><resources><primitive id='d'"
                        + " class='stonith' type='" + type + "'>" + (kind.isEmpty() ? "" : meta)
                        + "</primitive></resources></configuration></cib>");

        assertThat(Verifier.verify(cib, Known.NOTHING).stream()
                        .filter(finding -> finding.toString().contains("fencing-kind"))
                        .map(finding -> finding.severity() + " " + finding)
                        .collect(Collectors.joining()))
                .matches("(?is)" + expected);
    }

    @Test
    void verificationReportsAnInvalidPatternOfALevel() throws Xml.Malformed {
        Element cib = Xml.parse(
                "test",
                "<cib><configuration><fencing-topology><fencing-level id='l' index='1' devices='d'"
                        + " target-pattern='node['/></fencing-topology></configuration></cib>");

        assertThat(Verifier.verify(cib, Known.NOTHING).toString()).contains("not a regular expression");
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
