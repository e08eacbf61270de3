package org.systole.login.pam;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.login.LoginProvider.Accepted;
import org.systole.api.login.LoginProvider.Refused;
import org.systole.api.login.LoginProvider.Request;
import org.systole.api.login.LoginProvider.Result;
import org.systole.api.login.LoginProvider.Role;
import org.systole.api.login.LoginProvider.Unavailable;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;

/** The child's replies are simulated here; {@code PamLoginIT} uses real PAM. */
class PamLoginProviderTest {
    private static final Map<String, String> SETTINGS =
            Map.of("viewers", "staff, night shift", "operators", "night shift", "service.pid", "x");
    private static final Request ANA = new Request("Ana", "192.0.2.1", Duration.ofSeconds(10));

    @TempDir
    private Path root;

    private final List<Command> commands = new ArrayList<>();

    private void install(String file) throws IOException {
        Path path = root.resolve(file);
        Files.createDirectories(path.getParent());
        assertThat(Files.writeString(path, "").toFile().setExecutable(true)).isTrue();
    }

    private Result replying(int exit, String out) throws IOException, InterruptedException {
        install("usr/libexec/platform-python");
        install("etc/pam.d/systole");
        CommandRunner runner = (command, timeout) -> {
            commands.add(command);
            return new Command.Completed(command.words(), exit, out, "", exit == Command.Completed.KILLED, timeout);
        };
        return new PamLoginProvider(SETTINGS, root, runner).authenticate(ANA, "correct horse");
    }

    @Test
    void isOffWithoutGroups() {
        assertThat(new PamLoginProvider(Map.of("viewers", " , "), root, CommandRunner.local()).isEnabled())
                .isFalse();
    }

    @Test
    void namesEachMissingPrerequisite() throws Exception {
        PamLoginProvider provider = new PamLoginProvider(SETTINGS, root, CommandRunner.local());
        assertThat(provider.recheck(ANA).toString()).contains("Unavailable", "install the package python3");
        install("usr/bin/python3");
        assertThat(provider.recheck(ANA).toString()).contains("Unavailable", "etc/pam.d/systole is missing; create it");
        assertThat(provider.problem().orElseThrow()).contains("no user can log in", "etc/pam.d/systole is missing");
        install("etc/pam.d/systole");
        assertThat(provider.problem()).isEmpty();
    }

    @Test
    void aMissingIncludedFileIsAProblem() throws Exception {
        install("usr/bin/python3");
        install("etc/pam.d/systole");
        Files.writeString(root.resolve("etc/pam.d/systole"), "auth include common-auth\n");

        assertThat(new PamLoginProvider(SETTINGS, root, CommandRunner.local()).problem())
                .get()
                .asString()
                .contains("etc/pam.d/systole includes common-auth, which is missing", "password-auth");
    }

    @Test
    void theHighestRoleWins() throws Exception {
        assertThat(replying(0, "accepted\0ana\0staff\0night shift")).isEqualTo(new Accepted("ana", Role.OPERATOR));
        assertThat(commands.get(0).toString()).doesNotContain("correct horse", "Ana");
    }

    @Test
    void onlyACompleteReplyWithAMappedGroupIsAccepted() throws Exception {
        assertThat(replying(0, "accepted\0staff")).isInstanceOf(Refused.class);
        assertThat(replying(0, "accepted\0ana\0wheel"))
                .isEqualTo(new Refused("ana is in none of the groups in login-pam.cfg: night shift, staff"));
        assertThat(replying(0, "refused\0expired")).isEqualTo(new Refused("expired"));
        assertThat(replying(0, "")).isInstanceOf(Unavailable.class);
        assertThat(replying(139, "accepted\0ana\0staff")).isInstanceOf(Unavailable.class);
        assertThat(replying(Command.Completed.KILLED, "accepted\0ana\0staff")).isInstanceOf(Unavailable.class);
    }

    @Test
    void invalidSettingsAreNamed() {
        assertThatThrownBy(() -> new PamLoginProvider(Map.of("viewers", "staff", "pam.service", "strict")))
                .hasMessageContaining("unknown setting pam.service");
        assertThatThrownBy(() -> PamSettings.of(Map.of("operator", "staff")))
                .hasMessageContaining("unknown setting operator");
        assertThatThrownBy(() -> PamSettings.of(Map.of("service", "../shadow"))).hasMessageContaining("service=");
        assertThatThrownBy(() -> PamSettings.of(Map.of("viewers", "EXAMPLE\team")))
                .hasMessageContaining("double a backslash");
    }

    @Test
    void anyListOfGroupsIsReadBack() {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            List<String> groups = random.ints(1 + random.nextInt(5), 0, 1000)
                    .mapToObj(n ->
                            List.of("g", "domain users@", "EXAMPLE\\", "\u00e9").get(n % 4) + n)
                    .toList();
            String list = String.join(" ".repeat(random.nextInt(2)) + "," + " ".repeat(random.nextInt(3)), groups);
            assertThat(PamSettings.of(Map.of("viewers", list)).roles().keySet())
                    .as(list)
                    .hasSameElementsAs(groups);
        }
    }
}
