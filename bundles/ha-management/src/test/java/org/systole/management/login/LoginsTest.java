package org.systole.management.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.console.Accounts.Account;
import org.systole.core.model.Role;

class LoginsTest {
    @TempDir
    private Path directory;

    private final FakeAccounts accounts = new FakeAccounts().with("ola", Role.OPERATOR, "correct horse");
    private long nanos;
    private Logins logins;
    private String ofAdmin;

    @BeforeEach
    void open() throws IOException {
        Path file = directory.resolve("admin.password");
        logins = new Logins(AdminPassword.in(file), accounts, () -> nanos);
        ofAdmin = Files.readString(file).strip();
    }

    private Logins.Attempt attempt(String user, String password) {
        return logins.logIn(user, password, "10.0.0.1", "a test");
    }

    @Test
    void letsInTheUsersOfTheClusterAndAdmin() {
        assertThat(attempt("ola", "correct horse").account()).contains(new Account("ola", Role.OPERATOR, true));
        assertThat(attempt("admin", ofAdmin).account().orElseThrow().role()).isEqualTo(Role.ADMINISTRATOR);
        assertThat(attempt("ola", ofAdmin).account()).isEmpty();
        assertThat(attempt("eva", "correct horse").account()).isEmpty();
    }

    @Test
    void wrongPasswordsCostTimeOnlyWhoTypesThem() {
        assertThat(attempt("ola", "wrong").seconds()).isZero();
        assertThat(attempt("ola", "correct horse").seconds()).isPositive();
        assertThat(attempt("admin", ofAdmin).account()).isPresent();
        nanos += Duration.ofSeconds(2).toNanos();
        assertThat(attempt("ola", "correct horse").account()).isPresent();

        attempt("ola", "wrong");
        assertThat(attempt("ola", "correct horse")).isEqualTo(attempt("ola", "another guess"));
        assertThat(logins.logIn("ola", "correct horse", "10.0.0.2", "a test").account())
                .isPresent();
    }

    @Test
    void whatIsRememberedEndsWithThePasswordAndTheUser() {
        attempt("ola", "correct horse");
        accounts.with("ola", Role.VIEWER, "battery staple");
        assertThat(attempt("ola", "correct horse").account()).isEmpty();
        nanos += Duration.ofSeconds(2).toNanos();
        assertThat(attempt("ola", "battery staple").account().orElseThrow().role())
                .isEqualTo(Role.VIEWER);

        accounts.remove("ola");
        assertThat(attempt("ola", "battery staple").account()).isEmpty();
        assertThat(logins.account("ola")).isEmpty();
    }
}
