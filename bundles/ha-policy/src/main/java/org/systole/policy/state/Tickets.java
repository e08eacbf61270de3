package org.systole.policy.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.TicketConstraint;
import org.systole.cib.view.TicketLease;
import org.systole.cib.view.resource.TargetRole;
import org.systole.support.Booleans;

/**
 * Which tickets the site holds, and what their absence means for a resource (Pacemaker Explained, Multi-Site Clusters
 * and Tickets, Configuring Ticket Dependencies). A ticket in standby is still held, but must not be used: what needs it
 * stops in an orderly way, so that it can be given away.
 *
 * <p>booth cannot revoke a ticket while it does not run, and gives it to another site when its lease expires. So
 * nothing is started or promoted under an expired lease. What is active stays until the controller revokes the
 * ticket, because the clock may be wrong.
 */
public final class Tickets {
    /** Why a node is fenced that runs what needs a lost ticket with {@code loss-policy=fence}. */
    static final String LOST = "deadman ticket was lost";

    private final List<TicketConstraint> constraints;

    /** By resource, the positions of its constraints. Each instance is asked about several times in a plan. */
    private final Map<ResourceId, List<Integer>> positions = new LinkedHashMap<>();

    private final SortedSet<String> needed = new TreeSet<>();
    private final SortedSet<String> granted = new TreeSet<>();
    private final SortedSet<String> standby = new TreeSet<>();
    private final SortedSet<String> expired = new TreeSet<>();

    private final boolean fencing;

    private Tickets(List<TicketConstraint> constraints, boolean fencing) {
        this.constraints = List.copyOf(constraints);
        this.fencing = fencing;
        for (int i = 0; i < constraints.size(); i++) {
            needed.add(constraints.get(i).ticket());
            positions
                    .computeIfAbsent(constraints.get(i).resource(), _ -> new ArrayList<>())
                    .add(i);
        }
    }

    public static Tickets of(Element cib, Configuration configuration, Instant now, boolean fencing) {
        Tickets tickets = new Tickets(configuration.tickets(), fencing);
        cib.childOrEmpty("status")
                .children("tickets")
                .flatMap(t -> t.children("ticket_state"))
                .forEach(state -> tickets.read(state, now));
        return tickets;
    }

    /** Whether the same are held and may be used, and the same depends on them. */
    public boolean alike(Tickets other) {
        return fencing == other.fencing
                && constraints.equals(other.constraints)
                && granted.equals(other.granted)
                && standby.equals(other.standby)
                && expired.equals(other.expired);
    }

    /** Whether anything depends on a ticket. */
    boolean count() {
        return !constraints.isEmpty();
    }

    private void read(Element state, Instant now) {
        TicketLease.of(state)
                .filter(lease -> lease.hasExpired(now.getEpochSecond()))
                .ifPresent(lease -> expired.add(lease.ticket()));
        if (Booleans.isTrue(state.attribute("granted", "false"))) {
            granted.add(state.id());
        }
        if (Booleans.isTrue(state.attribute("standby", "false"))) {
            standby.add(state.id());
        }
    }

    /**
     * A constraint that takes something from an instance.
     *
     * @param whole whether the instance may not run at all; else it may only not be promoted
     * @param fence whether the nodes on which it runs are to be fenced
     * @param freeze whether it stays as it is where it runs
     * @param expired whether the ticket is granted, but its lease is over
     */
    public record Lack(TicketConstraint constraint, boolean whole, boolean fence, boolean freeze, boolean expired) {
        public String sentence() {
            return (whole ? "it needs" : "to be promoted, it needs") + " ticket " + constraint.ticket() + " ("
                    + constraint.id() + "), "
                    + (expired
                            ? "which booth has not renewed, so another site may hold it"
                            : "which this site may not use; loss-policy is " + constraint.lossPolicy());
        }
    }

    /** What is missing for the instance, in document order. */
    public List<Lack> lacks(Instance instance) {
        if (standby.isEmpty() && expired.isEmpty() && granted.containsAll(needed)) {
            return List.of();
        }
        return Stream.concat(
                        Stream.of(instance.primitive().id(), instance.top()), instance.primitive().parent().stream())
                .flatMap(id -> positions.getOrDefault(id, List.of()).stream())
                .sorted()
                .distinct()
                .flatMap(position -> lack(constraints.get(position), instance).stream())
                .toList();
    }

    private Optional<Lack> lack(TicketConstraint constraint, Instance instance) {
        if (!granted.contains(constraint.ticket()) || standby.contains(constraint.ticket())) {
            return Optional.of(lack(constraint));
        }
        boolean whole = !aboutPromotion(constraint);
        boolean active = whole ? !instance.active().isEmpty() : promoted(instance);
        return expired.contains(constraint.ticket()) && !active
                ? Optional.of(new Lack(constraint, whole, false, false, true))
                : Optional.empty();
    }

    /** Where no node is fenced, {@code loss-policy=fence} is {@code stop}. Seen by experiment with Pacemaker. */
    private Lack lack(TicketConstraint constraint) {
        String policy = constraint.lossPolicy().toLowerCase(Locale.ROOT);
        boolean lost = !granted.contains(constraint.ticket());
        boolean stops = policy.equals("stop") || policy.equals("fence") && !fencing;
        return new Lack(
                constraint,
                !aboutPromotion(constraint) || stops,
                lost && policy.equals("fence"),
                lost && policy.equals("freeze"),
                false);
    }

    private static boolean aboutPromotion(TicketConstraint constraint) {
        return !constraint.role().isEmpty() && TargetRole.of(constraint.role()) == TargetRole.PROMOTED;
    }

    /** Why the instance is left alone; null unless it runs and a lost ticket freezes it. */
    public Lack freezes(Instance instance) {
        return constraints.isEmpty() ? null : frozen(instance);
    }

    private Lack frozen(Instance instance) {
        return lacks(instance).stream()
                .filter(Lack::freeze)
                .filter(l -> l.whole() ? !instance.active().isEmpty() : promoted(instance))
                .findFirst()
                .orElse(null);
    }

    private static boolean promoted(Instance instance) {
        return instance.active().stream().anyMatch(t -> t.role() == Role.PROMOTED);
    }

    /** The places of the instance that must be fenced. */
    List<ResourceState> condemned(Instance instance) {
        List<Lack> fencing = lacks(instance).stream().filter(Lack::fence).toList();
        boolean whole = fencing.stream().anyMatch(l -> !aboutPromotion(l.constraint()));
        return fencing.isEmpty()
                ? List.of()
                : instance.active().stream()
                        .filter(t -> whole || t.role() == Role.PROMOTED)
                        .toList();
    }
}
