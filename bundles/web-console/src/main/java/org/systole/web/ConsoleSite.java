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
import java.util.Set;
import org.systole.core.console.Accounts.Account;
import org.systole.core.console.ClusterView.NodeView;
import org.systole.core.console.Console;
import org.systole.core.console.Insight;
import org.systole.core.model.Role;
import org.systole.management.event.EventLog;
import org.systole.management.login.Certificates;
import org.systole.management.login.Logins;
import org.systole.support.DaemonThreads;
import org.systole.support.Json;
import org.systole.web.action.Actions;
import org.systole.web.http.Request;
import org.systole.web.http.Response;
import org.systole.web.http.WebServer;
import org.systole.web.login.Entrance;
import org.systole.web.show.Live;
import org.systole.web.show.Stories;

/** Every address of the console, and who may ask for it. */
final class ConsoleSite implements WebServer.Site {
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int FORBIDDEN = 403;
    private static final int BAD_REQUEST = 400;

    /** The whole configuration, with the secrets in it, and the logs of all nodes. */
    private static final Set<String> WITH_SECRETS =
            Set.of("/api/configuration", "/api/review", "/api/rebase", "/api/report", "/api/log");

    private static final String ADMINISTRATORS_ONLY =
            "Only administrators can download reports, read the node's log and edit the configuration in the console."
                    + " Other users can run 'systole config export' to see the part that they may read.";

    private final Console console;
    private final Live live;
    private final List<String> certifiedNames;
    private final Logins logins;
    private final Entrance entrance;
    private final ConsoleSettings settings;
    private final ViewRoutes views;
    private final Actions actions;
    private final Path reports;

    ConsoleSite(
            Console console,
            Insight insight,
            Live live,
            EventLog events,
            Logins logins,
            ConsoleSettings settings,
            Path base) {
        this.reports = base.resolve("var/reports");
        this.console = console;
        this.live = live;
        this.logins = logins;
        this.settings = settings;
        this.certifiedNames = settings.certificate().isEmpty()
                ? List.of()
                : Certificates.hostNames(base.resolve(settings.certificate()));
        this.views = new ViewRoutes(insight, events, base.resolve("var/log/systole.log"));
        this.actions = new Actions(DaemonThreads.perTask("systole-console-action"), Clock.systemUTC(), live::changed);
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
                    () -> entrance.account(request),
                    request.query("brief").equals("yes"),
                    (event, data) -> out.send("event: " + event + "\ndata: " + data + "\n\n")));
        }
        Optional<Account> account = entrance.account(request);
        return account.isPresent()
                ? view(request, account.get(), request.query())
                : says(FORBIDDEN, "Log in to see this.");
    }

    private Response view(Request request, Account account, Map<String, String> form) throws IOException {
        String path = request.path();
        if (path.equals("/api/actions")) {
            return Response.json(OK, Json.HTML_SAFE.write(actions.summaries(owner(account))));
        }
        if (path.equals("/api/action")) {
            return Response.json(
                    OK, Json.HTML_SAFE.write(actions.details(owner(account), form.getOrDefault("id", ""))));
        }
        if (!account.readsAll()) {
            return says(FORBIDDEN, "The ACLs do not permit " + account.name() + " to read the whole cluster.");
        }
        if (account.role() != Role.ADMINISTRATOR && WITH_SECRETS.contains(path)) {
            return says(FORBIDDEN, ADMINISTRATORS_ONLY);
        }
        return switch (path) {
            case "/api/report" -> report(form.getOrDefault("name", ""));
            case "/api/events.csv" ->
                Response.of(
                                OK,
                                "text/csv; charset=utf-8",
                                Stories.table(Stories.matching(views.events().since(0), form.getOrDefault("find", "")))
                                        .getBytes(StandardCharsets.UTF_8))
                        .with("Content-Disposition", "attachment; filename=\"systole-events.csv\"");
            default ->
                views.answer(path, form)
                        .map(json -> Response.json(OK, json))
                        .orElseGet(() -> says(NOT_FOUND, "Not found: " + path));
        };
    }

    private Actions.Owner owner(Account account) {
        return new Actions.Owner(
                account.name(), logins.seal(account.name(), "actions").orElse(""));
    }

    private Response report(String name) throws IOException {
        if (!name.matches("systole-report-[0-9-]{1,40}\\.tar\\.gz")) {
            throw new IllegalArgumentException("'" + name + "' is not a valid report name.");
        }
        try {
            return Response.of(OK, "application/gzip", Files.readAllBytes(reports.resolve(name)))
                    .with("Content-Disposition", "attachment; filename=\"" + name + "\"");
        } catch (NoSuchFileException e) {
            return says(NOT_FOUND, name + " was not found; this node keeps only its newest reports. Create a new one.");
        }
    }

    /** Scripts and styles of ours alone, nothing from elsewhere, in no other page's frame. */
    private String policy() {
        return "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self' "
                + String.join(" ", others())
                + "; form-action 'none'; base-uri 'none'; frame-ancestors 'none'; require-trusted-types-for 'script';"
                + " trusted-types lit-html";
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
                        ? command(request, account.get())
                        : says(FORBIDDEN, "Your session has expired. Log in again; nothing was changed.");
            }
        };
    }

    private Response command(Request request, Account account) throws IOException {
        String from = request.from().getHostAddress();
        CommandRoutes commands = new CommandRoutes(
                console,
                actions,
                account,
                owner(account),
                (words, input) -> logins.withRole(new Console.Call(words, account.name(), "web", from, input)));
        Optional<String> answer = commands.answer(request);
        return answer.isPresent()
                ? Response.json(OK, answer.get())
                : view(request, account, request.form(CommandRoutes.LONGEST_FORM));
    }
}
