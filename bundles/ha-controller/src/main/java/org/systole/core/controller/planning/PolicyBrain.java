package org.systole.core.controller.planning;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Operation;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.controller.event.Brain;
import org.systole.policy.Action;
import org.systole.policy.Plan;
import org.systole.policy.Scheduler;
import org.systole.policy.SnapshotInput;
import org.systole.support.Booleans;

/** The product's policy and digests. */
public final class PolicyBrain implements Brain {
    private final Scheduler scheduler = new Scheduler();
    /** What led to the newest plan, for what the next one has in common with it. */
    private Scheduler.Outcome newest;

    private Configuration view;

    @Override
    public Plan plan(SnapshotInput input) {
        newest = scheduler.again(input, newest);
        return newest.plan();
    }

    @Override
    public List<Recurring> monitors(
            Configuration configuration, ResourceId resource, Optional<Definition> with, boolean promoted) {
        Optional<Primitive> primitive = configuration.primitive(resource);
        return primitive.stream()
                .flatMap(p -> p.recurring().stream()
                        .filter(o -> o.enabled() && o.name().equals("monitor"))
                        .filter(o -> p.isFor(o, promoted))
                        .map(o -> Recurring.of(o, digest(p, o, with))))
                .toList();
    }

    /** Copies may run anywhere, and what is in maintenance is its operator's to start. */
    @Override
    public List<Recurring> monitorsWhileStopped(Configuration all, ResourceId resource) {
        if (!all.watchingStopped()) {
            return List.of(); // asked for all that is stopped on a node, which may be thousands
        }
        return all.primitive(resource).stream()
                .filter(p -> !p.cloned() && !p.fencing() && !Booleans.isTrue(p.meta("maintenance", "")))
                .flatMap(p -> p.recurring().stream()
                        .filter(Operation::whileStopped)
                        .map(o -> Recurring.of(o, digest(p, o, Optional.empty()))))
                .toList();
    }

    @Override
    public void configuration(Configuration configuration) {
        view = configuration;
    }

    @Override
    public String of(Action.ResourceAction operation, Optional<Definition> with) {
        Optional<Primitive> primitive = view == null ? Optional.empty() : view.primitive(operation.resource());
        return primitive
                .map(p -> digest(p, p.operation(operation.operation().key(), Duration.ZERO), with))
                .orElse("");
    }

    /** What runs as configured, as nearly all does, has its digest remembered. */
    private static String digest(Primitive primitive, Operation operation, Optional<Definition> with) {
        return with.filter(d -> !primitive.fencing() && !d.equals(primitive.definition()))
                .map(d -> d.digest(operation))
                .orElseGet(() -> primitive.digest(operation));
    }
}
