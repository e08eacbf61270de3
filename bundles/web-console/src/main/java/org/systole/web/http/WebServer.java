package org.systole.web.http;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.management.login.Logins;
import org.systole.support.DaemonThreads;

/**
 * Serves browsers. Who asks slowly or does not read is dropped; streams have room of their own, so that however many
 * pages are open another one can be. It has threads only while it is asked.
 */
public final class WebServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(WebServer.class);
    /** How long a browser may take to ask, and to read what it gets. */
    public static final Duration PATIENCE = Duration.ofSeconds(15);

    private static final int STREAMS = 32;
    private static final int OTHERS = 8 + Logins.MAX_WAITING;
    private static final int WAITING = 200;

    private final HttpServer http;
    private final ThreadPoolExecutor workers;
    private final Patience patience = new Patience();
    private final Duration limit;
    private final Semaphore streams = new Semaphore(STREAMS);
    private final boolean secure;

    /** What answers; called by several threads, and may take its time. */
    public interface Site {
        Response answer(Request request) throws IOException;
    }

    private WebServer(HttpServer http, boolean secure, Duration limit, Site site) {
        this.http = http;
        this.limit = limit;
        this.secure = secure;
        this.workers = new ThreadPoolExecutor(
                STREAMS + OTHERS,
                STREAMS + OTHERS,
                5,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(), // as many as there are connections; the start script limits these
                DaemonThreads.factory("systole-console"));
        workers.allowCoreThreadTimeOut(true);
        http.setExecutor(task -> workers.execute(() -> patience.during(limit, task)));
        http.createContext("/", exchange -> answer(exchange, site));
    }

    /**
     * Serves from now on.
     *
     * @param tls empty for plain HTTP
     * @param limit how long a browser may take to ask, and to read what it gets
     * @throws IOException where the address cannot be opened
     */
    public static WebServer open(InetSocketAddress address, Optional<SSLContext> tls, Duration limit, Site site)
            throws IOException {
        HttpServer http = tls.isPresent() ? HttpsServer.create(address, WAITING) : HttpServer.create(address, WAITING);
        tls.ifPresent(context -> ((HttpsServer) http).setHttpsConfigurator(new HttpsConfigurator(context)));
        WebServer server = new WebServer(http, tls.isPresent(), limit, site);
        http.start();
        return server;
    }

    public int port() {
        return http.getAddress().getPort();
    }

    /** Only an exception makes the JDK's server forget a broken connection, which else counts towards its limit. */
    private void answer(HttpExchange exchange, Site site) throws IOException {
        try (exchange) {
            Patience.Watch watch = patience.watch();
            Request request = new Request(exchange, secure, watch);
            if (!request.method().equals("POST")) {
                watch.forget(); // the answer may take its time; a form is read first
            }
            Response response = site.answer(request);
            watch.allow(limit);
            if (response.streams()) {
                stream(exchange, response, watch);
            } else {
                begin(exchange, response, response.body().length == 0 ? -1 : response.body().length);
                if (response.body().length > 0 && !request.method().equals("HEAD")) {
                    exchange.getResponseBody().write(response.body());
                }
            }
            exchange.getResponseBody().close(); // closing the exchange would hide a failure
        } catch (IOException e) {
            log.debug("A browser disconnected or stopped reading: {}", e.toString());
            throw e;
        } catch (RuntimeException e) {
            log.error(
                    "SY-1822 The console failed to handle a request for {}.",
                    exchange.getRequestURI().getPath(),
                    e);
            throw e;
        }
    }

    private static void begin(HttpExchange exchange, Response response, long length) throws IOException {
        Headers headers = exchange.getResponseHeaders();
        headers.set("Content-Type", response.type());
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("X-Frame-Options", "DENY");
        headers.set("Referrer-Policy", "no-referrer");
        headers.set("Cross-Origin-Resource-Policy", "same-origin");
        headers.set("Cross-Origin-Opener-Policy", "same-origin");
        headers.set("Cache-Control", "no-store");
        response.headers().forEach(headers::set);
        exchange.sendResponseHeaders(response.status(), length);
    }

    private void stream(HttpExchange exchange, Response response, Patience.Watch watch) throws IOException {
        if (!streams.tryAcquire()) {
            begin(exchange, Response.json(503, ""), -1);
            return;
        }
        try {
            begin(exchange, response, 0);
            OutputStream body = exchange.getResponseBody();
            watch.forget();
            response.stream().to(text -> {
                watch.allow(limit);
                body.write(text.getBytes(StandardCharsets.UTF_8));
                body.flush();
                watch.forget();
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            streams.release();
        }
    }

    @Override
    public void close() {
        http.stop(0);
        workers.shutdownNow();
        patience.close();
    }
}
