package org.systole.management.login;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Seals texts with a key that only this process has. */
record PasswordSeal(SecretKeySpec key) {
    private static final String FUNCTION = "HmacSHA256";
    private static final int KEY_BYTES = 32;

    static PasswordSeal random() {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return new PasswordSeal(new SecretKeySpec(key, FUNCTION));
    }

    String of(String text) {
        try {
            Mac mac = Mac.getInstance(FUNCTION);
            mac.init(key);
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support " + FUNCTION, e);
        }
    }

    @Override
    public String toString() {
        return "a seal";
    }
}
