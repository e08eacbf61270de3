package org.systole.management.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.console.Accounts;
import org.systole.core.model.Role;
import org.systole.management.login.Logins.Attempt;

/** Logins that arrive while a password is being hashed. */
class ConcurrentLoginsTest {
    private static final String PASSWORD = "correct horse";
    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir
    private Path directory;

    private final SlowAccounts accounts = new SlowAccounts();
    private Logins logins;

    /** Counts the hashed passwords, and blocks each until the test releases them. */
    private static final class SlowAccounts implements Accounts {
        final AtomicInteger hashes = new AtomicInteger();
        final CompletableFuture<Boolean> released = new CompletableFuture<>();
        private final FakeAccounts users =
                new FakeAccounts().with("ola", Role.VIEWER, PASSWORD).with("eva", Role.VIEWER, PASSWORD);

        @Override
        public Optional<Account> logIn(String name, String password) {
            hashes.incrementAndGet();
            released.join();
            return users.logIn(name, password);
        }

        @Override
        public Optional<Account> account(String name) {
            return users.account(name);
        }

        @Override
        public Account external(String name, Role role) {
            return new Account(name, role, true);
        }

        @Override
        public Optional<String> seal(String name, String text) {
            return users.seal(name, text);
        }

        @Override
        public void logOut(String name, String session, long until) {
            users.logOut(name, session, until);
        }

        @Override
        public boolean isLoggedOut(String name, String session, long until) {
            return users.isLoggedOut(name, session, until);
        }
    }

    @AfterEach
    void release() {
        accounts.released.complete(true);
    }

    @Test
    void requestsWithTheSamePasswordShareOneHash() throws IOException {
        open(LONG);
        List<CompletableFuture<Attempt>> attempts =
                Stream.generate(() -> blockedLogin("ola", PASSWORD)).limit(5).toList();

        release();

        assertThat(attempts)
                .allSatisfy(attempt -> assertThat(attempt.join().account()).isPresent());
        assertThat(accounts.hashes).hasValue(1);
    }

    @Test
    void concurrentGuessesAreThrottledLikeSuccessiveOnes() throws IOException {
        open(LONG);
        CompletableFuture<Attempt> first = blockedLogin("ola", "wrong");
        CompletableFuture<Attempt> second = blockedLogin("ola", PASSWORD);

        release();

        assertThat(first.join().account()).isEmpty();
        assertThat(second.join().account()).isEmpty();
        assertThat(second.join().seconds()).isPositive();
        assertThat(accounts.hashes).hasValue(1);
    }

    @Test
    void aLoginThatTimesOutInTheQueueIsNotCountedAsAWrongPassword() throws IOException {
        open(Duration.ZERO);
        CompletableFuture<Attempt> other = blockedLogin("eva", PASSWORD);

        Attempt busy = logIn("ola", PASSWORD);
        assertThat(busy.account()).isEmpty();
        assertThat(busy.delay()).isEqualTo(Logins.Delay.BUSY);
        assertThat(busy.seconds()).isPositive();

        release();
        assertThat(other.join().account()).isPresent();
        assertThat(logIn("ola", PASSWORD).account()).isPresent();
    }

    @Test
    void adminDoesNotWaitInTheQueue() throws IOException {
        open(Duration.ZERO);
        CompletableFuture<Attempt> other = blockedLogin("eva", PASSWORD);
        String password = Files.readString(directory.resolve("admin.password")).strip();

        assertThat(logIn("admin", password).account()).isPresent();
        assertThat(other).isNotDone();
    }

    private void open(Duration queueTimeout) throws IOException {
        logins = new Logins(
                AdminPassword.in(directory.resolve("admin.password")),
                accounts,
                new LoginProviders(),
                () -> 0,
                queueTimeout);
    }

    private Attempt logIn(String user, String password) {
        return logins.logIn(user, password, "10.0.0.1", "a test");
    }

    /** Starts a login, and returns when it is being hashed or waits in the queue. */
    private CompletableFuture<Attempt> blockedLogin(String user, String password) {
        CompletableFuture<Attempt> attempt = new CompletableFuture<>();
        Thread thread = new Thread(() -> attempt.complete(logIn(user, password)));
        thread.start();
        await().atMost(LONG)
                .until(thread::getState, state -> state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING);
        return attempt;
    }
}
