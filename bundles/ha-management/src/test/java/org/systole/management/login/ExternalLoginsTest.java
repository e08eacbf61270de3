package org.systole.management.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.login.LoginProvider;
import org.systole.core.console.Accounts.Account;
import org.systole.core.console.Console;
import org.systole.core.model.Role;
import org.systole.management.login.Logins.Attempt;
import org.systole.management.login.Logins.Delay;

class ExternalLoginsTest {
    private static final String PASSWORD = "correct horse";
    private static final Map<String, String> SOURCE = Map.of(LoginProvider.SOURCE, "test");

    private final AtomicLong nanos = new AtomicLong();
    private final Directory directory = new Directory();
    private final LoginProviders providers = new LoginProviders(nanos::get);
    private final ExecutorService clients = Executors.newCachedThreadPool();
    private Logins logins;
    private String adminPassword;

    /** Ignores the case of names, as LDAP does. */
    private static final class Directory implements LoginProvider {
        final Map<String, LoginProvider.Role> roles =
                new ConcurrentHashMap<>(Map.of("ana", LoginProvider.Role.OPERATOR));
        final List<String> calls = new CopyOnWriteArrayList<>();
        volatile CountDownLatch responding = new CountDownLatch(0);
        volatile boolean enabled = true;
        volatile boolean broken;

        @Override
        public boolean isEnabled() {
            return enabled;
        }

        @Override
        public Result authenticate(Request request, String password) throws InterruptedException {
            Result result = lookUp("authenticate", request);
            return password.equals(PASSWORD) ? result : new Refused("wrong password");
        }

        @Override
        public Result recheck(Request request) throws InterruptedException {
            return lookUp("recheck", request);
        }

        private Result lookUp(String call, Request request) throws InterruptedException {
            calls.add(call);
            responding.await();
            if (broken) {
                throw new IllegalStateException("broken");
            }
            String name = request.user().toLowerCase(Locale.ROOT);
            return roles.containsKey(name) ? new Accepted(name, roles.get(name)) : new Refused("no group");
        }
    }

    @BeforeEach
    void start(@TempDir Path base) throws IOException {
        FakeAccounts accounts = new FakeAccounts().with("ola", Role.VIEWER, "cluster password");
        logins = new Logins(AdminPassword.in(base.resolve("password")), accounts, providers, nanos::get);
        adminPassword = Files.readString(base.resolve("password")).strip();
        providers.addProvider(directory, SOURCE);
    }

    @AfterEach
    void stop() {
        directory.responding.countDown();
        providers.removeProvider(directory);
        clients.shutdownNow();
    }

    private Attempt logIn(String user, String password) {
        return logins.logIn(user, password, "192.0.2.1", "a test");
    }

    private void advance(Duration time) {
        nanos.addAndGet(time.toNanos() + 1);
    }

    @Test
    void aUserHasTheCanonicalNameWithItsSource() {
        assertThat(logIn("Ana", PASSWORD).account()).contains(new Account("test:ana", Role.OPERATOR, true));
        assertThat(logins.account("ana")).isEmpty();
        assertThat(logins.sessionLifetime("test:ana")).isEqualTo(Duration.ofHours(1));
        assertThat(logins.withRole(new Console.Call(List.of(), "test:ana", "web"))
                        .role())
                .contains(Role.OPERATOR);
        assertThat(logins.withRole(new Console.Call(List.of(), "ana", "web")).role())
                .isEmpty();
    }

    @Test
    void ownUsersAndMalformedCredentialsNeverReachTheProvider() {
        directory.roles.putAll(Map.of("ola", LoginProvider.Role.ADMINISTRATOR, "admin", LoginProvider.Role.VIEWER));
        for (String user : List.of("ola", "admin", "test:ana", "-ana", "ana\n", "a b", "")) {
            assertThat(logIn(user, PASSWORD).account()).as(user).isEmpty();
        }
        assertThat(logIn("ana", "").account()).isEmpty();
        advance(Duration.ofMinutes(1));
        assertThat(logIn("ana", PASSWORD + "\0more").account()).isEmpty();
        assertThat(directory.calls).isEmpty();
    }

    @Test
    void aPasswordIsCachedForThirtySeconds() {
        for (int i = 0; i < 20; i++) {
            assertThat(logIn("ana", PASSWORD).account()).isPresent();
        }
        assertThat(directory.calls).containsExactly("authenticate");
        advance(Duration.ofSeconds(30));
        assertThat(logIn("ana", PASSWORD).account()).isPresent();
        assertThat(directory.calls).containsExactly("authenticate", "authenticate");
    }

