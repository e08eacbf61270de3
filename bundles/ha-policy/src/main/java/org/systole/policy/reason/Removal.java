package org.systole.policy.reason;

import java.util.List;
import java.util.Optional;
import org.systole.cib.Element;
import org.systole.policy.Plan;
import org.systole.policy.SnapshotInput;

/**
 * The cluster without what a cause names: without the constraint, the option, the failure, the other resource, or with
 * the node well again. What to take away follows from the cause's rule and object alone.
 */
public final class Removal {
    private final SnapshotInput input;

    private Removal(SnapshotInput input) {
        this.input = input;
    }

    /** The cluster without what the cause names; empty where it names nothing that could be taken away. */
    public static Optional<SnapshotInput> of(SnapshotInput input, Plan.Reason cause) {
        SnapshotInput after = new Removal(input).without(cause);
        return after.equals(input) ? Optional.empty() : Optional.of(after);
    }

    private SnapshotInput without(Plan.Reason cause) {
        String object = cause.object();
        return switch (cause.rule()) {
            case "LOCATION", "TICKET" ->
                object.equals("symmetric-cluster")
                        ? document(Documents.option(input.cib(), object))
                        : document(Documents.constraint(input.cib(), object));
            case "COLOCATION", "ORDER" -> document(Documents.object(input.cib(), object));
            case "TIE-BREAK", "CONTAINER" -> document(Documents.resource(input.cib(), object));
            case "STICKINESS", "CLONE-MAX", "UNPROMOTED" ->
                document(Documents.setting(input.cib(), cause.resource(), object));
            case "TARGET-ROLE" ->
                document(
                        object.equals("stop-all-resources")
                                ? Documents.option(input.cib(), object)
                                : Documents.setting(input.cib(), cause.resource(), object));
            case "UTILIZATION", "NODE-HEALTH" -> document(Documents.option(input.cib(), object));
            case "NO-QUORUM" -> quorate();
            case "AGENT-MISSING" -> document(Histories.equipped(input.cib(), cause.node()));
            case "TARGET-CHECK" -> document(Histories.undoubted(input.cib(), cause.node()));
            case "SECRET-MISSING" ->
                document(
                        input.cib().replacing(input.cib().childOrEmpty("status").without("missing-secrets")));
            case "ORPHAN" -> document(Histories.forgotten(input.cib(), object, ""));
            case "MULTIPLE-ACTIVE", "MIGRATION" ->
                document(Histories.forgotten(input.cib(), Fate.name(cause.resource()), object));
            case "FAIL-COUNT" -> document(Histories.unfailed(input.cib(), Fate.name(cause.resource()), cause.node()));
            case "STANDBY", "MAINTENANCE" ->
                document(Histories.unfailed(Documents.nodeAttribute(input.cib(), object, cause.rule()), "", object));
            case "NODE-OFFLINE", "FENCING-PENDING" -> well(object);
            default -> input;
        };
    }

    /** Causes with the same subject remove the same. */
    static String subject(Plan.Reason cause) {
        String named = cause.rule() + " " + cause.object();
        return switch (cause.rule()) {
            case "LOCATION", "TICKET", "COLOCATION", "ORDER", "TIE-BREAK", "CONTAINER", "UTILIZATION" -> named;
            case "NODE-HEALTH", "NO-QUORUM", "STANDBY", "MAINTENANCE", "NODE-OFFLINE", "FENCING-PENDING" -> named;
            case "AGENT-MISSING", "TARGET-CHECK" -> named + " " + cause.node();
            default -> named + " " + cause.node() + " " + cause.resource();
        };
    }

    private SnapshotInput document(Element cib) {
        return cib == input.cib() ? input : input.with(cib);
    }

    private SnapshotInput quorate() {
        return new SnapshotInput(input.cib(), true, input.now(), input.zone(), input.returning());
    }

    /** The node takes part, nothing has failed there, and nobody fences it. */
    private SnapshotInput well(String node) {
        Element joined = Histories.joined(Documents.undemanding(input.cib()), node);
        Element connected = Histories.unfailed(joined, node, ""); // a remote node goes by its connection's name
        return document(Histories.unfailed(connected, "", node));
    }

    /** Without all that the causes name. */
    public static SnapshotInput ofAll(SnapshotInput input, List<Plan.Reason> causes) {
        SnapshotInput left = input;
        for (Plan.Reason cause : causes) {
            left = of(left, cause).orElse(left);
        }
        return left;
    }
}
