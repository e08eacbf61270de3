package org.systole.management.login;

import com.sun.net.httpserver.Authenticator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpPrincipal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Basic authentication; for whoever may see all of the cluster. Only for loopback or TLS. */
public final class HttpLogin extends Authenticator {
    private static final String REALM = "systole";
    private static final int UNKNOWN = 401;
    private static final int FORBIDDEN = 403;
    private static final int TOO_MANY = 429;
    private static final int UNAVAILABLE = 503;

    private final Logins logins;
    private final String entrance;
    private final BiConsumer<String, String> admitted;

    /**
     * @param entrance what it guards, for the log
     * @param admitted told name and address, on the thread that goes on to answer
     */
    public HttpLogin(Logins logins, String entrance, BiConsumer<String, String> admitted) {
        this.entrance = entrance;
        this.admitted = admitted;
        this.logins = logins;
    }

    @Override
    public Result authenticate(HttpExchange exchange) {
        Optional<String[]> given = Optional.ofNullable(
                        exchange.getRequestHeaders().getFirst("Authorization"))
                .filter(header -> header.regionMatches(true, 0, "Basic ", 0, 6))
                .flatMap(header -> pair(header.substring(6).strip()));
        if (given.isEmpty()) {
            return ask(exchange);
        }
        String from = exchange.getRemoteAddress().getAddress().getHostAddress();
        Logins.Attempt attempt = logins.logIn(given.get()[0], given.get()[1], from, entrance);
        if (attempt.seconds() > 0) {
            exchange.getResponseHeaders().set("Retry-After", String.valueOf(attempt.seconds()));
            return new Failure(attempt.delay() == Logins.Delay.UNAVAILABLE ? UNAVAILABLE : TOO_MANY);
        }
        if (attempt.account().isEmpty()) {
            return ask(exchange);
        }
        String user = attempt.account().get().name();
        if (!attempt.account().get().readsAll()) {
            return forbid(exchange, user); // beans and metrics show everything
        }
        // Not as an attribute of the exchange, where Jolokia looks: Java's server shares those among all requests.
        admitted.accept(user, from);
        return new Success(new HttpPrincipal(user, REALM));
    }

    /** The server's own response would have no body. It closes the connection when it finds this one. */
    private static Result forbid(HttpExchange exchange, String user) {
        try {
            sendRefusal(exchange, FORBIDDEN, "ACLs are enabled, and " + user + " lacks an ACL role that reads /cib.");
        } catch (IOException e) {
            exchange.close();
        }
        return new Failure(FORBIDDEN);
    }

    /** Responds with one line of text. */
    public static void sendRefusal(HttpExchange exchange, int status, String line) throws IOException {
        byte[] body = (line + "\n").getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.getResponseBody().close();
    }

    private static Result ask(HttpExchange exchange) {
        exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"" + REALM + "\", charset=\"UTF-8\"");
        return new Failure(UNKNOWN);
    }

    private static Optional<String[]> pair(String encoded) {
        try {
            String[] pair = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8).split(":", 2);
            return Optional.of(pair).filter(p -> p.length == 2);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
