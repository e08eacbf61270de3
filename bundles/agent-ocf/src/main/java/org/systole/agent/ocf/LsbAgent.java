package org.systole.agent.ocf;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.Steps;
import org.systole.api.process.Command;
import org.systole.api.process.Command.Completed;
import org.systole.api.process.Deadline;

/**
 * An init script as an agent. It takes no parameters, and its exit codes are those of the Linux Standard Base 5.0,
 * chapter 22.2, which for {@code status} mean something else than OCF's. Where systemd runs, init scripts usually
 * hand their work to it, and their {@code status} does not show a start that is still queued; so systemd is asked too.
 */
final class LsbAgent implements ResourceAgent {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Metadata METADATA = new Metadata(
            "An LSB (Linux Standard Base) init script",
            List.of(),
            Map.of(
                    Operation.START,
                    LIMIT,
                    Operation.STOP,
                    LIMIT,
                    Operation.MONITOR,
                    Duration.ofSeconds(20),
                    Operation.VALIDATE,
                    Duration.ofSeconds(5)));

    private final Script script;
    private final Surroundings surroundings;
    private final ScriptProgram program;
    private final UnexecutedStarts unexecuted = new UnexecutedStarts();
    private final String systemctl;

    /** @param systemctl the program; empty where systemd is not used */
    LsbAgent(Script script, String systemctl, Surroundings surroundings) {
        this.script = script;
        this.systemctl = systemctl;
        this.surroundings = surroundings;
        this.program = new ScriptProgram(surroundings);
    }

    @Override
    public Metadata metadata() {
        return METADATA;
    }

    @Override
    public Result run(Request request) throws InterruptedException {
        Optional<Result> refusal =
                script.refusal().map(why -> unexecuted.refused(request, why)).or(() -> METADATA.refusal(request));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Call call = new Call(
                request, Deadline.in(request.timeout(), surroundings.ticker()), new Steps(surroundings.ticker()));
        return switch (request.operation()) {
            case START -> start(call);
            case STOP -> stop(call);
            case MONITOR -> monitor(call);
            case VALIDATE -> Result.ok();
            case PROMOTE, DEMOTE, RELOAD, NOTIFY, MIGRATE_TO, MIGRATE_FROM ->
                new Result(
                        Status.UNIMPLEMENTED,
                        "an init script does not support " + request.operation().key());
        };
    }

    /** One operation under way. */
    private record Call(Request request, Deadline deadline, Steps steps) {}

    private Completed ask(String word, Call call) throws InterruptedException {
        Command command = Command.of(script.file().toString(), word);
        return call.steps()
                .take(
                        "run " + command,
                        () -> program.run(
                                command,
                                Map.of(),
                                call.request(),
                                call.deadline().left()));
    }

    private Systemctl systemd(Call call) {
        return new Systemctl(systemctl, surroundings, call.request(), call.deadline(), call.steps());
    }

    private String unit() {
        return UnitNames.ofInitScript(script.file().getFileName().toString());
    }

    /** Whether systemd is starting or stopping the script's unit, or is about to. */
    private Checked<Boolean> unitIsChanging(Call call) throws InterruptedException {
        if (systemctl.isEmpty()) {
            return Checked.of(false);
        }
        Checked<UnitState> state = systemd(call).state(unit());
        return state.isRefused() ? state.asRefusal() : Checked.of(state.value().isChanging());
    }

    private Result start(Call call) throws InterruptedException {
        Completed completed = ask("start", call);
        unexecuted.record(call.request(), completed);
        return ExitCodes.result(completed, call.steps()); // codes 1 to 7 are those of OCF
    }

    private Result stop(Call call) throws InterruptedException {
        Checked<Boolean> changing = unitIsChanging(call);
        if (changing.isRefused()) {
            return call.steps().refused(changing);
        }
        if (changing.value()) {
            Result cancelled = systemd(call).stop(unit());
            if (cancelled.status() != Status.OK) {
                return cancelled;
            }
        }
        Completed completed = ask("stop", call);
        if (unexecuted.record(call.request(), completed)) {
            return call.steps().ok();
        }
        return completed.ok() ? confirmStop(call) : ExitCodes.result(completed, call.steps());
    }

    /** Many scripts report success as soon as they have sent a signal. */
    private Result confirmStop(Call call) throws InterruptedException {
        Deadline by = call.deadline().earlierBy(call.deadline().left().dividedBy(10));
        Completed status = ask("status", call);
        while (!isStopped(status)
                && !status.notStarted()
                && !status.timedOut()
                && by.left().compareTo(POLL) > 0) {
            surroundings.ticker().pause(POLL);
            status = ask("status", call);
        }
        if (isStopped(status)) {
            return call.steps().ok();
        }
        return status.ok()
                ? call.steps()
                        .failed(script.file() + " stop succeeded, but its status still reports the service as"
                                + " running; check the script's stop and status actions")
                : call.steps()
                        .failed("the stop cannot be confirmed: " + status.summary()
                                + "; the status of a stopped service must exit with 3");
    }

    /** LSB has three codes for a service that does not run. Any other leaves its state unknown. */
    private static boolean isStopped(Completed status) {
        return !status.notStarted() && !status.timedOut() && status.exit() >= 1 && status.exit() <= 3;
    }

    private Result monitor(Call call) throws InterruptedException {
        Result status = status(call);
        if (status.status() != Status.NOT_RUNNING) {
            return status;
        }
        Checked<Boolean> changing = unitIsChanging(call);
        if (changing.isRefused()) {
            return call.steps().refused(changing);
        }
        if (changing.value()) {
            return call.steps()
                    .failed("it is not running, but systemd is about to start it or has not finished"
                            + " stopping it; see: systemctl status " + unit());
        }
        // A start that was queued during the first call may have finished since.
        return systemctl.isEmpty() ? status : status(call);
    }

    private Result status(Call call) throws InterruptedException {
        Request request = call.request();
        Steps steps = call.steps();
        Completed completed = ask("status", call);
        unexecuted.record(request, completed);
        if (completed.notStarted() || completed.timedOut()) {
            return ExitCodes.result(completed, steps);
        }
        String said = ExitCodes.reason(completed);
        String also = said.isEmpty() ? "" : ": " + said;
        return switch (completed.exit()) {
            case 0 -> steps.ok();
            case 1 -> dead("it is dead, but its pid file exists" + also, request, steps);
            case 2 -> dead("it is dead, but its lock file exists" + also, request, steps);
            case 3 -> steps.end(Status.NOT_RUNNING, "it is not running" + also);
            default ->
                steps.failed(script.file() + " status ended with exit code " + completed.exit()
                        + ", so the state is unknown" + also);
        };
    }

    /** It died, which is a failure while it should run; nothing of it runs, which is all that a probe asks. */
    private static Result dead(String reason, Request request, Steps steps) {
        return request.probe() ? steps.end(Status.NOT_RUNNING, reason) : steps.failed(reason);
    }
}
