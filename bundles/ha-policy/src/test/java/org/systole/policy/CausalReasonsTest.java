package org.systole.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.policy.reason.Explainer;
import org.systole.policy.reason.Explanation;
import org.systole.policy.reason.Fate;
import org.systole.policy.reason.Removal;

/**
 * For everything that stops or moves, in every scenario and every reference case: without what the explanation names it
 * fares otherwise, and where several causes are named, not without fewer of them.
 */
class CausalReasonsTest {
    private static final Path SCENARIOS = Path.of("src/test/resources/scenarios");

    private static Plan plan(SnapshotInput input) {
        return new Scheduler().plan(ClusterSnapshot.of(input));
    }

    /** What was found out about how many resources. */
    private static final class Tally {
        private int resources;
        private int firstOfPlan;
        private final List<String> unexplained = new ArrayList<>();

        void add(String name, SnapshotInput input) {
            Explainer explainer = new Explainer(input, CausalReasonsTest::plan);
            Plan plan = explainer.plan();
            SortedSet<String> names = new TreeSet<>();
            plan.placement().keySet().forEach(id -> names.add(id.value().replaceFirst(":\\d+$", "")));
            for (String resource : names) {
                Fate fate = Fate.of(plan, new ResourceId(resource));
                if (fate.stopsOrMoves()) {
                    resources++;
                    explained(name + " " + resource, input, explainer, new ResourceId(resource));
                }
            }
        }

        private void explained(String what, SnapshotInput input, Explainer explainer, ResourceId resource) {
            Plan plan = explainer.plan();
            Fate fate = Fate.of(plan, resource);
            Explanation explanation = explainer.of(resource);
            List<Plan.Reason> causes = explanation.causes();
            if (causes.isEmpty()) {
                unexplained.add(what + ": " + fate);
                return;
            }
            assertThat(fate(input, causes, resource))
                    .as(what + " without " + causes)
                    .isNotEqualTo(fate)
                    .isEqualTo(explanation.otherwise());
            for (Plan.Reason cause : causes) {
                List<Plan.Reason> fewer = new ArrayList<>(causes);
                fewer.remove(cause);
                assertThat(fate(input, fewer, resource))
                        .as(what + " without only " + fewer)
                        .isEqualTo(fate);
            }
            List<Plan.Reason> own = plan.reasons().stream()
                    .filter(r -> r.resource().value().replaceFirst(":\\d+$", "").equals(resource.value()))
                    .toList();
            firstOfPlan += !own.isEmpty() && firstIsDecisive(input, own, resource, fate) ? 1 : 0;
        }

        /** It is necessary, or it is sufficient, as when an ordering and a colocation each stop the resource. */
        private static boolean firstIsDecisive(
                SnapshotInput input, List<Plan.Reason> reasons, ResourceId resource, Fate fate) {
            Plan.Reason first = reasons.get(0);
            if (!fate(input, List.of(first), resource).equals(fate)) {
                return true;
            }
            List<Plan.Reason> others = reasons.stream()
                    .filter(r -> !r.rule().equals(first.rule()) || !r.object().equals(first.object()))
                    .toList();
            return fate(input, others, resource).equals(fate)
                    && !fate(input, reasons, resource).equals(fate);
        }

        private static Fate fate(SnapshotInput input, List<Plan.Reason> without, ResourceId resource) {
            return Fate.of(plan(Removal.ofAll(input, without)), resource);
        }
    }

    private static Map<String, SnapshotInput> scenarios() throws IOException {
        Map<String, SnapshotInput> inputs = new LinkedHashMap<>();
        try (Stream<Path> files = Files.list(SCENARIOS)) {
            for (Path file : files.sorted().toList()) {
                String text = Files.readString(file);
                int line = text.indexOf("----\n");
                inputs.put(
                        file.getFileName().toString(),
                        Scenario.read(line < 0 ? text : text.substring(0, line))
                                .cluster()
                                .input());
            }
        }
        return inputs;
    }

    @Test
    @Tag("extended")
    void everyStopAndMoveOfTheScenariosIsExplained() throws IOException {
        Tally tally = new Tally();
        scenarios().forEach(tally::add);
        assertThat(tally.resources).isGreaterThan(40);
        assertThat(tally.unexplained).hasSizeLessThanOrEqualTo(tally.resources / 50);
        assertThat(tally.firstOfPlan * 100)
                .as("first reasons of the plan that are decisive, of " + tally.resources)
                .isGreaterThanOrEqualTo(tally.resources * 92);
    }

