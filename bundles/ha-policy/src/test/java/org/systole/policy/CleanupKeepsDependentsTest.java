package org.systole.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** After a cleanup, {@code base} is not known to run until its probes have ended. Its dependents keep running. */
class CleanupKeepsDependentsTest {
    private static final String CLEANED = """
            online n1 n2
            defaults resource-stickiness=1
            unprobed base n1
            unprobed base n2
            attribute n1 master-base=10 master-app=10
            primitive app
            primitive top
            """;

    private static final String CHAIN = """
            primitive base
            order base then app
            order app then top
            running app n1
            running top n1
            """;

    /** The probe of {@code base} on a node that has just joined is slow. */
    private static final String JOINED = """
            online n1 n2 n3
            defaults resource-stickiness=1
            attribute n1 master-db=10
            attribute n2 master-db=5
            primitive base
            clone bases = base interleave=true
            running base n1 n2
            unprobed base n3
            under-way monitor base n3
            """;

    private static final String DATABASE = """
            primitive db
            primitive app
            primitive address
            clone dbs = db promotable=true interleave=true notify=true
            order bases then dbs
            order dbs then app first-action=promote then-action=start
            colocation app with dbs INFINITY with-rsc-role=Promoted
            colocation address with dbs INFINITY with-rsc-role=Promoted
            promoted db n1
            running db n2
            running app n1
            running address n1
            """;

    static Stream<String> dependents() {
        return Stream.of(
                CHAIN,
                CHAIN + "under-way monitor base n1\nunder-way monitor base n2",
                CHAIN.replace("primitive base", "primitive base is-managed=false"),
                """
                primitive base
                clone bases = base promotable=true
                order bases then app first-action=promote then-action=start
                colocation app with bases INFINITY with-rsc-role=Promoted
                running app n1""",
                """
                primitive base
                clone bases = base interleave=true
                clone apps = app interleave=true
                order bases then apps
                running app n1
                running app n2""",
                """
                primitive base
                clone bases = base promotable=true interleave=true
                clone apps = app promotable=true interleave=true notify=true
                order bases then apps first-action=promote then-action=promote
                promoted app n1
                running app n2""",
                """
                primitive base
                location base n2 100
                colocation app with base INFINITY
                running app n1""",
                """
                primitive base
                group site = base app
                order site then top
                running app n1
                running top n1""");
    }

    @ParameterizedTest
    @MethodSource("dependents")
    void nothingStopsBeforeTheProbesHaveEnded(String configuration) {
        assertThat(stopsWithoutProbes(CLEANED + configuration)).isEmpty();
    }

    /** {@code app} stays on its node only because of the stickiness of {@code base}. */
    static Stream<String> colocated() {
        return Stream.of("""
                primitive base resource-stickiness=100
                location app n2 50
                colocation base with app INFINITY
                running app n1""", """
                primitive base resource-stickiness=100
                clone apps = app promotable=true
                attribute n2 master-app=50
                colocation base with apps INFINITY with-rsc-role=Promoted
                promoted app n1
                running app n2""", """
                primitive base resource-stickiness=100
                location app n2 50
                colocation top with app INFINITY
                colocation base with top INFINITY
                running app n1
                running top n1""", """
                primitive base resource-stickiness=100
                location base n1 50
                colocation app with base -INFINITY
                running app n1""");
    }

    @ParameterizedTest
    @MethodSource("colocated")
    void nothingMovesBeforeAColocatedResourceHasBeenProbed(String configuration) {
        assertThat(stopsWithoutProbes(CLEANED + configuration)).isEmpty();
    }

    @Test
    void aFailedResourceAndItsDependentsDoNotWait() {
        assertThat(stopsWithoutProbes(CLEANED + CHAIN + "primitive disk monitor=10s\norder disk then top\n"
                        + "running disk n1\nfailed 10s disk n1 rc=1"))
                .containsExactlyInAnyOrder("top", "disk");
    }

    @Test
    void aDisabledResourceDoesNotWait() {
        assertThat(stopsWithoutProbes(CLEANED + CHAIN + "primitive top target-role=Stopped"))
                .containsExactly("top");
    }

