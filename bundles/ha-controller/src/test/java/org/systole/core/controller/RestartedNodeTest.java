package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.core.controller.event.ControllerSettings;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.model.Problem;
import org.systole.core.state.machine.ActiveResource;
import org.systole.core.state.operation.OperationRecord.Ended;

/** A node whose process has restarted reaches no voter, and knows its resources only from its own records. */
class RestartedNodeTest {
    private static final Definition DEFINITION = new Definition("ocf:x:Y", new TreeMap<>(Map.of("a", "1")));

    private final NodeController controller = new NodeController(
            ControllerSettings.of(Members.SELF, Members.NODES, Duration.ofSeconds(20)),
            new PolicyBrain(),
            Members.life(Members.SELF));
    private final List<String> done = new ArrayList<>();
    private final List<String> failing = new ArrayList<>();

    private static ActiveResource record(String id, long order, boolean managed) {
        return new ActiveResource(new ResourceId(id), DEFINITION, order, 20_000, managed);
    }

    private void handle(Event event) {
        for (Effect effect : controller.handle(event, 0, 100)) {
            if (effect instanceof Effect.Operate operate) {
                String resource = operate.intent().resource().value();
                assertThat(operate.definition()).contains(DEFINITION);
                done.add(operate.intent().operation() + " " + resource);
                int code = failing.remove(resource) ? 1 : 0;
                handle(new Event.OperationEnded(operate.id(), new Event.Execution(false, Ended.DONE, code, "", 1)));
            } else if (effect instanceof Effect.RecordActivity record
                    && record.record().isEmpty()) {
                done.add("forget " + record.resource());
            } else if (effect instanceof Effect.Leave leave) {
                done.add(leave.why());
            }
        }
    }

    @Test
    void itNamesItsResourcesAndLeavesThemRunning() {
        handle(new Event.ActivityRestored(List.of(record("disk", 1, true))));

        assertThat(Problem.causes(controller.problems())).anyMatch(cause -> cause.endsWith("be running: disk"));
        assertThat(done).isEmpty();
    }

    @Test
    void aShutdownStopsThemInTheReverseOrderOfTheirStarts() {
        handle(new Event.ActivityRestored(List.of(record("a", 2, true), record("b", 3, true), record("c", 1, true))));
        handle(new Event.DrainSelf());

        assertThat(done.subList(0, 6))
                .containsExactly("stop b", "forget b", "stop a", "forget a", "stop c", "forget c");
        assertThat(done).last().asString().startsWith("drained without quorum");
    }

    @Test
    void aShutdownSaysWhichUnmanagedResourcesItLeaves() {
        handle(new Event.ActivityRestored(List.of(record("disk", 1, false))));
        handle(new Event.DrainSelf());

        assertThat(done).singleElement().asString().endsWith("were not stopped: disk");
    }

    @Test
    void aFailedStopIsRepeatedAfterTheOthers() {
        failing.add("disk");
        handle(new Event.ActivityRestored(List.of(record("disk", 2, true), record("daemon", 1, true))));
        handle(new Event.DrainSelf());

        assertThat(done).startsWith("stop disk", "stop daemon", "forget daemon", "stop disk", "forget disk");
    }

    @Test
    void itDoesNotClaimToBeDrainedWhileAStopKeepsFailing() {
        failing.addAll(List.of("disk", "disk"));
        handle(new Event.ActivityRestored(List.of(record("disk", 1, true))));
        handle(new Event.DrainSelf());

        assertThat(done).containsExactly("stop disk", "stop disk");
    }
}
