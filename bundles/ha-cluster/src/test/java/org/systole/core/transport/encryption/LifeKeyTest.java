package org.systole.core.transport.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import org.junit.jupiter.api.Test;

class LifeKeyTest {
    @Test
    void aResumedSnapshotRepeatsItsCounterButNotItsNonce() throws GeneralSecurityException {
        LifeKey key = new LifeKey(new byte[32], new byte[] {1});
        byte[] texts = {1, 2};

        assertThat(key.nonce(7, texts, 0, 1))
                .hasSize(LifeKey.NONCE_BYTES)
                .isNotEqualTo(key.nonce(7, texts, 1, 1))
                .isNotEqualTo(key.nonce(8, texts, 0, 1));
    }
}
