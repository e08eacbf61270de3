package org.systole.core.controller.planning;

import org.systole.core.controller.event.Brain;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.state.codec.RenderedCib;
import org.systole.policy.Plan;
import org.systole.policy.SnapshotInput;

/**
 * Makes the plans that a node's controller asks for, one after the other. It keeps the newest state and what was
 * rendered of it, and its policy what was read of that, so that after a small change little has to be done again: what
 * is taken over belongs to the very same immutable records, so a plan is the one that would be made from nothing, and
 * it makes no difference who coordinates or whose state came from where. One state is kept, never more. Of one thread
 * at a time.
 */
public final class PlanMaker {
    private final Brain brain;
    private final RenderedCib rendered = new RenderedCib();
    private SnapshotInput input;

    /** @param brain a policy that makes no other plans meanwhile */
    public PlanMaker(Brain brain) {
        this.brain = brain;
    }

    /** Makes the plan; takes milliseconds for a dozen resources and up to seconds for thousands. */
    public Plan make(PlanRequest request) {
        input = request.input(rendered.of(request.planned(), request.quorate()));
        return brain.plan(input);
    }

    /** What the newest plan was made of. */
    public SnapshotInput input() {
        return input;
    }
}
