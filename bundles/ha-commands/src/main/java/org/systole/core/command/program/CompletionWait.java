package org.systole.core.command.program;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.Steps;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.NodeRecord;

/** {@code --wait}: runs a command, and then waits until the cluster has no actions pending. */
record CompletionWait(Session session) {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(100);

    /** A node that does not coordinate learns of a change a moment later. */
    private static final int POLLS_ON_FOLLOWER = 4;

    /** {@code systole wait}. */
    static ExitCode untilIdle(Session session) throws Refusal, UsageError {
        new CompletionWait(session).await(session.patience(DEFAULT_TIMEOUT));
        return ExitCode.OK;
    }

    ExitCode run(Command command) throws Refusal, UsageError {
        Parsed arguments = session.words();
        Duration timeout =
                arguments.seconds(arguments.value("wait").orElse("").isEmpty() ? "timeout" : "wait", DEFAULT_TIMEOUT);
        List<String> known = outages().map(Problem::id).toList();
        ExitCode code = command.run(session);
        if (arguments.has("dry-run")
                || session.terminal().way().equals("file")
                || !(code == ExitCode.OK || arguments.has("exit-code"))) {
            return code;
        }
        await(timeout);
        List<String> caused = outages()
                .filter(problem -> !known.contains(problem.id()))
                .map(Problem::cause)
                .toList();
        if (!caused.isEmpty()) {
            throw new Refusal(
                    ExitCode.ERROR,
                    "The change was made, but " + String.join("; ", caused) + ". See systole diagnose.");
        }
        return code;
    }

    /** Pacemaker's commands only wait, and after a stop on request other resources are expected to stop too. */
    private Stream<Problem> outages() {
        Snapshot snapshot = session.snapshot();
        boolean stops =
                session.words().operands().stream().limit(2).anyMatch(word -> word.matches("disable|stop|drain"));
        return session.program().equals("systole") && !snapshot.source().isRefused()
                ? snapshot.status().health().problems().stream()
                        .filter(problem -> problem.code() == ProblemCode.RESOURCE_FAILED
                                || (!stops && problem.code() == ProblemCode.RESOURCE_STOPPED))
                : Stream.empty();
    }

    void await(Duration timeout) throws Refusal {
        long end = System.nanoTime() + timeout.toNanos();
        boolean showsProgress = !session.words().has("quiet") && isOnScreen();
        List<String> shown = List.of();
        Snapshot seen = null;
        boolean idle = false;
        for (int polls = 0; ; ResourceRepair.pause()) {
            Snapshot now = session.snapshot();
            if (!now.equals(seen)) { // a plan costs more than a comparison
                seen = now;
                if (hasDrainedThisNode(now)) {
                    return;
                }
                Snapshot planned = planned(now);
                idle = ResourceRepair.settled(planned, Set.of());
                List<String> steps =
                        showsProgress && !idle ? Steps.inOrder(planned.plan().orElseThrow()) : shown;
                if (!steps.equals(shown) && !steps.isEmpty()) {
                    session.terminal().remark("Waiting for: " + steps.get(0) + " (" + steps.size() + " left)\n");
                }
                shown = steps;
            }
            polls = idle ? polls + 1 : 0;
            if (polls >= (now.leadership().self() ? 1 : POLLS_ON_FOLLOWER)) {
                return;
            }
            if (System.nanoTime() - end >= 0) {
                throw new Refusal(
                        ExitCode.TIMEOUT,
                        "Timed out after " + timeout.toSeconds() + "s with actions still pending; see systole status.");
            }
        }
    }

    /** The coordinator's own plan ignores a shutdown at first, in case more nodes follow. */
    private Snapshot planned(Snapshot now) {
        boolean draining = now.cib()
                .childOrEmpty("status")
                .children("node_state")
                .flatMap(node -> node.childOrEmpty("transient_attributes").descendants())
                .anyMatch(pair -> pair.attribute("name", "").equals(NodeRecord.SHUTDOWN));
        return draining ? now.withPlan(session.forecast().plan(now, now.cib())) : session.planned(now);
    }

    /** The node that runs this command then exits, and does not see the remaining actions. */
    private boolean hasDrainedThisNode(Snapshot snapshot) {
        List<String> operands = session.words().operands();
        String self = snapshot.self().value();
        return operands.indexOf("drain") == 0
                && (operands.size() == 1
                        ? snapshot.report().nodes().stream().allMatch(node -> node.running() == 0)
                        : operands.get(1).equals(self))
                && snapshot.report()
                        .node(self)
                        .filter(node -> node.running() == 0 && (node.shutdown() || !node.online()))
                        .isPresent();
    }

    private boolean isOnScreen() {
        try {
            return session.terminal().read(Terminal.SCREEN).length > 0;
        } catch (IOException e) {
            return false;
        }
    }
}
