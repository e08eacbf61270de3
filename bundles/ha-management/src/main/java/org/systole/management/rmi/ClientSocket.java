package org.systole.management.rmi;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/**
 * An accepted connection as RMI sees it. The client's first byte decides whether it uses TLS. That byte is read on the
 * connection's own thread, so a silent client delays no other.
 */
final class ClientSocket extends Socket {
    private static final int TLS_HANDSHAKE = 0x16;

    /** RMI's default is two hours. Its clients test an idle connection before they use it again. */
    private static final int IDLE_MILLIS = 60_000;

    /** RMI reads a connection and executes its calls on one thread. */
    private static final ThreadLocal<ClientSocket> CURRENT = new ThreadLocal<>();

    private final Socket accepted;
    private final Optional<SSLContext> tls;
    private final LookupDetector.Listener lookups;
    private final Consumer<ClientSocket> onClose;
    private final Runnable onSubscribe;

    private final RequestQuota quota = new RequestQuota();

    private volatile boolean subscribes;

    // Of the connection's thread.
    private InputStream in;
    private OutputStream out;
    private boolean encrypted;

    ClientSocket(
            Socket accepted,
            Optional<SSLContext> tls,
            LookupDetector.Listener lookups,
            Consumer<ClientSocket> onClose,
            Runnable onSubscribe) {
        this.accepted = accepted;
        this.tls = tls;
        this.lookups = lookups;
        this.onClose = onClose;
        this.onSubscribe = onSubscribe;
    }

    /** The connection whose call this thread executes. */
    static ClientSocket current() {
        return Optional.ofNullable(CURRENT.get())
                .orElseThrow(() -> new IllegalStateException("this thread serves no JMX connection"));
    }

    /** From now on it counts as a {@link Subscriber}: RMI keeps using it for notifications. */
    void awaitsNotifications() {
        if (!subscribes) {
            subscribes = true;
            onSubscribe.run();
        }
    }

    Optional<Subscriber> subscriber() {
        return subscribes
                        && !clientAddress().equals(getLocalAddress())
                        && !clientAddress().isLoopbackAddress()
                ? Optional.of(new Subscriber(getLocalAddress(), new InetSocketAddress(clientAddress(), getPort())))
                : Optional.empty();
    }

    boolean isEncrypted() {
        return encrypted;
    }

    private void negotiate() throws IOException {
        if (in != null) {
            return;
        }
        accepted.setSoTimeout(IDLE_MILLIS);
        PushbackInputStream plain = new PushbackInputStream(accepted.getInputStream());
        int first = plain.read();
        if (first < 0) {
            throw new EOFException("the client sent nothing");
        }
        encrypted = tls.isPresent() && first == TLS_HANDSHAKE;
        if (encrypted) {
            InputStream consumed = new ByteArrayInputStream(new byte[] {TLS_HANDSHAKE});
            Socket layered = tls.get().getSocketFactory().createSocket(accepted, consumed, true);
            in = new LookupDetector(layered.getInputStream(), lookups);
            out = layered.getOutputStream();
        } else {
            plain.unread(first);
            in = new LookupDetector(plain, lookups);
            out = accepted.getOutputStream();
        }
        in = quota.limit(in);
        out = quota.resetOnResponse(out);
        CURRENT.set(this);
    }

    RequestQuota quota() {
        return quota;
    }

    @Override
    public InputStream getInputStream() throws IOException {
        negotiate();
        return in;
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        negotiate();
        return out;
    }

    InetAddress clientAddress() {
        return accepted.getInetAddress();
    }

    /**
     * Hides the client's address from RMI. The JDK's registry accepts {@code bind}, {@code rebind} and {@code unbind}
     * from every local address, but refuses them from an unknown one before it reads their arguments.
     */
    @Override
    public InetAddress getInetAddress() {
        return null;
    }

    @Override
    public int getPort() {
        return accepted.getPort();
    }

    @Override
    public InetAddress getLocalAddress() {
        return accepted.getLocalAddress();
    }

    @Override
    public int getLocalPort() {
        return accepted.getLocalPort();
    }

    @Override
    public void setTcpNoDelay(boolean on) throws SocketException {
        accepted.setTcpNoDelay(on);
    }

    @Override
    public void setKeepAlive(boolean on) throws SocketException {
        accepted.setKeepAlive(on);
    }

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // the accepted socket has its own lock
    public void setSoTimeout(int millis) throws SocketException {
        accepted.setSoTimeout(millis == 0 ? IDLE_MILLIS : Math.min(millis, IDLE_MILLIS));
    }

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized")
    public void close() throws IOException {
        onClose.accept(this);
        quota.release();
        if (this.equals(CURRENT.get())) {
            CURRENT.remove();
        }
        try (accepted) {
            super.close();
        }
    }

    @Override
    public String toString() {
        return accepted.toString();
    }
}
