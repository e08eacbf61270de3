package org.systole.core.command.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.cib.Xml;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Typed;
import org.systole.core.console.PreviewToken;

class PreviewedCommandTest {
    private static final String ROLLBACK = "config rollback 0.12 --yes";
    private static final String CREATE = "resource create colleague ocf:heartbeat:Dummy --force";

    private final FakeCluster cluster =
            FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).planning();
    private FakeTerminal terminal;

    private ExitCode run(ClusterAccess access, String line) {
        terminal = new FakeTerminal();
        return Typed.on(access, terminal, ("systole " + line).split(" "));
    }

    private void change(String line) {
        assertThat(Typed.on(cluster, new FakeTerminal(), ("systole " + line).split(" ")))
                .isEqualTo(ExitCode.OK);
    }

    private String token(String line) {
        assertThat(run(cluster, line + " --dry-run")).isEqualTo(ExitCode.OK);
        return PreviewToken.in(terminal.out()).orElseThrow();
    }

    private String expecting(String line) {
        return line + " --expect " + token(line);
    }

    private String xml() {
        return Xml.print(cluster.snapshot().cib().childOrEmpty("configuration"));
    }

    /** The cluster, in which a colleague makes a change just before the first call of this method. */
    private ClusterAccess overtakenAt(String name, String line) {
        AtomicBoolean done = new AtomicBoolean();
        return (ClusterAccess) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ClusterAccess.class}, (_, method, arguments) -> {
                    if (method.getName().equals(name) && !done.getAndSet(true)) {
                        change(line);
                    }
                    return method.invoke(cluster, arguments);
                });
    }

    @Test
    void aRollbackThatWouldNowDeleteAServiceShowsTheNewPreview() {
        change("property set batch-limit=3");
        String line = expecting(ROLLBACK);
        change(CREATE);
        String before = xml();

        assertThat(run(cluster, line)).isEqualTo(ExitCode.PREVIEW_DIFFERS);
        assertThat(terminal.out()).contains("- primitive colleague");
        assertThat(xml()).isEqualTo(before);

        String next = PreviewToken.in(terminal.out()).orElseThrow();
        assertThat(run(cluster, ROLLBACK + " --expect " + next)).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).doesNotContain("Dry run");
        assertThat(xml()).doesNotContain("colleague", "batch-limit");
    }

    @Test
    void jsonHasTheNewTokenAndNoChange() {
        String line = expecting("property set batch-limit=3");
        change("property set batch-limit=4");
        String next = token("property set batch-limit=3");

        assertThat(run(cluster, line + " --json")).isEqualTo(ExitCode.PREVIEW_DIFFERS);
        assertThat(terminal.out().replace(" ", "")).contains("\"preview_token\":\"" + next, "\"changed\":false");
    }

    @Test
    void anUnrelatedChangeKeepsTheToken() {
        String line = expecting("standby node1");
        change("property set batch-limit=3");

        assertThat(run(cluster, line)).isEqualTo(ExitCode.OK);
        assertThat(xml()).contains("batch-limit", "standby");
    }

    @Test
    void anEditOfWhatWouldBeDeletedChangesTheToken() {
        change(CREATE);
        String line = expecting(ROLLBACK);
        change("resource meta colleague note=precious --force");

        assertThat(run(cluster, line)).isEqualTo(ExitCode.PREVIEW_DIFFERS);
    }

    @Test
    void theTokenDoesNotDependOnASecret() {
        assertThat(token(CREATE + " password=one")).isEqualTo(token(CREATE + " password=two"));
        assertThat(token(CREATE + " state=one")).isNotEqualTo(token(CREATE + " state=two"));
    }

    /** The silent dry run has read the configuration when it calls {@code dryRun}. */
    @Test
    void aServiceThatIsCreatedAfterTheComparisonIsNotDeleted() {
        change("property set batch-limit=3");

        assertThat(run(overtakenAt("dryRun", CREATE), expecting(ROLLBACK))).isEqualTo(ExitCode.PREVIEW_DIFFERS);
        assertThat(xml()).contains("colleague", "batch-limit");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dryRun", "submit"})
    void aValueThatIsSetAfterTheComparisonIsNotOverwritten(String moment) {
        change("attribute set node1 rack=first");
        String line = expecting("attribute set node1 rack=mine");

        assertThat(run(overtakenAt(moment, "attribute set node1 rack=theirs"), line))
                .isEqualTo(ExitCode.PREVIEW_DIFFERS);
        assertThat(terminal.out()).contains("Preview token: ");
        assertThat(xml()).contains("theirs");
    }

    @Test
    void theStandardInputIsReadOnce() {
        FakeTerminal input = new FakeTerminal().file("-", "property set batch-limit=3");
        Terminal repeatable = new RepeatableTerminal(input);
        String first = assertDoesNotThrow(() -> new String(repeatable.read("-"), UTF_8));
        input.file("-", "");

        assertThat(assertDoesNotThrow(() -> new String(repeatable.read("-"), UTF_8)))
                .isEqualTo(first);
    }

    @Test
    void anEmptyOrMalformedTokenChangesNothing() {
        for (String option : List.of("--expect=", "--expect=yes")) {
            assertThat(run(cluster, "standby node1 " + option)).isEqualTo(ExitCode.USAGE);
        }
        assertThat(cluster.asked()).isEmpty();
    }
}
