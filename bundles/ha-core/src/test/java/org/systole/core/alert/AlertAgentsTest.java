package org.systole.core.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.Notifier;
import org.systole.api.process.Command;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.view.rule.RuleZone;
import org.systole.core.command.TestMessages.Told;
import org.systole.core.registry.Offers;

/** Real programs, run by the worker. */
class AlertAgentsTest {
    private static final String RECORD = "{ env; echo \"uid=$(id -u)\"; } > \"$CRM_alert_recipient.new\""
            + " && mv \"$CRM_alert_recipient.new\" \"$CRM_alert_recipient\"";

    private final AlertWorker worker = new AlertWorker(new Offers<>("notifier", Notifier.TYPE));

    @TempDir
    private Path directory;

    @BeforeEach
    void letTheAgentsUserIn() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
    }

    @AfterEach
    void close() {
        worker.close();
    }

    private Path agent(String name, String script, String mode) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    private Element alert(Object path, String content) throws Xml.Malformed {
        return Xml.parse(
                "test",
                "<configuration><alerts><alert id='a' path='%s'>%s<recipient id='r' value='%s'/></alert></alerts></configuration>"
                        .formatted(path, content, directory.resolve("seen")));
    }

    private String test(Element configuration) {
        List<Told> told = worker.test(configuration, "", true);
        return told.get(0).outcome();
    }

    @Test
    void anAgentGetsItsVariablesAsTextAndDoesNotRunAsRoot() throws Exception {
        Element configuration = alert(agent("a=b", RECORD, "rwxr-xr-x"), """
                <meta_attributes id='m'><nvpair id='f' name='timestamp-format' value='%s and %03N'/></meta_attributes>
                <instance_attributes id='i'>
                  <nvpair id='t' name='text' value='two  "words" $(id) ${HOME} \\n #'/>
                  <nvpair id='k' name='CRM_alert_kind' value='forged'/>
                </instance_attributes>""");

        worker.announceToAgents(
                new ClusterEvent(
                        "7.1.0",
                        Instant.ofEpochSecond(1_800_000_000, 12_345_000),
                        ClusterEvent.Kind.RESOURCE_FAILED,
                        "n1",
                        "web",
                        "title",
                        "",
                        Map.of("kind", "resource", "rc", "7")),
                configuration);

        await().atMost(Duration.ofSeconds(60)).until(() -> Files.exists(directory.resolve("seen")));
        assertThat(Files.readAllLines(directory.resolve("seen")))
                .contains(
                        "text=two  \"words\" $(id) ${HOME} \\n #",
                        "CRM_alert_kind=resource",
                        "CRM_alert_rc=7",
                        "CRM_notify_rc=7",
                        "CRM_alert_rsc=web",
                        "CRM_alert_node=n1",
                        "CRM_alert_node_sequence=1",
                        "CRM_alert_timestamp=1800000000 and 012",
                        "CRM_alert_timestamp_epoch=1800000000",
                        "CRM_alert_timestamp_usec=12345")
                .anyMatch(line -> line.matches("uid=[1-9][0-9]*"))
                .noneMatch(line -> line.startsWith("SYSTOLE_ALERT_VARIABLE"));
    }

    @Test
    void configuredVariablesReachNeitherArgumentsNorTheProgramsThatRunAsRoot() throws InterruptedException {
        Command command = AgentUser.lookUp().command("/usr/bin/env", Map.of("PATH", "/secret"));

        assertThat(command.toString()).doesNotContain("secret");
        assertThat(command.run(Duration.ofSeconds(60)).out().lines()).contains("PATH=/secret");
    }

    @Test
    void withoutHaclusterAgentsRunAsNobody() {
        assertThat(AgentUser.of("").prefix()).contains("--reuid=65534", "--clear-groups");
    }

    @Test
    void anAgentIsKilledAtItsTimeoutAndAFailureIsNotRepeated() throws Exception {
        Path slow = agent("slow", "exec sleep 300", "rwxr-xr-x");
        String timeout = "<meta_attributes id='m'><nvpair id='t' name='timeout' value='200ms'/></meta_attributes>";
        Path failing = agent("failing", "echo no >&2; exit 3", "rwxr-xr-x");

        assertThat(test(alert(slow, timeout))).matches("refused: " + slow + " timed out after [0-9]{3,4} ms.*");
        assertThat(test(alert(failing, ""))).isEqualTo("refused: " + failing + " ended with exit code 3: no");
    }

    @Test
    void aProgramThatEverybodyCanChangeIsNotRun() throws Exception {
        assertThat(test(alert(agent("open", RECORD, "rwxrwxrwx"), ""))).contains("chmod go-w");
        assertThat(directory.resolve("seen")).doesNotExist();
    }

    private void awaitFaults(Object path, String... words) throws Xml.Malformed {
        Element configuration = alert(path, "");
        await().pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> {
                    worker.check(configuration, RuleZone.UTC);
                    assertThat(worker.faults()).containsExactly(words);
                });
    }

    @Test
    void faultsAreFoundBeforeAnyEvent() throws Exception {
        awaitFaults("horn", "systole:alert:no_notifier:a");
        awaitFaults(directory.resolve("none"), "systole:alert:missing:a");
        awaitFaults(agent("text", RECORD, "rw-r--r--"), "systole:alert:not_executable:a");
        awaitFaults(agent("good", RECORD, "rwxr-xr-x"));
    }
}
