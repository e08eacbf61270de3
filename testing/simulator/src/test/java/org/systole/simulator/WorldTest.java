package org.systole.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.operation.IntentId;

/** What the simulator must call a violation, told without a cluster. */
class WorldTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");

    private static final Given VM = given("vm", "1", false);
    private static final Identity THE_VM = VM.identity();

    private final World world = new World(new Agenda(1), List.of(A, B, C));

    @BeforeEach
    void itRunsOnA() {
        world.start(A, VM, id(1));
        assertThat(world.violations()).isEmpty();
    }

    @Test
    void aServiceThatIsSentMayBeUpOnItsTwoNodes() {
        world.send(A, B, THE_VM, true);
        assertThat(world.violations()).isEmpty();

        world.stop(A, THE_VM);
        assertThat(world.machine(B).running).containsOnlyKeys(THE_VM);
    }

    @Test
    void itMustNotStartAnywhereMeanwhile() {
        world.send(A, B, THE_VM, false);

        world.start(C, VM, id(2));

        assertThat(world.violations()).singleElement().asString().contains("S1 vm (Service/1) runs on [b, c]");
    }

    @Test
    void itMustNotBeSentWhileItIsUpElsewhere() {
        world.send(A, B, THE_VM, true);

        world.send(A, C, THE_VM, false);

        assertThat(world.violations())
                .singleElement()
                .asString()
                .contains("S1 Service/1 is sent from a to c and runs on b");
    }

    @Test
    void copiesMayRunAnywhereAndOneBePromoted() {
        Given copy = given("db", "2", true);
        List.of(A, B).forEach(node -> world.start(node, copy, id(1)));
        world.promote(A, copy.identity());
        world.demote(A, copy.identity());
        world.promote(B, copy.identity());
        assertThat(world.violations()).isEmpty();

        world.promote(A, copy.identity());

        assertThat(world.violations()).singleElement().asString().contains("S1 Service/2 is promoted on [a, b]");
    }

    @Test
    void copiesMayJoinWhatWasDecidedBeforeThereWereAny() {
        world.start(B, given("vm", "1", true), id(2));
        assertThat(world.violations()).isEmpty();

        world.start(C, VM, id(3));
        assertThat(world.violations()).singleElement().asString().contains("S1 vm (Service/1) runs on [a, b, c]");
    }

    @Test
    void aStopWithAnotherAddressOrAgentStopsNothing() {
        world.stop(A, given("vm", "2", false).identity());
        world.stop(A, new Identity("ocf:simulated:Daemon", "1"));
        assertThat(world.places(THE_VM)).containsExactly(A);

        world.stop(A, THE_VM);
        assertThat(world.places(THE_VM)).isEmpty();
    }

    @Test
    void whatRunsUnderAnotherNameIsTheSameService() {
        world.start(B, given("renamed", "1", false), id(2));

        assertThat(world.violations()).singleElement().asString().contains("S1 renamed (Service/1) runs on [a, b]");
    }

    private static IntentId id(long index) {
        return new IntentId(index, 0);
    }

    private static Given given(String name, String address, boolean alike) {
        return new Given(
                new ResourceId(name),
                "ocf:simulated:Service",
                new TreeMap<>(Map.of(Given.ADDRESS, address, Given.SIZE, "1")),
                alike);
    }
}
