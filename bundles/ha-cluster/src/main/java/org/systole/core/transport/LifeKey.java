package org.systole.core.transport;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.concurrent.atomic.AtomicReference;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** The key of one sender's life. It keeps a cipher, as making one costs more than a message does. Thread-safe. */
final class LifeKey {
    static final int TAG_BITS = 128;

    private final SecretKeySpec key;
    private final AtomicReference<Cipher> idle = new AtomicReference<>();

    LifeKey(byte[] key) {
        this.key = new SecretKeySpec(key, "AES");
    }

    /** A cipher for the message of this number, the caller's alone. */
    Cipher lend(int mode, long counter) throws GeneralSecurityException {
        byte[] nonce = ByteBuffer.allocate(12).putInt(0).putLong(counter).array();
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
