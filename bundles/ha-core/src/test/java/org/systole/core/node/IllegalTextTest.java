package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.ResourceId;
import org.systole.cib.Xml;
import org.systole.core.command.ExitCode;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;

/** Text from agents and users that could make an entry unreadable or inapplicable, on a running node. */
class IllegalTextTest {
    private static final String WEB = "<primitive id='web' class='ocf' provider='test' type='Demo'><operations>"
            + "<op id='m' name='monitor' interval='200ms' on-fail='stop'/></operations></primitive>";

    @TempDir
    Path base;

    @Test
    void aFailureWithAColoredMessageIsRecordedAndHandled() throws IOException {
        try (SingleNode single = new SingleNode(base, WEB)) {
            single.monitorFailure = "\033[31mERROR\033[0m db down";

            SingleNode.until(() -> !single.calls("stop").isEmpty());

            assertThat(Xml.compact(single.node.snapshot().cib())).contains("exit-reason=\"ERROR db down\"");
        }
    }

    @Test
    void aFailureIsRecordedAlthoughTheFailCountIsNoNumber() throws IOException {
        try (SingleNode single = new SingleNode(base, WEB)) {
            single.succeed("crm_attribute", "-l", "reboot", "-N", "n1", "-n", "fail-count-web#monitor_200", "-v", "x");
            single.monitorFailure = "down";

            SingleNode.until(() -> !single.calls("stop").isEmpty());

            assertThat(Xml.compact(single.node.snapshot().cib())).contains("#monitor_200\" value=\"1\"");
        }
    }

    @Test
    void aValueWithAControlCharacterIsRefusedAndNotRepeated() throws IOException {
        try (SingleNode single = new SingleNode(base, WEB)) {
            Verb secret = new Verb.KeepSecret(new ResourceId("web"), "password", Optional.of("hunter\0332"), "test");

            Answer answer = single.node.submit(secret, Duration.ofSeconds(10)).join();

            assertThat(answer)
                    .isInstanceOfSatisfying(
                            Answer.Refused.class,
                            refused -> assertThat(refused.sentence())
                                    .contains("the value of secret password contains a control character")
                                    .doesNotContain("hunter"));
            assertThat(single.run("crm_attribute", "-n", "color", "-v", "a\033b"))
                    .isEqualTo(ExitCode.of(65).orElseThrow());
            assertThat(single.run("attrd_updater", "-n", "color", "-U", "a\033b"))
                    .isEqualTo(ExitCode.of(65).orElseThrow());
            assertThat(Xml.compact(single.node.snapshot().cib())).doesNotContain("color");
        }
    }
}
