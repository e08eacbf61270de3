package org.systole.core.node;

import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.controller.event.Brain;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.thread.EssentialThread;
import org.systole.policy.Plan;
import org.systole.policy.SnapshotInput;

/** Makes plans on a thread of its own, beside the controller, with a policy of its own. */
final class Planner implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Planner.class);

    private final PlanMaker maker;
    private final Consumer<Event> tell;
    private final Record record;
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(EssentialThread.factory("systole-planner"));

    /** Takes note of a plan and what it was made of; never waits. */
    interface Record {
        void made(PlanRequest request, Plan plan, SnapshotInput input);
    }

    Planner(Brain brain, Consumer<Event> tell, Record record) {
        this.maker = new PlanMaker(brain);
        this.record = record;
        this.tell = tell;
    }

    /** Begins to make a plan; tells the controller when it is made, or cannot be. */
    void make(PlanRequest request) {
        thread.execute(() -> tell.accept(plan(request)));
    }

    private Event plan(PlanRequest request) {
        try {
            Plan plan = maker.make(request);
            if (request.manner() != PlanRequest.Manner.FORECAST) {
                record.made(request, plan, maker.input());
            }
            return new Event.Planned(request, Optional.of(plan), "");
        } catch (RuntimeException | StackOverflowError e) {
            log.error("SY-1303 The scheduler failed; no actions will be started until the cluster state changes.", e);
            return new Event.Planned(
                    request,
                    Optional.empty(),
                    "the scheduler failed with " + e.getClass().getSimpleName()
                            + "; see this node's log file, and save the output of systole config xml for a bug report. No actions"
                            + " will be started until the cluster state changes");
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
