package org.systole.core.joining;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.systole.cib.Element;
import org.systole.cib.Xml;

/**
 * Messages between two sides that know one secret, over one connection: AES-256-GCM with a key for each direction, made
 * of the secret and a random number of each side, so that nothing of an earlier talk opens here.
 */
final class SealedTalk implements AutoCloseable {
    private static final int LONGEST = 1 << 20;
    private static final int PATIENCE_MILLIS = 40_000;
    private static final int RANDOM = 16;

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final SecretKeySpec sending;
    private final SecretKeySpec receiving;
    private long sent;
    private long received;

    /** The other side has another secret. */
    static final class WrongSecret extends IOException {
        private static final long serialVersionUID = 1L;

        WrongSecret() {
            super("the peer uses a different token");
        }
    }

    /** @param asks whether this side opened the connection */
    SealedTalk(Socket socket, Token token, boolean asks) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(PATIENCE_MILLIS);
        this.in = new DataInputStream(socket.getInputStream());
        this.out = new DataOutputStream(socket.getOutputStream());
        byte[] own = new byte[RANDOM];
        new SecureRandom().nextBytes(own);
        out.write(own);
        out.flush();
        byte[] other = new byte[RANDOM];
        in.readFully(other);
        byte[] both = ByteBuffer.allocate(2 * RANDOM)
                .put(asks ? own : other)
                .put(asks ? other : own)
                .array();
        SecretKeySpec question = key(token, "question", both);
        SecretKeySpec answer = key(token, "answer", both);
        this.sending = asks ? question : answer;
        this.receiving = asks ? answer : question;
    }

    private static SecretKeySpec key(Token token, String direction, byte[] randoms) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(token.secret().getBytes(StandardCharsets.US_ASCII), "HmacSHA256"));
            mac.update(("systole join " + direction).getBytes(StandardCharsets.US_ASCII));
            return new SecretKeySpec(mac.doFinal(randoms), "AES");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks the required algorithm HMAC-SHA256", e);
        }
    }

    private static Cipher cipher(int mode, SecretKeySpec key, long number) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        byte[] nonce = ByteBuffer.allocate(12).putInt(0).putLong(number).array();
        cipher.init(mode, key, new GCMParameterSpec(128, nonce));
        return cipher;
    }

    void say(Element message) throws IOException {
        try {
            byte[] sealed = cipher(Cipher.ENCRYPT_MODE, sending, sent++)
                    .doFinal(Xml.compact(message).getBytes(StandardCharsets.UTF_8));
            out.writeInt(sealed.length);
            out.write(sealed);
            out.flush();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot encrypt a message with AES-256-GCM", e);
        }
    }

    /** Waits so many milliseconds for the next message. */
    Element hear(int millis) throws IOException {
        socket.setSoTimeout(millis);
        Element heard = hear();
        socket.setSoTimeout(PATIENCE_MILLIS);
        return heard;
    }

    /** Waits for the next message. */
    Element hear() throws IOException {
        int length;
        try {
            length = in.readInt();
        } catch (EOFException e) {
            throw new IOException("the peer closed the connection", e);
        }
        if (length < 0 || length > LONGEST) {
            throw new WrongSecret();
        }
        try {
            byte[] plain = cipher(Cipher.DECRYPT_MODE, receiving, received++).doFinal(in.readNBytes(length));
            return Xml.parse("message", new String(plain, StandardCharsets.UTF_8));
        } catch (AEADBadTagException e) {
            throw new WrongSecret();
        } catch (GeneralSecurityException | Xml.Malformed e) {
            throw new IOException("cannot read a message from the peer: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
