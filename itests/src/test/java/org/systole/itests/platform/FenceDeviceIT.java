package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.systole.api.process.Command;
import org.systole.powerstrip.Front.Dialect;
import org.systole.powerstrip.PowerStrip;
import org.systole.powerstrip.Settings;

/** {@code systole fence-device} as it was built: no cluster, no node, the drivers of the distribution. */
@Tag("slow")
class FenceDeviceIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private PowerStrip strip;

    @BeforeEach
    void start() throws Exception {
        strip = PowerStrip.start(Settings.rackPdu(8).name("3", "node3").front(Dialect.APC_CLI, "apc", "s3cr3t"));
    }

    @AfterEach
    void stop() throws Exception {
        strip.close();
    }

    private Command.Completed fence(String input, String... words) throws InterruptedException {
        List<String> address = List.of("--param", "ip=127.0.0.1", "--param", "snmp_port=" + strip.port());
        return Command.of(Shipped.home().resolve("bin/systole").toString(), "fence-device", "apc")
                .and(address.toArray(String[]::new))
                .and(words)
                .input(input)
                .run(LIMIT);
    }

    @Test
    void drivesADeviceBySnmp() throws Exception {
        assertThat(fence("", "off", "node3").exit()).isZero();
        assertThat(strip.isOn("3")).isFalse();
        assertThat(fence("", "status", "3").exit()).isEqualTo(2);
        Command.Completed reboot = fence("", "--param", "dwell=0.1", "--output-as", "json", "reboot", "3");
        assertThat(reboot.exit()).as(reboot.err()).isZero();
        assertThat(reboot.out()).contains("\"state\":\"on\"", "waited with the power off");
        assertThat(strip.isOn("3")).isTrue();
        assertThat(fence("", "list").out()).contains("3,node3,on");
    }

    @Test
    void drivesADeviceBySnmpOverIpv6() throws Exception {
        Settings usual = Settings.rackPdu(8);
        List<InetSocketAddress> ipv6 = List.of(new InetSocketAddress("::1", 0));
        assumeTrue(NetworkInterface.getByInetAddress(ipv6.get(0).getAddress()) != null, "skipped: no IPv6 here");
        try (PowerStrip other = PowerStrip.start(
                new Settings(usual.family(), ipv6, 1, 8, usual.names(), usual.access(), usual.timing(), List.of()))) {
            Command.Completed off = Command.of(
                            Shipped.home().resolve("bin/systole").toString(), "fence-device", "apc")
                    .and("--param", "ip=::1", "--param", "snmp_port=" + other.port(), "off", "3")
                    .run(LIMIT);

            assertThat(off.exit()).as(off.err()).isZero();
            assertThat(other.isOn("3")).isFalse();
        }
    }

    @Test
    void drivesADeviceBySshWithAPasswordFromTheStandardInput() throws Exception {
        Command.Completed off = fence(
                "s3cr3t\n",
                "--param",
                "transport=ssh",
                "--param",
                "ssh_port=" + strip.sshPort(),
                "--param",
                "username=apc",
                "--param",
                "password=-",
                "off",
                "2");
        assertThat(off.exit()).as(off.err()).isZero();
        assertThat(off.err()).isEmpty();
        assertThat(strip.isOn("2")).isFalse();
        assertThat(strip.journal().lines("logout")).hasSize(1);
    }

    @Test
    void neverConfirmsAnOutletThatStaysOn() throws Exception {
        strip.order("lie 3");
        Command.Completed off = fence("", "--param", "power_timeout=2", "--output-as", "json", "off", "3");
        assertThat(off.exit()).isEqualTo(1);
        assertThat(off.out()).contains("\"result\":\"failed\"", "\"observed\":{\"3\":\"on\"}");
    }
}
