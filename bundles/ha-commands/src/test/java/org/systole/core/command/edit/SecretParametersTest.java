package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.ResourceId;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeTerminal;

class SecretParametersTest {
    private static final ResourceId X = new ResourceId("x");

    private final EditedCluster cluster = new EditedCluster().withSecretStore();

    private String configuration() {
        return cluster.snapshot().cib().toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "resource create x Address ip=1 password=-",
                "stonith create x fence_x password=-",
                "alert create x /bin/true password=-"
            })
    void aSecretFromStandardInputGoesToTheStore(String line) {
        cluster.run(line + " --dry-run");
        assertThat(cluster.secret(X, "password")).isEmpty();

        assertThat(cluster.run(line)).doesNotContain("plain-text-secret", "from input");

        assertThat(cluster.secret(X, "password")).contains("from input");
        assertThat(configuration() + cluster.audit).contains("lrm://").doesNotContain("from input");
    }

    @Test
    void aNewValueIsAChangeAndTheSameValueIsNone() {
        cluster.run("resource create x Address ip=1 password=first --store-secrets");
        assertThat(cluster.run("resource update x password=- --dry-run")).contains("The new secret would be stored");

        assertThat(cluster.run("resource update x password=- --output-as=json")).containsPattern("\"changed\": ?true");
        assertThat(cluster.secret(X, "password")).contains("from input");
        assertThat(cluster.run("resource update x password=-")).contains("Nothing to do");
    }

    @Test
    void aBatchStoresItsSecretsOnlyIfEveryLineIsValid() {
        String line = "resource create x Address ip=1 password='a b' --store-secrets\n";

        assertThat(cluster.execute("batch", new FakeTerminal().file("-", line + line)))
                .isEqualTo(ExitCode.EXISTS);
        assertThat(cluster.secret(X, "password")).isEmpty();

        assertThat(cluster.execute("batch", new FakeTerminal().file("-", line))).isEqualTo(ExitCode.OK);
        assertThat(cluster.secret(X, "password")).contains("a b");
    }

    @Test
    void whatTheStoreCannotSupplyStaysInTheConfiguration() {
        FakeTerminal terminal = new FakeTerminal().file("-", "file:/etc/password\n");
        assertThat(cluster.execute("resource create x Address ip=- password=-", terminal))
                .isEqualTo(ExitCode.OK);
        cluster.run("resource meta x site-token=- --force");

        assertThat(configuration())
                .contains("value=\"-\"", "file:/etc/password", "from input")
                .doesNotContain("lrm://");
    }

    @Test
    void aFileThatWasExportedBeforeTheSecretMovedToTheStoreChangesNothing() {
        cluster.run("resource create x Address ip=1 password=first");
        String exported = cluster.run("config export");
        assertThat(exported).contains("***");
        cluster.run("resource update x password=-");
        String before = configuration();

        FakeTerminal terminal = new FakeTerminal().file("-", exported);
        assertThat(cluster.execute("apply -f -", terminal)).as(terminal.err()).isEqualTo(ExitCode.OK);

        assertThat(configuration()).isEqualTo(before);
    }
}