    static Stream<String> requiredDemotions() {
        String ticket = "ticket site lost\nconstraint <rsc_ticket id='t' rsc='dbs' ticket='site' ";
        return Stream.of(
                DATABASE + ticket + "rsc-role='Promoted' loss-policy='demote'/>",
                DATABASE + ticket + "loss-policy='stop'/>",
                DATABASE + "constraint <rsc_location id='b' rsc='dbs' role='Promoted' node='n1' score='-INFINITY'/>",
                DATABASE.replace("notify=true", "target-role=Unpromoted"),
                DATABASE + "attribute n1 master-db=-INFINITY",
                DATABASE + "standby n1",
                DATABASE + "shutdown n1");
    }

    @ParameterizedTest
    @MethodSource("requiredDemotions")
    void aRequiredDemotionDoesNotWait(String configuration) {
        assertThat(stopsWithoutProbes(JOINED + configuration)).contains("db:0", "app", "address");
    }

    @Test
    void aResourceThatIsAlreadyWithoutItsPrimaryDoesNotWait() {
        String demoted = DATABASE.replace("promoted db n1", "running db n1").replace("running app n1\n", "");
        assertThat(stopsWithoutProbes(JOINED + demoted + "attribute n1 master-db=-INFINITY"))
                .containsExactly("address");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pending n3", "joining n3", "unclean n3", "maintenance n3", "agents n3 ocf:test:Other"})
    void aNodeThatCannotRunTheProbeDelaysNoBan(String node) {
        String ban = "\nconstraint <rsc_location id='b' rsc='dbs' role='Promoted' node='n1' score='-INFINITY'/>";
        assertThat(stopsWithoutProbes(JOINED.replace("under-way monitor base n3\n", "") + DATABASE + node + ban))
                .contains("db:0", "app", "address");
    }

    @Test
    void aStopThatMakesRoomForARecoveryDoesNotWait() {
        String apart = """
                primitive db
                primitive batch
                location db n2 100
                location batch n3 -INFINITY
                colocation batch with db -INFINITY
                colocation batch with bases INFINITY
                running batch n2
                """;
        assertThat(stopsWithoutProbes(JOINED + apart + "location db n1 -INFINITY\nlocation db n3 -INFINITY"))
                .containsExactly("batch");
    }

    @Test
    void aStandbyDoesNotWaitBehindAnOptionalOrder() {
        assertThat(stopsWithoutProbes(CLEANED + CHAIN + "online n3\nprimitive disk\nrunning disk n3\nstandby n3\n"
                        + "order disk then top kind=Optional"))
                .containsExactly("disk");
    }

    @Test
    void theRecoveryOfADependentRestartsNothingBeforeIt() {
        assertThat(stopsWithoutProbes(CLEANED + CHAIN + "primitive top monitor=10s\nfailed 10s top n1 rc=1"))
                .containsExactly("top");
    }

    /** Three clones on three nodes, each ordered after the previous one. */
    private static String clones(String options) {
        return """
                online n1 n2 n3
                defaults resource-stickiness=1
                primitive base
                primitive app
                primitive top
                clone bases = base %1$s
                clone apps = app %1$s
                clone tops = top %1$s
                order bases then apps
                order apps then tops
                running app n1 n2 n3
                running top n1 n2 n3
                unprobed base n1
                unprobed base n2
                """.formatted(options);
    }

    static Stream<String> leavingOneNode() {
        return Stream.of(
                        clones("interleave=false") + "unprobed base n3\n",
                        clones("interleave=true") + "unprobed base n3\n",
                        clones("interleave=true ordered=true") + "unprobed base n3\n",
                        clones("interleave=true notify=true") + "unprobed base n3\n",
                        clones("interleave=false") + "running base n3\n",
                        clones("interleave=true") + "running base n3\n")
                .flatMap(cluster -> Stream.of(cluster + "standby n3", cluster + "location apps n3 -INFINITY"));
    }

    @ParameterizedTest
    @MethodSource("leavingOneNode")
    void aStopOnOneNodeRestartsNoInstanceOnAnother(String scenario) {
        assertThat(actionsWithoutProbes(scenario).map(stop -> stop.node().value()))
                .containsOnly("n3");
    }

    @Test
    void theOnlyKnownInstanceOfAWholeCloneStopsAfterTheProbesForOthers() {
        assertThat(stopsWithoutProbes(clones("interleave=false") + "running base n3\nstandby n3"))
                .containsExactlyInAnyOrder("app:2", "top:2");
    }

    @Test
    void theOnlyKnownInstanceOfAWholeCloneStopsAtOnceIfItHasFailed() {
        String failed = "primitive base monitor=10s\nrunning base n3\nfailed 10s base n3 rc=1\nstandby n3";
        assertThat(stopsWithoutProbes(clones("interleave=false") + failed))
                .contains("app:0", "app:1", "app:2", "base:0");
    }

    static Stream<String> probedDependents() {
        return Stream.of(
                "clone bases = base interleave=true\nclone apps = app interleave=true\nrunning base n2",
                "clone bases = base\nclone apps = app\nrunning base n2",
                "clone bases = base\nclone apps = app promotable=true\nrunning base n2",
                "clone bases = base\nprimitive top\ngroup apps = app top\nrunning base n2",
                "group bases = base\nclone apps = app");
    }

    @ParameterizedTest
    @MethodSource("probedDependents")
    void nothingStopsUnderADependentThatIsBeingProbed(String resources) {
        assertThat(stopsWithoutProbes("online n1 n2\nprimitive base\nprimitive app\n" + resources
                        + "\norder bases then apps\nrunning base n1\nunprobed app n1\nstandby n1"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "clone apps = app interleave=true\nunprobed app n2\nstandby n1",
                "clone apps = app\nunprobed app n2\nstandby n1",
                "clone apps = app\nunprobed app n2\nfailed 10s base n1 rc=1",
                "clone apps = app\nunprobed app n1\nagents n1 ocf:test:Dummy\nfailed 10s base n1 rc=1"
            })
    void noStopWaitsForADependentsProbeOnAnotherNodeOrWithoutItsAgent(String dependent) {
        String base = """
                online n1 n2
                primitive base monitor=10s
                primitive app agent=ocf:test:App
                clone bases = base
                order bases then apps
                running base n1 n2
                """;
        assertThat(stopsWithoutProbes(base + dependent)).containsExactly("base:0");
    }

    @Test
    void theDependentsStopAtOnceIfTheProbedResourceRestartsAnyway() {
        String disk = "primitive disk monitor=10s\norder disk then bases\nrunning disk n1\nfailed 10s disk n1 rc=1\n";
        assertThat(stopsWithoutProbes(clones("interleave=true") + "running base n3\n" + disk))
                .contains("app:0", "app:1", "app:2");
    }

    @Test
    void aDryRunStillShowsTheRestartsThatTheProbesMayConfirm() {
        Plan plan = Scenario.read(clones("interleave=true") + "unprobed base n3\nstandby n3")
                .cluster()
                .plan();
        for (Action.Operation operation : List.of(Action.Operation.STOP, Action.Operation.START)) {
            assertThat(plan.steps().stream()
                            .filter(step -> is(step, operation))
                            .map(step -> (Action.ResourceAction) step.action())
                            .map(action -> action.instance().value() + " "
                                    + action.node().value()))
                    .contains("app:0 n1", "app:1 n2", "top:0 n1", "top:1 n2");
        }
    }

    private static List<String> stopsWithoutProbes(String scenario) {
        return actionsWithoutProbes(scenario)
                .map(stop -> stop.instance().value())
                .toList();
    }

    private static Stream<Action.ResourceAction> actionsWithoutProbes(String scenario) {
        List<Plan.Step> steps = Scenario.read(scenario).cluster().plan().steps();
        List<Plan.Step> stops = steps.stream()
                .filter(step -> is(step, Action.Operation.STOP) || is(step, Action.Operation.DEMOTE))
                .toList();
        assertThat(stops).isNotEmpty();
        return stops.stream().filter(stop -> !waitsForProbe(stop, steps)).map(stop ->
                (Action.ResourceAction) stop.action());
    }

    private static boolean waitsForProbe(Plan.Step step, List<Plan.Step> steps) {
        return is(step, Action.Operation.PROBE)
                || step.after().stream().anyMatch(before -> waitsForProbe(steps.get(before), steps));
    }

    private static boolean is(Plan.Step step, Action.Operation operation) {
        return step.action() instanceof Action.ResourceAction action && action.operation() == operation;
    }
}
