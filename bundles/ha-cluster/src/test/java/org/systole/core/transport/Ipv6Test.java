package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two nodes at the ends of a cable, each in a network namespace of its own, where the device has another number, and a
 * link-local address so another scope. Needs root.
 */
@Tag("cluster")
@Timeout(120)
class Ipv6Test {
    private static final String CABLE = """
            export END=$1
            shift
            if [ $END = 1 ]; then
                unshare --net sh -ec "$0" "$0" 2 "$@" &
                until [ "$(readlink /proc/$!/ns/net)" != "$(readlink /proc/self/ns/net)" ]; do sleep 0.05; done
                ip link add other1 type veth peer name other2
                ip link add cable type veth peer name cable netns $!
            fi
            until ip link show cable >/dev/null 2>&1; do sleep 0.05; done
            ip link set lo up
            sysctl -qw net.ipv6.conf.cable.accept_dad=0 net.ipv6.conf.cable.addr_gen_mode=1
            ip link set cable up
            ip addr add fe80::$END/64 dev cable nodad
                    timeout 50 "$@"
            wait
            """;

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "mcast cable FF12::0077 3335 1 0,fe80:0:0:0:0:0:0:%d%%cable",
        "ucast cable FE80::1;ucast cable fe80:0::0:2,fe80:0:0:0:0:0:0:%d%%cable",
    })
    void nodesFindEachOther(String media, String address) throws Exception {
        Process process = new ProcessBuilder(List.of(
                        "unshare",
                        "--net",
                        "sh",
                        "-ec",
                        CABLE,
                        CABLE,
                        "1",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        Ipv6Child.class.getName(),
                        directory.toString(),
                        media.replace(';', '\n')))
                .redirectError(directory.resolve("messages").toFile())
                .start();
        List<String> said = process.inputReader().lines().toList();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(said)
                .as(Files.readString(directory.resolve("messages")))
                .containsExactlyInAnyOrder(
                        "both are heard at " + String.format(address, 1),
                        "both are heard at " + String.format(address, 2));
    }
}
