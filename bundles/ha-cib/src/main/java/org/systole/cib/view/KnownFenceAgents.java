package org.systole.cib.view;

import java.util.List;

/** The fence programs whose effect is known from their metadata or their manual. */
final class KnownFenceAgents {
    /** They stop a physical or virtual machine. {@code fence_dummy} simulates a power switch. */
    static final List<String> POWER = names("""
            fence_aliyun fence_alom fence_amt fence_apc fence_apc_snmp fence_aws fence_azure_arm fence_bladecenter
            fence_cdu fence_cisco_ucs fence_cyberpower_ssh fence_docker fence_drac fence_drac5 fence_dummy
            fence_eaton_snmp fence_ecloud fence_emerson fence_eps fence_gce fence_hds_cb fence_hpblade
            fence_ibm_powervs fence_ibm_vpc fence_ibmblade fence_ibmz fence_idrac fence_ilo fence_ilo2 fence_ilo3
            fence_ilo3_ssh fence_ilo4 fence_ilo4_ssh fence_ilo5 fence_ilo5_ssh fence_ilo_moonshot fence_ilo_mp
            fence_ilo_ssh fence_imm fence_intelmodular fence_ipdu fence_ipmilan fence_ipmilanplus fence_ironic
            fence_kubevirt fence_ldom fence_lindypdu fence_lpar fence_netio fence_openstack fence_ovh fence_powerman
            fence_pve fence_raritan fence_raritan_px3 fence_rcd_serial fence_redfish fence_rhevm fence_rsa fence_rsb
            fence_sbd fence_skalar fence_tripplite_snmp fence_vbox fence_virsh fence_virt fence_vmware
            fence_vmware_rest fence_vmware_soap fence_vmware_vcloud fence_wti fence_xenapi fence_xvm fence_zvmip
            external/drac5 external/dracmc-telnet external/hmchttp external/ibmrsa external/ibmrsa-telnet
            external/ipmi external/ippower9258 external/libvirt external/nut external/rackpdu external/riloe
            external/sbd external/vcenter external/vmware external/xen0 external/xen0-ha
            """);

    static final List<String> FABRIC =
            names("fence_aws_vpc_net fence_brocade fence_cisco_mds fence_ifmib fence_mpath fence_sanbox2 fence_scsi");

    static final List<String> EVIDENCE =
            names("external/kdumpcheck fence_compute fence_crosslink fence_evacuate fence_kdump");

    private KnownFenceAgents() {}

    private static List<String> names(String text) {
        return List.of(text.strip().split("\\s+", -1));
    }
}
