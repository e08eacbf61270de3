package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.CoordinatedCluster.service;
import static org.systole.core.controller.Members.NODE1;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.model.Problem;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.CrashLoops;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord.Ended;

/** Covers {@code CrashLoops} and the scheduler's {@code CrashBans} together. */
class CrashLoopsTest {
    private static final String PREFERS_NODE1 = location("web", "node1", "INFINITY");

    private CoordinatedCluster cluster;

    private static String location(String resource, String node, String score) {
        return "<rsc_location id='%1$s-%2$s' rsc='%1$s' node='%2$s' score='%3$s'/>".formatted(resource, node, score);
    }

    private static String only(String resource) {
        return location(resource, "node2", "-INFINITY") + location(resource, "node3", "-INFINITY");
    }

    private static String web(String name, String value) {
        return "<primitive id='web' class='ocf' provider='x' type='Y'><meta_attributes id='m'>"
                + "<nvpair id='n' name='%s' value='%s'/></meta_attributes></primitive>".formatted(name, value);
    }

    private void create(String resources, String constraints) {
        cluster = new CoordinatedCluster("<resources>" + CoordinatedCluster.DEVICE + resources
                        + "</resources><constraints>" + constraints + "</constraints>")
                .settle();
    }

    private NodeId place(String resource) {
        return cluster.running().stream()
                .filter(instance -> instance.startsWith(resource + " "))
                .map(instance -> new NodeId(instance.substring(instance.lastIndexOf(' ') + 1)))
                .findFirst()
                .orElseThrow();
    }

    private void crash(String resource, int times, int secondsApart) {
        for (int crash = 0; crash < times; crash++) {
            cluster.after(secondsApart);
            NodeId node = place(resource);
            ResourceId id = new ResourceId(resource);
            IntentId since = cluster.state().node(node).resources().get(id).last();
            Primitive primitive = cluster.state().view().primitive(id).orElseThrow();
            String digest = primitive.digest(primitive.operation("monitor", Duration.ofSeconds(10)));
            Entry.Result result = new Entry.Result(id, "monitor", 10_000, since, false, Ended.DONE, 7, "", digest, 5);
            cluster.members.apply(
                    new Entry.Results(node, Members.life(node), List.of(result), cluster.members.known.wallSeconds));
            cluster.settle();
        }
    }

    private List<String> problems() {
        return Problem.causes(CrashLoops.problems(cluster.state(), cluster.members.known.wallSeconds));
    }

    @Test
    void theFifthCrashMovesItAndIsAProblemForTenMinutes() {
        create(service("web"), PREFERS_NODE1);
        crash("web", 4, 30);
        assertThat(place("web")).isEqualTo(NODE1);
        assertThat(problems()).isEmpty();

        crash("web", 1, 30);
        assertThat(place("web")).isNotEqualTo(NODE1);
        assertThat(problems()).containsExactly("web has failed at least 5 times in a row on node1");

        cluster.after(600);
        assertThat(problems()).isEmpty();
        assertThat(place("web")).isNotEqualTo(NODE1);
    }

    @Test
    void aCleanupLetsItReturn() {
        create(service("web"), PREFERS_NODE1);
        crash("web", 5, 30);
        cluster.members.apply(new Entry.CleanUp(new ResourceId("web"), Optional.empty(), cluster.members.known.at()));
        cluster.settle();

        assertThat(place("web")).isEqualTo(NODE1);
        assertThat(problems()).isEmpty();
    }

    @Test
    void rareCrashesAreNoLoop() {
        create(service("web"), PREFERS_NODE1);
        crash("web", 8, 700);

        assertThat(place("web")).isEqualTo(NODE1);
        assertThat(problems()).isEmpty();
    }

    @Test
    void aThresholdAloneDecides() {
        create(web("migration-threshold", "INFINITY"), PREFERS_NODE1);
        crash("web", 8, 30);

        assertThat(place("web")).isEqualTo(NODE1);
    }

    @Test
    void itRestartsAtOnceOnItsOnlyNodeAndIsNotMovedWhileHealthy() {
        create(web("failure-retry", "false"), PREFERS_NODE1 + only("web"));
        crash("web", 12, 30);
        assertThat(cluster.running()).containsExactly("web on node1");
        assertThat(problems()).hasSize(1);

        cluster.replace("<constraints>" + PREFERS_NODE1 + "</constraints>");
        assertThat(cluster.running()).containsExactly("web on node1");
    }

    @Test
    void itsGroupMovesWithIt() {
        create("<group id='g'>" + service("ip") + service("web") + "</group>", location("g", "node1", "50"));
        crash("web", 5, 30);

        assertThat(place("web")).isNotEqualTo(NODE1).isEqualTo(place("ip"));
    }

    @Test
    void itStaysForADependentThatCannotFollowWhileAnotherServiceMoves() {
        create(
                service("web") + service("proxy") + service("mail"),
                PREFERS_NODE1 + only("proxy") + location("mail", "node1", "INFINITY")
                        + "<rsc_colocation id='c' rsc='proxy' with-rsc='web' score='INFINITY'/>");
        crash("mail", 5, 10);
        crash("web", 6, 10);

        assertThat(cluster.running()).contains("web on node1", "proxy on node1");
        assertThat(place("mail")).isNotEqualTo(NODE1);
    }

    @Test
    void aCloneKeepsAllItsInstances() {
        create("<clone id='c'>" + service("web") + "</clone>", "");
        crash("web", 6, 30);

        assertThat(cluster.running()).hasSize(3);
    }

    @Test
    void itRestartsInPlaceWhileAFencingIsOutstanding() {
        create(service("web"), PREFERS_NODE1);
        cluster.cutOff(Members.NODE2);
        crash("web", 6, 30);

        assertThat(cluster.running()).containsExactly("web on node1");
    }

    @Test
    void aServiceThatCrashesEverywhereMovesLessAndLessOften() {
        create(service("web"), location("web", "node3", "-INFINITY"));
        List<Integer> moves = new ArrayList<>();
        for (int crash = 1; crash <= 45; crash++) {
            NodeId before = place("web");
            crash("web", 1, 10);
            if (!place("web").equals(before)) {
                moves.add(crash);
            }
        }

        assertThat(moves).containsExactly(5, 15, 30);
    }
}
