package org.systole.core.command.check;

import java.util.List;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.TicketLease;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.controller.forecast.Forecast;
import org.systole.core.controller.forecast.Incident;
import org.systole.core.controller.forecast.Scenario;
import org.systole.core.request.Verb;
import org.systole.support.Booleans;

/**
 * The nodes that the cluster would fence after a change, and does not fence without it.
 *
 * @param unknown whether a fencing is possible after the end of an incomplete forecast
 */
public record CausedFencings(List<NodeId> nodes, boolean unknown) {
    public static final CausedFencings NONE = new CausedFencings(List.of(), false);

    /** Whether the change needs a confirmation. */
    public boolean any() {
        return unknown || !nodes.isEmpty();
    }

    /** The forecasts are made only if there is any cause for a fencing. */
    public static CausedFencings of(Snapshot now, Scenario change, Function<Scenario, Forecast> forecasts) {
        Element changed = change.configuration().map(now.cib()::replacing).orElse(now.cib());
        boolean bringsCause = change.incidents(Incident.Request.class).anyMatch(request -> switch (request.verb()) {
            case Verb.SetTransientAttribute attribute -> attribute.name().matches("terminate|fail-count-.*");
            case Verb.ChangeTicket _ ->
                mayFence(now) && fencingTickets(changed).findAny().isPresent();
            default -> false;
        });
        if (!bringsCause && !arePossible(now, changed)) {
            return NONE;
        }
        Forecast after = forecasts.apply(change);
        SortedSet<NodeId> nodes = after.fenced();
        if (!nodes.isEmpty()) {
            nodes.removeAll(forecasts.apply(Scenario.NOTHING).fenced());
        }
        return new CausedFencings(
                List.copyOf(nodes),
                !after.complete() && Configuration.of(changed).options().fencingEnabled());
    }

    /** Needs no plan. */
    public static boolean arePossible(Snapshot now, Element changed) {
        return mayFence(now) && hasCause(now, changed);
    }

    /** Only one of two voters gains quorum by a fencing; any other refuses the change without quorum. */
    private static boolean mayFence(Snapshot now) {
        return now.quorate() || now.votes().expected() == 2;
    }

    /** A node that is not a member, a recorded failure, a request by an attribute, or a ticket that may be lost. */
    private static boolean hasCause(Snapshot now, Element cib) {
        Element configuration = cib.childOrEmpty("configuration");
        Element status = cib.childOrEmpty("status");
        long members = status.children("node_state")
                .filter(state -> state.attribute("join", "").equals("member")
                        && now.present().contains(new NodeId(state.attribute("uname", state.id()))))
                .count();
        return members
                        < Math.max(
                                configuration.childOrEmpty("nodes").children().size(),
                                status.children("node_state").count())
                || status.anyMatch(element -> element.id().endsWith("_last_failure_0")
                        || element.attribute("name", "").startsWith("fail-count-")
                        || element.attribute("name", "").equals("terminate"))
                || configuration
                        .childOrEmpty("nodes")
                        .anyMatch(pair -> pair.attribute("name", "").equals("terminate"))
                || fencingTickets(cib).anyMatch(ticket -> !isKept(status, ticket));
    }

    /** The tickets whose loss gets nodes fenced. */
    private static Stream<String> fencingTickets(Element cib) {
        return cib.childOrEmpty("configuration")
                .childOrEmpty("constraints")
                .children("rsc_ticket")
                .filter(constraint -> constraint.attribute("loss-policy", "").equals("fence"))
                .map(constraint -> constraint.attribute("ticket", ""))
                .distinct();
    }

    /** Only a request takes away a granted ticket that has no lease. */
    private static boolean isKept(Element status, String ticket) {
        return status.childOrEmpty("tickets")
                .children("ticket_state")
                .anyMatch(state -> state.id().equals(ticket)
                        && Booleans.isTrue(state.attribute("granted", "false"))
                        && TicketLease.of(state).isEmpty());
    }
}
