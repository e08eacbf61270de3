package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.ResourceId;
import org.systole.api.process.Command;

class ServiceNetworkCheckTest {
    private static final List<ServiceNetworkCheck.Subnet> SUBNETS = List.of(
            subnet("lo", "192.0.2.127", 32),
            subnet("eth0", "192.0.2.1", 25),
            subnet("eth0", "2001:db8::1", 64),
            subnet("eth1", "192.0.2.129", 25));

    private static final String LINKS = """
            2: eth0@if7: <NO-CARRIER,UP> mtu 1500 \\    link/ether 02:00:00:00:00:01\\    altname enp0\\    altname ens0
            3: eth1: <UP,LOWER_UP> mtu 1500 \\    link/ether 02:00:00:00:00:02\\    altname enp1
            """;

    @TempDir
    Path devices;

    private static ServiceNetworkCheck.Subnet subnet(String device, String address, int prefix) {
        return new ServiceNetworkCheck.Subnet(
                device, ServiceNetworkCheck.literal(address).orElseThrow(), prefix);
    }

    private void device(String name, String carrier, String state) throws IOException {
        Path directory = Files.createDirectory(devices.resolve(name));
        Files.writeString(directory.resolve("carrier"), carrier + "\n");
        Files.writeString(directory.resolve("operstate"), state + "\n");
    }

    @ParameterizedTest
    @CsvSource({
        "ip=192.0.2.127, NO_CARRIER",
        "ip=192.0.2.128, UP",
        "ip=2001:db8::9, NO_CARRIER",
        "ip=198.51.100.1, MISSING",
        "ip=198.51.100.1 nic=eth0, NO_CARRIER",
        "ip=192.0.2.9 nic=eth1:web, UP",
        "ip=192.0.2.9 nic=lo, UP",
        "ip=192.0.2.9 nic=wlan0, NO_CARRIER",
        "ip=192.0.2.9 nic=ens0, NO_CARRIER",
        "ip=192.0.2.9 nic=enp1, UP",
        "ip=192.0.2.9 nic=eth7, MISSING",
        "ip=192.0.2.9 nic=eth0/../eth1, MISSING",
        "ip=192.0.2.9 check_link_status=False, ''",
        "ip=192.0.2.9 network_namespace=blue, ''",
        "ip=a.name, MISSING"
    })
    void onlyTheDeviceOfTheAddressCounts(String settings, String state) throws Exception {
        device("lo", "1", "unknown");
        device("eth0", "0", "down");
        device("eth1", "1", "up");
        device("wlan0", "1", "dormant");
        Map<String, String> parameters = new TreeMap<>();
        for (String setting : settings.split(" ", -1)) {
            parameters.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        Map<ResourceId, Map<String, String>> addresses = Map.of(new ResourceId("address"), parameters);
        ServiceNetworkCheck check = new ServiceNetworkCheck(
                devices,
                (command, limit) -> new Command.Completed(command.words(), 0, LINKS, "", false, Duration.ZERO));

        check.links(addresses, SUBNETS);
        check.refreshNames();

        assertThat(check.links(addresses, SUBNETS).values().stream()
                        .map(link -> link.state().name())
                        .findFirst()
                        .orElse(""))
                .isEqualTo(state);
    }
}
