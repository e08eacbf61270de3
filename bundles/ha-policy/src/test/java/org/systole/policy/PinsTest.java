package org.systole.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.policy.placement.PinConditions;
import org.systole.policy.placement.Pins;

/** What a pin of {@code app} keeps in place, and what still moves it. */
class PinsTest {
    private static final String FULL = """
            online n1
            option placement-strategy=utilization
            capacity n1 cpu=1
            primitive app uses.cpu=1
            running app n1
            primitive other uses.cpu=1
            primitive front
            running front n1
            location front n1 20000
            colocation front with other 100
            """;

    private static final String PROMOTED = """
            online n1 n2
            primitive app
            clone db = app promotable=true
            attribute n1 master-app=5
            attribute n2 master-app=10
            promoted app n1
            running app n2
            """;

    private static List<String> operations(String scenario, boolean pinned) {
        Cluster cluster = Scenario.read(scenario).cluster();
        return operations(pinned ? pin(cluster) : cluster);
    }

    private static Cluster pin(Cluster cluster) {
        String digest = PinConditions.digest(cluster.cib(), EvaluationTime.of(cluster.now, ZoneOffset.UTC));
        cluster.node("n1").transientAttributes.put(Pins.PREFIX + "app", digest);
        return cluster;
    }

    private static List<String> operations(Cluster cluster) {
        return cluster.plan().steps().stream()
                .map(Plan.Step::action)
                .filter(Action.ResourceAction.class::isInstance)
                .map(Action.ResourceAction.class::cast)
                .map(step -> step.operation().key() + " " + step.resource() + " " + step.node())
                .toList();
    }

    @Test
    void aPinCoversPrerequisitesButNoOtherResource() {
        String scenario = """
                online n1 n2
                primitive base
                primitive app
                primitive other
                order base then app
                running base n1
                running app n1
                running other n1
                location base n2 500
                location other n2 500
                """;

        assertThat(operations(scenario, false)).contains("stop app n1", "start base n2");
        assertThat(operations(scenario, true)).containsExactly("stop other n1", "start other n2");
    }

    @Test
    void capacityIsKeptEvenFromAHigherPriority() {
        String higher = FULL.replace("other uses.cpu=1", "other uses.cpu=1 priority=1");

        assertThat(operations(FULL, false)).isEmpty();
        assertThat(operations(higher, false)).contains("stop app n1", "start other n1");
        assertThat(operations(higher, true)).isEmpty();
    }

    @Test
    void thePromotedInstanceKeepsItsRoleWhileItsAgentPermitsThat() {
        assertThat(operations(PROMOTED, false)).contains("promote app n2");
        assertThat(operations(PROMOTED, true)).isEmpty();
        assertThat(operations(PROMOTED.replace("app=5", "app=-1"), true)).contains("promote app n2");
    }

    @Test
    void aMoveOfThePromotedRoleStillWorks() {
        assertThat(operations(PROMOTED + "location db n2 INFINITY role=Promoted\n", true))
                .contains("promote app n2");
    }

    @Test
    void thePromotedRoleFollowsABannedDependent() {
        String scenario = PROMOTED + """
                primitive address
                primitive backup
                running address n1
                running backup n1
                colocation address with db INFINITY with-rsc-role=Promoted
                colocation backup with db INFINITY with-rsc-role=Promoted
                location address n1 -INFINITY
                """;

        assertThat(operations(scenario, true)).contains("promote app n2", "start address n2", "start backup n2");
        assertThat(operations(scenario + "location backup n2 -INFINITY\n", true))
                .containsExactly("stop address n1");
    }

    @Test
    void aMoveOutweighsManyPinnedDependents() {
        StringBuilder scenario = new StringBuilder("online n1 n2\nprimitive app\nrunning app n1\n");
        for (int i = 0; i < 120; i++) {
            scenario.append("primitive vm%1$d\nrunning vm%1$d n1\ncolocation vm%1$d with app INFINITY\n".formatted(i));
        }

        assertThat(operations(scenario + "location app n2 INFINITY\n", true)).contains("start app n2");
    }

    @Test
    void aPinDoesNotHoldAfterADateRuleHasChangedItsValue() {
        String rule = "constraint <rsc_location id='l' rsc='app'><rule id='r' score='500'>"
                + "<expression id='n' attribute='#uname' operation='eq' value='n2'/>"
                + "<date_expression id='d' operation='gt' start='2026-01-01 12:00:00Z'/></rule></rsc_location>";
        Cluster cluster = pin(Scenario.read("online n1 n2\nprimitive app\nrunning app n1\n" + rule)
                .cluster());

        cluster.now = cluster.now.plus(Duration.ofDays(1));

        assertThat(operations(cluster)).contains("start app n2");
        assertThat(operations(pin(cluster))).isEmpty();
    }

    /** The pin alone would keep {@code app} on n1, and {@code front} would have no node. */
    @Test
    void aPinDoesNotHoldAfterAFailure() {
        String scenario = """
                online n1 n2
                primitive disk migration-threshold=1
                primitive app
                primitive front
                colocation app with disk 500
                colocation front with disk INFINITY
                colocation front with app INFINITY
                running disk n1
                running app n1
                running front n1
                """;
        Cluster cluster = pin(Scenario.read(scenario).cluster());

        cluster.node("n1").transientAttributes.put("fail-count-disk#monitor_10000", "1");

        assertThat(operations(cluster)).contains("start disk n2", "start app n2", "start front n2");
        assertThat(operations(pin(cluster))).doesNotContain("start front n2");
    }
}
