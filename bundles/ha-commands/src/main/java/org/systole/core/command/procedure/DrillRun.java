package org.systole.core.command.procedure;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport.Failure;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.FailedActions;
import org.systole.core.command.session.PendingWork;
import org.systole.core.command.session.Progress;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.model.Incarnation;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.DrillVerdict;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.OutageRecord.Cause;
import org.systole.core.state.report.DiagnosticText;
import org.systole.core.state.report.DrillConstraint;
import org.systole.support.SecretRule;

/**
 * Executes a drill, on the command's thread in the node. It deletes the constraint however it ends; if it cannot,
 * the coordinator does (decision 0057).
 */
final class DrillRun {
    private static final long POLL_MILLIS = 100;

    private final Session session;
    private final DrillPlan plan;
    private final DrillService service;
    private final DrillConstraint drill;
    private final Optional<DrillCheck> check;
    private final long end;
    private final DrillReport report;
    private final List<Element> operatorMoves;
    private final Optional<Incarnation> sourceIncarnation;

    /** Why the drill has not passed. It continues nevertheless, to bring the service back. */
    private final List<String> failures = new ArrayList<>();

    /** Whether the cluster has accepted its constraint. Until then, the service has not been tested. */
    private boolean begun;

    private boolean passed;

    /** @param end the {@link Session#nanoTime} at which it times out, shortly before the constraint expires */
    DrillRun(Session session, DrillPlan plan, DrillConstraint drill, Optional<DrillCheck> check, long end) {
        this.end = end;
        this.session = session;
        this.plan = plan;
        this.service = plan.service();
        this.drill = drill;
        this.check = check;
        this.report = new DrillReport(session, service);
        this.operatorMoves = operatorMoves(session.snapshot());
        this.sourceIncarnation = incarnation(session.snapshot(), plan.source());
    }

    /** The requests with which it begins. They need all the rights that the drill needs. */
    List<Verb> firstRequests(Snapshot now) {
        Element constraint = plan.fence() ? drill.neutral(plan.source()) : preference(now, plan.target());
        Verb create = change(Operation.CREATE, "/cib/configuration/constraints", Optional.of(constraint));
        return plan.fence()
                ? List.of(create, new Verb.Fence(new NodeId(plan.source()), "reboot", reason(), session.origin()))
                : List.of(create);
    }

    ExitCode run() throws Refusal {
        try {
            execute();
            passed = failures.isEmpty();
        } catch (UncheckedIOException e) {
            session.record("unknown: the drill of " + service.id() + " was interrupted, because its caller is gone");
            failures.add("It was interrupted, because its caller is gone.");
            throw e;
        } catch (Refusal e) {
            failures.add(e.getMessage());
            throw failed(e.code());
        } finally {
            deleteConstraint();
        }
        if (!passed) {
            throw failed(ExitCode.ERROR);
        }
        session.data("passed", true);
        session.record("done: the drill of " + service.id() + " has passed; " + report.summary());
        report.print("The drill has passed.");
        return ExitCode.OK;
    }

    private Refusal failed(ExitCode code) {
        String message = "The drill of " + service.id() + " has not passed. " + String.join(" ", failures);
        session.record("failed: " + message);
        return new Refusal(code, message);
    }

    private void execute() throws Refusal {
        Snapshot before = session.snapshot();
        for (Verb request : firstRequests(before)) {
            submit(request);
            begun = true;
        }
        check.ifPresent(DrillCheck::reset);
        if (plan.fence()) {
            awaitFailover(before);
        }
        awaitService(before, plan.target());
        if (plan.fence()) {
            report.print("Waiting for " + plan.source() + " to rejoin.");
            await(plan.source() + " has not rejoined", this::hasSourceRejoined);
        }
        if (incarnation(session.snapshot(), plan.source()).isEmpty()) {
            failures.add(plan.source() + " is not online, so the service was not moved back.");
            return;
        }
        // A replica may need time to catch up. Some agents never score one while the primary runs.
        boolean expectsScore = failures.isEmpty() && service.canBePromotedOn(before, plan.target());
        await(
                "The cluster has not become ready to move " + service.name() + " back",
                now -> (!expectsScore || service.canBePromotedOn(now, plan.source())) && isIdle());
        moveBack(session.snapshot(), expectsScore);
        await("The cluster has not become idle", _ -> isIdle());
        if (failures.isEmpty()) {
            faultSince(before).ifPresent(fault -> failures.add("It met a real failure: " + fault + "."));
        }
    }

    /** A service can fail after it has arrived, and recover before it is moved back. */
    private Optional<String> faultSince(Snapshot before) {
        List<OutageRecord> known = before.outages().of(service.id());
        return session.snapshot().outages().of(service.id()).stream()
                .filter(outage -> outage.cause() == Cause.FAILURE || outage.cause() == Cause.NODE_LOST)
                .filter(outage -> !known.contains(outage))
                .map(OutageRecord::detail)
                .findFirst();
    }

