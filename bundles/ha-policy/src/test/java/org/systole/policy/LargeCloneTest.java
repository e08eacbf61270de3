package org.systole.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;

/** Above 32 nodes, the placement of a clone takes shortcuts. It must give the results that it gives below. */
class LargeCloneTest {
    @ParameterizedTest
    @ValueSource(ints = {30, 40})
    void instancesOnAllNodesStayWhileADependentFailsOver(int nodes) {
        Plan plan = plan(nodes, "", "offline n1\n", "location web n1 50\nlocation web n2 10\n");

        assertThat(changes(plan)).containsExactly("start web n2");
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 40})
    void aJoiningNodeGetsTheOnlyNewInstance(int nodes) {
        Plan plan = plan(nodes, "", "online n1\n", "location web n1 50\n");

        assertThat(changes(plan)).containsExactlyInAnyOrder("start base n1", "start web n1");
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 40})
    void aDependentDrawsOneOfTooFewInstancesToItsNode(int nodes) {
        Plan plan = plan(nodes, " clone-max=" + (nodes - 1), "online n1\n", "location web n1 50\n");

        assertThat(plan.placement().get(new ResourceId("web"))).containsExactly(new NodeId("n1"));
        assertThat(changes(plan)).hasSize(3).contains("start base n1", "start web n1");
    }

    /** The wish of batch is dropped for the node whose instance comes last, which is the one that web likes least. */
    @ParameterizedTest
    @ValueSource(ints = {30, 40})
    void aResourceThatAvoidsTheCloneAlsoAvoidsItsDependents(int nodes) {
        String more = "primitive batch\ncolocation batch with bases -100\nlocation web n2 -INFINITY\n";
        Plan plan = plan(nodes, "", "offline n1\n", more);

        assertThat(changes(plan)).contains("start batch n2");
    }

    /** The instance on n2 would rather be on n1, which has no capacity. */
    @ParameterizedTest
    @ValueSource(ints = {30, 40})
    void anInstanceDoesNotStopForAResourceThatMustRunApart(int nodes) {
        StringBuilder text = new StringBuilder("option placement-strategy=utilization\nonline n1\n");
        text.append("primitive base uses.cpu=1\nclone bases = base\nprimitive alone\n");
        text.append("colocation alone with bases -INFINITY\nlocation alone n2 10\nlocation alone n1 -INFINITY\n");
        IntStream.rangeClosed(2, nodes)
                .forEach(node -> text.append("capacity n%1$d cpu=1\nrunning base n%1$d\n".formatted(node)));

        assertThat(changes(Scenario.read(text.toString()).cluster().plan())).isEmpty();
    }

    /** The clone runs on all nodes but the first, and the stopped resource web must run with it. */
    private static Plan plan(int nodes, String cloneOptions, String firstNode, String locations) {
        StringBuilder text = new StringBuilder(firstNode);
        IntStream.rangeClosed(2, nodes).forEach(node -> text.append("online n" + node + "\n"));
        text.append("primitive base\nclone bases = base" + cloneOptions + "\nprimitive web\n");
        text.append("colocation web with bases INFINITY\n").append(locations);
        IntStream.rangeClosed(2, nodes).forEach(node -> text.append("running base n" + node + "\n"));
        return Scenario.read(text.toString()).cluster().plan();
    }

    private static List<String> changes(Plan plan) {
        return plan.steps().stream()
                .map(Plan.Step::action)
                .filter(Action.ResourceAction.class::isInstance)
                .map(Action.ResourceAction.class::cast)
                .filter(action ->
                        action.operation() == Action.Operation.START || action.operation() == Action.Operation.STOP)
                .map(action -> action.operation().key() + " " + action.resource() + " " + action.node())
                .toList();
    }
}
