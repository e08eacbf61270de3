package org.systole.core.state.machine;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Claims;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.ResourceFacts;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.state.secret.MissingSecrets;

/**
 * The rule that nothing starts twice, nor is promoted more often than it may be. Applying the log asks it for every
 * intent, on every node alike, so that no mistake of a plan, a leader or a network can get past it; the coordinator
 * asks it before, to spare the log.
 */
public class Admission {
    private static final Pattern ACTIVATION_REFUSED =
            Pattern.compile("(start|promote|migrate_to|migrate_from) of \\S+ on \\S+ refused: ");

    private static final Admission RULES = new Admission();

    protected Admission() {}

    /** Why the intent must not be carried out in this state; empty if it may. */
    public static Optional<String> refusal(ClusterState state, Intent intent) {
        return RULES.refusalByActivity(state, intent).or(() -> refusalSinceLevel7(state, intent));
    }

    /**
     * The refusal by the rules that all nodes know. A coordinator follows the newer ones at every level.
     *
     * @param seen how far the coordinator knew the log when it decided; 0 if unknown
     */
    Optional<String> refusalOfCommitted(ClusterState state, Intent intent, long seen) {
        if (seen > 0 && isReprobedAfter(state, intent, seen)) {
            return because(intent, "the node has since reported that it operated resources without quorum");
        }
        if (seen > 0 && isSupersededAfter(state, intent, seen)) {
            return because(intent, "a later operation has superseded it on that node");
        }
        return refusalByActivity(state, intent)
                .or(() -> state.level() >= LogLevel.SECRETS_END ? refusalSinceLevel7(state, intent) : Optional.empty());
    }

    protected boolean isReprobedAfter(ClusterState state, Intent intent, long index) {
        return Reprobe.isAfter(state.node(intent.node()), index);
    }

    /** What was decided and done since may be the very same operation. */
    protected boolean isSupersededAfter(ClusterState state, Intent intent, long index) {
        ResourceRecord here = state.node(intent.node()).resources().get(intent.resource());
        return here != null && here.last().index() > index;
    }

    private static Optional<String> refusalSinceLevel7(ClusterState state, Intent intent) {
        return MissingSecrets.refusal(state, intent)
                .or(() -> excessInstance(state, intent))
                .or(() -> Orphans.refusal(state, intent))
                .flatMap(why -> because(intent, why));
    }

    protected Optional<String> refusalByActivity(ClusterState state, Intent intent) {
        return refusalByRecords(state, intent)
                .or(() -> UnrecordedActivity.refusal(state, intent).flatMap(why -> because(intent, why)));
    }

    protected Optional<String> refusalByRecords(ClusterState state, Intent intent) {
        NodeRecord node = state.node(intent.node());
        if (!node.isLiving(intent.incarnation())) {
            return because(
                    intent,
                    "it was scheduled for another incarnation of the node, which is now " + node.life() + " "
                            + node.incarnation().map(Incarnation::toString).orElse(""));
        }
        ResourceRecord here = node.resources().get(intent.resource());
        if (here != null && here.pending().isPresent()) {
            return because(intent, "its " + here.pending().get().intent().operation() + " there is in progress");
        }
        if (here == null && isUnconfigured(state, intent)) {
            return because(intent, "it is not configured and has no remaining state there");
        }
        boolean tells = intent.notice().isPresent();
        if (tells && (here == null || here.certainlyInactive())) {
            return because(intent, "it is not running there");
        }
        if ((intent.sends() || intent.receives()) && intent.peer().isEmpty()) {
            return because(intent, "the other node of the migration is unknown");
        }
        Optional<NodeId> sender = LiveMigration.sender(state, intent);
        if (sender.isPresent()) {
            return because(intent, sender.get() + " is migrating it there");
        }
        if (intent.sends()) {
            return refusalToSend(state, intent, here);
        }
        if (intent.isReload() && (here == null || !(here.runs() || staysAfterFailure(state, here)))) {
            return because(intent, "it is " + (here == null ? Known.UNHEARD : here.known()) + " there");
        }
        Optional<String> refusal = intent.activates() ? refusalToActivate(state, intent, node, here) : Optional.empty();
        return refusal.or(() -> refusalToShare(state, intent));
    }

    /** The scheduler decides whether a failure needs a stop. It may be ignored, or the monitor may pass again. */
    private static boolean staysAfterFailure(ClusterState state, ResourceRecord record) {
        return record.known().failed() && state.level() >= LogLevel.OPERATIONS_AFTER_FAILURE;
    }

