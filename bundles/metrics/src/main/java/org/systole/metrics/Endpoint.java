package org.systole.metrics;

import com.sun.net.httpserver.Authenticator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsExchange;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.management.login.HttpLogin;
import org.systole.management.login.Listener;
import org.systole.management.login.Logins;
import org.systole.support.DaemonThreads;

/** Metrics and health over HTTP. Only answers; nothing can be changed here. */
final class Endpoint implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Endpoint.class);
    private static final String GROUP = "/health/group/";

    /** So many may read slowly before others are turned away. */
    private static final int THREADS = 16 + Logins.MAX_WAITING;

    private static final String INDEX = """
            /metrics              for Prometheus
            /health/live          200 while this node is responsive
            /health/ready         200 while this node is online with quorum and may run services
            /health/cluster       200 while the cluster is HEALTHY
            /health/group/NAME    200 if the group, clone or resource runs here; ?role=promoted
            """;

    private final HttpServer http;
    private final ExecutorService workers;
    private final Watch watch;
    private final boolean guests;
    private final Supplier<Logins> logins;

    private Endpoint(HttpServer http, ExecutorService workers, Watch watch, boolean guests, Supplier<Logins> logins) {
        this.guests = guests;
        this.logins = logins;
        this.http = http;
        this.workers = workers;
        this.watch = watch;
    }

    /**
     * Serves from now on.
     *
     * @param guests whether they may read while ACLs are off
     * @param logins gives null while management has not opened
     * @throws IOException where the port is taken, or the address is not this node's
     */
    static Endpoint open(
            InetSocketAddress address, Optional<SSLContext> tls, boolean guests, Supplier<Logins> logins, Watch watch)
            throws IOException {
        HttpServer http = Listener.server(address, tls);
        ExecutorService workers = new ThreadPoolExecutor(
                0,
                THREADS,
                10,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                DaemonThreads.factory("systole-metrics-answer"));
        http.setExecutor(workers);
        Endpoint endpoint = new Endpoint(http, workers, watch, guests, logins);
        http.createContext("/", endpoint::answer);
        http.start();
        return endpoint;
    }

    int port() {
        return http.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            try {
                respond(exchange);
            } catch (RuntimeException e) {
                log.error("SY-1816 A request for {} failed; this is a bug in Systole.", exchange.getRequestURI(), e);
                say(exchange, new Health(500, "internal error in Systole; see the node's log file"));
            }
        }
    }

    private void respond(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (!List.of("GET", "HEAD").contains(exchange.getRequestMethod())) {
            exchange.getResponseHeaders().set("Allow", "GET, HEAD");
            say(exchange, new Health(405, "method not allowed; use GET or HEAD"));
        } else if (path.equals("/metrics")) {
            metrics(exchange);
        } else {
            say(exchange, health(path, exchange));
        }
    }

    private Health health(String path, HttpExchange exchange) {
        if (path.equals("/")) {
            return new Health(200, INDEX.strip());
        }
        if (path.equals("/health/live")) {
            return watch.refresh();
        }
        if (path.equals("/health/cluster")) {
            return known(reading -> admitsGuests(reading) ? Health.cluster(reading) : Health.verdict(reading));
        }
        if (path.equals("/health/ready")) {
            return forGuests(known(Health::ready));
        }
        if (path.startsWith(GROUP) && path.length() > GROUP.length()) {
            String query =
                    Optional.ofNullable(exchange.getRequestURI().getQuery()).orElse("");
            if (!query.isEmpty() && !query.startsWith("role=")) {
                return new Health(400, "invalid query '" + query + "'; expected role=ROLE, such as role=promoted");
            }
            String role = query.isEmpty() ? "" : query.substring("role=".length());
            return forGuests(known(reading -> Health.of(reading, path.substring(GROUP.length()), role)));
        }
        return new Health(404, path + " not found; available paths:\n" + INDEX.strip());
    }

    private boolean admitsGuests() {
        return watch.reading().map(this::admitsGuests).orElse(guests);
    }

    private boolean admitsGuests(Reading reading) {
        return guests && !reading.aclEnabled();
    }

    /** A health check needs no login, so its reason must not show more than a guest may see. */
    private Health forGuests(Health health) {
        return admitsGuests() ? health : health.withoutReason();
    }

    /** What is known of a state that cannot be read any more is no answer. */
    private Health known(Function<Reading, Health> question) {
        Health live = watch.refresh();
        return live.status() == 200 ? question.apply(watch.reading().orElseThrow()) : live;
    }

    private static void say(HttpExchange exchange, Health health) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        send(exchange, health.status(), (health.text() + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private static Optional<Health> refusal(Logins known, HttpExchange exchange) {
        if (!(exchange instanceof HttpsExchange)
                && !exchange.getRemoteAddress().getAddress().isLoopbackAddress()) {
            return Optional.of(new Health(
                    403,
                    "the metrics require a login, and a login requires TLS; set metrics.guests=no in management.conf,"
                            + " restart the node, and use https"));
        }
        if (known == null) {
            return Optional.of(new Health(503, "login is unavailable until the node's management has started"));
        }
        return new HttpLogin(known, "the metrics", (user, from) -> {}).authenticate(exchange)
                        instanceof Authenticator.Failure failure
                ? Optional.of(
                        new Health(failure.getResponseCode(), "log in as a user with read access to the whole cluster"))
                : Optional.empty();
    }

    private void metrics(HttpExchange exchange) throws IOException {
        watch.refresh(); // if it fails, the metrics show their age
        Optional<Health> refusal = admitsGuests() ? Optional.empty() : refusal(logins.get(), exchange);
        if (refusal.isPresent()) {
            say(exchange, refusal.get());
            return;
        }
        Sheet.Format format = Sheet.Format.accepted(header(exchange, "Accept"));
        boolean packed = header(exchange, "Accept-Encoding").contains("gzip");
        exchange.getResponseHeaders().set("Content-Type", format.contentType());
        if (packed) {
            exchange.getResponseHeaders().set("Content-Encoding", "gzip");
        }
        send(exchange, 200, watch.scrape(format, packed));
    }

    private static String header(HttpExchange exchange, String name) {
        return Optional.ofNullable(exchange.getRequestHeaders().get(name))
                .map(all -> String.join(",", all))
                .orElse("");
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(status, -1);
            return;
        }
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        http.stop(0);
        workers.shutdownNow();
    }
}