    private void moveBack(Snapshot now, boolean expectsScore) throws Refusal {
        Element preference = preference(now, plan.source());
        Optional<String> unreachable = DrillService.unreachableOn(now, service.id(), plan.source());
        if (service.node(now).equals(Optional.of(plan.source()))) {
            report.print(service.name() + " runs on " + plan.source() + " again.");
        } else if (unreachable.isPresent()) {
            failures.add("It was not moved back, because " + unreachable.get() + ".");
        } else if (plan.canMove(session, now, preference, plan.source())) {
            replaceConstraint(preference);
            check.ifPresent(DrillCheck::reset);
            awaitService(now, plan.source());
        } else if (!expectsScore && !service.canBePromotedOn(now, plan.source())) {
            report.print(service.name() + " is not moved back, because its agent gives " + plan.source()
                    + " no promotion score.");
        } else {
            failures.add("It cannot move back to " + plan.source() + "; see systole why " + service.id() + " "
                    + plan.source() + ".");
        }
    }

    /** A node that reboots before its fencing is confirmed, as within SBD's msgwait, could take the service again. */
    private void awaitFailover(Snapshot before) throws Refusal {
        awaitArrival(before, plan.target(), this::hasSourceRejoined);
        Snapshot now = session.snapshot();
        if (hasSourceRejoined(now) && obstacle(before, now, plan.target()).isEmpty()) {
            replaceConstraint(preference(now, plan.target()));
        }
    }

    private void awaitArrival(Snapshot before, String node, Predicate<Snapshot> endsEarly) throws Refusal {
        await(service.name() + " has not reached " + node, now -> {
            boolean ended = service.node(now).equals(Optional.of(node))
                    || endsEarly.test(now)
                    || obstacle(before, now, node).isPresent();
            if (!ended) {
                check.ifPresent(command -> command.run(false));
            }
            return ended;
        });
    }

    /** One way. The check runs all the time, so that it measures the outage as a client sees it. */
    private void awaitService(Snapshot before, String node) throws Refusal {
        awaitArrival(before, node, now -> false);
        Optional<String> obstacle = obstacle(before, session.snapshot(), node);
        if (obstacle.isEmpty()) {
            if (plan.fence() && node.equals(plan.target())) {
                // Without it, the service could fail back before it is checked.
                replaceConstraint(preference(session.snapshot(), node));
            }
            Optional<Duration> gap = check.isPresent() ? awaitCheck(check.get(), node) : Optional.empty();
            report.arrived(before, node, gap);
            for (DrillComposite composite : plan.composites()) {
                awaitOwnCheck(composite, before, node);
            }
            obstacle = obstacle(before, session.snapshot(), node);
        }
        if (obstacle.isPresent()) {
            failures.add(obstacle.get());
            // The service must not be drawn to a node on which it fails.
            replaceConstraint(
                    preference(session.snapshot(), node.equals(plan.source()) ? plan.target() : plan.source()));
        }
    }

    private void awaitOwnCheck(DrillComposite composite, Snapshot before, String node) throws Refusal {
        Snapshot arrived = session.snapshot();
        for (Verb request : composite.repetition(arrived, session.origin())) {
            submit(request);
        }
        await("The check of " + composite.id() + " has not ended", now -> composite.hasVerdict(arrived, now));
        composite
                .failure(arrived, session.snapshot())
                .ifPresentOrElse(
                        why -> failures.add(composite.id() + " did not pass its check while " + service.name()
                                + " ran on " + node + " (" + why + ")."),
                        () -> report.passed(before, composite));
    }

    /** Why the service cannot be expected on the node any more. */
    private Optional<String> obstacle(Snapshot before, Snapshot now, String node) {
        List<Failure> known = service.failures(before);
        Optional<Failure> failure =
                service.failures(now).stream().filter(f -> !known.contains(f)).findFirst();
        if (failure.isPresent()) {
            return failure.map(f -> "The " + f.operation().task() + " of " + f.resource() + " failed on " + f.node()
                    + ": " + FailedActions.resultAndReason(f.operation()) + ".");
        }
        Optional<String> state = now.report().node(node).map(line -> line.state());
        if (!state.equals(Optional.of("online"))) {
            return Optional.of(node + " is " + state.orElse("no longer a member") + ".");
        }
        Optional<String> unreachable = DrillService.unreachableOn(now, service.id(), node);
        if (unreachable.isPresent()) {
            return unreachable.map(reason -> "It met a real failure: " + reason + ".");
        }
        boolean failedOver = plan.fence()
                && node.equals(plan.target())
                && !incarnation(now, plan.source()).equals(sourceIncarnation);
        return service.node(now)
                .filter(other -> failedOver && !other.equals(node))
                .filter(other -> !other.equals(plan.source())
                        || (hasSourceRejoined(now) && !plan.canMove(session, now, preference(now, node), node)))
                .map(other -> "It runs on " + other + ", and not on " + node + " as forecast.");
    }

