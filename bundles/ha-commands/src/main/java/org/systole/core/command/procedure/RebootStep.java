package org.systole.core.command.procedure;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest;
import org.systole.cib.change.RebootTurnChanges;
import org.systole.cib.view.RebootTurn;
import org.systole.cib.view.RebootTurn.Phase;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.procedure.RebootReadiness.Obstacle;
import org.systole.core.command.session.PreviewedCommand;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.support.ProcessId;

/**
 * The node's part of {@code systole reboot}. The client script calls {@code systole reboot-step CALLER GOAL STATE
 * SECONDS [OPTION...]} once a second, and runs the command and the reboot program itself. The node keeps nothing
 * between two calls, because the command may restart it. It may also upgrade it, so <b>later versions must keep this
 * protocol</b>.
 *
 * <ul>
 *   <li>CALLER is the script's {@link ProcessId}.
 *   <li>GOAL is {@code start}, {@code command}, {@code reboot}, {@code cancel} or {@code failed:WHY}.
 *   <li>STATE is that of the previous response, and SECONDS is the time for which the response has been the same.
 * </ul>
 *
 * <p>The response is the line {@code STATE TEXT}. The states are {@code waiting} and {@code checking} without the
 * turn, {@code held} with it, and {@code go}. The response to {@code start} is {@code TIMEOUT PROGRAM}.
 */
public final class RebootStep {
    /** An agent may choose a new primary only at its next monitor, and a failed start is retried. */
    static final Duration OUTAGE_LIMIT = Duration.ofSeconds(30);

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final String CHECKING = "checking";

    private final Session session;
    private final Snapshot now;
    private final String self;
    private final String boot;
    private final String caller;
    private final Instant deadline;
    private final RebootReadiness readiness;
    private final RebootTurnChanges changes;

    private RebootStep(Session session, String caller) throws IOException, UsageError {
        this.session = session;
        this.now = session.snapshot();
        this.self = now.self().value();
        this.boot = session.host().bootId();
        this.caller = caller;
        this.deadline = session.clock().instant().plus(RebootCommand.returnTimeout(session));
        this.readiness = new RebootReadiness(now, session);
        this.changes = new RebootTurnChanges(
                now.cib().childOrEmpty("configuration"), session.terminal().user());
    }

    public static ExitCode run(Session session) throws Refusal, UsageError {
        RebootCommand.requireAdministrator(session);
        List<String> operands = session.words().operands();
        if (operands.size() > 5) {
            throw RebootCommand.strayOperand(operands.get(5));
        }
        if (operands.size() < 5
                || !operands.get(4).matches("\\d{1,9}")
                || session.isDryRun()
                || !session.terminal().way().equals("socket")) {
            throw new UsageError("this is an internal part of systole reboot");
        }
        try {
            if (!session.host().isRunning(operands.get(1))) {
                throw new Refusal(
                        ExitCode.UNSAFE,
                        "Nothing was done: this command does not run on the machine of "
                                + session.snapshot().self() + ", so it would reboot another one. Run it there.");
            }
            session.println(new RebootStep(session, operands.get(1))
                    .respond(operands.get(2), operands.get(3), Duration.ofSeconds(Long.parseLong(operands.get(4)))));
            return ExitCode.OK;
        } catch (IOException e) {
            throw new Refusal(ExitCode.UNAVAILABLE, "Cannot identify the calling process: " + e.getMessage());
        }
    }

    private String respond(String goal, String state, Duration unchanged) throws Refusal, UsageError {
        Optional<RebootTurn> own = readiness.ownTurn().filter(this::isOwn);
        if (goal.startsWith("failed:")) {
            own.ifPresent(turn -> submit(changes.store(turn.failed(goal.substring("failed:".length())))));
            return "held ";
        }
        return switch (goal) {
            case "start" -> start();
            case "cancel" ->
                own.filter(turn -> turn.phase() != Phase.FAILED).isEmpty()
                                || submit(changes.release(self, "canceled")).isEmpty()
                        ? "waiting "
                        : "held ";
            case "command" -> approach(Phase.COMMAND, state, unchanged);
            case "reboot" -> approach(Phase.REBOOTING, state, unchanged);
            default -> throw new UsageError("unknown step " + goal + "; use the commands of the node's version");
        };
    }

    private boolean isOwn(RebootTurn turn) {
        return turn.boot().equals(boot) && turn.caller().equals(caller);
    }

    private String start() throws Refusal, UsageError {
        if (session.words().has("output-as") || session.words().has("output-to")) {
            throw new UsageError("a reboot has no result to format; such options apply only with --dry-run");
        }
        RebootCommand.requirePossible(session, readiness);
        if (session.words().has("expect")) {
            Session reboot = session.with(new Parsed(session.words().options(), List.of("reboot")));
            new PreviewedCommand(reboot, RebootCommand::dryRun).requireExpected();
        }
        // A second call must not return the node to service while it shuts down, or reboot it twice.
        Optional<RebootTurn> other = readiness
                .ownTurn()
                .filter(turn -> turn.phase() == Phase.REBOOTING && turn.boot().equals(boot));
        if (other.isPresent()) {
            throw new Refusal(
                    ExitCode.EXISTS,
                    other.get().describe() + " already. If it does not, run: systole reboot release " + self
                            + " --force");
        }
        return RebootCommand.timeout(session).toSeconds() + " " + RebootCommand.program(session);
    }

