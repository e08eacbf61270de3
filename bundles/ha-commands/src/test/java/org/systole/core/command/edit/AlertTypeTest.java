package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeTerminal;

class AlertTypeTest {
    private final EditedCluster cluster = new EditedCluster().withUnits("a", "b", "c");

    @Test
    void recipientsAreAddedOnceAndRemoved() {
        cluster.run(
                "alert create chat webhook format=slack recipient x recipient http://localhost/?a=b",
                "alert update chat meta timeout=5s recipient x",
                "alert remove-recipient chat x");
        assertThat(cluster.run("alert show").lines())
                .containsExactly(
                        "alert chat path=webhook",
                        "  parameters format=slack",
                        "  recipient chat-recipient-2 value='http://localhost/***'",
                        "  meta timeout=5s");
        assertThat(cluster.refusal("alert remove-recipient chat x")).contains("no such recipient");
        assertThat(cluster.run("alert delete chat", "alert list")).isEmpty();
    }

    @Test
    void aMaskedRecipientIsNamedAsShownOrByItsId() {
        cluster.run("alert create chat webhook recipient http://a/one recipient http://a/two recipient http://b/three");
        assertThat(cluster.refusal("alert remove-recipient chat http://a/***"))
                .contains("chat-recipient, chat-recipient-2");
        assertThat(cluster.refusal("alert update chat recipient http://c/***")).contains("specify the actual secret");
        cluster.run("alert remove-recipient chat chat-recipient", "alert remove-recipient chat http://b/***");
        assertThat(cluster.run("alert remove-recipient chat http://a/two", "alert show"))
                .doesNotContain("recipient");
    }

    @Test
    void oneBatchReplacesAMaskedRecipientAndRemovesAParameter() {
        cluster.run("alert create chat webhook format=slack user=ana recipient https://a/secret-path");

        FakeTerminal lines = new FakeTerminal().file("-", """
                        alert remove-recipient chat chat-recipient
                        alert update chat user= recipient https://a/new
                        """);
        assertThat(cluster.execute("batch", lines)).as(lines::err).isEqualTo(ExitCode.OK);

        assertThat(cluster.snapshot().cib().toString())
                .contains("https://a/new", "slack")
                .doesNotContain("secret-path", "name=\"user\"");
    }
}
