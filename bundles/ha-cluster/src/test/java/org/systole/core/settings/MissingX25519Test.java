package org.systole.core.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MissingX25519Test {
    @Test
    void aWorkerWithTheWorkersKeyIsToldWhatToUseInstead(@TempDir Path base) throws IOException {
        KeyRing cluster = new KeyRing(1, new TreeMap<>(Map.of(1, "0123456789abcdef0123".getBytes(UTF_8))));
        Files.writeString(base.resolve("ha.cf"), "voters 127.0.0.1\n");
        Path keys = Files.write(base.resolve("authkeys"), WorkerKey.file(cluster));
        Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rw-------"));
        Provider curves = Security.getProvider("SunEC");
        int position = List.of(Security.getProviders()).indexOf(curves) + 1;

        Security.removeProvider(curves.getName());
        try {
            assertThatThrownBy(() -> new SettingsFiles(base, LocalNetwork.system()).load(Optional.of("w1")))
                    .isInstanceOf(BadSettings.class)
                    .hasMessageContainingAll("X25519", "FIPS", "copy a voter's authkeys");
        } finally {
            Security.insertProviderAt(curves, position);
        }
    }
}
