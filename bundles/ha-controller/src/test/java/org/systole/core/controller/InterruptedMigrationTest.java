package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.Entry;
import org.systole.core.state.operation.Known;

/** A live migration from node1 to node2 ends in the right place, whatever changes during any of its operations. */
class InterruptedMigrationTest {
    private static final String VM = "<primitive id='vm' class='ocf' provider='x' type='Y'><meta_attributes id='vm-m'>"
            + "<nvpair id='vm-g' name='allow-migrate' value='true'/></meta_attributes></primitive>";
    private static final List<String> OPERATIONS = List.of("migrate_to", "migrate_from", "stop");

    /** What migrates. Its top-level resource is called {@code top}. */
    enum Kind {
        GROUP("<group id='top'>" + VM + "</group>"),
        ANONYMOUS_CLONE(cloned("globally-unique", false)),
        NOTIFYING_CLONE(cloned("notify", true)),
        UNIQUE_CLONE(cloned("globally-unique", true));

        private final String xml;

        Kind(String xml) {
            this.xml = xml;
        }
    }

    /** An event, and where the resource must run afterwards. */
    record Change(String name, Consumer<CoordinatedCluster> action, List<String> nodes) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static Change change(String name, Consumer<CoordinatedCluster> action, String... nodes) {
        return new Change(name, action, List.of(nodes));
    }

    private static String cloned(String option, boolean value) {
        return "<clone id='top'><meta_attributes id='top-m'><nvpair id='top-x' name='clone-max' value='1'/>"
                + "<nvpair id='top-o' name='" + option + "' value='" + value + "'/></meta_attributes>" + VM
                + "</clone>";
    }

    private static String scores(int... byNode) {
        StringBuilder xml = new StringBuilder("<constraints>");
        for (int node = 1; node <= byNode.length; node++) {
            xml.append("<rsc_location id='l%1$d' rsc='top' node='node%1$d' score='%2$d'/>"
                    .formatted(node, byNode[node - 1]));
        }
        return xml + "</constraints>";
    }

    private static List<Change> changes() {
        int ban = -1_000_000;
        return List.of(
                change("nothing", CoordinatedCluster::settle, "node2"),
                change("source preferred", cluster -> cluster.replace(scores(90, 50, 10)), "node1"),
                change("third node preferred", cluster -> cluster.replace(scores(10, 50, 90)), "node3"),
                change("banned everywhere", cluster -> cluster.replace(scores(ban, ban, ban))),
                change("target in standby", cluster -> cluster.attribute(NODE2, "standby", "on"), "node1"),
                change("source in standby", cluster -> cluster.attribute(NODE1, "standby", "on"), "node2"),
                change("source lost", cluster -> cluster.cutOff(NODE1), "node2"),
                change("target lost", cluster -> cluster.cutOff(NODE2), "node1"),
                change("new coordinator", CoordinatedCluster::restartCoordinator, "node2"),
                change("cleanup", InterruptedMigrationTest::cleanUp, "node2"),
                change("deleted", InterruptedMigrationTest::delete),
                change("migration disallowed", cluster -> cluster.replace(VM.replace("true", "false")), "node2"),
                change("parameter changed", InterruptedMigrationTest::changeParameter, "node2"));
    }

    private static void cleanUp(CoordinatedCluster cluster) {
        cluster.state()
                .node(NODE1)
                .resources()
                .keySet()
                .forEach(resource -> cluster.members.apply(new Entry.CleanUp(resource, Optional.empty(), 100)));
    }

    private static void delete(CoordinatedCluster cluster) {
        cluster.request("<constraints/>");
        cluster.replace("<resources>" + CoordinatedCluster.DEVICE + "</resources>");
    }

    private static void changeParameter(CoordinatedCluster cluster) {
        cluster.replace(
                VM.replace(
                        "</primitive>",
                        "<instance_attributes id='a'><nvpair id='a-s' name='size' value='2'/></instance_attributes></primitive>"));
    }

    static List<Arguments> cases() {
        List<Arguments> cases = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            for (String operation : OPERATIONS) {
                changes().forEach(change -> cases.add(Arguments.of(kind, operation, change)));
            }
        }
        return cases;
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theResourceEndsOnTheRightNode(Kind kind, String operation, Change change) {
        CoordinatedCluster cluster = new CoordinatedCluster(CoordinatedCluster.options() + "<resources>"
                        + CoordinatedCluster.DEVICE + kind.xml + "</resources>" + scores(90, 50, 10))
                .settle();
        cluster.operations.clear();
        cluster.delayed.add(operation);
        cluster.replace(scores(50, 90, 10));
        assertThat(cluster.state().nodes().values())
                .flatMap(node -> node.resources().values())
                .anyMatch(record -> record.pending()
                        .filter(pending -> pending.intent().operation().equals(operation))
                        .isPresent());

        change.action().accept(cluster);
        cluster.settle().delayed.clear();
        cluster.runFor(3).confirmFencings();

        List<String> present =
                cluster.members.known.present().stream().map(Object::toString).toList();
        assertThat(cluster.running().stream()
                        .map(instance -> instance.split(" on ", -1)[1])
                        .filter(present::contains))
                .as("%s", cluster.operations)
                .isEqualTo(change.nodes());
        assertNoMigrationIsLeft(cluster);
    }

