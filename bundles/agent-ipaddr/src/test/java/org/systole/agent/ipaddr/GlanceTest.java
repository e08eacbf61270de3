package org.systole.agent.ipaddr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GlanceTest {
    private static final String ROUTES = """
            Main:
              +-- 0.0.0.0/0 3 0 5
                    |-- 10.77.0.1
                       /32 link UNICAST
                    |-- 10.77.0.102
                       /32 link UNICAST
            Local:
                    |-- 10.77.0.10
                       /32 host LOCAL
                    |-- 10.77.0.102
                       /32 host LOCAL
            """;

    @TempDir
    private Path directory;

    private Glance glance(String routes, String version6) throws IOException {
        return new Glance(
                Files.writeString(directory.resolve("fib_trie"), routes),
                Files.writeString(directory.resolve("if_inet6"), version6));
    }

    private static Address address(String text) {
        return Address.of(text).orElseThrow();
    }

    @Test
    void seesWhichAddressesAreHere() throws IOException {
        Glance glance = glance(ROUTES, "fd000000000000000000000000000007 02 40 00 80     eth0\n");

        assertThat(glance.isHere(address("10.77.0.102"))).isTrue();
        assertThat(glance.isHere(address("10.77.0.10"))).isTrue();
        assertThat(glance.isHere(address("10.77.0.1")))
                .as("only a route leads there")
                .isFalse();
        assertThat(glance.isHere(address("10.77.0.2"))).isFalse();
        assertThat(glance.isHere(address("fd00::7"))).isTrue();
        assertThat(glance.isHere(address("fd00::8"))).isFalse();
    }

    @Test
    void seesAnAddressGo() throws IOException {
        Glance glance = glance(ROUTES, "");
        BooleanSupplier sign = () -> glance.isHere(address("10.77.0.102"));
        assertThat(sign.getAsBoolean()).isTrue();

        glance(ROUTES.replace("host LOCAL", "link BROADCAST"), "");

        await().atMost(Duration.ofSeconds(30)).until(() -> !sign.getAsBoolean());
    }
}
