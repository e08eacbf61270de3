package org.systole.core.node.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;

class ReservedAddressesTest {
    private static boolean refuses(String address) {
        return new ReservedAddresses(List.of("", "192.0.2.1", "2001:db8::1"))
                .refusal(new ResourceId("vip"), "ocf:heartbeat:IPaddr2", Map.of("ip", address))
                .isPresent();
    }

    @Test
    void refusesEverySpellingOfAClusterOrLoopbackAddress() {
        assertThat(List.of("192.0.2.1", " 192.0.2.1/24", "2001:DB8:0::1", "127.0.1.1", "::1"))
                .allMatch(ReservedAddressesTest::refuses);
    }

    @Test
    void leavesOtherValuesToTheAgent() {
        assertThat(List.of("", "192.0.2.10", "192.0.2.1600", "node1", ":::")).noneMatch(ReservedAddressesTest::refuses);
    }
}
