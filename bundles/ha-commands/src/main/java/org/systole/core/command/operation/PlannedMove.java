package org.systole.core.command.operation;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport.Failure;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.core.command.ExitCode;
import org.systole.core.command.PendingActions;
import org.systole.core.command.session.PendingWork;
import org.systole.core.command.session.Progress;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.state.report.MoveConstraint;
import org.systole.policy.Plan;

/**
 * A move that waits until it is done and then cleans up after itself: where the resource would stay without the
 * constraint, the constraint is removed; where it would go back, it stays and the operator is told. Until then the
 * constraint is a {@link MoveConstraint}, which the coordinator deletes if this command cannot.
 */
public final class PlannedMove {
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    /** The time for the requests before and after the wait. */
    private static final Duration MARGIN = Duration.ofSeconds(60);

    private final Session session;
    private final String id;
    private final String node;
    private final String constraint;
    private final Duration patience;
    private final Element temporary;

    /** The constraint that an earlier move has kept, which returns if this one is cancelled. */
    private final Optional<Element> replaced;

    /** The operator's ban from the target, which the move deletes, and which returns too. */
    private final Optional<Element> lifted;

    private Optional<Failure> failedThere = Optional.empty();
    private Optional<Map.Entry<Element, Plan>> planned = Optional.empty();
    private boolean cancelsWhenLate;

    public PlannedMove(Session session, String id, String node) throws UsageError {
        this.session = session;
        this.id = id;
        this.node = node;
        this.constraint = ResourceMoves.preferenceId(id);
        this.replaced = stored().filter(earlier -> MoveConstraint.parse(earlier).isEmpty())
                .findFirst();
        this.lifted = location(ResourceMoves.banId(id, node)).findFirst();
        NodeId self = session.snapshot().self();
        this.patience = session.waitLimit(PATIENCE);
        long deadline = session.clock().instant().plus(patience).plus(MARGIN).getEpochSecond();
        this.temporary = session.cluster()
                .incarnation()
                .map(own -> new MoveConstraint(id, node, self, own.counter(), deadline).element())
                .orElseGet(() -> preference(id, node));
    }

    public static ExitCode run(Session session, String id, String node) throws Refusal, UsageError {
        new ResourceTree(session.cib()).need(id);
        return new PlannedMove(session, id, session.node(node).value()).run();
    }

    public static Element preference(String id, String node) {
        return ResourceMoves.constraint(ResourceMoves.preferenceId(id), id, node, "INFINITY");
    }

    /** The scheduler does not know the shared files, so its plan does not show this obstacle. */
    public static Optional<String> fileRisk(Session session, String service, String node) {
        return session.snapshot()
                .status()
                .fileRiskOfMove(service, node)
                .map(risk -> risk + "; first put the version in use there");
    }

    /** The same, but a move that does not arrive in time is cancelled. */
    public void runOrCancel() throws Refusal, UsageError {
        cancelsWhenLate = true;
        run();
    }

    private ExitCode run() throws Refusal, UsageError {
        List<String> places = ResourceMoves.runningOn(session, id);
        if (places.equals(List.of(node)) && heldFailure().isEmpty()) {
            return session.unchanged(id + " is already on " + node + "; nothing to do.");
        }
        Element top = new ResourceTree(session.cib()).need(id).get(0);
        if (places.size() > 1 && top.name().matches("clone|master")) {
            throw new Refusal(
                    ExitCode.MULTIPLE,
                    id + " has instances on " + String.join(" and ", places)
                            + ", so it cannot move to one node. To take an instance off its node, or to move the promoted role"
                            + " with --promoted, run: systole resource ban " + top.id() + " NODE");
        }
        Optional<String> risk = fileRisk(session, top.id(), node);
        if (risk.isPresent()) {
            throw new Refusal(ExitCode.UNSAFE, "Nothing was changed: " + risk.get() + ".");
        }
        requirePlanned();
        warnOfFailedChecks();
        List<Failure> earlier = failuresThere();
        // The rule's id names this node and a time, and a preview's token depends on neither.
        temporary.child("rule").ifPresent(rule -> session.effect().substitute(rule.id(), "move"));
        try {
            ResourceMoves.putForMove(session, ResourceMoves.banId(id, node), List.of(temporary));
            if (!session.isDryRun()) {
                finish(earlier);
            }
        } catch (UncheckedIOException e) { // the caller is gone, and the move was requested
            if (!session.isDryRun() && isStored()) {
                finish(earlier);
            }
            throw e;
        }
        return ExitCode.OK;
    }