    @Test
    void aWrongPasswordThrottlesEverySpellingAndTheCacheButEndsNoSession() {
        logIn("ana", PASSWORD);
        assertThat(logIn("ANA", "wrong").account()).isEmpty();
        for (String spelling : List.of("ana", "Ana", "\uff41na")) {
            assertThat(logIn(spelling, PASSWORD).seconds()).isPositive();
        }
        assertThat(directory.calls).hasSize(2);
        assertThat(logins.account("test:ana")).isPresent();
    }

    @Test
    void aRoleIsRecheckedInTheBackground() {
        logIn("ana", PASSWORD);
        directory.roles.put("ana", LoginProvider.Role.VIEWER);
        directory.responding = new CountDownLatch(1);
        advance(ExternalUsers.RECHECK_AFTER);
        assertThat(logins.account("test:ana").map(Account::role)).contains(Role.OPERATOR);
        directory.responding.countDown();
        await().until(() -> logins.account("test:ana").orElseThrow().role() == Role.VIEWER);
    }

    @Test
    void aRefusalEndsSessionsAndCachedPasswordsPermanently() {
        logIn("ana", PASSWORD);
        Optional<String> seal = logins.seal("test:ana", "session");
        directory.roles.clear();
        advance(ExternalUsers.ROLE_LIFETIME);
        assertThat(logins.account("test:ana")).isEmpty();
        assertThat(logIn("ana", PASSWORD)).isEqualTo(new Attempt(Optional.empty(), 0));

        advance(Duration.ofMinutes(1)); // the refusal has throttled the next login
        directory.roles.put("ana", LoginProvider.Role.VIEWER);
        assertThat(logIn("ana", PASSWORD).account()).isPresent();
        assertThat(logins.seal("test:ana", "session")).isPresent().isNotEqualTo(seal);
    }

    @Test
    void anOutageSuspendsSessions() {
        logIn("ana", PASSWORD);
        Optional<String> seal = logins.seal("test:ana", "session");
        directory.broken = true;
        advance(ExternalUsers.ROLE_LIFETIME);
        assertThat(logins.account("test:ana")).isEmpty();
        assertThat(logIn("ana", PASSWORD).delay()).isEqualTo(Delay.UNAVAILABLE);
        assertThat(directory.calls).containsExactly("authenticate", "recheck", "authenticate");

        directory.broken = false;
        advance(Duration.ofSeconds(5));
        assertThat(logins.account("test:ana")).isPresent();
        assertThat(logins.seal("test:ana", "session")).isEqualTo(seal);
    }

    @Test
    void aHangingProviderHoldsABoundedNumberOfCallsAndThreads() throws Exception {
        logIn("ana", PASSWORD);
        directory.responding = new CountDownLatch(1);
        List<Future<Attempt>> attempts = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            String user = "user" + i % 10;
            attempts.add(clients.submit(() -> logIn(user, PASSWORD)));
        }
        await().until(() -> attempts.stream().filter(Future::isDone).count() == 40 - Logins.MAX_WAITING);
        await().until(() -> directory.calls.size() == 1 + ExternalUsers.LOGIN_THREADS);

        assertThat(logIn("admin", adminPassword).account()).isPresent();
        assertThat(logIn("ola", "cluster password").account()).isPresent();
        assertThat(logIn("ana", PASSWORD).account()).isPresent();
        assertThat(logIn("ana", "a guess").delay()).isEqualTo(Delay.BUSY);
        assertThat(logIn("ana", PASSWORD).account()).isEmpty();

        providers.removeProvider(directory);
        for (Future<Attempt> attempt : attempts) {
            assertThat(attempt.get().seconds()).isPositive();
        }
    }

    @Test
    void aCallThatIgnoresItsTimeoutIsInterrupted() throws InterruptedException {
        CountDownLatch interrupted = new CountDownLatch(1);
        try (ProviderCalls calls = new ProviderCalls(1, Duration.ofSeconds(1))) {
            LoginProvider.Result result = calls.start(() -> {
                        try {
                            new CountDownLatch(1).await();
                        } finally {
                            interrupted.countDown();
                        }
                        return null;
                    })
                    .join();
            assertThat(result).isInstanceOf(LoginProvider.Unavailable.class);
            interrupted.await();
        }
    }

    @Test
    void removingTheProviderEndsItsSessionsAndADisabledOneIsNotAsked() {
        logIn("ana", PASSWORD);
        providers.removeProvider(directory);
        directory.enabled = false;
        providers.addProvider(directory, SOURCE);

        assertThat(logins.account("test:ana")).isEmpty();
        assertThat(logins.seal("test:ana", "session")).isEmpty();
        assertThat(logIn("ana", PASSWORD).account()).isEmpty();
        assertThat(directory.calls).hasSize(1);
    }
}
