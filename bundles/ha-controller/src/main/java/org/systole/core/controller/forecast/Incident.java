package org.systole.core.controller.forecast;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.request.Verb;
import org.systole.policy.simulate.OperationSpec;

/** One event of a {@link Scenario}. */
public sealed interface Incident {
    record Request(Verb verb) implements Incident {}

    /** The node loses power, and stays off. */
    record Loss(NodeId node) implements Incident {}

    /** A {@link Loss} whose fencing succeeds at once. */
    record FencedLoss(NodeId node) implements Incident {}

    /** The node boots, and has the same agents as the others. */
    record Boot(NodeId node) implements Incident {}

    /** A worker that is no member reports these resources as active. Only the voters that hear it know that. */
    record UnregisteredWorker(NodeId node, List<ResourceId> resources) implements Incident {}

    /** A recurring monitor has this result now, or another operation when it is executed next. */
    record Result(OperationSpec operation) implements Incident {}

    static Incident standby(NodeId node) {
        return new Request(new Verb.SetTransientAttribute(node, "standby", Optional.of("on"), "forecast"));
    }
}
