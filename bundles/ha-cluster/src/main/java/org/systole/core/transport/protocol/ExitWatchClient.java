package org.systole.core.transport.protocol;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jgroups.Address;
import org.jgroups.util.Util;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.thread.EssentialThread;

/**
 * Keeps an idle connection to one member. The member has probably exited if that connection ends and no new one can be
 * made. Either alone is no evidence, because a firewall can cause it.
 */
final class ExitWatchClient implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(ExitWatchClient.class);
    private static final int CONNECT_MILLIS = 300;
    private static final long RETRY_MILLIS = 1000;

    /** An exiting process can still accept a connection. Later attempts wait, in case every connection is closed. */
    private static final int IMMEDIATE_RECONNECTS = 3;

    private final InetAddress local;
    private final Function<Address, Optional<InetSocketAddress>> ports;
    private final Consumer<Address> exited;
    private final Semaphore changes = new Semaphore(0);
    private volatile Address member;
    private volatile Socket socket;
    private volatile boolean closed;

    ExitWatchClient(InetAddress local, Function<Address, Optional<InetSocketAddress>> ports, Consumer<Address> exited) {
        this.local = local;
        this.ports = ports;
        this.exited = exited;
        new EssentialThread(this::run, "systole-exit-client").start();
    }

    /** Returns at once. Null means no member. */
    synchronized void watch(Address next) {
        if (!Objects.equals(member, next)) {
            member = next;
            Util.close(socket);
            changes.release();
        }
    }

    private void run() {
        try {
            while (!closed) {
                Address watched = member;
                if (watched != null) {
                    ports.apply(watched).ifPresent(port -> awaitExit(watched, port));
                }
                if (changes.tryAcquire(watched == null ? Long.MAX_VALUE : RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
                    changes.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitExit(Address watched, InetSocketAddress port) {
        for (int attempt = 0; attempt <= IMMEDIATE_RECONNECTS; attempt++) {
            if (!holdConnection(watched, port)) {
                if (attempt > 0 && watched.equals(member)) {
                    exited.accept(watched);
                }
                return;
            }
        }
    }

    /** Returns true when the connection has ended, and false if it could not be made. */
    private boolean holdConnection(Address watched, InetSocketAddress port) {
        Socket connection = new Socket(Proxy.NO_PROXY);
        socket = connection;
        try (connection) {
            if (watched.equals(member)) {
                connection.bind(new InetSocketAddress(local, 0));
                connection.connect(port, CONNECT_MILLIS);
                connection.getInputStream().read();
            }
        } catch (IOException e) {
            log.trace("no connection to {}", port, e);
        }
        return connection.isConnected();
    }

    @Override
    public void close() {
        closed = true;
        watch(null);
        changes.release();
    }
}
