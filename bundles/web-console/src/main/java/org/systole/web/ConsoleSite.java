package org.systole.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.systole.core.console.Accounts.Account;
import org.systole.core.console.ClusterView.NodeView;
import org.systole.core.console.Console;
import org.systole.core.console.Insight;
import org.systole.core.console.Order;
import org.systole.core.model.Role;
import org.systole.management.event.EventLog;
import org.systole.management.login.Certificates;
import org.systole.management.login.Logins;
import org.systole.support.Json;
import org.systole.web.http.Request;
import org.systole.web.http.Response;
import org.systole.web.http.WebServer;
import org.systole.web.login.Entrance;
import org.systole.web.show.Live;
import org.systole.web.show.OutagesJson;
import org.systole.web.show.Stories;

/** Every address of the console, and who may ask for it. */
final class ConsoleSite implements WebServer.Site {
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int FORBIDDEN = 403;
    private static final int BAD_REQUEST = 400;

    private final Console console;
    private final Insight insight;
    private final Live live;
    private final EventLog events;
    private final List<String> certifiedNames;
    private final Logins logins;
    private final Entrance entrance;
    private final ConsoleSettings settings;
    private final Screens screens;
    private final Path reports;
    private final Path logFile;

    ConsoleSite(
            Console console,
            Insight insight,
            Live live,
            EventLog events,
            Logins logins,
            ConsoleSettings settings,
            Path base) {
        this.reports = base.resolve("var/reports");
        this.logFile = base.resolve("var/log/systole.log");
        this.console = console;
        this.insight = insight;
        this.live = live;
        this.events = events;
        this.logins = logins;
        this.settings = settings;
        this.certifiedNames = settings.certificate().isEmpty()
                ? List.of()
                : Certificates.hostNames(base.resolve(settings.certificate()));
        this.screens = new Screens(insight);
        this.entrance = new Entrance(logins, this::isOwnName, Clock.systemUTC());
    }

    private boolean isOwnName(String name) {
        return console.view().nodes().stream().anyMatch(n -> n.name().equalsIgnoreCase(name))
                || certifiedNames.stream().anyMatch(name::equalsIgnoreCase)
                || settings.nodes().stream()
                        .anyMatch(n -> n.toLowerCase(Locale.ROOT)
                                .matches("https?://\\Q" + name.toLowerCase(Locale.ROOT) + "\\E(:[0-9]+)?"));
    }

    /** Where browsers may find this and other nodes when this one is gone. */
    private List<String> others() {
        if (!settings.nodes().isEmpty() || settings.loopback()) {
            return settings.nodes();
        }
        return console.view().nodes().stream()
                .map(NodeView::name)
                .filter(n -> n.matches("[A-Za-z0-9.-]+"))
                .map(n -> "https://" + n + ":" + settings.port())
                .toList();
    }