    /** Changes the constraint before it prints, because the caller may be gone. */
    private void finish(List<Failure> earlier) throws Refusal {
        long end = session.nanoTime() + patience.toNanos();
        waitUntilThere(earlier, end);
        Optional<String> effect = effectOfRemoval();
        if (effect.isPresent()) {
            // A change of the configuration lets the services that this move has displaced choose their nodes again.
            session.await(
                    end,
                    () -> !isTemporary() || PendingWork.of(session).resources().isEmpty());
            keep();
        } else {
            delete();
        }
        session.println(id + " is on " + node + ".");
        session.println(effect.map(what -> "Without the constraint " + constraint + " it would " + what
                        + ", so the constraint is kept. To remove it: systole resource clear " + id)
                .orElse("It stays there without a constraint, so the temporary constraint was removed."));
    }

    /** False if a later move or the coordinator has replaced or deleted it. */
    private boolean isStored() {
        return stored().anyMatch(found -> MoveConstraint.parse(found).equals(MoveConstraint.parse(temporary)));
    }

    private Stream<Element> stored() {
        return location(constraint);
    }

    private Stream<Element> location(String name) {
        return session.cib()
                .childOrEmpty("configuration")
                .childOrEmpty("constraints")
                .children("rsc_location")
                .filter(found -> found.id().equals(name));
    }

    private void cancel() throws Refusal {
        if (lifted.isPresent() && isStored()) {
            ResourceMoves.putForMove(session, "", List.of(lifted.get()));
        }
        Optional<Element> earlier =
                replaced.filter(found -> !found.attribute("node", "").equals(node));
        if (earlier.isPresent() && isStored()) {
            session.change(Operation.REPLACE, earlier.get());
        } else {
            delete();
        }
    }

    private boolean isTemporary() {
        return isStored() && MoveConstraint.parse(temporary).isPresent();
    }

    private void keep() throws Refusal {
        if (isTemporary()) {
            session.change(Operation.REPLACE, preference(id, node));
        }
    }

    private void delete() throws Refusal {
        if (isStored()) {
            session.delete("rsc_location", constraint);
        }
    }

    /** A move that names its node overrides the scheduler's doubt. */
    private void warnOfFailedChecks() throws Refusal {
        List<String> members = members();
        session.snapshot().live().stream()
                .flatMap(live -> live.targetChecks().findings().stream())
                .filter(finding -> finding.failed() && finding.node().value().equals(node))
                .filter(finding -> members.contains(finding.resource().value()))
                .forEach(finding -> session.warn(
                        "Warning: " + finding.resource() + " fails its check on " + node + finding.detail()));
    }

    /** Otherwise the command would wait without a word for a start that the scheduler does not plan. */
    private void requirePlanned() throws Refusal {
        String ban = ResourceMoves.banId(id, node);
        Plan plan = planWith(
                session.cib(),
                constraints -> constraints
                        .mapChildren(c -> c.id().equals(constraint) || c.id().equals(ban) ? null : c)
                        .and(preference(id, node)));
        SortedSet<String> places = places(plan);
        Optional<String> unfit = whyUnfit(plan);
        if (unfit.isPresent()) {
            throw new Refusal(ExitCode.UNSAFE, "Nothing was changed: " + unfit.get());
        } else if (!arrives(plan)) {
            String obstacle = id + " cannot move to " + node + " now";
            if (places.remove(node)) {
                obstacle += ", because it would also run on " + String.join(" and ", places);
            }
            if (isFinal()) {
                throw new Refusal(ExitCode.UNSAFE, "Nothing was changed: " + obstacle + ". " + remedy());
            }
            session.warn("Warning: " + obstacle + ", so it moves if that becomes possible. " + remedy());
        }
    }

    /** Whether the plan has the resource on the target, and nowhere else. */
    private boolean arrives(Plan plan) throws Refusal {
        return places(plan).equals(Set.of(node));
    }

    /** Whether the target stays out of reach until an operator acts. One that is offline may be about to join. */
    private boolean isFinal() throws Refusal {
        Element resource = new ResourceTree(session.cib()).resource(id);
        return session.snapshot()
                .report()
                .node(node)
                .filter(line -> line.online())
                .filter(line -> line.maintenance()
                        || (line.standby() && !line.standbyOnFail())
                        || PendingWork.isDoneFor(session, resource))
                .isPresent();
    }

