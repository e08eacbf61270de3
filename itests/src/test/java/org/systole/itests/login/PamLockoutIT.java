package org.systole.itests.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.story.Workspace;

/** Real PAM with {@code pam_faillock}. The account, the rules and the failures are in the node's own file systems. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class PamLockoutIT {
    private static final String NODE = "node1";
    private static final String CURL = "curl -s -m 60 -o /dev/null -w '%{http_code}' ";
    private static final String CONSOLE = "http://127.0.0.1:7630";
    private static final String SESSION = CURL + "-b /run/cookies " + CONSOLE + "/api/events";
    private static final String SCRIPT = "bundles/login-pam/src/main/resources/org/systole/login/pam/check_account.py";

    /** As in RHEL's file of this name. The last rule records each {@code account} step. */
    private static final String PASSWORD_AUTH = """
            auth required pam_faillock.so preauth silent dir=/run/faillock deny=3
            auth sufficient pam_unix.so nodelay
            auth required pam_faillock.so authfail dir=/run/faillock deny=3
            auth required pam_deny.so
            account required pam_faillock.so dir=/run/faillock
            account required pam_unix.so
            account optional pam_exec.so log=/run/account-steps /usr/bin/printenv PAM_SERVICE
            """;

    private TestCluster cluster;

    @Test
    void aSessionLeavesALockoutInPlaceAndEndsWithItsAccount() throws IOException {
        try (TestCluster started =
                TestCluster.start("pam-lockout", ClusterSpec.empty(1).withSettings("keepalive 2", "deadtime 30"))) {
            cluster = started;
            prepare();
            String login =
                    "-c /run/cookies -H Origin:%1$s -d user=ana -d password=horse %1$s/api/login".formatted(CONSOLE);
            eventually(() -> assertThat(output(CURL + login)).isEqualTo("200"));

            for (int i = 0; i < 3; i++) {
                assertThat(atAnotherService("wrong")).startsWith("refused");
            }
            cluster.require(NODE, ": > /run/account-steps");
            eventually(() -> {
                assertThat(output(SESSION)).isEqualTo("200");
                assertThat(output("cat /run/account-steps")).contains("systole");
            });

            assertThat(atAnotherService("horse")).as("the lockout").startsWith("refused");
            assertThat(output(CURL + "-u ana:horse http://127.0.0.1:8778/jolokia/version"))
                    .as("the password that was accepted 30 s ago")
                    .isEqualTo("401");

            cluster.require(NODE, "chage -E 1 ana");
            eventually(() -> assertThat(output(SESSION)).isEqualTo("403"));
            assertThat(output("ls /tmp")).doesNotContain("systole-pam");
        }
    }

    private void prepare() throws IOException {
        Files.writeString(cluster.bed().inside(NODE, "/etc/pam.d/password-auth"), PASSWORD_AUTH);
        cluster.require(NODE, """
                mkdir /run/faillock; groupadd ha-viewers; useradd -M -N -G ha-viewers ana; echo ana:horse | chpasswd
                printf 'auth include password-auth\\naccount include password-auth\\n' > /etc/pam.d/systole
                cp /etc/pam.d/systole /etc/pam.d/another
                cd /var/tmp; echo 'viewers = ha-viewers' > login-pam.cfg; systole plugin install login-pam.cfg
                """);
        assertThat(atAnotherService("horse")).startsWith("accepted");
    }

    /** The plug-in's script serves as the PAM client of that service. */
    private String atAnotherService(String password) {
        Path script = Workspace.find().root().resolve(SCRIPT);
        return output(
                "printf '%s\\0' authenticate '' another ana 127.0.0.1 " + password + " | python3 -I -S " + script);
    }

    private String output(String script) {
        return cluster.run(NODE, script).output();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(TestCluster.LIMIT).pollInterval(Duration.ofSeconds(2)).untilAsserted(assertion);
    }
}
