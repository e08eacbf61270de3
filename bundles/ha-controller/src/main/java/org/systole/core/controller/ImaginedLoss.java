package org.systole.core.controller;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.ControllerSettings;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.state.machine.Applier;

/**
 * Plays through what this node would decide if another one were lost and it were elected, up to the first operations: a
 * controller of its own on a copy of the state, with a log that takes every entry and devices that always succeed.
 * Nothing of it is carried out.
 */
public final class ImaginedLoss {
    /** A loss takes five; a cluster that has more to do is not followed to its end. */
    private static final int MOST_ENTRIES = 12;

    private final PlanMaker planner = new PlanMaker(new PolicyBrain());
    private final Deque<Event> events = new ArrayDeque<>();
    private final List<Entry> entries = new ArrayList<>();
    private ClusterState state;
    private Position position;

    private ImaginedLoss(ClusterState state) {
        this.state = state;
        this.position = new Position(state.coordinatorTerm() + 1, Long.MAX_VALUE / 2);
    }

    /**
     * @param view has both nodes
     * @return what would be put into the log
     */
    public static List<Entry> of(NodeId lost, NodeId self, ClusterState state, View view) {
        return new ImaginedLoss(state).play(lost, self, view);
    }

    private List<Entry> play(NodeId lost, NodeId self, View view) {
        NodeController controller = new NodeController(
                ControllerSettings.of(self, state.fullMembers(), Duration.ofMinutes(1)),
                new PolicyBrain(),
                view.members().get(self));
        TreeMap<NodeId, Incarnation> left = new TreeMap<>(view.members());
        left.remove(lost);
        events.add(new Event.ViewChanged(view));
        events.add(new Event.StateAdvanced(position, state));
        events.add(new Event.ViewChanged(new View(view.number() + 1, left)));
        events.add(new Event.LeadershipChanged(new Leadership(position.term(), Optional.of(self), true)));
        while (!events.isEmpty() && entries.size() < MOST_ENTRIES) {
            controller.handle(events.remove(), 0, state.time()).forEach(this::pretend);
            state.fencings().values().stream()
                    .filter(attempt -> events.isEmpty())
                    .findFirst()
                    .ifPresent(attempt -> commit(new Entry.FenceResult(
                            attempt.target(),
                            attempt.id(),
                            attempt.executor(),
                            Fencing.Outcome.CONFIRMED,
                            "",
                            state.time())));
        }
        return entries;
    }

    private void pretend(Effect effect) {
        if (effect instanceof Effect.Submit submit) {
            commit(submit.entry());
            events.add(new Event.Submitted(submit.ticket(), new Event.Submission(Event.Submission.How.ACCEPTED, "")));
        } else if (effect instanceof Effect.MakePlan make && make.request().manner() == PlanRequest.Manner.TOGETHER) {
            events.add(new Event.Planned(make.request(), Optional.of(planner.make(make.request())), ""));
        }
    }

    private void commit(Entry entry) {
        entries.add(entry);
        position = new Position(position.term(), position.index() + 1);
        state = Applier.apply(state, position, EntryCodec.decode(EntryCodec.encode(entry)))
                .state();
        events.add(new Event.StateAdvanced(position, state));
    }
}
