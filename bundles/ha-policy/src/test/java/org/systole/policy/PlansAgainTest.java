package org.systole.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.policy.state.NodeReport;
import org.systole.policy.state.ResourceState;

/**
 * A plan made with what led to an earlier one is the plan made from nothing: over random clusters, in which operations
 * begin, end and fail, failures are forgotten as time passes, nodes come, go and are fenced, agents and quorum come and
 * go, and options, defaults and constraints change.
 */
class PlansAgainTest {
    private static final int SEEDS = 75;
    private static final int CHANGES = 12;

    private final Scheduler scheduler = new Scheduler();

    @Test
    @Tag("extended")
    void aPlanAfterAnotherIsThePlanFromNothing() {
        int kept = 0;
        for (int seed = 1; seed <= SEEDS; seed++) {
            Random random = new Random(seed);
            Cluster cluster = Clusters.random(random);
            cluster.resourceDefaults.put("failure-timeout", "60s");
            Element cib = cluster.cib();
            Scheduler.Outcome outcome = scheduler.again(cluster.input(cib), null);
            for (int change = 1; change <= CHANGES; change++) {
                String what = change(cluster, outcome.plan(), random);
                Element later = cluster.cib(cib);
                Scheduler.Outcome next = scheduler.again(cluster.input(later), outcome);
                assertThat(next.plan())
                        .as("seed %d, change %d: %s", seed, change, what)
                        .isEqualTo(scheduler.plan(ClusterSnapshot.of(cluster.input(later))));
                kept += kept(outcome, next);
                cib = later;
                outcome = next;
            }
        }
        assertThat(kept).as("readings that were taken over").isGreaterThan(SEEDS * CHANGES);
    }

    @Test
    void whatNothingTouchedStaysAsItWasDecided() {
        int kept = 0;
        int acted = 0;
        for (int seed = 1; seed <= SEEDS; seed++) {
            Random random = new Random(seed);
            Cluster cluster = Clusters.loose(random);
            cluster.origin = random.nextInt(3) == 0 ? "pacemaker" : "systole";
            Element cib = cluster.cib();
            Scheduler.Outcome outcome = scheduler.again(cluster.input(cib), null);
            for (int change = 1; change <= 2 * CHANGES; change++) {
                String what = "all that was planned";
                if (random.nextInt(4) == 0) {
                    what = "all is well again";
                    recover(cluster);
                } else if (outcome.plan().idle() || random.nextInt(4) == 0) {
                    what = change(cluster, outcome.plan(), random);
                } else {
                    cluster.apply(outcome.plan());
                }
                Element later = cluster.cib(cib);
                Scheduler.Outcome next = scheduler.again(cluster.input(later), outcome);
                assertThat(next.plan())
                        .as("seed %d, change %d: %s", seed, change, what)
                        .isEqualTo(scheduler.plan(ClusterSnapshot.of(cluster.input(later))));
                kept += next.placement().kept().size();
                acted += next.placement().kept().isEmpty() || next.plan().idle() ? 0 : 1;
                cib = later;
                outcome = next;
            }
        }
        assertThat(kept).as("resources that were not looked at").isGreaterThan(SEEDS * CHANGES);
        assertThat(acted).as("plans for others").isGreaterThan(SEEDS);
    }

    /** How many histories were not read again. */
    private static int kept(Scheduler.Outcome before, Scheduler.Outcome after) {
        int kept = 0;
        for (NodeReport report : after.snapshot().reports()) {
            NodeId node = report.node().id();
            kept += (int) after.instances()
                    .all()
                    .filter(i -> i.on(node).isPresent())
                    .filter(i -> before.instances()
                            .all()
                            .anyMatch(o -> o.on(node).orElse(null) == i.on(node).get()))
                    .count();
        }
        return kept;
    }

    /** Ends what keeps all resources from running, be it for long. */
    private static void recover(Cluster cluster) {
        cluster.quorum = true;
        cluster.beingFenced.clear();
        cluster.options.remove("maintenance-mode");
        cluster.nodes.values().forEach(n -> {
            n.state = "online";
            n.attributes.remove("standby");
        });
    }

