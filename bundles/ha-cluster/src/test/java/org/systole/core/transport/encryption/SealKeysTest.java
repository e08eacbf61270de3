package org.systole.core.transport.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.Provider;
import java.security.Security;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.systole.core.settings.KeyRing;

class SealKeysTest {
    /** NSS in FIPS mode refuses a shorter key for HMAC-SHA256. */
    private static final int SHORTEST_FIPS_KEY = 16;

    /** The expected values come from Python's hmac module, with the unpadded salt and key of earlier versions. */
    @Test
    void derivesTheKeysOfEarlierVersionsWithoutAShortHmacKey() throws GeneralSecurityException {
        KeyLengthRecorder recorder = new KeyLengthRecorder();
        Security.insertProviderAt(recorder, 1);
        try {
            KeyRing ring = new KeyRing(1, new TreeMap<>(Map.of(1, "secret".getBytes(UTF_8))));
            LifeKey key =
                    new SealKeys(ring, "demo").key(1, "life".getBytes(UTF_8)).orElseThrow();

            assertThat(HexFormat.of().formatHex(key.nonce(0, new byte[] {'x'}, 0, 1)))
                    .isEqualTo("bac7eceee0d1efae2d76d41d");
            assertThat(ring.fingerprints()).containsEntry(1, "9a0d6b23b1379824");
            assertThat(recorder.lengths).isNotEmpty().allMatch(length -> length >= SHORTEST_FIPS_KEY);
        } finally {
            Security.removeProvider(recorder.getName());
        }
    }

    /** Declines each key after it has recorded its length, so that the next provider does the work. */
    @SuppressWarnings("serial")
    private static final class KeyLengthRecorder extends Provider {
        private final List<Integer> lengths = new CopyOnWriteArrayList<>();

        KeyLengthRecorder() {
            super("KeyLengthRecorder", "1", "records the lengths of HMAC keys");
            putService(new Service(this, "Mac", "HmacSHA256", "none", List.of(), Map.of()) {
                @Override
                public boolean supportsParameter(Object key) {
                    lengths.add(((Key) key).getEncoded().length);
                    return false;
                }
            });
        }
    }
}