    private String approach(Phase goal, String state, Duration unchanged) throws Refusal, UsageError {
        boolean hadTurn = !state.equals("waiting") && !state.equals(CHECKING);
        Optional<String> disconnection = readiness.disconnection();
        if (disconnection.isPresent()) {
            return waiting(hadTurn, disconnection.get());
        }
        Optional<RebootTurn> turn = readiness.ownTurn();
        if (turn.isEmpty() && hadTurn) {
            throw new Refusal(ExitCode.ERROR, "An operator has released the turn of " + self + "; it does not reboot.");
        }
        if (turn.isEmpty()) {
            return take(state.equals(CHECKING));
        }
        if (turn.get().phase() == Phase.FAILED) {
            return retry(goal);
        }
        return isOwn(turn.get())
                ? proceed(turn.get(), goal, unchanged)
                : waiting(false, "an earlier systole reboot still has the turn of this node");
    }

    private String take(boolean checking) throws Refusal, UsageError {
        RebootCommand.requirePossible(session, readiness);
        Optional<String> obstacle = readiness.obstacleToTurn();
        Optional<String> pending = obstacle.isEmpty() ? pendingChecks(checking) : Optional.empty();
        if (pending.isPresent()) {
            return pending.get();
        }
        return obstacle.or(() -> submit(changes.store(turn(Phase.MOVING), DisplacedServices.of(session, now))))
                .map(reason -> waiting(false, reason))
                .orElse("held " + self + " has the turn, and "
                        + (readiness.isSingleNode()
                                ? "is the only node: its services stop until it has rebooted."
                                : "moves its services away."));
    }

    /**
     * Requests the checks until that is confirmed. Their results must be in the snapshot that {@link #readiness} has.
     *
     * @return the response, while the node must wait for them
     */
    private Optional<String> pendingChecks(boolean requested) {
        List<ResourceId> services = readiness.servicesToMove();
        Optional<String> checking = Optional.of(CHECKING + " Checking the failover targets.");
        if (requested) {
            return FailoverCheck.unfinishedTargets(now, services, now.status().ifInStandby(self))
                            .isEmpty()
                    ? Optional.empty()
                    : checking;
        }
        return switch (FailoverCheck.request(session, services)) {
            case ACCEPTED -> checking;
            case NOT_MADE -> Optional.empty();
            case UNCONFIRMED ->
                Optional.of(
                        waiting(false, "the coordinator has not confirmed the request to check the failover targets"));
        };
    }

    /** A node whose command has failed may be unfit for service, so it keeps its turn whatever happens. */
    private String retry(Phase goal) {
        return readiness
                .obstacleToShutdown()
                .map(obstacle -> waiting(true, obstacle.reason()))
                .orElseGet(() -> enter(goal));
    }

    private String proceed(RebootTurn turn, Phase goal, Duration unchanged) throws Refusal {
        Optional<Obstacle> obstacle = readiness.obstacleToShutdown();
        if (obstacle.isEmpty()) {
            return enter(goal);
        }
        String reason = obstacle.get().reason();
        if (obstacle.get().kind() == Obstacle.Kind.NODE_NEEDED) {
            return submit(changes.release(self, "postponed: " + reason))
                    .map(failure -> waiting(true, failure))
                    .orElse("waiting " + self + " returns to service, and waits for another turn: " + reason);
        }
        if (obstacle.get().kind() == Obstacle.Kind.NOT_MOVED && unchanged.compareTo(OUTAGE_LIMIT) >= 0) {
            submit(changes.release(self, "abandoned: " + reason));
            throw new Refusal(
                    ExitCode.ERROR,
                    self + " returns to service without a reboot, because " + reason + ". See systole diagnose.");
        }
        if (turn.phase() != Phase.MOVING) { // no command is running, so an interruption is no longer a failure
            submit(changes.store(turn(Phase.MOVING)));
        }
        return waiting(true, reason);
    }

    private String enter(Phase goal) {
        return submit(changes.store(turn(goal)))
                .map(failure -> waiting(true, failure))
                .orElse(goal == Phase.COMMAND ? "go Running the command." : "go Rebooting " + self + ".");
    }

    private RebootTurn turn(Phase phase) {
        return new RebootTurn(self, phase, readiness.domain(), boot, caller, deadline, "");
    }

    private static String waiting(boolean hasTurn, String reason) {
        return (hasTurn ? "held" : "waiting") + " Waiting: " + reason.replace('\n', ' ');
    }

    /** Returns why the change may not have been made. The next step sees whether it was. */
    private Optional<String> submit(CibRequest request) {
        Answer answer = session.cluster()
                .submit(new Verb.ChangeConfiguration(request, session.origin()), REQUEST_TIMEOUT)
                .join();
        if (answer instanceof Answer.Done) {
            session.record("done: " + request.reason());
            return Optional.empty();
        }
        return Optional.of(
                answer instanceof Answer.Refused refused ? refused.sentence() : ((Answer.Unknown) answer).sentence());
    }
}