    private static String change(Cluster cluster, Plan plan, Random random) {
        List<String> nodes = List.copyOf(cluster.nodes.keySet());
        String node = nodes.get(random.nextInt(nodes.size()));
        List<String> known = List.copyOf(cluster.nodes.get(node).history.keySet());
        String resource = known.isEmpty() ? "s0" : known.get(random.nextInt(known.size()));
        switch (random.nextInt(16)) {
            case 0 -> cluster.record(node, resource, "monitor", Duration.ofSeconds(10), 7, 0, 0);
            case 1 -> {
                cluster.record(node, resource, "start", Duration.ZERO, 1, 0, 0);
                long at = cluster.now.getEpochSecond();
                cluster.node(node).transientAttributes.put("fail-count-" + resource + "#start_0", "INFINITY");
                cluster.node(node).transientAttributes.put("last-failure-" + resource + "#start_0", Long.toString(at));
            }
            case 2 -> cluster.now = cluster.now.plusSeconds(20 + random.nextInt(60));
            case 3 -> cluster.record(node, resource, "stop", Duration.ZERO, 0, 0, -1);
            case 4 ->
                cluster.node(node).state =
                        List.of("online", "unclean", "offline", "pending").get(random.nextInt(4));
            case 5 -> cluster.node(node).attributes.merge("standby", "on", (a, b) -> a.equals("on") ? "off" : "on");
            case 6 -> cluster.node(node).transientAttributes.merge("load", "1", (a, b) -> a + b);
            case 7 -> cluster.node(node).history.remove(resource);
            case 8 -> {
                cluster.record(node, resource, "migrate_to", Duration.ZERO, 0, 0, 0);
                cluster.node(node)
                        .history
                        .get(resource)
                        .replaceAll(o -> o.attribute("operation", "").equals("migrate_to")
                                ? o.with("migrate_target", nodes.get(0))
                                : o);
            }
            case 9 -> cluster.quorum = !cluster.quorum;
            case 10 -> {
                if (!cluster.beingFenced.remove(new NodeId(node))) {
                    cluster.beingFenced.add(new NodeId(node));
                }
            }
            case 11 -> cluster.options.merge("maintenance-mode", "true", (a, b) -> a.equals("true") ? "false" : "true");
            case 12 -> cluster.resourceDefaults.put("resource-stickiness", Integer.toString(random.nextInt(300)));
            case 13 ->
                cluster.constraints.add(
                        Element.of("rsc_location", "id", "new" + cluster.constraints.size(), "rsc", resource)
                                .with("node", node)
                                .with("score", random.nextBoolean() ? "-INFINITY" : "500"));
            case 14 -> {
                if (cluster.agents.remove(new NodeId(node)) == null) {
                    cluster.agents.put(new NodeId(node), new TreeSet<>(Set.of("ocf:test:Dummy")));
                }
            }
            default -> {
                plan.steps().stream()
                        .filter(s -> s.after().isEmpty() && s.blocked().isEmpty())
                        .limit(2)
                        .forEach(s -> cluster.perform(s.action()));
                return "steps of the plan";
            }
        }
        return resource + " on " + node;
    }

    @Test
    void aRuleThatDependsOnTheTimeIsReadAgain() {
        Cluster cluster =
                Scenario.read("online n1 n2\nprimitive web\nrunning web n1\n").cluster();
        Element dated = Cluster.xml("""
                <meta_attributes id="at-night"><rule id="r" score="INFINITY"><date_expression id="d" operation="gt" start="2026-01-02"/></rule>
                <nvpair id="off" name="target-role" value="Stopped"/></meta_attributes>
                """);
        Element cib = cluster.cib();
        Element configuration = cib.childOrEmpty("configuration");
        Element ruled = configuration.replacing(
                configuration.childOrEmpty("rsc_defaults").withChildren(List.of(dated)));
        Element document = cib.replacing(ruled);
        Scheduler.Outcome first = scheduler.again(cluster.input(document), null);
        assertThat(first.plan().idle()).isTrue();
        cluster.now = Instant.parse("2026-01-03T00:00:00Z");
        Plan second = scheduler.again(cluster.input(document), first).plan();
        assertThat(second.steps()).isNotEmpty();
        assertThat(second).isEqualTo(scheduler.plan(ClusterSnapshot.of(cluster.input(document))));
    }

    @Test
    void whatAnOperatorKeepsToHimselfRunsOnOnANodeThatLeft() {
        Cluster cluster = Scenario.read("online n1\noffline n2\nprimitive web is-managed=false\nrunning web n2\n")
                .cluster();
        cluster.origin = "pacemaker";
        Element cib = cluster.cib();
        Scheduler.Outcome first = scheduler.again(cluster.input(cib), null);
        cluster.record("n2", "web", "monitor", Duration.ofSeconds(10), 0, 0, 0); // its last answer comes late
        Scheduler.Outcome second = scheduler.again(cluster.input(cluster.cib(cib)), first);
        assertThat(second.instances().all().flatMap(i -> i.active().stream()).map(ResourceState::node))
                .containsExactly(new NodeId("n2"));
    }

    @Test
    void whatWasRemovedHasNoPlaceAnyMoreAndWhatIsNewHasOne() {
        Cluster cluster = Scenario.read("online n1 n2\nprimitive web\nprimitive mail\nrunning web n1\n")
                .cluster();
        Scheduler.Outcome first = scheduler.again(cluster.input(), null);
        Element mail = cluster.resources.remove(1);
        Scheduler.Outcome without = scheduler.again(cluster.input(), first);
        assertThat(without.plan().placement()).containsOnlyKeys(new ResourceId("web"));
        cluster.resources.add(mail);
        Plan with = scheduler.again(cluster.input(), without).plan();
        assertThat(with.placement()).isEqualTo(first.plan().placement()).hasSize(2);
    }

    @Test
    void theFencingOfANodeThatRunsNothingStaysInThePlan() {
        Cluster cluster = Scenario.read("online n1\nunclean n2\nprimitive a\nrunning a n1\n")
                .cluster();
        Element cib = cluster.cib();
        Scheduler.Outcome first = scheduler.again(cluster.input(cib), null);

        assertThat(scheduler.again(cluster.input(cib), first).plan().steps())
                .anyMatch(step -> step.action() instanceof Action.Fence);
    }
}
