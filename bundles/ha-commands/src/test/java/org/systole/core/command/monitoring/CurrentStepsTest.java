package org.systole.core.command.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Xml;
import org.systole.core.command.ClusterAccess.FencingRecord;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.Steps;
import org.systole.core.console.PluginView;
import org.systole.core.model.Leadership;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/** The lines that the status marks as DOING. */
class CurrentStepsTest {
    private static final NodeId SELF = new NodeId("node1");
    private static final List<Problem> SUSPENDED = List.of(ProblemCode.FENCING_BLOCKED.of("", "suspended"));

    private static Plan.Step step(int id, Action.Operation operation, String name, Integer... after) {
        ResourceId resource = new ResourceId(name);
        Action action = new Action.ResourceAction(
                operation, resource, resource, SELF, Duration.ZERO, Duration.ofSeconds(20), Optional.empty());
        return new Plan.Step(id, action, new TreeSet<>(List.of(after)), false, "", "");
    }

    private static Snapshot snapshot(boolean fencingBegun, List<Problem> problems) throws Xml.Malformed {
        List<Plan.Step> steps = List.of(
                new Plan.Step(0, new Action.Fence(new NodeId("w1"), "off"), new TreeSet<>(), fencingBegun, "", ""),
                step(1, Action.Operation.START, "web", 0),
                step(2, Action.Operation.STOP, "mail"));
        return new Snapshot(
                SELF,
                Xml.parse(
                        "cib", "<cib><configuration><nodes><node id='1' uname='node1'/></nodes></configuration></cib>"),
                new Leadership(1, Optional.of(SELF), true),
                true,
                new TreeSet<>(List.of(SELF)),
                Optional.of(new Plan(steps, new TreeMap<>(), List.of(), List.of())),
                new TreeMap<>(),
                List.of(),
                problems);
    }

    @Test
    void aSuspendedFencingAndWhatWaitsForItAreLeftOut() throws Xml.Malformed {
        assertThat(Steps.current(snapshot(false, SUSPENDED))).containsExactly("stop mail on node1");
        assertThat(Steps.current(snapshot(true, SUSPENDED))).hasSize(3);
        assertThat(Steps.current(snapshot(false, List.of()))).hasSize(3);
    }

    @Test
    void aFencingShowsTheActionOfItsAttempt() throws Xml.Malformed {
        FencingRecord attempt = new FencingRecord(new NodeId("w1"), "reboot", "pdu", "node1", "pending", "", "", 1, 0);
        Snapshot base = snapshot(true, List.of());
        Snapshot begun = new Snapshot(
                SELF,
                base.cib(),
                base.leadership(),
                true,
                base.present(),
                base.plan(),
                base.agents(),
                List.of(attempt),
                List.of());

        assertThat(Steps.current(base)).contains("fence w1 (off)");
        assertThat(Steps.current(begun)).contains("fence w1 (reboot)").hasSize(3);
    }

    @Test
    void aNodeThatKeepsItsResourcesWithoutQuorumStopsNothing() throws Xml.Malformed {
        Snapshot base = snapshot(false, List.of());
        for (boolean keeps : List.of(true, false)) {
            Snapshot alone = new Snapshot(
                    SELF,
                    base.cib(),
                    base.leadership(),
                    false,
                    base.present(),
                    base.plan(),
                    PluginView.NONE,
                    keeps,
                    base.source());
            assertThat(Steps.current(alone).contains("stop mail on node1")).isEqualTo(!keeps);
        }
    }
}