    protected boolean isUnconfigured(ClusterState state, Intent intent) {
        return state.facts().of(intent.resource()).isEmpty();
    }

    /** What only one resource can have is free only when its holder has stopped. */
    protected Optional<String> refusalToShare(ClusterState state, Intent intent) {
        boolean concerned = intent.isProbe() || intent.operation().equals("start");
        return concerned
                ? Claims.refusal(state, intent)
                        .or(() -> ExclusiveClaims.refusal(state, intent))
                        .or(() -> refusalOfAddress(state, intent))
                        .flatMap(other -> because(intent, other))
                : Optional.empty();
    }

    protected Optional<String> refusalOfAddress(ClusterState state, Intent intent) {
        return AddressStarts.refusal(state, intent);
    }

    private Optional<String> refusalToActivate(
            ClusterState state, Intent intent, NodeRecord node, ResourceRecord here) {
        if (state.facts().of(intent.resource()).isEmpty()) {
            return because(intent, "the configuration has no such resource");
        }
        Optional<String> unfit =
                unfit(state, node).or(() -> state.newResources().blocked(intent.resource()));
        if (unfit.isPresent()) {
            return because(intent, unfit.get());
        }
        if (intent.receives()) {
            return refusalToReceive(state, intent, here);
        }
        if (intent.operation().equals("start") && (here == null || !here.known().certainlyInactive())) {
            Known known = here == null ? Known.UNKNOWN : here.known();
            return because(intent, "it is " + known + " there" + first(known));
        }
        if (intent.operation().equals("promote")) {
            return Promotions.refusal(state, intent).flatMap(why -> because(intent, why));
        }
        if (!intent.operation().equals("start")) {
            return Optional.empty();
        }
        if (!state.facts().exclusive(intent.resource())) {
            return leftInstance(state, intent).flatMap(other -> because(intent, other));
        }
        Set<NodeId> harmless = new TreeSet<>(Set.of(intent.node()));
        state.fencing().demands().keySet().stream()
                .filter(unclean -> restartsDespite(state, intent, unclean))
                .forEach(harmless::add);
        return elsewhere(state, intent.resource(), harmless).flatMap(other -> because(intent, other));
    }

    protected boolean restartsDespite(ClusterState state, Intent start, NodeId unclean) {
        return RestartInPlace.ignores(state, start.resource(), start.node(), unclean);
    }

    /** The scheduler does not count a clone's instance on a node that has shut down towards {@code clone-max}. */
    private static Optional<String> leftInstance(ClusterState state, Intent intent) {
        return usingUpCloneMax(state, intent).stream()
                .filter(NodeRecord::hasLeftResources)
                .findFirst()
                .map(left -> "clone-max is reached with the instance that " + left.node() + " has left running");
    }

    /** Every instance that may be active counts towards {@code clone-max}, whatever a plan has assumed of it. */
    private static Optional<String> excessInstance(ClusterState state, Intent intent) {
        boolean startsInstance = intent.operation().equals("start")
                && state.facts()
                        .of(intent.resource())
                        .filter(fact -> fact.anonymous() && !fact.fencing())
                        .isPresent();
        if (!startsInstance) {
            return Optional.empty();
        }
        List<NodeRecord> others = usingUpCloneMax(state, intent);
        return others.stream()
                .filter(node -> node.life() == Life.UNCLEAN)
                .findFirst()
                .map(lost -> "clone-max is reached with the instance on " + lost.node() + ": that node must be fenced"
                        + " first; if you are certain that it is off, run: systole fence confirm " + lost.node())
                .or(() -> others.stream()
                        .min(Comparator.comparing(
                                node -> node.resources().get(intent.resource()).runs()))
                        .map(node ->
                                "clone-max is reached with the instance that may still be active on " + node.node()));
    }

    /** The other nodes on which an instance may be active, or none if {@code clone-max} allows a further one. */
    private static List<NodeRecord> usingUpCloneMax(ClusterState state, Intent intent) {
        List<NodeRecord> others = state.nodesWithRecordOf(intent.resource()).stream()
                .filter(other -> !other.node().equals(intent.node()))
                .filter(state.mayBeActive(intent.resource()))
                .toList();
        int most = state.facts().cloneMax(intent.resource(), state.nodes().size());
        return others.size() >= most ? others : List.of();
    }

