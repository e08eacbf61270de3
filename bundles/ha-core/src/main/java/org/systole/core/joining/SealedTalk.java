package org.systole.core.joining;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.transport.encryption.EncryptedStream;

/** XML messages over an {@link EncryptedStream} whose secret is the token. */
final class SealedTalk implements AutoCloseable {
    private static final int LONGEST = 1 << 20;
    private static final int PATIENCE_MILLIS = 40_000;

    private final Socket socket;
    private final EncryptedStream stream;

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
        this.stream =
                new EncryptedStream(socket, token.secret().getBytes(StandardCharsets.US_ASCII), "systole join", asks);
    }

    void say(Element message) throws IOException {
        stream.write(Xml.compact(message).getBytes(StandardCharsets.UTF_8));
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
        try {
            byte[] plain = stream.read(LONGEST);
            return Xml.parse("message", new String(plain, StandardCharsets.UTF_8));
        } catch (EncryptedStream.AuthenticationException e) {
            throw new WrongSecret();
        } catch (Xml.Malformed e) {
            throw new IOException("cannot read a message from the peer: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