    /** The preference of a member's earlier move is as strong as that of its group, and the reverse. */
    private String remedy() throws Refusal {
        return ResourceTree.relatives(new ResourceTree(session.cib()).need(id)).stream()
                .filter(other -> !other.equals(id))
                .filter(other -> location(ResourceMoves.preferenceId(other))
                        .anyMatch(earlier -> !earlier.attribute("node", node).equals(node)))
                .sorted()
                .findFirst()
                .map(other -> "An earlier move keeps " + other + " on another node. To end that, run: systole"
                        + " resource clear " + other)
                .orElse("For the reason, run: systole why " + id + " " + node);
    }

    /** What keeps the resource from the target until an operator repairs that node, with the remedy. */
    private Optional<String> whyUnfit(Plan plan) throws Refusal {
        if (places(plan).contains(node)) {
            return heldFailure()
                    .map(failure -> describe(failure) + ", and the cluster may not recover it. For the reason, run:"
                            + " systole why " + id);
        }
        List<String> members = members();
        List<Plan.Reason> reasons = plan.reasons().stream()
                .filter(reason -> reason.node().equals(node)
                        && members.contains(
                                ResourceTree.primitiveId(reason.resource().value())))
                .toList();
        return reasons.stream()
                .filter(reason -> reason.rule().equals("AGENT-MISSING"))
                .findFirst()
                .map(reason -> node + " lacks the agent " + reason.object() + ", so " + id
                        + " cannot run there; install it first.")
                .or(() -> reasons.stream()
                        .filter(reason -> reason.rule().equals("FAIL-COUNT"))
                        .findFirst()
                        .map(_ -> id + " cannot run on " + node + " because of earlier failures. Fix their cause,"
                                + " then run: systole resource cleanup " + id));
    }

    /** A plan places a failed resource that the cluster may not touch, because it may still be active. */
    private Optional<Failure> heldFailure() throws Refusal {
        for (Failure failure : failuresThere()) {
            List<Instance> instances = ResourceMoves.instances(session, failure.resource());
            if (instances.stream().noneMatch(this::hasArrived)
                    && instances.stream().anyMatch(one -> one.blocked() || one.isFrozen() || !one.managed())) {
                return Optional.of(failure);
            }
        }
        return Optional.empty();
    }

    private List<String> members() throws Refusal {
        return ResourceTree.primitivesIn(new ResourceTree(session.cib()).resource(id));
    }

    private List<Failure> failuresThere() throws Refusal {
        List<String> members = members();
        return FailedActions.unrecovered(session.snapshot()).stream()
                .filter(failure -> failure.node().equals(node) && members.contains(failure.resource()))
                .toList();
    }

    /** @param earlier the failures on the target before the move, which an operator may still clean up */
    private void waitUntilThere(List<Failure> earlier, long end) throws Refusal {
        Progress progress = new Progress(session);
        boolean arrived = session.await(end, () -> {
            if (!there()) {
                progress.waitingFor(id + " to run on " + node);
                cancelIfHopeless(earlier);
            }
            return there();
        });
        if (arrived) {
            return;
        }
        // The constraint would send the resource back to the faulty node whenever its failure expires.
        if (failedThere.isPresent()) {
            throw cancelled(ExitCode.ERROR, describe(failedThere.get()));
        }
        if (cancelsWhenLate || !session.terminal().isConnected()) {
            throw cancelled(ExitCode.TIMEOUT, id + " did not reach " + node + " in time");
        }
        keep();
        throw new Refusal(
                ExitCode.TIMEOUT,
                id + " is not on " + node + " after " + patience.toSeconds()
                        + "s. The move is still requested: systole why " + id
                        + " shows what blocks it, and systole resource clear " + id + " cancels it.");
    }

    /** Only a caller who is still there may wait for a target that is offline. */
    private void cancelIfHopeless(List<Failure> earlier) throws Refusal {
        List<Failure> failures = failuresThere();
        failedThere = failures.stream().findFirst().or(() -> failedThere);
        boolean hasFailed = !earlier.containsAll(failures);
        for (Failure failure : failures) {
            // The cluster may try there again, because agents are deployed at run time.
            if (!earlier.contains(failure) && failure.operation().rc() == ExitCode.NOT_INSTALLED.number()) {
                throw cancelled(ExitCode.ERROR, describe(failure));
            }
        }
        boolean abandoned = !session.terminal().isConnected() || !isStored();
        PendingActions pending = PendingWork.of(session);
        List<String> members = members();
        boolean proceeds = pending.stall().isEmpty()
                && (pending.other()
                        || pending.resources().stream()
                                .map(ResourceTree::primitiveId)
                                .anyMatch(members::contains));
        if (there() || (proceeds && !hasFailed && !abandoned)) {
            return;
        }
        Plan plan = currentPlan();
        boolean elsewhere = !arrives(plan);
        boolean blocked = elsewhere || pending.stall().isPresent();
        Optional<String> unfit = whyUnfit(plan);
        if (hasFailed && (blocked || unfit.isPresent())) {
            throw cancelled(ExitCode.ERROR, describe(failedThere.orElseThrow()));
        } else if (unfit.isPresent()) { // as when the probe before a live migration finds the agent not installed
            cancel();
            throw new Refusal(ExitCode.ERROR, "The move was cancelled: " + unfit.get());
        } else if (abandoned ? blocked : elsewhere && isFinal() && currentPlan().equals(plan)) {
            throw cancelled(ExitCode.ERROR, id + " cannot move to " + node + " any more");
        }
    }

