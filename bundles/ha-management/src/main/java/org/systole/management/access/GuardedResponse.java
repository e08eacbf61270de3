package org.systole.management.access;

import com.sun.net.httpserver.HttpExchange;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.util.Optional;
import org.systole.core.console.Accounts.Account;
import org.systole.management.login.Logins;

/** Ends a stream of server-sent events when its user may no longer read the cluster, or has a new password. */
final class GuardedResponse extends FilterOutputStream {
    private final HttpExchange exchange;
    private final Logins logins;
    private final String user;
    private final Optional<String> seal;

    GuardedResponse(HttpExchange exchange, Logins logins, String user) {
        super(exchange.getResponseBody());
        this.exchange = exchange;
        this.logins = logins;
        this.user = user;
        this.seal = logins.seal(user, "events");
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        String type = exchange.getResponseHeaders().getFirst("Content-Type");
        if (type != null && type.startsWith("text/event-stream") && !mayRead()) {
            out.close();
            throw new IOException(user + " no longer has permission to read this cluster");
        }
        out.write(bytes, offset, length);
    }

    /** Never waits for a directory, because one thread notifies all clients. Jolokia's heartbeats keep a role fresh. */
    private boolean mayRead() {
        return logins.accountWithoutWaiting(user).filter(Account::readsAll).isPresent()
                && logins.seal(user, "events").equals(seal);
    }
}
