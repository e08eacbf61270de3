package org.systole.core.command.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.console.Insight.Cause;
import org.systole.core.console.Insight.Constraint;
import org.systole.core.console.Insight.Operation;
import org.systole.core.console.Insight.Overview;
import org.systole.core.console.Insight.Presence;
import org.systole.core.console.Insight.Story;
import org.systole.core.console.Order;
import org.systole.core.model.Problem;

class InsightsTest {
    private static Insights of(FakeCluster cluster) {
        return new Insights(cluster.snapshot(), PlanForecast.withScheduler(FakeCluster.CLOCK));
    }

    private static FakeCluster healthy() {
        return FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).planning();
    }

    private static FakeCluster damaged() {
        return FakeCluster.of(FakeCluster.document("/commands/five.xml")).planning();
    }

    private static Overview overview(FakeCluster cluster) {
        return of(cluster).overview(12);
    }

    private static Problem problem(Overview overview, String sentence) {
        return overview.view().health().problems().stream()
                .filter(p -> p.cause().equals(sentence))
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        sentence + " is not in " + overview.view().health().problems()));
    }

    @Test
    void aGroupIsWhereItsMembersAre() {
        Overview overview = overview(healthy());

        Presence group = overview.places().get("server1").get("node2");
        assertThat(group.role()).isEqualTo("Started");
        assertThat(group.active()).isEqualTo(3);
        assertThat(group.all()).isEqualTo(3);
        assertThat(group.since())
                .isEqualTo(overview.places().get("server1_daemon").get("node2").since())
                .isPositive();
        assertThat(overview.places().get("server1")).containsOnlyKeys("node2");
        assertThat(overview.open()).isTrue();
        assertThat(overview.view().health().problems()).isEmpty();
    }

    @Test
    void eachProblemComesWithWhatMendsIt() {
        Overview overview = overview(damaged());

        assertThat(problem(overview, "fs1 failed").remedy())
                .endsWith(Order.resource("fs1", "cleanup", "").line());
        assertThat(problem(overview, "fs1 failed").code().critical()).isTrue();
        assertThat(problem(overview, "node node2 is UNCLEAN (offline)").remedy())
                .endsWith(Order.node("node2", "confirmDown").line().replace(" --is-off", ""));
        assertThat(overview.view().health().problems())
                .allMatch(p -> !p.remedy().isEmpty());
    }

    @Test
    void saysTheSameAsTheStatusCommand() {
        FakeCluster cluster = healthy();
        FakeTerminal terminal = new FakeTerminal();
        Typed.on(cluster, terminal, "systole", "status");
        String row = terminal.out()
                .lines()
                .filter(l -> l.startsWith("server1 "))
                .findFirst()
                .orElseThrow();

        Cause cause = of(cluster).causes().get("server1");
        List<String> next =
                cluster.snapshot().status().ifLost("node2").destinations().get("server1");

        assertThat(row).contains(cause.rule().toLowerCase(Locale.ROOT)).doesNotContain(cause.score());
        assertThat(row.strip()).endsWith(String.join(" ", next));
        assertThat(next).doesNotContain("node2").isNotEmpty();
    }

    @Test
    void tellsTheStoryOfOneResource() {
        Story story = of(damaged()).story("fs1");

        assertThat(story.operations())
                .filteredOn(Operation::failed)
                .extracting(Operation::reason)
                .contains("no such device /dev/x");
        assertThat(story.causes()).extracting(Cause::node).contains("node4");
        assertThatThrownBy(() -> of(damaged()).story("nobody")).hasMessage("There is no resource 'nobody'.");
    }

    @Test
    void namesNoConstraintOfOthers() {
        assertThat(of(damaged()).story("server1").constraints()).isEmpty();
        assertThat(of(damaged()).story("mail").constraints())
                .singleElement()
                .satisfies(c -> assertThat(c.leftover()).isTrue())
                .satisfies(c -> assertThat(c.id()).isEqualTo("cli-ban-mail-on-node4"));
    }

    @Test
    void namesTheConstraintsOfWhatIsAround() {
        assertThat(of(healthy()).story("server1_fs").constraints())
                .extracting(Constraint::kind)
                .contains("location");
    }
}