    private String describe(Failure failure) {
        return id + " has failed on " + node + " (" + FailedActions.resultAndReason(failure.operation()) + ")";
    }

    private Refusal cancelled(ExitCode code, String why) throws Refusal {
        cancel();
        return new Refusal(code, why + ", so the move was cancelled; see systole why " + id);
    }

    /** A move can wait for minutes, in which little changes. */
    private Plan currentPlan() throws Refusal {
        Element cib = session.cib();
        if (planned.isEmpty() || !planned.get().getKey().equals(cib)) {
            planned = Optional.of(Map.entry(cib, session.planFor(cib)));
        }
        return planned.get().getValue();
    }

    /** Each enabled member runs there, and nothing runs elsewhere. A clone's other instances stay stopped. */
    private boolean there() throws Refusal {
        List<Instance> enabled = ResourceMoves.instances(session, id).stream()
                .filter(i -> !i.disabled())
                .toList();
        List<String> arrived = enabled.stream()
                .filter(this::hasArrived)
                .map(i -> ResourceTree.primitiveId(i.id()))
                .toList();
        boolean everythingThere = enabled.stream()
                .allMatch(i ->
                        hasArrived(i) || (i.places().isEmpty() && arrived.contains(ResourceTree.primitiveId(i.id()))));
        return everythingThere && ResourceMoves.runningOn(session, id).equals(List.of(node));
    }

    private boolean hasArrived(Instance instance) {
        return instance.places().size() == 1
                && instance.places().getFirst().node().equals(node)
                && instance.role().matches("Started|Promoted|Unpromoted")
                && !instance.places().getFirst().unclean()
                && !instance.failed();
    }

    /** What the resource would do without the constraint, once it is managed; empty if it would stay. */
    private Optional<String> effectOfRemoval() throws Refusal {
        boolean held = ResourceMoves.instances(session, id).stream().anyMatch(instance -> !instance.managed());
        Element cib = held ? managed(session.cib()) : session.cib();
        Plan without = planWith(cib, constraints -> constraints.mapChildren(c -> c.id().equals(constraint) ? null : c));
        SortedSet<String> places = places(without);
        places.remove(node);
        if (!places.isEmpty()) {
            return Optional.of("move to " + String.join(" ", places));
        }
        Plan with = held ? session.planFor(cib) : currentPlan();
        return placement(without).size() >= placement(with).size() ? Optional.empty() : Optional.of("stop");
    }

    /** The document after the end of all maintenance, with every resource managed. */
    private static Element managed(Element element) {
        return switch (element.name().equals("nvpair") ? element.attribute("name", "") : "") {
            case "maintenance-mode", "maintenance" -> element.with("value", "false");
            case "is-managed" -> element.with("value", "true");
            default -> element.mapChildren(PlannedMove::managed);
        };
    }

    /** The instances of the resource that have a node. Those of a clone are numbered. */
    private Map<ResourceId, SortedSet<NodeId>> placement(Plan plan) throws Refusal {
        List<String> members = members();
        Map<ResourceId, SortedSet<NodeId>> own = new TreeMap<>(plan.placement());
        own.entrySet()
                .removeIf(entry -> entry.getValue().isEmpty()
                        || !members.contains(
                                ResourceTree.primitiveId(entry.getKey().value())));
        return own;
    }

    private Plan planWith(Element cib, UnaryOperator<Element> constraints) throws Refusal {
        Element configuration = cib.childOrEmpty("configuration");
        return session.planFor(
                cib.replacing(configuration.replacing(constraints.apply(configuration.childOrEmpty("constraints")))));
    }

    private SortedSet<String> places(Plan plan) throws Refusal {
        return placement(plan).values().stream()
                .flatMap(SortedSet::stream)
                .map(NodeId::value)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
