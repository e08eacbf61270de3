package org.systole.core.command.procedure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;

/** The group server0 runs on node1, for which it has a location score of 100. */
class RebalanceCommandTest {
    private final FakeCluster cluster =
            FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).planning();
    private final FakeTerminal terminal = new FakeTerminal();
    private int constraints;

    private String run(String... line) {
        terminal.clear();
        assertThat(Typed.on(cluster, terminal, line)).as(terminal::err).isEqualTo(ExitCode.OK);
        return terminal.out();
    }

    private String rebalance() {
        return run("systole", "rebalance", "--dry-run");
    }

    private void rule(String resource, String score, String attribute, String operation, String value) {
        constraints++;
        String xml = """
                <rsc_location id="l%1$d" rsc="%2$s"><rule id="r%1$d" score="%3$s">
                <expression id="e%1$d" attribute="%4$s" operation="%5$s" value="%6$s"/></rule></rsc_location>""".formatted(constraints, resource, score, attribute, operation, value);
        run("cibadmin", "-C", "-o", "constraints", "-X", xml);
    }

    @Test
    void followsARuleOnTheNodeName() {
        rule("server0", "150", "#uname", "eq", "node5");

        assertThat(rebalance()).contains("server0 would move to node5.");
    }

    @Test
    void followsARuleOfAGroupMemberOnANodeAttribute() {
        run("crm_attribute", "-N", "node5", "-n", "rack", "-v", "a");
        rule("server0_fs", "150", "rack", "eq", "a");

        assertThat(rebalance()).contains("server0 would move to node5.");
    }

    @Test
    void addsUpTheScoresOfANode() {
        rule("server0", "60", "#uname", "eq", "node5");
        assertThat(rebalance()).contains("Nothing to move.");

        rule("server0", "60", "#uname", "eq", "node5");
        assertThat(rebalance()).contains("server0 would move to node5.");
    }

    @Test
    void staysWhereTheScoreIsAsHighAsAnywhere() {
        rule("server0", "100", "#uname", "ne", "node1");

        assertThat(rebalance()).contains("Nothing to move.");
    }

    @Test
    void prefersAnAvailableNodeAmongEquals() {
        run("systole", "constraint", "delete", "home3");
        run("crm_standby", "-N", "node4", "-v", "on");
        rule("server0", "150", "#uname", "gte", "node4");

        assertThat(rebalance()).contains("server0 would move to node5.");
    }

    @Test
    void explainsThatThePreferredNodeIsBanned() {
        rule("server0", "150", "#uname", "eq", "node5");
        run("crm_resource", "--ban", "-r", "server0", "-N", "node5");

        assertThat(rebalance()).contains("server0 is not moved to node5: a move or ban applies");
    }
}
