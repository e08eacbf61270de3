package org.systole.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Definition;
import org.systole.core.controller.event.Brain;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.policy.Action;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Plan;
import org.systole.policy.Scheduler;
import org.systole.policy.SnapshotInput;

/** In whole simulated clusters every plan that was made after another one is the plan from nothing. */
@Tag("extended")
class PlansAgainTest {
    private static final long SEEDS = 10;

    private int plans;

    /** Makes each plan twice. */
    private final class Doubtful implements Brain {
        private final PolicyBrain brain = new PolicyBrain();

        @Override
        public Plan plan(SnapshotInput input) {
            plans++;
            Plan again = brain.plan(input);
            assertThat(again).isEqualTo(new Scheduler().plan(ClusterSnapshot.of(input)));
            return again;
        }

        @Override
        public List<Recurring> monitors(
                Configuration configuration, ResourceId resource, Optional<Definition> with, boolean promoted) {
            return brain.monitors(configuration, resource, with, promoted);
        }

        @Override
        public List<Recurring> monitorsWhileStopped(Configuration configuration, ResourceId resource) {
            return brain.monitorsWhileStopped(configuration, resource);
        }

        @Override
        public void configuration(Configuration configuration) {
            brain.configuration(configuration);
        }

        @Override
        public String of(Action.ResourceAction operation, Optional<Definition> with) {
            return brain.of(operation, with);
        }
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void areThePlansFromNothing() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(new Simulation(Options.of(seed), Doubtful::new).run().violations())
                    .as("seed %d", seed)
                    .isEmpty();
        }
        assertThat(plans).isGreaterThan((int) SEEDS * 20);
    }
}
