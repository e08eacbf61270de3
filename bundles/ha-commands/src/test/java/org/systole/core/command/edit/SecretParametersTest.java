package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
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
    void aMaskedValueIsNotStored() {
        cluster.run("resource create x Address ip=user=a,password=real");

        FakeTerminal terminal = new FakeTerminal().file("-", "user=b,password=***\n");
        assertThat(cluster.executeProgram("cibsecret set x ip -", terminal)).isEqualTo(ExitCode.DATA);
        assertThat(terminal.err()).contains("systole secret stash x ip");
        assertThat(cluster.execute("resource update x ip=-", terminal)).isEqualTo(ExitCode.OK);

        assertThat(cluster.secret(X, "ip")).isEmpty();
        assertThat(configuration()).contains("user=b,password=real");
    }

    @Test
    void aParameterThatHoldsASecretIsReadFromStandardInputWhateverItsName() {
        assertThat(cluster.run("resource create x Address ip=user=a,password=real"))
                .contains("plain-text-secret", "systole resource update x ip=-");
        cluster.run("resource update x ip=-");
        assertThat(cluster.secret(X, "ip")).contains("from input");

        cluster.run("resource create y Address ip=pg://u:pw@db --store-secrets");
        assertThat(cluster.secret(new ResourceId("y"), "ip")).contains("pg://u:pw@db");
        cluster.run("resource update x ip=next --store-secrets");
        assertThat(cluster.secret(X, "ip")).contains("next");
        assertThat(cluster.run("resource update x ip=-")).doesNotContain("Nothing to do");
        assertThat(cluster.secret(X, "ip")).contains("from input");
        assertThat(configuration()).contains("lrm://").doesNotContain("real");
    }

    @Test
    void aResourceThatABatchReplacesDoesNotPassItsSecretOn() {
        cluster.run("resource create x Address ip=1 password=-");
        String replace = "resource delete x\nresource create x Address ";

        FakeTerminal terminal = new FakeTerminal().file("-", replace + "ip=2 password=lrm://");
        assertThat(cluster.execute("batch", terminal)).isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.err()).contains("secret password", "--store-secrets");

        for (String rest : List.of("ip=1 password=lrm://", "ip=2 password=own --store-secrets")) {
            assertThat(cluster.execute("batch", new FakeTerminal().file("-", replace + rest)))
                    .isEqualTo(ExitCode.OK);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "resource create old Address ip=1 password=real",
                "resource create old Address ip=user=a,password=real",
                "resource create old Address ip=1 password=real meta description=token=real --force",
                "stonith create old fence_x password=real",
                "alert create old /bin/true password=real recipient https://example.org/real recipient http://b/real"
            })
    void aRenameInAnExportedFileKeepsTheMaskedValues(String line) {
        cluster.run(line);
        String before = configuration();
        String exported = cluster.run("config export");
        assertThat(exported).doesNotContain("real");

        for (String edited : List.of(exported.replaceFirst("\\bold\\b", "fresh"), exported.replace("old", "other"))) {
            FakeTerminal terminal = new FakeTerminal().file("-", edited);
            assertThat(cluster.execute("apply -f - --prune --yes", terminal))
                    .as("%s%s", edited, terminal.err())
                    .isEqualTo(ExitCode.OK);
            assertThat(configuration().split("real", -1)).hasSameSizeAs(before.split("real", -1));
        }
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
        terminal = new FakeTerminal().file("-", exported.replaceFirst("\\bx\\b", "y"));
        assertThat(cluster.execute("apply -f - --prune --yes", terminal))
                .as(terminal.err())
                .isEqualTo(ExitCode.OK);
        assertThat(configuration()).contains("id=\"y\"", "lrm://");
    }
}
