package org.systole.core.transport.encryption;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReference;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** The key of one sender's life. It keeps a cipher, as making one costs more than a message does. Thread-safe. */
final class LifeKey {
    static final int TAG_BITS = 128;
    static final int NONCE_BYTES = 12;

    private final SecretKeySpec key;
    private final SecretKeySpec nonceKey;
    private final AtomicReference<Mac> idleMac = new AtomicReference<>();
    private final AtomicReference<Cipher> idle = new AtomicReference<>();

    LifeKey(byte[] key, byte[] nonceKey) {
        this.key = new SecretKeySpec(key, "AES");
        this.nonceKey = new SecretKeySpec(nonceKey, "HmacSHA256");
    }

    /** The counter, padded to the length of a nonce. */
    static byte[] nonce(long counter) {
        return ByteBuffer.allocate(NONCE_BYTES).putInt(0).putLong(counter).array();
    }

    /**
     * The nonce of a message. A machine that resumes from a memory snapshot repeats its counters and its random
     * numbers, so the nonce also depends on the content.
     */
    byte[] nonce(long counter, byte[] plain, int offset, int length) throws GeneralSecurityException {
        Mac mac = idleMac.getAndSet(null);
        if (mac == null) {
            mac = Mac.getInstance(nonceKey.getAlgorithm());
            mac.init(nonceKey);
        }
        mac.update(nonce(counter));
        mac.update(plain, offset, length);
        byte[] nonce = Arrays.copyOf(mac.doFinal(), NONCE_BYTES);
        idleMac.set(mac);
        return nonce;
    }

    /** A cipher for one message, the caller's alone. */
    Cipher lend(int mode, byte[] nonce) throws GeneralSecurityException {
        Cipher kept = idle.getAndSet(null);
        Cipher cipher = kept == null ? Cipher.getInstance("AES/GCM/NoPadding") : kept;
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        return cipher;
    }

    /** After it has done its message without a fault. */
    void takeBack(Cipher cipher) {
        idle.set(cipher);
    }
}
