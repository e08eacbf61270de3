package org.systole.core.transport.encryption;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.concurrent.Semaphore;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.systole.support.Hmac;

/**
 * Frames between two parties that share a secret, with AES-256-GCM. Each direction has its own key, derived from the
 * secret and a random number of each side, so no recorded frame is accepted again. One reader and one writer at a time.
 */
public final class EncryptedStream implements Closeable {
    private static final int RANDOM_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final int PART_BYTES = 16 << 10;
    /** Each worker has a sending thread. If hundreds encrypted a snapshot at once, they would starve the controller. */
    private static final Semaphore LARGE_FRAMES =
            new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), true);

    private final Socket socket;
    private final DataInputStream in;
    private final Direction sending;
    private final Direction receiving;

    /** The other side has another secret, or does not speak this protocol. */
    public static final class AuthenticationException extends IOException {
        private static final long serialVersionUID = 1L;

        public AuthenticationException() {
            super("the peer uses a different key");
        }
    }

    private static final class Direction {
        private final Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        private final SecretKeySpec key;
        private long frames;

        Direction(byte[] secret, String label, byte[] randoms) throws GeneralSecurityException {
            key = new SecretKeySpec(Hmac.sha256(secret, label.getBytes(StandardCharsets.US_ASCII), randoms), "AES");
        }

        byte[] apply(int mode, byte[] input) throws AuthenticationException {
            byte[] nonce =
                    ByteBuffer.allocate(NONCE_BYTES).putInt(0).putLong(frames++).array();
            try {
                cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
                return cipher.doFinal(input);
            } catch (AEADBadTagException e) {
                throw new AuthenticationException();
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("cannot use AES-256-GCM", e);
            }
        }
    }

    /** Exchanges the random numbers. The purpose separates the keys of different protocols. */
    public EncryptedStream(Socket socket, byte[] secret, String purpose, boolean client) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        byte[] own = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(own);
        socket.getOutputStream().write(own);
        byte[] other = new byte[RANDOM_BYTES];
        in.readFully(other);
        byte[] both = ByteBuffer.allocate(2 * RANDOM_BYTES)
                .put(client ? own : other)
                .put(client ? other : own)
                .array();
        try {
            this.sending = new Direction(secret, purpose + (client ? " question" : " answer"), both);
            this.receiving = new Direction(secret, purpose + (client ? " answer" : " question"), both);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks AES-GCM", e);
        }
    }

    public void write(byte[] frame) throws IOException {
        byte[] encrypted = frame.length > PART_BYTES ? encryptLarge(frame) : sending.apply(Cipher.ENCRYPT_MODE, frame);
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + encrypted.length)
                        .putInt(encrypted.length)
                        .put(encrypted)
                        .array());
    }

    private byte[] encryptLarge(byte[] frame) throws AuthenticationException {
        LARGE_FRAMES.acquireUninterruptibly();
        try {
            return sending.apply(Cipher.ENCRYPT_MODE, frame);
        } finally {
            LARGE_FRAMES.release();
        }
    }

    /** Is told how much of a frame has arrived. These bytes are not authenticated yet. */
    public interface Progress {
        void received(int bytes, int frameBytes);
    }

    /** Waits for the next frame, and returns it only if it is authentic. */
    public byte[] read(int maxBytes) throws IOException {
        return read(maxBytes, (bytes, frameBytes) -> {});
    }

    /** Like {@link #read(int)}, and reports the progress. */
    public byte[] read(int maxBytes, Progress progress) throws IOException {
        try {
            int length = in.readInt();
            if (length < TAG_BYTES || length - TAG_BYTES > maxBytes) {
                throw new AuthenticationException();
            }
            byte[] part = new byte[Math.min(length, PART_BYTES)];
            ByteArrayOutputStream encrypted = new ByteArrayOutputStream(part.length);
            while (encrypted.size() < length) {
                int count = in.read(part, 0, Math.min(part.length, length - encrypted.size()));
                if (count < 0) {
                    throw new EOFException();
                }
                encrypted.write(part, 0, count);
                progress.received(encrypted.size(), length);
            }
            return receiving.apply(Cipher.DECRYPT_MODE, encrypted.toByteArray());
        } catch (EOFException e) {
            throw new IOException("the peer closed the connection", e);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
