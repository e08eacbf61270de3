package org.systole.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineIdentityTest {
    private static final String A = "52:54:00:00:00:0a";
    private static final String B = "52:54:00:00:00:0b";
    private static final String C = "52:54:00:00:00:0c";

    @TempDir
    private Path directory;

    private void write(String machine, String file, String text) throws IOException {
        Path path = directory.resolve(machine).resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text + "\n");
    }

    private void link(String machine, String name, String address, int assignType) throws IOException {
        write(machine, "class/net/" + name + "/type", address.length() > A.length() ? "32" : "1");
        write(machine, "class/net/" + name + "/address", address);
        write(machine, "class/net/" + name + "/addr_assign_type", String.valueOf(assignType));
    }

    private void card(String machine, String name, String address) throws IOException {
        link(machine, name, address, 0);
        write(machine, "class/net/" + name + "/device/vendor", "0x1af4");
    }

    private MachineIdentity read(String machine, String boot) throws IOException {
        return MachineIdentity.read(directory.resolve(machine), boot);
    }

    private boolean isReboot() throws IOException {
        return read("later", "boot2")
                .matches(MachineIdentity.parse(read("first", "boot1").format() + "\n"));
    }

    @Test
    void aCloneWithTheSameFirmwareIdHasOtherNetworkCards() throws IOException {
        write("first", "class/dmi/id/product_uuid", "03000200-0400-0500-0006-000700080009");
        write("later", "class/dmi/id/product_uuid", "03000200-0400-0500-0006-000700080009");
        card("first", "eth0", A);
        card("later", "eth0", B);

        assertThat(isReboot()).isFalse();
    }

    @Test
    void theSameNetworkCardDoesNotOutweighAnotherFirmwareId() throws IOException {
        write("first", "class/dmi/id/product_uuid", "1");
        write("later", "class/dmi/id/product_uuid", "2");
        card("first", "usb0", A);
        card("later", "usb0", A);

        assertThat(isReboot()).isFalse();
    }

    @Test
    void oneCardCanBeReplacedAndAnotherRenamed() throws IOException {
        card("first", "eth0", A);
        card("first", "eth1", B);
        card("later", "enp1s0", A);
        card("later", "eth1", C);

        assertThat(isReboot()).isTrue();
    }

    @Test
    void anAddressThatWasCopiedWithTheDiskDoesNotCountBesideACard() throws IOException {
        card("first", "eth0", A);
        card("later", "eth0", B);
        link("first", "macvlan0", C, 3);
        link("later", "macvlan0", C, 3);

        assertThat(isReboot()).isFalse();
    }

    @Test
    void aBondedCardIsKnownByItsPermanentAddress() throws IOException {
        card("first", "eth0", A);
        link("first", "eth0", C, 3);
        write("first", "class/net/eth0/bonding_slave/perm_hwaddr", A);
        link("first", "bond0", C, 3);
        write("first", "class/net/bonding_masters", "bond0");

        assertThat(read("first", "boot").addresses()).containsExactly(A);
    }

    @Test
    void aContainerIsKnownByItsAssignedAddresses() throws IOException {
        link("first", "eth0", A, 3);
        link("first", "random0", B, 1);
        link("first", "br0", C, 3);
        write("first", "class/net/br0/bridge/stp_state", "0");
        link("first", "gretap0", "00:00:00:00:00:00", 0);
        link("first", "ip6tnl0", "12:00:00:00:00:00", 0);
        write("first", "class/net/ip6tnl0/type", "769");

        assertThat(read("first", "boot").addresses()).containsExactly(A);
    }

    @Test
    void anInfiniBandPortIsKnownByItsGuid() throws IOException {
        String port = ":fe:80:00:00:00:00:00:00:00:02:c9:03:00:0a:0b:0c";
        card("first", "ib0", "80:00:02:08" + port);
        card("later", "ib0", "80:00:00:48" + port);

        assertThat(isReboot()).isTrue();
    }

    @Test
    void aMachineWithoutIdentifiersIsRecognizedOnlyInTheSameBoot() throws IOException {
        assertThat(isReboot()).isFalse();
        assertThat(read("first", "boot1").matches(read("first", "boot1"))).isTrue();
    }
}
