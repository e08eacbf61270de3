package org.systole.core.command.procedure;

import static org.systole.core.command.words.Subcommand.Access.ADMINISTRATOR;
import static org.systole.core.command.words.Subcommand.Access.OPERATOR;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.systole.cib.change.CibChanges;
import org.systole.cib.change.RebootTurnChanges;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.cib.view.RebootTurn;
import org.systole.cib.view.Turns;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.Steps;
import org.systole.core.command.configuration.ObjectCommand;
import org.systole.core.command.operation.NodeAttribute;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Subcommand;
import org.systole.core.command.words.UsageError;

/** The options and dry run of {@code systole reboot}, and {@code systole reboot release}. See {@link RebootStep}. */
public final class RebootCommand {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofHours(12);
    private static final Duration DEFAULT_RETURN_TIMEOUT = Duration.ofMinutes(20);
    private static final String DEFAULT_PROGRAM = "systemctl reboot";

    private static final Option[] OPTIONS = {
        Option.value(' ', "return-timeout", "SECONDS", "report a node that is not back by then (default: 1200)"),
        Option.value(' ', "reboot-with", "PROGRAM", "a program with its arguments (default: systemctl reboot)")
    };

    private RebootCommand() {}

    public static void declare(SubcommandTable table) {
        table.add(
                Subcommand.change(
                                "reboot [-- COMMAND...]",
                                "reboot this node in its turn, after a command such as an upgrade",
                                ADMINISTRATOR,
                                OPTIONS)
                        .withDetails("""
    Waits for its turn and for HEALTHY, moves this node's services away, runs COMMAND, and reboots. The node
    then returns to service by itself. Start it on all nodes at once to patch the cluster. If COMMAND fails,
    or the node does not return, the others wait. --timeout limits the waiting; the default is 12 hours.
    Example: systemd-run systole reboot -- apt-get -y upgrade
    Exit codes: 0 the reboot has begun; 1 COMMAND or the move failed; 107 it would end the quorum;
                108 it is running already; 124 timed out; 130 interrupted
    """),
                RebootCommand::dryRun);
        table.add(
                Subcommand.change(
                        "reboot release NODE",
                        "end the turn of a node whose reboot has failed, so that the others continue",
                        OPERATOR,
                        ObjectCommand.FORCE),
                RebootCommand::release);
    }

    public static Subcommand step() {
        return Subcommand.change("reboot-step ARGUMENT...", "the node's part of a reboot", ADMINISTRATOR, OPTIONS);
    }

    static Duration timeout(Session session) throws UsageError {
        return session.patience(DEFAULT_TIMEOUT);
    }

    static Duration returnTimeout(Session session) throws UsageError {
        return session.words().seconds("return-timeout", DEFAULT_RETURN_TIMEOUT);
    }

    static String program(Session session) throws UsageError {
        String program = session.words().value("reboot-with").orElse(DEFAULT_PROGRAM);
        if (program.isBlank() || program.contains("\n")) {
            throw new UsageError("--reboot-with needs a program, such as 'systemctl kexec'");
        }
        return program;
    }

    static UsageError strayOperand(String operand) {
        return new UsageError("unexpected argument '" + operand + "': systole reboot reboots the node on which it"
                + " runs, and a command follows --\nUsage: systole reboot [-- COMMAND...]");
    }

    static void requireAdministrator(Session session) throws Refusal {
        if (!session.terminal().caller().administrator()) {
            throw new Refusal(ExitCode.NOT_ALLOWED, "permission denied: only root may reboot a node.");
        }
    }

    static void requirePossible(Session session, RebootReadiness readiness) throws Refusal, UsageError {
        if (session.words().has("wait") || session.words().has("safe")) {
            throw new UsageError("--wait and --safe do not apply to reboot, which always waits until it is safe");
        }
        Optional<String> refusal = readiness.disconnection().isPresent() ? Optional.empty() : readiness.refusal();
        if (refusal.isPresent()) {
            throw new Refusal(ExitCode.UNSAFE, "This node does not reboot: " + refusal.get());
        }
    }

    /** The client script turns every other call into steps. */
    static ExitCode dryRun(Session session) throws Refusal, UsageError {
        requireAdministrator(session);
        List<String> operands = session.words().operands();
        int separator = session.line().indexOf("--");
        List<String> command = separator < 0
                ? List.of()
                : session.line().subList(separator + 1, session.line().size());
        if (operands.size() > command.size() + 1) {
            throw strayOperand(operands.get(1));
        }
        if (!session.isDryRun()) {
            throw new UsageError("reboot works only from a shell on the node, as the first argument of systole");
        }
        Snapshot now = session.snapshot();
        RebootReadiness readiness = new RebootReadiness(now, session);
        requirePossible(session, readiness);
        String program = program(session);
        Instant deadline = session.clock().instant().plus(returnTimeout(session));
        Optional<String> obstacle = readiness.ownTurn().isEmpty()
                ? readiness.obstacleToTurn()
                : readiness
                        .ownTurn()
                        .filter(turn -> turn.phase() != RebootTurn.Phase.FAILED)
                        .map(RebootTurn::describe);
        session.println("Dry run, nothing was changed.");
        String waits = " would wait for up to " + timeout(session).toSeconds() + " s: ";
        session.println(now.self() + obstacle.map(waits::concat).orElse(" would not have to wait."));
        List<String> steps = obstacle.isPresent() ? List.of() : steps(session, now, readiness.domain(), deadline);
        session.effect().announce(List.of("reboot " + now.self(), program));
        session.effect().announce(steps.stream().sorted().toList());
        session.println(
                readiness.isSingleNode()
                        ? "It is the only node, so its services would stop until it has rebooted."
                        : "In its turn, it would move its services away.");
        steps.forEach(step -> session.println("  " + step));
        if (!command.isEmpty()) {
            session.println("It would run: " + String.join(" ", command));
        }
        session.println("It would reboot with: " + program);
        List<String> returning = obstacle.isPresent() ? List.of() : DisplacedServices.of(session, now);
        if (!returning.isEmpty()) {
            session.println("Afterwards, these may move back to even out the nodes: " + String.join(", ", returning));
        }
        session.data("changed", true);
        session.data("plan", steps);
        session.data("waiting_for", obstacle.orElse(""));
        session.data("domain", readiness.domain());
        session.data("program", program);
        return ExitCode.OK;
    }

    private static List<String> steps(Session session, Snapshot now, String domain, Instant deadline) {
        RebootTurn turn = new RebootTurn(now.self().value(), RebootTurn.Phase.MOVING, domain, "?", "?", deadline, "");
        RebootTurnChanges changes = new RebootTurnChanges(
                now.cib().childOrEmpty("configuration"), session.terminal().user());
        return Steps.inOrder(session.planFor(CibChanges.draft(now.cib(), changes.store(turn))));
    }

    private static ExitCode release(Session session) throws Refusal, UsageError {
        Snapshot now = session.snapshot();
        String name = session.words().operand(2, "the node");
        String node = session.node(name).value();
        Optional<RebootTurn> turn =
                Turns.of(now.cib().childOrEmpty("configuration")).ofNode(node);
        if (turn.isEmpty()) {
            return session.unchanged("Node " + node + " has no turn to reboot; nothing to do.");
        }
        boolean online = now.report().node(node).filter(NodeLine::online).isPresent();
        if (!turn.get().isHalted(session.clock().instant(), online) && !session.isForced()) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed: " + turn.get().describe() + ", and has not failed. With --force, it may"
                            + " receive services while it is being upgraded or is going down.");
        }
        return new NodeAttribute(session, node, RebootTurn.ATTRIBUTE).forget(false);
    }
}
