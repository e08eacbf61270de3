package org.systole.strip.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.stream.Stream;
import net.schmizz.sshj.Config;
import org.junit.jupiter.api.Test;

class AlgorithmsTest {
    @Test
    void offersCurve25519OnlyIfTheRuntimeHasIt() {
        assertThat(offered()).contains("curve25519-sha256", "ssh-ed25519");
        Provider curves = Security.getProvider("SunEC");
        int position = List.of(Security.getProviders()).indexOf(curves) + 1;

        Security.removeProvider(curves.getName());
        try {
            assertThat(offered())
                    .contains("ecdh-sha2-nistp256", "rsa-sha2-256")
                    .noneMatch(name -> name.contains("25519"));
        } finally {
            Security.insertProviderAt(curves, position);
        }
    }

    private static List<String> offered() {
        Config config = Algorithms.config(false);
        return Stream.concat(config.getKeyExchangeFactories().stream(), config.getKeyAlgorithms().stream())
                .map(algorithm -> algorithm.getName())
                .toList();
    }
}