    @Test
    @EnabledIfSystemProperty(named = "scheduler.cases", matches = ".+")
    void soIsThatOfTheReferenceCases() throws IOException, Xml.Malformed {
        Tally tally = new Tally();
        try (Stream<Path> files =
                Files.list(Path.of(System.getProperty("scheduler.cases")).resolve("xml"))) {
            for (Path file : files.sorted().toList()) {
                Element cib = Xml.parse(file.toString(), Files.readString(file));
                String seconds = cib.attribute("execution-date", "1793491200");
                boolean quorum = cib.attribute("have-quorum", "0").equals("1");
                Instant now = Instant.ofEpochSecond(Long.parseLong(seconds));
                tally.add(file.getFileName().toString(), new SnapshotInput(cib, quorum, now));
            }
        }
        System.out.println("stopped or moved: " + tally.resources + "; the plan's first reason decides: "
                + tally.firstOfPlan + "; unexplained: " + tally.unexplained);
        assertThat(tally.resources).isGreaterThan(600);
        assertThat(tally.unexplained).isEmpty();
        assertThat(tally.firstOfPlan * 100).isGreaterThanOrEqualTo(tally.resources * 91);
    }

    private static Explanation explain(String scenario, String resource) {
        SnapshotInput input = Scenario.read(scenario).cluster().input();
        return new Explainer(input, CausalReasonsTest::plan).of(new ResourceId(resource));
    }

    @Test
    void aFailureThatDrivesAResourceAwayIsNamed() {
        Explanation why = explain("""
                online n1 n2
                primitive web monitor=10s migration-threshold=1
                running web n1
                failed 10s web n1 rc=7
                failcount web n1 1
                location web n1 100
                """, "web");
        assertThat(why.fate().words()).isEqualTo("move from n1 to n2");
        assertThat(why.causes())
                .singleElement()
                .satisfies(c -> assertThat(c.rule()).isEqualTo("FAIL-COUNT"));
        assertThat(why.otherwise().words()).isEqualTo("be left as it is");
    }

    @Test
    void theStopThatEndsALiveMigrationIsExplained() {
        Explanation why = explain("""
                online n1 n2
                primitive vm allow-migrate=true
                running vm n1
                sent vm n1 n2
                received vm n2
                """, "vm");
        assertThat(why.fate().leaves()).contains("n1");
        assertThat(why.causes())
                .singleElement()
                .satisfies(
                        c -> assertThat(c.sentence()).isEqualTo("a live migration of vm still needs its stop on n1"));
    }

    @Test
    void aWishThatWasDroppedForLackOfCapacityIsNoReason() {
        String text = """
                option placement-strategy=utilization
                online n1 n2
                capacity n1 cpu=8
                capacity n2 cpu=1
                primitive db uses.cpu=2
                primitive web
                colocation web with db INFINITY
                location web n1 -INFINITY
                """;
        assertThat(Scenario.read(text).cluster().plan().reasons())
                .filteredOn(reason ->
                        reason.resource().value().equals("db") && reason.score().equals("-INFINITY"))
                .extracting(Plan.Reason::node)
                .containsExactly("n2");
    }

    @Test
    void twoReasonsOfWhichEachIsEnoughAreNamedTogether() {
        Explanation why = explain("""
                online n1
                option stop-all-resources=true
                primitive web target-role=Stopped
                running web n1
                """, "web");
        assertThat(why.causes())
                .extracting(Plan.Reason::object)
                .containsExactlyInAnyOrder("target-role", "stop-all-resources");
    }

    @Test
    void whatStopsBecauseOfAnotherNamesTheOther() {
        Explanation why = explain("""
                online n1
                primitive db target-role=Stopped
                primitive web
                group g = db web
                running db n1
                running web n1
                """, "web");
        assertThat(why.causes())
                .singleElement()
                .satisfies(c -> assertThat(c.object()).isEqualTo("db"));
        assertThat(why.otherwise().words()).isEqualTo("be left as it is");
    }

    @Test
    void nothingIsNamedThatDoesNotMatter() {
        SnapshotInput input = Scenario.read("online n1\nprimitive web target-role=Stopped\nrunning web n1\n")
                .cluster()
                .input();
        Plan plan = plan(input);
        assertThat(new Explainer(input, _ -> plan).of(new ResourceId("web")).causes())
                .isEmpty();
    }
}
