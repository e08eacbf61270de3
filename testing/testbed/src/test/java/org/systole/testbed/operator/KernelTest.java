package org.systole.testbed.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Reads the lines as the kernel and ip print them. */
class KernelTest {
    @Test
    void readsAddressesWithPrefixAndLabelButNotTheNodesOwn() {
        String lines = """
                2: eth0    inet 10.77.0.11/24 brd 10.77.0.255 scope global eth0\\       valid_lft forever
                2: eth0    inet 10.77.0.120/24 brd 10.77.0.255 scope global secondary eth0:l7\\       valid_lft forever
                2: eth0    inet 10.77.0.121/32 scope global eth0\\       valid_lft forever preferred_lft forever
                """;

        assertThat(Kernel.addresses(lines, "10.77.0.11"))
                .containsExactly("address 10.77.0.120/24 eth0:l7", "address 10.77.0.121/32 eth0");
    }

    @Test
    void readsMountsOfTheSharedDisksAlone() {
        String lines = """
                50 30 8:1 / /usr rw,relatime - ext4 /dev/sda1 rw
                52 30 7:4 / /san/4 rw,nosuid,nodev,noatime - ext4 /dev/loop4 rw
                """;

        assertThat(Kernel.mounts(lines, Map.of("7:4", "label4")))
                .containsExactly("mount label4 /san/4 noatime,nodev,nosuid");
    }

    @Test
    void recognisesAServerByItsProgram() {
        assertThat(Kernel.server(
                        "/usr/bin/python3\0/usr/local/sbin/pvfs2-server\0-p\0/run/a.pid\0-a\0virtual1\0fs.conf"))
                .contains("server virtual1 /run/a.pid");
        assertThat(Kernel.server("/usr/bin/python3\0/usr/local/sbin/pvfs2-check-server\0-p\0003334"))
                .isEmpty();
    }
}
