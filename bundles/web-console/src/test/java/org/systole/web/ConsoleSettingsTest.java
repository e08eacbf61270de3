package org.systole.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsoleSettingsTest {
    @TempDir
    private Path base;

    private ConsoleSettings of(String text) throws IOException {
        return ConsoleSettings.of(Files.writeString(base.resolve("management.conf"), text));
    }

    @Test
    void withoutAFileOnlyThisMachineReachesIt() {
        ConsoleSettings usual = ConsoleSettings.of(base.resolve("missing"));

        assertThat(usual.port()).isEqualTo(7630);
        assertThat(usual.loopback()).isTrue();
        assertThat(usual.guests()).isTrue();
        assertThat(usual.problems()).isEmpty();
    }

    @Test
    void takesWhatIsSet() throws IOException {
        ConsoleSettings set = of("jmx.port=0\nconsole.port=0\nconsole.address=10.0.0.1\nconsole.guests=no\n"
                + "console.nodes=https://a:7630, https://10.0.0.2:7630\n");

        assertThat(set.port()).isZero();
        assertThat(set.loopback()).isFalse();
        assertThat(set.guests()).isFalse();
        assertThat(set.nodes()).containsExactly("https://a:7630", "https://10.0.0.2:7630");
        assertThat(set.problems()).isEmpty();
    }

    @Test
    void whatMakesNoSenseIsNamedAndOpensNothing() throws IOException {
        ConsoleSettings set =
                of("console.port=x\nconsole.address=everywhere\nconsole.guests=maybe\nconsole.colour=red\n"
                        + "console.key=key.pem\nconsole.nodes=javascript:alert(1)\n");

        assertThat(set.port()).isEqualTo(7630);
        assertThat(set.loopback()).isTrue();
        assertThat(set.guests()).isFalse();
        assertThat(set.nodes()).isEmpty();
        assertThat(set.problems()).hasSize(6).allMatch(p -> p.contains("management.conf: "));
        assertThat(of("console.address=10.0.0.300").problems()).hasSize(1);
    }

    @Test
    void anotherAddressAdmitsGuestsOnlyOnRequest() throws IOException {
        assertThat(of("console.address=0.0.0.0").guests()).isFalse();
        assertThat(of("console.address=10.0.0.1").guests()).isFalse();
        assertThat(of("console.address=::1").guests()).isTrue();
        assertThat(of("console.address=10.0.0.1\nconsole.guests=yes").guests()).isTrue();
    }

    @Test
    void acceptsIpv6Addresses() throws IOException {
        assertThat(of("console.address=fd77::1").problems()).isEmpty();
        assertThat(of("console.address=::").loopback()).isFalse();
        assertThat(of("console.address=::1").loopback()).isTrue();
        assertThat(of("console.address=fd77:::1").problems()).hasSize(1);
    }

    @Test
    void aFileThatCannotBeReadAdmitsNoGuests() throws IOException {
        assertThat(of("console.key=C:\\users\nconsole.guests=no\n").guests()).isFalse();
        assertThat(ConsoleSettings.of(Files.createSymbolicLink(base.resolve("link"), base.resolve("unmounted")))
                        .guests())
                .isFalse();
    }
}
