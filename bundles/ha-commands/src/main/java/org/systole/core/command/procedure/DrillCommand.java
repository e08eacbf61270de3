package org.systole.core.command.procedure;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Turns;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Confirmation;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Subcommand;
import org.systole.core.command.words.UsageError;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.model.Incarnation;
import org.systole.core.request.Verb;
import org.systole.core.state.report.DrillConstraint;

/** {@code systole drill}: everything up to the first change. {@link DrillRun} does the rest. */
public record DrillCommand(Session session) {
    public static final Subcommand DECLARATION = Subcommand.change(
                    "drill SERVICE",
                    "prove a failover: move a service to its failover target and back",
                    Subcommand.Access.OPERATOR,
                    Option.flag('y', "yes", "confirm that services are interrupted"),
                    Option.flag(' ', "fence", "fence the service's node instead of moving the service"),
                    Option.value(' ', "check", "COMMAND", "a shell command that succeeds if a client is served"),
                    Option.value(' ', "check-timeout", "SECONDS", "the time limit of that command; default: 30"))
            .withDetails("""
    It needs a HEALTHY cluster, and ends after 600 s unless --timeout is given. The check runs in your own process:
    before the drill, and repeatedly while the service moves. An interrupted drill leaves no constraint behind.
    Exits with 1 if the service or the check has failed.
    """);

    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);

    /** The node disconnects a command after 15 minutes. */
    private static final Duration LONGEST_TIMEOUT = Duration.ofMinutes(14);

    public ExitCode run() throws Refusal, UsageError {
        String id = session.words().operand(1, "the service");
        Duration timeout = session.patience(DEFAULT_TIMEOUT);
        if (timeout.compareTo(LONGEST_TIMEOUT) > 0) {
            throw new UsageError("the --timeout of a drill is at most " + LONGEST_TIMEOUT.toSeconds() + " seconds");
        }
        if (session.terminal().way().equals("file")) {
            throw new Refusal(ExitCode.UNIMPLEMENTED, "A drill needs a running cluster, and does not work on a file.");
        }
        Optional<DrillRun> run;
        try {
            run = prepare(id, timeout, DrillCheck.of(session));
        } catch (Refusal e) {
            session.record("refused: " + e.getMessage());
            throw e;
        }
        return run.isPresent() ? run.get().run() : ExitCode.OK;
    }

    /** Empty for a dry run. */
    private Optional<DrillRun> prepare(String id, Duration timeout, Optional<DrillCheck> check) throws Refusal {
        Snapshot now = session.snapshot();
        DrillService service = DrillService.of(now, id);
        long end = session.nanoTime() + timeout.toNanos();
        DrillConstraint drill = constraint(now, id, timeout);
        DrillPlan plan = DrillPlan.of(session, now, service, drill);
        DrillRun run = new DrillRun(session, plan, drill, check, end);
        for (Verb request : run.firstRequests(now)) {
            session.requireAcceptable(request);
        }
        session.effect().announce(plan.text().lines().sorted().toList());
        plan.addData(session);
        if (plan.fence()) {
            Confirmation.FENCES.report(session);
        }
        boolean unconfirmed = Confirmation.INTERRUPTS.isLacking(session);
        boolean dry = session.isDryRun();
        if (dry || unconfirmed || !session.isQuiet()) {
            session.print((dry ? "Dry run, nothing was changed.\n" : "") + plan.text());
        }
        if (session.words().has("safe") && !plan.others().isEmpty()) {
            throw unsafe("--safe is set, and the drill would also interrupt " + String.join(", ", plan.others()) + ".");
        }
        if (dry) {
            session.print(check.isPresent() ? "The check was not run.\n" : "");
            session.record("dry run");
            return Optional.empty();
        }
        if (unconfirmed) {
            throw unsafe("a drill interrupts the service. To proceed, add --yes.");
        }
        Optional<String> failure = check.flatMap(command -> command.run(true));
        if (failure.isPresent()) {
            throw unsafe("the check fails already before the drill (" + failure.get() + ").");
        }
        List<ResourceId> services = Stream.concat(Stream.of(id), plan.others().stream())
                .map(ResourceId::new)
                .toList();
        FailoverCheck.Request request = FailoverCheck.request(session, services);
        if (request == FailoverCheck.Request.UNCONFIRMED) {
            throw new Refusal(
                    ExitCode.TIMEOUT,
                    "Nothing was changed: the coordinator has not confirmed the request to check the failover target."
                            + " Repeat the drill.");
        }
        if (request == FailoverCheck.Request.ACCEPTED) {
            // Most of the time must remain for the drill itself.
            FailoverCheck.await(
                    session, services, Collections.min(List.of(FailoverCheck.PATIENCE, timeout.dividedBy(4))));
            Snapshot checked = session.snapshot();
            List<String> unfinished = FailoverCheck.unfinishedTargets(
                    checked, services, checked.status().ifLost(plan.source()));
            if (!unfinished.isEmpty()) {
                throw unsafe("the checks on " + String.join(", ", unfinished) + " have not finished, so the service"
                        + " might not start there. Wait for them with: systole failover check " + id);
            }
        }
        requireUnchanged(plan, drill);
        return Optional.of(run);
    }

    /** The checks may have taken a while, or found a fault on the target. */
    private void requireUnchanged(DrillPlan plan, DrillConstraint drill) throws Refusal {
        if (!DrillPlan.of(session, session.snapshot(), plan.service(), drill).equals(plan)) {
            throw unsafe("the cluster has changed while the checks ran. Repeat the command.");
        }
    }

    private DrillConstraint constraint(Snapshot now, String id, Duration timeout) throws Refusal {
        Optional<String> blocker = DrillConstraint.in(now.cib().childOrEmpty("configuration"))
                .map(other -> "a drill of " + other.service() + " is in progress on " + other.owner())
                .or(() -> Turns.of(now.cib().childOrEmpty("configuration")).blockerOfDrill());
        if (blocker.isPresent()) {
            throw unsafe("drills and reboots take turns, and " + blocker.get() + ". Try again afterwards.");
        }
        FailoverReadiness readiness = now.status().readiness();
        Optional<Incarnation> owner = readiness.incarnation(now.self());
        if (!now.quorate() || owner.isEmpty()) {
            throw new Refusal(
                    ExitCode.NO_QUORUM,
                    "Nothing was changed: " + now.self() + " is not a member of a cluster with quorum.");
        }
        Instant start = session.clock().instant();
        return new DrillConstraint(
                id,
                now.self(),
                owner.get().counter(),
                start.toEpochMilli(),
                start.plus(timeout).plusSeconds(2).truncatedTo(ChronoUnit.SECONDS));
    }

    private static Refusal unsafe(String reason) {
        return new Refusal(ExitCode.UNSAFE, "Nothing was changed: " + reason);
    }
}
