package org.systole.web.login;

import java.io.IOException;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.systole.core.console.Accounts.Account;
import org.systole.management.login.Logins;
import org.systole.support.Json;
import org.systole.web.http.Request;
import org.systole.web.http.Response;
import org.systole.web.login.Tickets.Purpose;
import org.systole.web.login.Tickets.Ticket;

/** Lets people in, and lets only pages of this console ask for changes. */
public final class Entrance {
    private static final int BAD_REQUEST = 400;
    private static final int FORBIDDEN = 403;
    private static final int MISDIRECTED = 421;
    private static final int TOO_MANY = 429;

    private final Logins logins;
    private final Predicate<String> ownName;
    private final Tickets tickets;
    private final Clock clock;

    /**
     * @param ownName whether people may call this server by the name; any other may be one that a stranger has led
     *     here, so that his page can read ours
     */
    public Entrance(Logins logins, Predicate<String> ownName, Clock clock) {
        this.logins = logins;
        this.ownName = ownName;
        this.tickets = new Tickets(logins, clock);
        this.clock = clock;
    }

    /** The answer to a request that is to be refused whoever sends it. */
    public Optional<Response> refusal(Request request) {
        String host = request.header("Host").orElse("");
        String name = host.replaceFirst(":[0-9]+$", "");
        if (!name.matches("[0-9.]+|\\[[0-9a-fA-F:.]+]|localhost") && !ownName.test(name)) {
            return Optional.of(says(
                    MISDIRECTED,
                    "Unknown host name '" + name + "'. Use the console's IP address, or add the name to"
                            + " console.nodes in management.conf."));
        }
        boolean changes = !request.method().matches("GET|HEAD");
        String own = (request.secure() ? "https://" : "http://") + host;
        if (changes && !request.header("Origin").orElse("").equals(own)) {
            return Optional.of(says(FORBIDDEN, "Cross-origin request refused: the origin must be " + own + "."));
        }
        return Optional.empty();
    }

    private static Response says(int status, String sentence) {
        return Response.json(status, Json.HTML_SAFE.write(Json.object("error", sentence)));
    }

    /** Cookies do not tell ports apart, and several consoles may be reached by one address through tunnels. */
    private static String cookie(Request request) {
        return "systole-" + request.header("Host").orElse("").replaceAll(".*:", "");
    }

    private Optional<Ticket> login(Request request) {
        return request.cookie(cookie(request)).flatMap(c -> tickets.read(Purpose.LOGIN, c));
    }

    /** Who asks, as he is now; empty for somebody who is not logged in. */
    public Optional<Account> account(Request request) {
        return login(request).flatMap(l -> logins.account(l.user()));
    }

    /** What the page has to send with a change; empty for who is not logged in. */
    public String token(Request request) {
        return login(request)
                .flatMap(l -> logins.seal(
                        l.user(), "token " + request.cookie(cookie(request)).orElse("")))
                .orElse("");
    }

    /** What lets the page go on at another node without asking for the password; empty for who is not logged in. */
    public String passage(Request request) {
        return login(request).flatMap(l -> tickets.issue(Purpose.GOING_ON, l)).orElse("");
    }

    /** Whom a change is to be made for: who is logged in, and asks by a page that this console gave him. */
    public Optional<Account> mayChange(Request request) {
        String token = token(request);
        String shown = request.header("X-Systole-Token").orElse("");
        return token.isEmpty() || !Tickets.same(token, shown) ? Optional.empty() : account(request);
    }

    /** Takes the user and the password of the form, or what a page of another node brought along. */
    public Response logIn(Request request) throws IOException {
        Map<String, String> form = request.form();
        if (form.containsKey("passage")) {
            return tickets.read(Purpose.GOING_ON, form.get("passage"))
                    .map(ticket -> {
                        tickets.end(form.get("passage"));
                        return letIn(request, ticket);
                    })
                    .orElseGet(() -> says(FORBIDDEN, "Your session is not valid on this node; log in again."));
        }
        String user = form.getOrDefault("user", Logins.ADMIN).strip();
        String given = form.getOrDefault("password", "");
        if (given.isEmpty() || user.isEmpty()) {
            return says(BAD_REQUEST, "Enter a user name and a password.");
        }
        Logins.Attempt attempt = logins.logIn(user, given, request.from().getHostAddress(), "the console");
        if (attempt.seconds() > 0) {
            String cause = attempt.delay().cause();
            return says(
                            TOO_MANY,
                            Character.toUpperCase(cause.charAt(0)) + cause.substring(1) + ". Try again in "
                                    + attempt.seconds() + " s.")
                    .with("Retry-After", String.valueOf(attempt.seconds()));
        }
        return attempt.account()
                .map(account -> letIn(
                        request,
                        new Ticket(
                                account.name(),
                                clock.instant()
                                        .plus(logins.sessionLifetime(account.name()))
                                        .getEpochSecond())))
                .orElseGet(() -> says(FORBIDDEN, "Login as '" + user + "' failed: invalid user name or password."));
    }

    private Response letIn(Request request, Ticket ticket) {
        return tickets.issue(Purpose.LOGIN, ticket)
                .map(cookie -> Response.json(200, "{}").with("Set-Cookie", set(request, cookie, "")))
                .orElseGet(() -> says(FORBIDDEN, "The user has been removed."));
    }

    /** Ends the login. */
    public Response logOut(Request request) {
        login(request).ifPresent(tickets::logOut);
        return Response.json(200, "{}").with("Set-Cookie", set(request, "", "; Max-Age=0"));
    }

    private static String set(Request request, String value, String more) {
        return cookie(request) + "=" + value + "; Path=/; HttpOnly; SameSite=Strict"
                + (request.secure() ? "; Secure" : "") + more;
    }
}
