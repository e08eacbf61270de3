package org.systole.management.access;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.systole.management.bean.CallingUser;
import org.systole.management.login.HttpLogin;
import org.systole.management.login.Logins;
import org.systole.management.login.RequestSize;

/** Refuses an oversized request before Jolokia parses it. */
record LimitedBodyHandler(HttpHandler next, Logins logins, Semaphore running) implements HttpHandler {
    /** Bounds the memory for requests. The server has more threads, for those that wait for a login provider. */
    static final int CONCURRENT = 4;

    private static final int TOO_LARGE = 413;

    /** Each JSON value takes far more memory than its text. */
    private static final int MAX_VALUES = 100_000;

    LimitedBodyHandler(HttpHandler next, Logins logins) {
        this(next, logins, new Semaphore(CONCURRENT, true));
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        running.acquireUninterruptibly();
        try {
            read(exchange);
        } finally {
            running.release();
        }
    }

    private void read(HttpExchange exchange) throws IOException {
        byte[] start = exchange.getRequestBody().readNBytes(RequestSize.ORDINARY + 1);
        if (start.length <= RequestSize.ORDINARY) {
            pass(exchange, start);
        } else if (logins.isAdministrator(CallingUser.name()) && RequestSize.beginLarge()) {
            try {
                pass(
                        exchange,
                        new SequenceInputStream(new ByteArrayInputStream(start), exchange.getRequestBody())
                                .readNBytes(RequestSize.LARGE + 1));
            } finally {
                RequestSize.endLarge();
            }
        } else {
            refuse(exchange);
        }
    }

    private void pass(HttpExchange exchange, byte[] body) throws IOException {
        if (body.length > RequestSize.LARGE
                || IntStream.range(0, body.length)
                                .filter(i -> ",[{".indexOf(body[i]) >= 0)
                                .count()
                        > MAX_VALUES) {
            refuse(exchange);
        } else {
            exchange.setStreams(
                    new ByteArrayInputStream(body), new GuardedResponse(exchange, logins, CallingUser.name()));
            next.handle(exchange);
        }
    }

    private static void refuse(HttpExchange exchange) throws IOException {
        HttpLogin.sendRefusal(
                exchange,
                TOO_LARGE,
                "The request exceeds the limit of 512 KiB or 100000 values;"
                        + " administrators may send 24 MiB, one request at a time.");
    }
}
