package org.systole.cib.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.cib.verify.Verified.agent;
import static org.systole.cib.verify.Verified.dummy;
import static org.systole.cib.verify.Verified.only;
import static org.systole.cib.verify.Verified.resources;
import static org.systole.cib.verify.Verified.verify;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.verify.Finding.Severity;

class VerifyWhatMayBeOnlyOnceTest {
    @Test
    void isAnAddress() {
        only(
                resources(agent("a", "IPaddr", "ip", "10.0.0.1") + agent("b", "IPaddr2", "ip", "10.0.0.1/24")),
                Severity.ERROR,
                "duplicate-address",
                "b",
                "10.0.0.1",
                "<primitive id=\"a\">");
        assertThat(resources(agent("a", "IPaddr", "ip", "10.0.0.1") + agent("b", "IPaddr", "ip", "10.0.0.2")))
                .isEmpty();
    }

    /** LVS with direct routing: the director answers for the address, the servers behind it have it too. */
    @Test
    void isNoAddressOnTheLoopbackDevice() {
        String director = agent("vip", "IPaddr2", "ip", "10.0.0.9", "nic", "eth0");
        String servers = "<clone id='all'>" + agent("lo", "IPaddr2", "ip", "10.0.0.9", "nic", "lo") + "</clone>";
        String apart = "<rsc_colocation id='c' rsc='all' with-rsc='vip' score='-INFINITY'/>";

        assertThat(verify("", "", director + servers, apart)).isEmpty();
        only(resources(director + servers), Severity.WARNING, "duplicate-address", "lo", "loopback", "colocation");
    }

    @Test
    void isAnAddressOfOneNetwork() {
        String inside = agent("a", "IPaddr2", "ip", "10.0.0.9", "nic", "eth0");

        only(
                resources(inside + agent("b", "IPaddr2", "ip", "10.0.0.9", "nic", "eth1")),
                Severity.WARNING,
                "duplicate-address",
                "b",
                "another network device");
        only(
                resources(inside + agent("b", "IPaddr2", "ip", "10.0.0.9", "nic", "eth0:1")),
                Severity.ERROR,
                "duplicate-address",
                "b");
    }

    @Test
    void isTheDeviceOfALocalFileSystem() {
        only(
                resources(agent("a", "Filesystem", "device", "/dev/x") + agent("b", "Filesystem", "device", "/dev/x")),
                Severity.WARNING,
                "duplicate-device",
                "b");
        assertThat(resources(agent("a", "Filesystem", "device", "/dev/x", "fstype", "ocfs2")
                        + agent("b", "Filesystem", "device", "/dev/x", "fstype", "ocfs2")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"tmpfs,tmpfs", "nas:/home,nfs", "//nas/home,cifs", "tcp://io1/fs,pvfs2", "/srv/data,none"})
    void isNotASourceOtherThanADisk(String device, String type) {
        assertThat(resources(agent("a", "Filesystem", "device", device, "fstype", type)
                        + agent("b", "Filesystem", "device", device, "fstype", type)))
                .isEmpty();
    }

    @Test
    void isAZfsDataset() {
        only(
                resources(agent("a", "Filesystem", "device", "pool/data", "fstype", "zfs")
                        + agent("b", "Filesystem", "device", "pool/data", "fstype", "zfs")),
                Severity.WARNING,
                "duplicate-device",
                "b",
                "pool/data");
    }

    @Test
    void isANode() {
        only(
                verify("", "<node id='1' uname='alpha'/><node id='2' uname='alpha'/>", dummy("a"), ""),
                Severity.ERROR,
                "duplicate-node",
                "2",
                "alpha");
    }
}
