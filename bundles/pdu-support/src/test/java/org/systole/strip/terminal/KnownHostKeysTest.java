package org.systole.strip.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.strip.Trouble;

class KnownHostKeysTest {
    private static final String FIRST = "SHA256:" + "A".repeat(43);
    private static final String SECOND = "SHA256:" + "B".repeat(43);
    private static final Login STRIP = login("strip", 22, "");

    @TempDir
    private Path base;

    private static Login login(String host, int port, String key) {
        return new Login(host, port, "apc", "s3cr3t", key, false);
    }

    private KnownHostKeys started() {
        return KnownHostKeys.of(Optional.of(base.toString()));
    }

    @Test
    void aKeyOutlastsARestartAndBelongsToOneAddressAndPort() throws Trouble {
        started().remember(STRIP, FIRST);

        assertThat(started().expected(login("STRIP", 22, ""))).isEqualTo(FIRST);
        assertThat(started().expected(login("strip", 23, ""))).isEmpty();
        assertThat(started().expected(login("../ssh-host-keys/strip", 22, ""))).isEmpty();
        assertThat(started().expected(login("strip", 22, SECOND))).isEqualTo(SECOND);
    }

    @Test
    void aDamagedFileAdmitsNoKeyUntilOneIsConfigured() throws IOException, Trouble {
        started().remember(STRIP, FIRST);
        Files.writeString(base.resolve("var/ssh-host-keys/strip_22"), "");
        assertThatThrownBy(() -> started().expected(STRIP)).hasMessageContainingAll("strip_22", "set ssh_host_key");

        started().remember(login("strip", 22, SECOND), SECOND);

        assertThat(started().expected(STRIP)).isEqualTo(SECOND);
    }

    @Test
    void aKeyThatCannotBeStoredIsKeptAndStoredLater() throws IOException, Trouble {
        Path obstacle = Files.createFile(base.resolve("var"));
        KnownHostKeys known = started();
        known.remember(STRIP, FIRST);
        assertThat(known.expected(STRIP)).isEqualTo(FIRST);

        Files.delete(obstacle);
        known.remember(STRIP, FIRST);

        assertThat(started().expected(STRIP)).isEqualTo(FIRST);
    }
}
