package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jgroups.Address;
import org.jgroups.util.ExtendedUUID;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;

class MemberAddressTest {
    @Test
    void everyAddressSaysWhoseItIsAlsoAmongMoreThanAreRemembered() {
        Map<Address, MemberAddress> lives = new LinkedHashMap<>();
        for (int life = 1; life <= 3000; life++) {
            MemberAddress member = new MemberAddress(new NodeId("n1"), new Incarnation("uuid", "boot", life), "disk");
            lives.put(member.generate(), member);
        }

        lives.forEach((address, member) -> {
            assertThat(MemberAddress.of(address)).contains(member);
            assertThat(MemberAddress.of(address)).as("asked again").contains(member);
        });
    }

    @Test
    void theAddressOfAnotherProgramIsNobodys() {
        assertThat(MemberAddress.of(UUID.randomUUID())).isEmpty();
        assertThat(MemberAddress.of(ExtendedUUID.randomUUID("other"))).isEmpty();
    }
}
