package org.systole.core.controller;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.request.Verb;
import org.systole.core.state.Entry;
import org.systole.core.state.report.TargetCheckRequest;
import org.systole.core.state.report.TargetChecks;

/** Passes a request for failover checks to the nodes, with one entry that sets an attribute on each. */
final class TargetCheckRequests {
    /** A longer list is not worth storing on every node. */
    private static final int MAX_RESOURCES = 64;

    private final Knowledge known;
    private long count;
    private int uncommitted;

    TargetCheckRequests(Knowledge known) {
        this.known = known;
    }

    void submit(long ticket, Verb.CheckTargets verb) {
        Optional<ResourceId> unknown = verb.resources().stream()
                .filter(id -> known.state.view().resource(id).isEmpty())
                .findFirst();
        if (unknown.isPresent()) {
            known.effect(
                    NodeController.refuse(ticket, Requests.NO_SUCH_OBJECT, "there is no resource " + unknown.get()));
            return;
        }
        TargetChecks checks = new TargetChecks(known.state);
        List<ResourceId> services = verb.resources().stream()
                .flatMap(id -> checks.service(id).stream())
                .distinct()
                .toList();
        String id = known.state.coordinatorTerm() + "." + known.at() + "." + ++count;
        // A node may never see a request that this one replaces, so this one must cover it.
        SortedSet<NodeId> busy = checks.busy();
        boolean all = uncommitted > 0 || services.size() > MAX_RESOURCES;
        List<Entry.SetAttribute> changes = known.state.nodes().values().stream()
                .filter(TargetChecks::takesPart)
                .map(node -> new Entry.SetAttribute(
                        node.node(),
                        TargetCheckRequest.ATTRIBUTE,
                        Optional.of(new TargetCheckRequest(id, all || busy.contains(node.node()) ? List.of() : services)
                                .encode()),
                        known.at()))
                .toList();
        uncommitted++;
        known.submit(new Entry.SetAttributes(changes, known.at()), submission -> {
            uncommitted--;
            known.effect(new Effect.Reply(
                    ticket,
                    Requests.answer(submission, "the nodes are checking the resources that they may take over")));
        });
    }
}
