package org.systole.agent.ocf;

import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.agent.Steps;
import org.systole.api.linux.ProcessTable;
import org.systole.api.process.Command;
import org.systole.api.process.Command.Completed;
import org.systole.api.process.Deadline;

/** The calls of {@code systemctl} for one operation, within that operation's deadline. */
final class Systemctl {
    private static final Duration POLL = Duration.ofMillis(100);

    private final String program;
    private final Surroundings surroundings;
    private final Request request;
    private final Deadline deadline;
    private final Steps steps;

    Systemctl(String program, Surroundings surroundings, Request request, Deadline deadline, Steps steps) {
        this.program = program;
        this.surroundings = surroundings;
        this.request = request;
        this.deadline = deadline;
        this.steps = steps;
    }

    Completed run(String... arguments) throws InterruptedException {
        Command command = Command.of(program, arguments);
        return steps.take(
                "run " + command,
                () -> new ScriptProgram(surroundings).run(command, Map.of(), request, deadline.left()));
    }

    /** A query can fail during {@code daemon-reexec}, so it is retried for half of the remaining time. */
    private Completed query(String... arguments) throws InterruptedException {
        Deadline retries = deadline.earlierBy(deadline.left().dividedBy(2));
        Completed completed = run(arguments);
        Duration pause = POLL;
        while (!completed.ok() && !completed.notInstalled() && retries.left().compareTo(pause) > 0) {
            surroundings.ticker().pause(pause);
            pause = pause.multipliedBy(2);
            completed = run(arguments);
        }
        return completed;
    }

    /** Without an answer the unit may be running, so that is an error and never "not installed". */
    Checked<UnitState> state(String unit) throws InterruptedException {
        Completed completed = query("show", "--property=" + UnitState.PROPERTIES, unit);
        return UnitState.parse(completed.ok() ? completed.out() : "", ProcessTable.local())
                .map(Checked::of)
                .orElseGet(() -> Checked.refused(
                        Status.GENERIC_ERROR,
                        "systemd does not report the state of " + unit + ": " + completed.summary()
                                + "; check that it is running: systemctl status"));
    }

    /** The unit's state once the condition no longer holds, or shortly before the deadline. */
    Checked<UnitState> waitWhile(String unit, Predicate<UnitState> condition) throws InterruptedException {
        Duration left = deadline.left();
        Deadline by = deadline.earlierBy(left.dividedBy(10));
        Checked<UnitState> state = state(unit);
        while (!state.isRefused() && condition.test(state.value()) && by.left().compareTo(POLL) > 0) {
            surroundings.ticker().pause(POLL);
            state = state(unit);
        }
        return state;
    }

    /**
     * Stops a unit whatever state it is in, which also cancels a queued start and a pending restart. Succeeds only if
     * systemd then reports it as {@link UnitState#isStopped stopped}.
     */
    Result stop(String unit) throws InterruptedException {
        // During a shutdown systemd stops the unit after the node, while the node is waiting for this stop.
        boolean shuttingDown = run("is-system-running").out().strip().equals("stopping");
        Completed completed = shuttingDown ? run("stop", "--job-mode=ignore-dependencies", unit) : run("stop", unit);
        Checked<UnitState> after = waitWhile(
                unit, state -> state.isChanging() || !state.leftovers().isEmpty());
        if (after.isRefused()) {
            return steps.refused(after);
        }
        return after.value().isStopped() ? steps.ok() : failed(unit, after.value(), "stop", completed);
    }

    /** The result of a start or stop that left the unit in the wrong state. */
    Result failed(String unit, UnitState state, String action, Completed completed) {
        String reason = ExitCodes.reason(completed);
        return steps.failed(unit + " is " + state + " after its " + action + ": "
                + (reason.isEmpty() ? "systemctl ended with exit code " + completed.exit() : reason)
                + "; see: journalctl -u " + unit);
    }
}
