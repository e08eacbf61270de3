package org.systole.core.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressesTest {
    @ParameterizedTest
    @CsvSource({
        "FD77:0:0:0:0:0:0:0001,fd77::1",
        "fd77::0:1,fd77::1",
        "::1,::1",
        "fd77::,fd77::",
        "2001:db8:0:0:1:0:0:1,2001:db8::1:0:0:1",
        "1:2:3:4:5:6:7:8,1:2:3:4:5:6:7:8",
        "fe80::1,fe80::1%eth0",
        "fe80::1%eth1,fe80::1%eth0",
        "ff12::77,ff12::77%eth0",
        "ff15::77,ff15::77",
        "::ffff:10.0.0.1,10.0.0.1",
        "010.000.0.01,10.0.0.1",
    })
    void anAddressHasOneSpelling(String written, String plain) {
        assertThat(Addresses.plain(written, "eth0")).isEqualTo(plain);
    }

    @Test
    void noSpellingChangesTheAddress() throws UnknownHostException {
        Random random = new Random(5);
        for (int i = 0; i < 2000; i++) {
            byte[] bytes = new byte[16];
            for (int at = 0; at < bytes.length; at++) {
                bytes[at] = random.nextInt(3) == 0 ? (byte) random.nextInt(256) : 0;
            }
            bytes[0] = (byte) 0xfd;
            InetAddress address = InetAddress.getByAddress(bytes);
            String text = Addresses.text(address);
            assertThat(InetAddress.getByName(text)).as(text).isEqualTo(address);
            assertThat(Addresses.plain(text, "")).isEqualTo(text);
        }
    }
}
