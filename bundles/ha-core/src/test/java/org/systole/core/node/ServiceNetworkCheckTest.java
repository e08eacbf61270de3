package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceNetworkCheckTest {
    private static final List<ServiceNetworkCheck.Subnet> SUBNETS = List.of(
            subnet("eth0", "192.0.2.1", 25, false),
            subnet("eth0", "2001:db8::1", 64, false),
            subnet("eth1", "192.0.2.129", 25, true));

    private static ServiceNetworkCheck.Subnet subnet(String device, String address, int prefix, boolean up) {
        return new ServiceNetworkCheck.Subnet(
                device, ServiceNetworkCheck.literal(address).orElseThrow(), prefix, up);
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.127, '', false",
        "192.0.2.128, '', true",
        "2001:db8::9, '', false",
        "198.51.100.1, '', true",
        "198.51.100.1, eth0, false",
        "192.0.2.9, eth1, true",
        "a.name, '', true"
    })
    void onlyTheDeviceOfTheAddressCounts(String ip, String nic, boolean reachable) {
        assertThat(ServiceNetworkCheck.isReachable(Map.of("ip", ip, "nic", nic), SUBNETS))
                .isEqualTo(reachable);
    }
}