    @Override
    public Response answer(Request request) throws IOException {
        if (request.path().equals("/alive")) {
            // Pages of other nodes look for one that answers; they learn nothing else.
            return Response.of(OK, "text/plain", new byte[] {'1'}).with("Cross-Origin-Resource-Policy", "cross-origin");
        }
        Optional<Response> refusal = entrance.refusal(request);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        try {
            return request.method().equals("POST") ? change(request) : read(request);
        } catch (IllegalArgumentException e) {
            return says(BAD_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    private static Response says(int status, String sentence) {
        return Response.json(status, Json.HTML_SAFE.write(Json.object("error", sentence)));
    }

    private Response read(Request request) throws IOException {
        String path = request.path();
        if (!path.startsWith("/api/")) {
            return Assets.file(path)
                    .map(r -> r.with("Content-Security-Policy", policy()))
                    .orElseGet(() -> says(NOT_FOUND, "Not found: " + path));
        }
        if (path.equals("/api/session")) {
            return Response.json(OK, session(request));
        }
        if (path.equals("/api/live")) {
            return Response.events(out -> live.tell(
                    () -> entrance.sees(request),
                    request.query("brief").equals("yes"),
                    (event, data) -> out.send("event: " + event + "\ndata: " + data + "\n\n")));
        }
        if (!entrance.sees(request)) {
            return says(FORBIDDEN, "Log in to see this.");
        }
        if (entrance.account(request)
                .filter(account -> Screens.isOpenTo(account, path))
                .isEmpty()) {
            return says(FORBIDDEN, Screens.CLOSED);
        }
        return switch (path) {
            case "/api/resource" -> Response.json(OK, Stories.of(insight.story(request.query("id"))));
            case "/api/report" -> report(Screens.archive(request.query("name")));
            case "/api/outages" -> Response.json(OK, OutagesJson.timeline(insight.outages(), request.query("hours")));
            case "/api/log" -> Response.json(OK, Json.HTML_SAFE.write(LogTail.of(logFile)));
            case "/api/events" -> Response.json(OK, Stories.of(events.since(since(request))));
            case "/api/events.csv" ->
                Response.of(
                                OK,
                                "text/csv; charset=utf-8",
                                Stories.table(Stories.matching(events.since(0), request.query("find")))
                                        .getBytes(StandardCharsets.UTF_8))
                        .with("Content-Disposition", "attachment; filename=\"systole-events.csv\"");
            default ->
                screens.read(path)
                        .map(json -> Response.json(OK, json))
                        .orElseGet(() -> says(NOT_FOUND, "Not found: " + path));
        };
    }

    private Response report(String name) throws IOException {
        try {
            return Response.of(OK, "application/gzip", Files.readAllBytes(reports.resolve(name)))
                    .with("Content-Disposition", "attachment; filename=\"" + name + "\"");
        } catch (NoSuchFileException e) {
            return says(NOT_FOUND, name + " was not found; this node keeps only its newest reports. Create a new one.");
        }
    }

    /** The newest event that the page knows. */
    private static long since(Request request) {
        String since = request.query("since");
        return since.matches("[0-9]{1,18}") ? Long.parseLong(since) : 0;
    }

    /** Scripts and styles of ours alone, nothing from elsewhere, in no other page's frame. */
    private String policy() {
        return "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self' "
                + String.join(" ", others())
                + "; form-action 'none'; base-uri 'none'; frame-ancestors 'none'; require-trusted-types-for 'script';"
                + " trusted-types 'none'";
    }

    private String session(Request request) {
        return Json.HTML_SAFE.write(Json.object(
                "node", console.view().node(),
                "token", entrance.token(request),
                "user", entrance.account(request).map(Account::name).orElse(""),
                "role", entrance.account(request).map(a -> a.role().word()).orElse(""),
                "passage", entrance.passage(request),
                "others", others()));
    }

    private Response change(Request request) throws IOException {
        return switch (request.path()) {
            case "/api/login" -> entrance.logIn(request);
            case "/api/logout" -> entrance.logOut(request);
            default -> {
                Optional<Account> account = entrance.mayChange(request);
                yield account.isPresent()
                        ? ordered(request, account.get())
                        : says(FORBIDDEN, "Your session has expired. Log in again; nothing was changed.");
            }
        };
    }

    private Response ordered(Request request, Account account) throws IOException {
        BiFunction<List<String>, String, Console.Call> calls = (words, input) -> logins.withRole(
                new Console.Call(words, account.name(), "web", request.from().getHostAddress(), input));
        Screens.Runner runner = (words, input) -> console.run(calls.apply(words, input));
        if (request.path().equals("/api/order")) {
            return order(request.form(), runner);
        }
        if (request.path().equals(PluginUpload.PATH)) {
            boolean allowed = account.role() == Role.ADMINISTRATOR;
            return Response.json(OK, PluginUpload.answer(request, allowed, console, words -> calls.apply(words, "")));
        }
        if (!Screens.isOpenTo(account, request.path())) {
            return says(FORBIDDEN, Screens.CLOSED);
        }
        return screens.ask(request.path(), request.form(Screens.LONGEST_FORM), runner)
                .map(json -> Response.json(OK, json))
                .orElseGet(() -> says(NOT_FOUND, "Not found: " + request.path()));
    }

    /** Does what is ordered, or says what it would lead to, by the command that a person would type. */
    private static Response order(Map<String, String> form, Screens.Runner runner) {
        String kind = form.getOrDefault("kind", "");
        Order order = new Order(
                Stream.of(Order.Kind.values())
                        .filter(k -> k.name().equals(kind))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("Unknown object kind '" + kind + "'.")),
                form.getOrDefault("object", ""),
                form.getOrDefault("verb", ""),
                form.getOrDefault("node", ""));
        return Response.json(OK, Screens.carry(order.words(), "", form, runner));
    }
}
