package org.systole.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.console.Accounts.Account;
import org.systole.core.console.Console.Call;
import org.systole.core.model.Role;
import org.systole.management.event.EventLog;
import org.systole.management.login.AdminPassword;
import org.systole.management.login.Logins;
import org.systole.web.http.WebServer;
import org.systole.web.login.FakeAccounts;
import org.systole.web.show.Live;

/** The console as browsers, and pages that mean no good, talk to it. */
class ConsoleSiteTest {
    private static final String SERVICE = "it's <b>\"größer\"</b>";
    private static final Pattern COOKIE = Pattern.compile("(?i)set-cookie: (systole-[0-9]+=[^;]+)(.*)");
    private static final Pattern TOKEN = Pattern.compile("\"token\":\"([^\"]+)\"");

    @TempDir
    private Path base;

    private final Example cluster = new Example(SERVICE, true);
    private final Live live = new Live(cluster, true);
    private final FakeAccounts accounts = new FakeAccounts()
            .with("vic", Role.VIEWER, "correct horse")
            .with(new Account("ben", Role.VIEWER, false), "correct horse");
    private Logins logins;
    private String right;
    private WebServer server;

    @BeforeEach
    void open() throws IOException {
        Path file = base.resolve("var/admin.password");
        logins = new Logins(AdminPassword.in(file), accounts, System::nanoTime);
        right = Files.readString(file).strip();
        server = serve(cluster, live, Duration.ofSeconds(15));
    }

