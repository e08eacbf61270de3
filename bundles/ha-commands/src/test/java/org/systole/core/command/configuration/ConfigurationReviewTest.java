package org.systole.core.command.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.console.Insight.Change;
import org.systole.core.console.Insight.Finding;
import org.systole.core.console.Insight.Review;
import org.systole.core.console.Insight.Text;

/** Somebody edits the configuration of a cluster that is at 0.12. */
class ConfigurationReviewTest {
    private final FakeCluster cluster =
            FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).planning();
    private final ConfigurationReview review = new ConfigurationReview(cluster);
    private final String text = review.text().xml();

    private void type(String... words) {
        Typed.on(cluster, new FakeTerminal(), words);
    }

    @Test
    void theTextAsItIsChangesNothing() {
        assertThat(review.text().version()).isEqualTo("0.12");
        assertThat(text).startsWith("<configuration>");
        Review found = review.review("0.12", text);
        assertThat(found.differences()).isEmpty();
        assertThat(found.findings()).noneMatch(Finding::error);
    }

    @Test
    void aMistakeIsToldWithItsLineAndRemedy() {
        String wrong = text.replace("id=\"server0_fs\" class=\"ocf\"", "id=\"server0_fs\" class=\"ofc\"");
        int line = (int) wrong.substring(0, wrong.indexOf("ofc")).lines().count();

        Review found = review.review("0.12", wrong);

        assertThat(found.findings().get(0).error()).isTrue();
        assertThat(found.findings().get(0).line()).isEqualTo(line);
        assertThat(found.findings().get(0).remedy()).isNotEmpty();
        assertThat(found.differences()).contains("~ primitive server0_fs");
    }

    @Test
    void halfTypedTextIsNoConfiguration() {
        Review open = review.review("0.12", text.replace("</resources>", ""));
        assertThat(open.findings())
                .isNotEmpty()
                .allMatch(f -> f.line() > 0 && f.code().equals("not-well-formed"));
        assertThat(review.review("0.12", "<primitive id='x'/>").findings())
                .singleElement()
                .matches(f -> f.sentence().contains("<primitive> is not a configuration"));
        assertThat(review.review("0.99", text).findings())
                .singleElement()
                .matches(f -> f.sentence().contains("no version '0.99'"));
    }

    @Test
    void whoeverIsOvertakenLearnsItWhileTyping() {
        type("crm_attribute", "-n", "no-quorum-policy", "-v", "stop", "--reason", "the new rack");

        assertThat(review.review("0.12", text).findings()).noneMatch(Finding::error);
        assertThat(review.review("0.12", text.replace("value=\"freeze\"", "value=\"demote\""))
                        .findings())
                .first()
                .matches(f -> f.code().equals("conflict") && f.sentence().contains("a concurrent update changed"));
    }

    @Test
    void aReferenceToWhatAColleagueHasDeletedIsAConflict() {
        type("systole", "resource", "delete", "server2", "--yes");
        String draft =
                text.replace("</constraints>", "<rsc_order id='o' first='server2' then='server1'/></constraints>");

        assertThat(review.review("0.12", draft).findings())
                .anyMatch(f ->
                        f.error() && f.code().equals("conflict") && f.sentence().contains("server2"));
    }

    @Test
    void aRebaseKeepsTheDraftAndTheOtherChangesOfAColleague() {
        type("systole", "property", "set", "no-quorum-policy=stop", "batch-limit=7");

        Text rebased = review.rebase("0.12", text.replace("value=\"freeze\"", "value=\"demote\""));

        Review found = review.review(rebased.version(), rebased.xml());
        assertThat(found.findings()).noneMatch(Finding::error);
        assertThat(found.differences()).hasSize(2).endsWith("    no-quorum-policy: stop -> demote");
        assertThatIllegalArgumentException().isThrownBy(() -> review.rebase("0.12", "<configuration>"));
    }

    @Test
    void aRollbackSaysThatItIsOneAndInheritsNoReason() {
        type("systole", "property", "set", "batch-limit=7", "--reason", "the new rack");
        type("systole", "config", "rollback", "0.12", "--yes");
        type("systole", "property", "set", "batch-limit=8");

        assertThat(review.changes()).extracting(Change::reason).startsWith("", "rollback to 0.12", "the new rack");
    }

    @Test
    void tellsTheNewestChangeFirst() {
        type("crm_attribute", "-n", "no-quorum-policy", "-v", "stop", "--reason", "the new rack");

        assertThat(review.changes()).extracting(Change::version).containsExactly("0.13", "0.12");
        assertThat(review.changes().get(0).reason()).isEqualTo("the new rack");
        assertThat(review.changes().get(0).client()).isEqualTo("crm_attribute");
    }

    /** Whatever stands in the text while somebody types, there is an answer. */
    @Test
    void answersToEveryText() {
        Random random = new Random(7);
        for (int i = 0; i < 300; i++) {
            StringBuilder typed = new StringBuilder(text);
            for (int cut = random.nextInt(4); cut >= 0; cut--) {
                int from = random.nextInt(typed.length());
                typed.replace(
                        from,
                        Math.min(typed.length(), from + random.nextInt(40)),
                        "<\"&é'/>".substring(random.nextInt(8)));
            }
            assertThat(review.review("0.12", typed.toString()))
                    .as("seed 7, text %s", i)
                    .isNotNull();
        }
    }
}
