package org.systole.core.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkerKeyTest {
    private static KeyRing cluster() throws BadSettings {
        return AuthKeys.parse(
                "authkeys", List.of("auth 2", "1 sha1 the-first-cluster-key", "2 md5 the-second-cluster-key"));
    }

    @Test
    void theFileHasTheNumbersAndFingerprintsOfTheClusterKeys() throws BadSettings {
        List<String> lines = WorkerKey.file(cluster());
        KeyRing workers = AuthKeys.parse("authkeys", lines);

        assertThat(String.join("\n", lines)).doesNotContain("cluster-key");
        assertThat(workers.isForWorkers()).isTrue();
        assertThat(workers.active()).isEqualTo(2);
        assertThat(workers.fingerprints()).isEqualTo(cluster().fingerprints());
    }

    @Test
    void onlyTheClusterKeyGivesTheVotersSideOfAConnection() throws BadSettings {
        byte[] key =
                AuthKeys.parse("authkeys", WorkerKey.file(cluster())).keys().get(1);
        WorkerKey.Agreement worker = WorkerKey.agreeAsWorker(key);
        byte[] offer = worker.offer().array();

        assertThat(worker.secret().array())
                .isEqualTo(WorkerKey.agreeAsVoter(cluster().keys().get(1), offer))
                .isNotEqualTo(WorkerKey.agreeAsVoter(cluster().keys().get(2), offer))
                .isNotEqualTo(WorkerKey.agreeAsVoter(key, offer))
                .isNotEqualTo(WorkerKey.agreeAsWorker(key).secret().array());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> WorkerKey.agreeAsVoter(key, new byte[WorkerKey.PUBLIC_BYTES]));
    }

    @Test
    void theKeyAgreementCommutes() {
        byte[] base = HexFormat.of().parseHex("09" + "00".repeat(31));
        byte[] one = HexFormat.of().parseHex("17".repeat(32));
        byte[] two = HexFormat.of().parseHex("a5".repeat(32));
        assertThat(WorkerKey.multiply(one, WorkerKey.multiply(two, base)))
                .isEqualTo(WorkerKey.multiply(two, WorkerKey.multiply(one, base)));
    }

    @Test
    void aTruncatedOrMixedFileIsRefused() throws BadSettings {
        String line = WorkerKey.file(cluster()).get(2);
        for (int length = "1 worker".length(); length < line.length(); length++) {
            List<String> lines = List.of("auth 1", line.substring(0, length));
            assertThatThrownBy(() -> AuthKeys.parse("authkeys", lines)).hasMessageContaining("is damaged");
        }
        assertThatThrownBy(() -> AuthKeys.parse("authkeys", List.of("auth 1", line, "2 sha1 the-second-cluster-key")))
                .hasMessageContaining("both a cluster key and a workers' key");
    }
}