    private WebServer serve(Example shown, Live from, Duration patience) throws IOException {
        ConsoleSettings settings = ConsoleSettings.of(base.resolve("management.conf"));
        return WebServer.open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Optional.empty(),
                patience,
                new ConsoleSite(shown, shown, from, new EventLog(shown.view()), logins, settings, base));
    }

    @AfterEach
    void close() {
        live.close();
        server.close();
    }

    private Socket connect(String head, String body) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
        socket.setSoTimeout(20_000);
        String host = head.contains("Host:") ? "" : "Host: 127.0.0.1:" + server.port() + "\r\n";
        String text = head + "\r\n" + host + "Connection: close\r\nContent-Length: "
                + body.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + body;
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private String ask(String head, String body) throws IOException {
        try (Socket socket = connect(head, body)) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private String get(String path, String cookie) throws IOException {
        return ask("GET " + path + " HTTP/1.1\r\nCookie: " + cookie, "");
    }

    private String post(String path, String more, String body) throws IOException {
        return ask("POST " + path + " HTTP/1.1\r\nOrigin: http://127.0.0.1:" + server.port() + more, body);
    }

    /** Reads the stream of events until the text comes. */
    private static String until(Socket stream, String text) throws IOException {
        InputStream in = stream.getInputStream();
        StringBuilder read = new StringBuilder();
        byte[] some = new byte[8192];
        while (read.indexOf(text) < 0) {
            int count = in.read(some);
            assertThat(count).as("%s comes after %s", text, read).isPositive();
            read.append(new String(some, 0, count, StandardCharsets.UTF_8));
        }
        return read.toString();
    }

    private String logIn() throws IOException {
        return logIn("password=" + right);
    }

    private String logIn(String form) throws IOException {
        Matcher cookie = COOKIE.matcher(post("/api/login", "", form));
        assertThat(cookie.find()).isTrue();
        assertThat(cookie.group(2)).contains("HttpOnly").contains("SameSite=Strict");
        return cookie.group(1);
    }

    private String token(String cookie) throws IOException {
        Matcher token = TOKEN.matcher(get("/api/session", cookie));
        assertThat(token.find()).isTrue();
        return token.group(1);
    }

    @Test
    void thePageLoadsNothingFromElsewhereAndNoOtherPageCanHoldIt() throws IOException {
        String page = get("/", "");

        assertThat(page)
                .contains("200 OK")
                .contains("default-src 'none'; script-src 'self'; style-src 'self'")
                .contains("frame-ancestors 'none'")
                .contains("<title>Systole</title>")
                .doesNotContain("unsafe");
        assertThat(page.replaceAll("(?s)<svg.*?</svg>", "")).doesNotContain("//");
        for (String script : List.of("/main.js", "/ui/form.js", "/lit/lit-html.js", "/lit/directives/repeat.js")) {
            assertThat(get(script, "")).contains("200 OK", "text/javascript");
        }
        assertThat(get("/../../ConsoleSite.class", "")).contains("404");
    }

    @Test
    void whoeverLooksSeesNamesAndStatesButNoWordsOfAgents() throws IOException {
        try (Socket stream = connect("GET /api/live HTTP/1.1", "")) {
            String seen = until(stream, "\"next\":[\"node2\"]");

            assertThat(seen)
                    .contains("event: change")
                    .contains("problem node-stalled:node1")
                    .contains("it's \\u003cb>\\\"größer\\\"\\u003c/b>")
                    .contains("\"object\":\"likes\"")
                    .doesNotContain("hunter2")
                    .doesNotContain("ana cibadmin");
        }
        assertThat(get("/api/resource?id=x", "")).contains("403 Forbidden");
        assertThat(get("/api/events", "")).contains("403 Forbidden");
    }

    @Test
    void whatChangesIsToldAtOnceAndNothingElse() throws IOException {
        try (Socket stream = connect("GET /api/live HTTP/1.1", "")) {
            until(stream, "\"next\":[\"node2\"]");
            cluster.runOn("node2");
            live.changed();

            String news = until(stream, "\"places\":{\"node2\"");

            assertThat(news).doesNotContain("\"nodes\":").doesNotContain("\"cluster\":");
        }
    }

    @Test
    void administratorsSeeTheWordsOfAgentsUntilTheyLogOut() throws IOException {
        String cookie = logIn();
        try (Socket stream = connect("GET /api/live HTTP/1.1\r\nCookie: " + cookie, "")) {
            assertThat(until(stream, "\"failures\"")).contains(Example.SECRET_WORDS);
        }
        assertThat(get("/api/resource?id=it%27s+%3Cb%3E%22gr%C3%B6%C3%9Fer%22%3C%2Fb%3E", cookie))
                .contains("200 OK")
                .contains(Example.SECRET_WORDS);
        assertThat(get("/api/resource?id=other", cookie)).contains("400").contains("There is no resource 'other'.");

        post("/api/logout", "\r\nCookie: " + cookie, "");

        assertThat(get("/api/events", cookie)).contains("403");
    }

    @Test
    void aNewPasswordEndsTheLoginsWithTheOldOne() throws IOException {
        String cookie = logIn();
        Path file = base.resolve("var/admin.password");
        Files.writeString(file, "other\n");
        Files.setLastModifiedTime(file, FileTime.fromMillis(1));

        assertThat(get("/api/events", cookie)).contains("403");
    }

    @Test
    void anActionRunsOnceAndOnlyItsUserFindsItsResult() throws IOException {
        String cookie = logIn();
        String login = "\r\nCookie: " + cookie + "\r\nX-Systole-Token: " + token(cookie);
        String order = "kind=NODE&object=node2&verb=standby";

        assertThat(post("/api/command", login, order + "&preview=yes"))
                .contains("\"command\":\"systole standby node2\"", "\"result\":" + Example.DOCUMENT);
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(post("/api/command", login, order + "&id=a1&title=Standby&expect=0123456789abcdef"))
                    .contains("200 OK");
        }

        await().untilAsserted(() -> assertThat(get("/api/action?id=a1", cookie)).contains(Example.DOCUMENT));
        assertThat(cluster.calls())
                .containsExactly(
                        call("admin", "standby", "node2", "--dry-run"),
                        call("admin", "standby", "node2", "--expect=0123456789abcdef"));
        assertThat(get("/api/actions", cookie)).contains("\"title\":\"Standby\"", "\"code\":0");
        String other = logIn("user=vic&password=correct+horse");
        assertThat(get("/api/actions", other)).endsWith("[]");
        assertThat(get("/api/action?id=a1", other)).endsWith("{}");
        assertThat(post("/api/command", login, "kind=NODE&object=node2&verb=explode"))
                .contains("valid actions: standby");
    }

    @Test
    void aUserDoesNotSeeTheActionsOfARemovedUserWithTheSameName() throws IOException {
        accounts.with("ana", Role.ADMINISTRATOR, "first");
        String first = logIn("user=ana&password=first");
        String login = "\r\nCookie: " + first + "\r\nX-Systole-Token: " + token(first);
        post("/api/command", login, "kind=NODE&object=node2&verb=standby&id=a1");
        await().untilAsserted(() -> assertThat(get("/api/action?id=a1", first)).contains(Example.DOCUMENT));
        assertThat(get("/api/action?id=a1", logIn("user=ana&password=first"))).contains(Example.DOCUMENT);

        accounts.remove("ana");
        accounts.with("ana", Role.VIEWER, "second");
        String second = logIn("user=ana&password=second");

        assertThat(get("/api/actions", second)).endsWith("[]");
        assertThat(get("/api/action?id=a1", second)).endsWith("{}");
    }

    @Test
    void theNodeTestsAChangedDevice() throws IOException {
        String cookie = logIn();
        String login = "\r\nCookie: " + cookie + "\r\nX-Systole-Token: " + token(cookie);

        post("/api/command", login, "0.0=stonith&0.1=update&0.2=pdu&id=a1&test=pdu");

        await().untilAsserted(() ->
                assertThat(get("/api/action?id=a1-test", cookie)).contains("\"device\":\"pdu\"", "\"code\":0"));
        assertThat(cluster.calls()).endsWith(call("admin", "fencing", "drill", "pdu"));
    }

    private static Call call(String user, String... arguments) {
        List<String> words = Stream.of(List.of("systole"), List.of(arguments), List.of("--output-as=json"))
                .flatMap(List::stream)
                .toList();
        return new Call(words, user, "web", "127.0.0.1");
    }

    @Test
    void aNewRoleEndsTheStreamSoThatThePageAsksAgain() throws IOException {
        String cookie = logIn("user=vic&password=correct+horse");
        try (Socket stream = connect("GET /api/live HTTP/1.1\r\nCookie: " + cookie, "")) {
            until(stream, "event: change");

            accounts.with("vic", Role.OPERATOR, "correct horse");

            assertThat(stream.getInputStream().readAllBytes()).asString().endsWith("0\r\n\r\n");
        }
        assertThat(get("/api/session", cookie)).contains("\"role\":\"operator\"");
    }

    @Test
    void usersOfTheClusterSeeAndOrderInTheirOwnName() throws IOException {
        String cookie = logIn("user=vic&password=correct+horse");

        assertThat(get("/api/session", cookie)).contains("\"user\":\"vic\",\"role\":\"viewer\"");
        assertThat(get("/api/events", cookie)).contains("200 OK");
        String login = "\r\nCookie: " + cookie + "\r\nX-Systole-Token: " + token(cookie);
        post("/api/command", login, "kind=NODE&object=node2&verb=standby");
        assertThat(cluster.calls())
                .as("the core says what a viewer may do")
                .containsExactly(call("vic", "standby", "node2"));
        assertThat(get("/api/events", logIn("user=ben&password=correct+horse")))
                .as("who may see only a part")
                .contains("403");
        assertThat(get("/api/configuration", cookie)).contains("403", "Only administrators");
        for (String path : List.of("/api/review", "/api/rebase", "/api/log")) {
            assertThat(post(path, login, "version=0.13&text=x")).contains("403", "Only administrators");
        }

        accounts.remove("vic");
        assertThat(get("/api/events", cookie)).contains("403");
        assertThat(post("/api/command", login, "kind=NODE&object=node2&verb=fence"))
                .contains("403");
    }

    /** Two servers stand for two nodes: they have the users in common and nothing else. */
    @Test
    void aLoginGoesAlongToAnotherNode() throws IOException {
        String cookie = logIn("user=vic&password=correct+horse");
        Matcher passage = Pattern.compile("\"passage\":\"([^\"]+)\"").matcher(get("/api/session", cookie));
        assertThat(passage.find()).isTrue();
        server.close();
        logins = new Logins(AdminPassword.in(base.resolve("other/admin.password")), accounts, System::nanoTime);
        server = serve(cluster, live, Duration.ofSeconds(15));

        String there = logIn("passage=" + passage.group(1));

        assertThat(get("/api/events", there)).contains("200 OK");
        assertThat(get("/api/events", cookie.replaceFirst("=.*", "=" + passage.group(1))))
                .as("a passage is no cookie")
                .contains("403");
        assertThat(post("/api/login", "", "passage=" + cookie.replaceFirst(".*?=", "")))
                .as("a cookie is no passage")
                .contains("403");
        assertThat(post("/api/login", "", "passage=a.b.c.d")).contains("403");
    }

    @Test
    void theOtherScreensAreForAdministratorsOnly() throws IOException {
        for (String path : List.of("configuration", "changes", "fencing", "failover")) {
            assertThat(get("/api/" + path, "")).as(path).contains("403 Forbidden");
        }
        String cookie = logIn();

        assertThat(get("/api/configuration", cookie)).contains("\"version\":\"0.13\"", Example.SECRET_WORDS);
        assertThat(get("/api/changes", cookie)).contains("the \\u003cb>new\\u003c/b> rack");
        assertThat(get("/api/fencing", cookie)).contains("\"provedAt\":7", "\"history\":[]");
        assertThat(get("/api/failover", cookie)).contains("200 OK").endsWith("{}");
    }

    @Test
    void aTextIsReviewedAgainstTheVersionItWasMadeOf() throws IOException {
        String cookie = logIn();
        String login = "\r\nCookie: " + cookie + "\r\nX-Systole-Token: " + token(cookie);
        String form = "version=0.13&text=%3Cgr%C3%B6%C3%9Fer%2F%3E";

        assertThat(post("/api/review", login, form))
                .contains("there is no \\u003cgrößer/>", "\"line\":3", "~ since 0.13");
        assertThat(post("/api/rebase", login, form)).contains("\"version\":\"0.13\"", "rebased");
        assertThat(cluster.calls()).isEmpty();
        assertThat(post("/api/review", login, "version=--yes&text=x"))
                .contains("400", "is not a valid configuration version");
        assertThat(post("/api/review", "\r\nCookie: " + cookie, form)).contains("403");
    }

    @Test
    void aLongConfigurationIsTakenAndAnEndlessOneIsNot() throws IOException {
        String cookie = logIn();
        String login = "\r\nCookie: " + cookie + "\r\nX-Systole-Token: " + token(cookie);

        assertThat(post("/api/review", login, "version=0.13&text=" + "x".repeat(3_000_000)))
                .contains("200 OK");
        assertThat(post("/api/review", login, "version=0.13&text=" + "x".repeat(CommandRoutes.LONGEST_FORM)))
                .contains("400 Bad Request", "exceeds");
    }

    @Test
    void pagesOfOtherSitesChangeNothing() throws IOException {
        String cookie = logIn();
        String order = "kind=NODE&object=node2&verb=fence";
        String token = "\r\nX-Systole-Token: " + token(cookie);

        assertThat(ask("POST /api/command HTTP/1.1\r\nOrigin: http://evil.example\r\nCookie: " + cookie + token, order))
                .contains("403");
        assertThat(ask("POST /api/command HTTP/1.1\r\nCookie: " + cookie + token, order))
                .contains("403");
        assertThat(post("/api/command", "\r\nCookie: " + cookie, order)).contains("403");
        assertThat(post("/api/command", token, order)).contains("403");
        assertThat(cluster.calls()).isEmpty();
    }

    @Test
    void aNameThatAStrangerLedHereGetsNothing() throws IOException {
        assertThat(ask("GET /api/live HTTP/1.1\r\nHost: evil.example:7630", ""))
                .contains("421")
                .contains("Unknown host name 'evil.example'");
        assertThat(ask("GET /api/session HTTP/1.1\r\nHost: node2:7630", "")).contains("200 OK");
    }

    @Test
    void wrongPasswordsAreSlowedDown() throws IOException {
        assertThat(post("/api/login", "", "password=wrong")).contains("403").contains("invalid user name or password");
        assertThat(post("/api/login", "", "password=" + right)).contains("429").contains("Retry-after: ");
    }

    @Test
    void whereAclsKeepRightsStrangersSeeNothing() throws IOException {
        server.close();
        Example guarded = new Example("web", false);
        try (Live other = new Live(guarded, true)) {
            server = serve(guarded, other, Duration.ofSeconds(15));
            try (Socket stream = connect("GET /api/live HTTP/1.1", "")) {
                assertThat(until(stream, "\n\n")).contains("\"parts\":{}");
            }
        }
    }

    @Test
    void whoSendsNothingIsDroppedAndOthersAreServed() throws IOException {
        server.close();
        server = serve(cluster, live, Duration.ofMillis(300));
        try (Socket slow = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            slow.setSoTimeout(20_000);
            slow.getOutputStream().write("GET / HT".getBytes(StandardCharsets.UTF_8));

            assertThat(get("/alive", "")).contains("200 OK");
            assertThat(slow.getInputStream().read()).as("the end").isEqualTo(-1);
        }
    }

    @Test
    void aBrowserThatSleepsIsDropped() throws IOException {
        server.close();
        Example large = new Example("x".repeat(2_000_000), true);
        try (Live other = new Live(large, true)) {
            server = serve(large, other, Duration.ofMillis(300));
            try (Socket asleep = connect("GET /api/live HTTP/1.1", "")) {
                await().atMost(Duration.ofSeconds(20)).until(() -> !threads().isEmpty());
                await().atMost(Duration.ofSeconds(60)).until(() -> threads().isEmpty());
                assertThat(asleep.isClosed()).as("closed by us").isFalse();
            }
        }
    }

    @Test
    void nobodyLooksMeansNoThreads() throws IOException {
        try (Socket stream = connect("GET /api/live HTTP/1.1", "")) {
            until(stream, "event: change");
            assertThat(threads()).isNotEmpty();
        }
        await().atMost(Duration.ofSeconds(60)).until(() -> threads().isEmpty());
    }

    private static List<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(n -> n.startsWith("systole-console"))
                .toList();
    }

    @Test
    void administratorsFetchReportsAndNoOtherFiles() throws IOException {
        Files.writeString(
                Files.createDirectories(base.resolve("var/reports")).resolve("systole-report-1.tar.gz"), "packed");
        String address = "/api/report?name=systole-report-1.tar.gz";
        String cookie = logIn();

        assertThat(get(address, cookie)).contains("attachment").endsWith("packed");
        assertThat(get(address, "")).contains("403 Forbidden");
        assertThat(get(address, logIn("user=vic&password=correct+horse"))).contains("403 Forbidden");
        assertThat(get(address.replace('1', '2'), cookie)).contains("Create a new one");
        assertThat(get("/api/report?name=../admin.password", cookie)).contains("is not a valid report name");
    }
}