    /** Why nothing may become active on the node. */
    private static Optional<String> unfit(ClusterState state, NodeRecord node) {
        if (node.witness()) {
            return Optional.of("the node is a witness: it votes but runs no resources");
        }
        if (state.beingFenced().contains(node.node())) {
            return Optional.of("the node is being fenced");
        }
        return state.beingSwitchedOn(node.node())
                ? Optional.of("the node has not been unfenced yet")
                : Optional.empty();
    }

    /** It runs here, nowhere else, and the other node can take it: from then on it may be active on both. */
    protected Optional<String> refusalToSend(ClusterState state, Intent intent, ResourceRecord here) {
        Optional<ResourceFacts.Fact> fact = state.facts().of(intent.resource());
        if (fact.isEmpty() || fact.get().fencing()) {
            return because(intent, "the configuration has no such resource, or it is a fence device");
        }
        if (here == null || here.known().perhapsPromoted() || !(here.runs() || staysAfterFailure(state, here))) {
            return because(intent, "it is " + (here == null ? Known.UNHEARD : here.known()) + " there");
        }
        NodeRecord target = state.nodes().get(new NodeId(intent.peer()));
        if (target == null || !target.online() || target.node().equals(intent.node())) {
            return because(intent, "it cannot be migrated to " + intent.peer() + ", which is not another online node");
        }
        Optional<String> unfit =
                unfit(state, target).or(() -> state.newResources().blocked(intent.resource()));
        if (unfit.isPresent()) {
            return because(intent, "it cannot be migrated to " + target.node() + ": " + unfit.get());
        }
        ResourceRecord there = target.resources().get(intent.resource());
        if (there == null || !there.certainlyInactive() || there.pending().isPresent()) {
            return because(
                    intent,
                    "on " + target.node() + " it is "
                            + (there == null
                                    ? Known.UNHEARD
                                    : there.known()
                                            + (there.pending().isEmpty() ? "" : ", with an operation pending")));
        }
        return besides(state, intent);
    }

    private Optional<String> refusalToReceive(ClusterState state, Intent intent, ResourceRecord here) {
        if (here == null || here.known() != Known.ARRIVING || !LiveMigration.isSent(state, intent)) {
            return because(intent, intent.peer() + " has not migrated it there");
        }
        return besides(state, intent);
    }

    /** Why a migration may not go on besides what its two nodes have: copies may run elsewhere, and nothing else. */
    private Optional<String> besides(ClusterState state, Intent intent) {
        return migratesBesideCopies(state, intent)
                ? Optional.empty()
                : elsewhere(state, intent.resource(), Set.of(intent.node(), new NodeId(intent.peer())))
                        .flatMap(other -> because(intent, other));
    }

    protected boolean migratesBesideCopies(ClusterState state, Intent intent) {
        return !state.facts().exclusive(intent.resource());
    }

    /** Where else the resource is, or may be, active: a sentence for the first such node. */
    private static Optional<String> elsewhere(ClusterState state, ResourceId resource, Set<NodeId> except) {
        return state.nodesConcerning(resource, List.of()).stream()
                .filter(n -> !except.contains(n.node()))
                .filter(state.mayBeActive(resource))
                .findFirst()
                .map(n -> {
                    Known known = n.resources().containsKey(resource)
                            ? n.resources().get(resource).known()
                            : Known.UNHEARD;
                    return "it may still be active on " + n.node() + " (" + n.life()
                            + (n.online()
                                    ? ", " + known + ")" + first(known)
                                    : "): that node must be fenced first; if you are certain that it is off, run: systole"
                                            + " fence confirm " + n.node());
                });
    }

    /** What must come before it starts where, or while, it is known like that. */
    private static String first(Known known) {
        return switch (known) {
            case STOPPED -> "";
            case UNHEARD, UNKNOWN -> ": a probe must complete first";
            case STARTED, PROMOTED, FAILED, FAILED_PROMOTED, STRAY -> ": it must stop there first";
            case SENT, ARRIVING -> ": its migration must finish first";
        };
    }

    /** Whether a text is the refusal of a start, a promotion or a live migration. */
    public static boolean isRefusalToActivate(String text) {
        return ACTIVATION_REFUSED.matcher(text).lookingAt();
    }

    protected static Optional<String> because(Intent intent, String why) {
        return Optional.of(
                intent.operation() + " of " + intent.resource() + " on " + intent.node() + " refused: " + why);
    }
}
