package org.systole.management.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import javax.security.auth.Subject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.model.Role;
import org.systole.management.bean.CallingUser;
import org.systole.management.login.AdminPassword;
import org.systole.management.login.FakeAccounts;
import org.systole.management.login.HttpLogin;
import org.systole.management.login.Logins;

class HttpLoginTest {
    /** Both are let in before either is served. */
    @Test
    void usersWhoAskAtOnceActEachInHisOwnName(@TempDir Path base) throws IOException {
        FakeAccounts accounts =
                new FakeAccounts().with("vic", Role.VIEWER, "horse").with("ana", Role.ADMINISTRATOR, "horse");
        Logins logins = new Logins(AdminPassword.in(base.resolve("password")), accounts, System::nanoTime);
        HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        ExecutorService workers = Executors.newCachedThreadPool();
        Phaser both = new Phaser(2);
        http.setExecutor(workers);
        http.createContext("/", exchange -> {
                    both.arriveAndAwaitAdvance();
                    // As Jolokia calls a bean.
                    String user = exchange.getAttribute("org.jolokia.jaasSubject") instanceof Subject subject
                            ? Subject.callAs(subject, CallingUser::name)
                            : CallingUser.name();
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write(user.getBytes(StandardCharsets.UTF_8));
                    exchange.close();
                })
                .setAuthenticator(new HttpLogin(logins, "Jolokia", CallingUser::serve));
        http.start();
        try {
            assertThat(List.of(ask(http, "vic"), ask(http, "ana")))
                    .map(answer -> answer.join().body())
                    .containsExactly("vic", "ana");
        } finally {
            both.forceTermination();
            http.stop(0);
            workers.shutdownNow();
        }
    }

    private static CompletableFuture<HttpResponse<String>> ask(HttpServer http, String user) {
        String login = Base64.getEncoder().encodeToString((user + ":horse").getBytes(StandardCharsets.UTF_8));
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + http.getAddress().getPort() + "/"))
                .header("Authorization", "Basic " + login)
                .timeout(Duration.ofSeconds(60))
                .build();
        return HttpClient.newHttpClient().sendAsync(request, HttpResponse.BodyHandlers.ofString());
    }
}
