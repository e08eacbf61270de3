package org.systole.support;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** HMAC-SHA256 with keys of any length, also where the provider is in FIPS mode. */
public final class Hmac {
    private static final String ALGORITHM = "HmacSHA256";
    private static final int PADDED_KEY_BYTES = 32;

    private Hmac() {}

    /**
     * The code of the concatenated parts. NSS in FIPS mode refuses a short key, so it is padded with zero bytes. HMAC
     * does the same (RFC 2104), so the result does not change.
     */
    public static byte[] sha256(byte[] key, byte[]... parts) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(Arrays.copyOf(key, Math.max(key.length, PADDED_KEY_BYTES)), ALGORITHM));
            for (byte[] part : parts) {
                mac.update(part);
            }
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime cannot compute " + ALGORITHM + ": " + e.getMessage(), e);
        }
    }
}
