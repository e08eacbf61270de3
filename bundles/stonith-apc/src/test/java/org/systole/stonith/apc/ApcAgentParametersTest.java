package org.systole.stonith.apc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.powerstrip.Front.Dialect;
import org.systole.testkit.FencingCalls;

/** The driver honours the parameters of the fence agents that it replaces. */
class ApcAgentParametersTest {
    @TempDir
    private Path directory;

    private String write(String name, String text) throws IOException {
        Path file = Files.writeString(directory.resolve(name), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        return file.toString();
    }

    @Test
    void theParametersAreDeclared() {
        assertThat(new ApcDriver().metadata().parameters())
                .extracting(Parameter::name)
                .contains("password_script", "passwd_script", "snmp_priv_passwd_script", "identity_file", "delay");
    }

    @Test
    void scriptsSupplyThePasswordsOfSnmp() throws IOException {
        String script = write("secret", "#!/bin/sh\necho \"$1-secret\"\n");
        Device device = Device.of(Map.of(
                "ip", "127.0.0.1",
                "snmp_version", "3",
                "username", "apc",
                "passwd_script", script + " auth",
                "snmp_priv_passwd_script", script + " privacy"));

        assertThat(device.snmp().orElseThrow().credentials())
                .isEqualTo(Device.of(Map.of(
                                "ip", "127.0.0.1",
                                "snmp_version", "3",
                                "username", "apc",
                                "password", "auth-secret",
                                "snmp_priv_passwd", "privacy-secret"))
                        .snmp()
                        .orElseThrow()
                        .credentials());
    }

    @Test
    void aScriptSuppliesThePasswordOfSshAndItsFailureRevealsNothing() throws Exception {
        try (StripBench bench = StripBench.console(Dialect.APC_CLI)) {
            String print = "#!/bin/sh\necho '" + bench.calls().parameters().get("password") + "'\n";
            FencingCalls calls = bench.calls().with("password", "");

            assertThat(calls.with("password_script", write("bad", print + "exit 3\n"))
                            .off("2"))
                    .isInstanceOfSatisfying(
                            Outcome.Failed.class,
                            failed -> assertThat(failed.reason())
                                    .contains("password_script", "exit code 3")
                                    .doesNotContain(bench.calls().parameters().get("password")));
            assertThat(calls.with("password_script", write("good", print)).off("2"))
                    .isInstanceOf(Outcome.Confirmed.class);
            assertThat(bench.isOn("2")).isFalse();
        }
    }

    @Test
    void offWaitsForTheDelay() throws Exception {
        try (StripBench bench = StripBench.rackPdu()) {
            assertThat(bench.calls().with("delay", "0.3").off("2").steps()).anySatisfy(step -> {
                assertThat(step.what()).contains("delay");
                assertThat(step.took()).isGreaterThanOrEqualTo(Duration.ofMillis(300));
            });
            assertThat(bench.isOn("2")).isFalse();
        }
    }
}