    /** libvirt lists a paused guest on the target throughout the transfer, and its agent reports that as running. */
    @ParameterizedTest
    @EnumSource(Kind.class)
    void whatALostSourceHasPartlySentIsRestarted(Kind kind) {
        CoordinatedCluster cluster = new CoordinatedCluster(CoordinatedCluster.options() + "<resources>"
                        + CoordinatedCluster.DEVICE + kind.xml + "</resources>" + scores(10, 90, 50))
                .settle();
        String instance = cluster.running().get(0).split(" on ", -1)[0];
        cluster.delayed.add("migrate_to");
        cluster.replace(scores(10, 50, 90));
        cluster.appears(new NodeId("node3"), instance).operations.clear();

        cluster.cutOff(NODE2).confirmFencings().runFor(3);

        assertThat(cluster.operations)
                .containsSubsequence(
                        "reboot node2", "stop " + instance + " on node3", "start " + instance + " on node3");
        assertNoMigrationIsLeft(cluster);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyACleanupThatNamesTheTargetAcceptsAPartlySentResource(boolean named) {
        NodeId target = new NodeId("node3");
        CoordinatedCluster cluster = new CoordinatedCluster(CoordinatedCluster.options() + "<resources>"
                        + CoordinatedCluster.DEVICE + Kind.GROUP.xml + "</resources>" + scores(10, 90, 50))
                .settle();
        cluster.delayed.add("migrate_to");
        cluster.replace(scores(10, 50, 90));
        cluster.appears(target, "vm").replace(managed(false));
        cluster.cutOff(NODE2).confirmFencings().runFor(3).operations.clear();

        cluster.members.apply(
                new Entry.CleanUp(new ResourceId("vm"), Optional.of(target).filter(n -> named), 100));
        cluster.runFor(3).replace(managed(true));

        assertThat(cluster.runFor(3).running()).contains("vm on node3");
        assertThat(cluster.operations.contains("stop vm on node3")).isEqualTo(!named);
    }

    private static String managed(boolean value) {
        return VM.replace(
                "</meta_attributes>", "<nvpair id='vm-u' name='is-managed' value='" + value + "'/></meta_attributes>");
    }

    @Test
    void aCompleteTransferIsKeptAlthoughACleanupHasErasedTheTargetsRecord() {
        CoordinatedCluster cluster = new CoordinatedCluster(CoordinatedCluster.options() + "<resources>"
                        + CoordinatedCluster.DEVICE + Kind.GROUP.xml + "</resources>" + scores(90, 50, 10))
                .settle();
        cluster.delayed.add("migrate_to");
        cluster.replace(scores(50, 90, 10));
        cleanUp(cluster);
        cluster.settle().delayed.clear();

        assertThat(cluster.runFor(3).running()).containsExactly("vm on node2");
        assertThat(cluster.operations).doesNotContain("stop vm on node2");
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("migration.seeds", 40));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void twoInstancesRunAfterAnySequenceOfChanges(int seed) {
        Random random = new Random(seed);
        Kind kind = Kind.values()[seed % Kind.values().length];
        String doubled = kind.xml
                .replace("name='clone-max' value='1'", "name='clone-max' value='2'")
                .replace("</group>", VM.replace("'vm", "'vm2") + "</group>");
        CoordinatedCluster cluster = new CoordinatedCluster(CoordinatedCluster.options() + "<resources>"
                        + CoordinatedCluster.DEVICE + doubled + "</resources>" + scores(90, 50, 10))
                .settle();
        for (int step = 0; step < 8; step++) {
            cluster.delayed.clear();
            OPERATIONS.stream().filter(operation -> random.nextBoolean()).forEach(cluster.delayed::add);
            NodeId node = Members.NODES.get(random.nextInt(3));
            switch (random.nextInt(8)) {
                case 0 -> cleanUp(cluster);
                case 1 -> cluster.restartCoordinator();
                case 2 -> cluster.failOnce.add(OPERATIONS.get(random.nextInt(2)) + " vm on " + node);
                case 3, 4 -> cluster.attribute(node, "standby", String.valueOf(random.nextBoolean()));
                default -> cluster.request(scores(random.ints(3, 0, 100).toArray()));
            }
            cluster.settle();
        }
        Members.NODES.forEach(node -> cluster.attribute(node, "standby", "false"));
        cluster.settle().delayed.clear();

        assertThat(cluster.runFor(3).running())
                .as("%s %s", kind, cluster.operations)
                .hasSize(2);
        assertNoMigrationIsLeft(cluster);
    }

    private static void assertNoMigrationIsLeft(CoordinatedCluster cluster) {
        assertThat(cluster.state().nodes().values())
                .as("%s", cluster.operations)
                .flatMap(node -> node.resources().values())
                .allMatch(record -> List.of(Known.STARTED, Known.STOPPED).contains(record.known()));
    }
}