    /** Returns for how long the check failed, or nothing if it still does. */
    private Optional<Duration> awaitCheck(DrillCheck command, String node) throws Refusal {
        long giveUp = session.nanoTime() + command.limit().toNanos();
        Progress progress = new Progress(session);
        while (true) {
            boolean last = session.nanoTime() - giveUp >= 0;
            Optional<String> failure = command.run(last);
            if (failure.isEmpty()) {
                return Optional.of(command.longestGap());
            }
            if (last) {
                failures.add("The check still failed " + command.limit().toSeconds() + " s after the service had"
                        + " started on " + node + " (" + failure.get() + ").");
                return Optional.empty();
            }
            requireRunning("The check has not succeeded");
            progress.show("The check has not succeeded yet");
            session.pause(POLL_MILLIS);
        }
    }

    private boolean hasSourceRejoined(Snapshot now) {
        return incarnation(now, plan.source())
                .filter(current -> sourceIncarnation.filter(current::sameBoot).isEmpty())
                .isPresent();
    }

    private boolean isIdle() {
        return PendingWork.of(session).isEmpty();
    }

    private static Optional<Incarnation> incarnation(Snapshot now, String node) {
        return now.status().readiness().incarnation(new NodeId(node));
    }

    /** @param otherwise begins the message for a timeout */
    private void await(String otherwise, Predicate<Snapshot> condition) throws Refusal {
        Progress progress = new Progress(session);
        while (!condition.test(requireRunning(otherwise))) {
            progress.show(otherwise + " yet");
            session.pause(POLL_MILLIS);
        }
    }

    /** Returns the current snapshot, unless the drill must end at once. */
    private Snapshot requireRunning(String otherwise) throws Refusal {
        session.requireCaller();
        Snapshot now = session.snapshot();
        if (session.nanoTime() - end >= 0) {
            throw new Refusal(ExitCode.TIMEOUT, otherwise + " within --timeout; see systole status.");
        }
        Optional<String> reason = service.whySuspended(now);
        if (!isStored(now)) {
            reason = Optional.of("its constraint was deleted");
        } else if (!operatorMoves(now).equals(operatorMoves)) {
            reason = Optional.of("an operator has changed a move or ban");
        }
        if (reason.isPresent()) {
            throw new Refusal(ExitCode.ERROR, "It was ended, because " + reason.get() + ".");
        }
        return now;
    }

    private boolean isStored(Snapshot now) {
        return DrillConstraint.in(now.cib().childOrEmpty("configuration")).equals(Optional.of(drill));
    }

    /** The moves and bans of the services that the drill interrupts. */
    private List<Element> operatorMoves(Snapshot now) {
        Set<String> ids = new ResourceTree(now.cib())
                .roots().stream()
                        .filter(root -> root.id().equals(service.id())
                                || (!plan.fence() && plan.others().contains(root.id())))
                        .flatMap(Element::descendants)
                        .map(Element::id)
                        .collect(Collectors.toSet());
        return now.cib().childOrEmpty("configuration").childOrEmpty("constraints").children().stream()
                .filter(constraint -> now.report().leftovers().contains(constraint.id()))
                .filter(constraint -> ids.contains(constraint.attribute("rsc", "")))
                .toList();
    }

    private Element preference(Snapshot now, String node) {
        return service.preference(drill, now, node);
    }

    private void replaceConstraint(Element constraint) throws Refusal {
        submit(change(Operation.REPLACE, drill.xpath(), Optional.of(constraint)));
    }

    private void submit(Verb request) throws Refusal {
        session.forStep().submit(request);
    }

    /** Does not use the terminal unless it fails, because the caller may be gone. */
    private void deleteConstraint() {
        Verb delete = begun ? deletionWithVerdict() : change(Operation.DELETE_ALL, drill.xpath(), Optional.empty());
        Answer answer = session.cluster().submit(delete, Session.PATIENCE).join();
        if (!(answer instanceof Answer.Done) && isStored(session.snapshot())) {
            session.warn("Warning: The constraint " + DrillConstraint.ID + " could not be deleted now. The cluster"
                    + " deletes it at " + session.show().time(drill.deadline().getEpochSecond()) + " at the latest.");
        }
    }

    private Verb deletionWithVerdict() {
        String reason = DiagnosticText.sanitize(
                SecretRule.masked(passed ? report.summary() + "." : String.join(" ", failures))
                        .replaceAll("\\s+", " "),
                DrillVerdict.MAX_REASON_CHARACTERS);
        return new Verb.ChangeConfiguration(
                new CibRequest(
                        Operation.DELETE_ALL,
                        drill.xpath(),
                        Optional.empty(),
                        session.terminal().user(),
                        DrillVerdict.CLIENT,
                        new DrillVerdict(passed, 0, reason, plan.fence()).sentence(service.id())),
                session.origin());
    }

    private Verb change(Operation operation, String target, Optional<Element> payload) {
        return new Verb.ChangeConfiguration(session.request(operation, target, payload, reason()), session.origin());
    }

    private String reason() {
        return OutageRecord.DRILL_REASON
                + service.id()
                + session.reason().map(text -> ": " + text).orElse("");
    }
}
