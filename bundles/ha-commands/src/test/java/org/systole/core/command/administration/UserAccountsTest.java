package org.systole.core.command.administration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.core.command.ExitCode;
import org.systole.core.command.password.PasswordDigest;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Terminal;
import org.systole.core.model.Role;
import org.systole.core.request.Caller;

class UserAccountsTest {
    private static final String SECRET = "correct horse";

    private final FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/five.xml"));
    private final FakeTerminal terminal = new FakeTerminal().file(Terminal.PASSWORD, SECRET + "\n");

    private ExitCode type(String... line) {
        return Typed.on(cluster, terminal, line);
    }

    @Test
    void aUserComesChangesAndGoes() {
        assertThat(type("systole", "user", "add", "ola", "operator")).isEqualTo(ExitCode.OK);
        String digest = cluster.users().user("ola").orElseThrow().digest();
        assertThat(PasswordDigest.read(digest).matches(SECRET)).isTrue();

        terminal.clear();
        assertThat(type("systole", "user", "role", "ola", "viewer")).isEqualTo(ExitCode.OK);
        assertThat(type("systole", "user", "list")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).containsPattern("ola +viewer").doesNotContain("pbkdf2");
        assertThat(cluster.users().user("ola").orElseThrow().digest()).isEqualTo(digest);

        terminal.file(Terminal.PASSWORD, "battery staple");
        assertThat(type("systole", "user", "password", "ola")).isEqualTo(ExitCode.OK);
        assertThat(cluster.users().user("ola").orElseThrow().role()).isEqualTo(Role.VIEWER);
        assertThat(cluster.users().user("ola").orElseThrow().digest()).isNotEqualTo(digest);

        assertThat(type("systole", "user", "remove", "ola")).isEqualTo(ExitCode.OK);
        assertThat(cluster.users().all()).isEmpty();
    }

    /** Whoever types a password as a word has shown it to the machine; it is not said again, nor kept in a record. */
    @Test
    void aPasswordIsNoWord() {
        assertThat(type("systole", "user", "add", "ola", "operator", SECRET)).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.err()).contains("passwords are prompted for").doesNotContain(SECRET);
        assertThat(cluster.asked()).isEmpty();
    }

    @Test
    void whatMakesNoSenseIsRefusedWithTheReason() {
        assertThat(type("systole", "user", "add", "admin", "viewer")).isEqualTo(ExitCode.USAGE);
        assertThat(type("systole", "user", "add", "a:b", "viewer")).isEqualTo(ExitCode.USAGE);
        assertThat(type("systole", "user", "add", "ola", "operater")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.err())
                .contains("'admin' is a reserved name")
                .contains("'a:b' is not a valid user name")
                .contains("valid roles: viewer, operator, administrator");
        terminal.file(Terminal.PASSWORD, "short");
        assertThat(type("systole", "user", "add", "ola", "viewer")).isEqualTo(ExitCode.DATA);
        assertThat(terminal.err()).contains("it has 5 characters").doesNotContain("short");
        assertThat(cluster.asked()).isEmpty();
    }

    @Test
    void onlyAdministratorsSayWhoComesIn() {
        terminal.by(Caller.user("ana", List.of(Caller.MEMBERS)));

        assertThat(type("systole", "user", "list")).isEqualTo(ExitCode.NOT_ALLOWED);
        assertThat(type("systole", "user", "add", "ana2", "administrator")).isEqualTo(ExitCode.NOT_ALLOWED);
        assertThat(cluster.users().all()).isEmpty();
    }
}
