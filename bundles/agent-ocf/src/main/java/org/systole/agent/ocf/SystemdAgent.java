package org.systole.agent.ocf;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.Steps;
import org.systole.api.process.Command.Completed;
import org.systole.api.process.Deadline;

/**
 * A systemd unit as an agent, through {@code systemctl}. What counts is the state systemd reports, not how
 * {@code systemctl} ended.
 */
final class SystemdAgent implements AgentTemplate {
    private static final Logger log = LoggerFactory.getLogger(SystemdAgent.class);

    private static final Duration LIMIT = Duration.ofSeconds(100);
    private static final Metadata METADATA = new Metadata(
            "A systemd unit",
            List.of(),
            Map.of(
                    Operation.START, LIMIT,
                    Operation.STOP, LIMIT,
                    Operation.MONITOR, LIMIT,
                    Operation.VALIDATE, Duration.ofSeconds(10)));

    private final String unit;
    private final String systemctl;
    private final Path runtime;
    private final DropIn dropIn;
    private final Surroundings surroundings;

    /**
     * @param unit its name with the suffix
     * @param runtime systemd's directory for units that end with the boot
     */
    SystemdAgent(String unit, String systemctl, Path runtime, Surroundings surroundings) {
        this.unit = unit;
        this.systemctl = systemctl;
        this.runtime = runtime;
        this.surroundings = surroundings;
        this.dropIn = new DropIn(runtime, unit);
    }

    @Override
    public ResourceAgent instance(String type) {
        return new SystemdAgent(UnitNames.unit(type), systemctl, runtime, surroundings);
    }

    @Override
    public Metadata metadata() {
        return METADATA;
    }

    @Override
    public Result run(Request request) throws InterruptedException {
        Optional<Result> refusal = METADATA.refusal(request);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (UnitNames.isTemplate(unit)) {
            return withoutInstance(request.operation());
        }
        Steps steps = new Steps(surroundings.ticker());
        Systemctl systemd = new Systemctl(
                systemctl, surroundings, request, Deadline.in(request.timeout(), surroundings.ticker()), steps);
        return switch (request.operation()) {
            case START -> start(systemd, steps);
            case STOP -> stop(systemd, steps);
            case MONITOR -> monitor(systemd, steps, request.probe());
            case VALIDATE -> validate(systemd, steps);
            case PROMOTE, DEMOTE, RELOAD, NOTIFY, MIGRATE_TO, MIGRATE_FROM ->
                new Result(
                        Status.UNIMPLEMENTED,
                        "a systemd unit does not support " + request.operation().key());
        };
    }

    private Result withoutInstance(Operation operation) {
        if (operation == Operation.STOP) {
            return Result.ok();
        }
        return new Result(
                operation == Operation.MONITOR ? Status.NOT_RUNNING : Status.NOT_CONFIGURED,
                unit + " is a template and cannot run; name an instance, such as " + unit.replace("@", "@main"));
    }

    /** Puts the drop-in there or takes it away; a unit without it runs all the same. */
    private interface Change {
        boolean make() throws IOException;
    }

    private void order(Systemctl systemd, Steps steps, Change change) throws InterruptedException {
        try {
            if (change.make()) {
                systemd.run("daemon-reload");
            }
        } catch (IOException e) {
            steps.note("cannot notify systemd that the cluster runs " + unit
                    + "; it may stop the unit before the node: " + e);
        }
    }

    private Result start(Systemctl systemd, Steps steps) throws InterruptedException {
        Checked<UnitState> before = systemd.waitWhile(unit, UnitState::isChanging);
        if (before.isRefused()) {
            return steps.refused(before);
        }
        if (!before.value().exists()) {
            return missing(steps);
        }
        order(systemd, steps, dropIn::put);
        if (before.value().active().equals("active")
                && !before.value().hasJob()
                && before.value().parts().isEmpty()) {
            return steps.ok();
        }
        // A socket cannot start once its service runs.
        for (String trigger : new StoppedTriggers(runtime, unit).take(steps)) {
            Completed restored = systemd.run("start", trigger);
            if (!restored.ok()) {
                log.warn("SY-2043 {} starts without {}, which failed to start: {}", unit, trigger, restored.summary());
            }
        }
        Completed completed = systemd.run("start", unit);
        Checked<UnitState> after = systemd.waitWhile(unit, UnitState::isChanging);
        if (after.isRefused()) {
            return steps.refused(after);
        }
        return after.value().runs()
                ? withParts(systemd, steps, after.value())
                : systemd.failed(unit, after.value(), "start", completed);
    }

    /** The result for a unit that runs or is stopped, unless one of its parts contradicts that. */
    private Result withParts(Systemctl systemd, Steps steps, UnitState state) throws InterruptedException {
        Checked<UnitParts> parts = UnitParts.of(systemd, runtime, unit, state);
        if (parts.isRefused()) {
            return steps.refused(parts);
        }
        return state.runs()
                ? parts.value().failure().map(steps::failed).orElseGet(steps::ok)
                : parts.value()
                        .remainder()
                        .map(steps::failed)
                        .orElseGet(() -> steps.end(Status.NOT_RUNNING, unit + " is " + state));
    }

    private Result missing(Steps steps) {
        return steps.end(
                Status.NOT_INSTALLED,
                "systemd cannot find unit " + unit + "; install it, or run: systemctl daemon-reload");
    }

    private Result stop(Systemctl systemd, Steps steps) throws InterruptedException {
        Result stopped = stopUnit(systemd, steps, unit);
        if (stopped.status() == Status.OK) {
            stopped = unit.endsWith(UnitNames.SERVICE) ? stopTriggers(systemd, steps) : stopTriggered(systemd, steps);
        }
        return stopped.status() == Status.OK ? stopParts(systemd, steps) : stopped;
    }

    /** A part that is stopping or has left processes is still loaded, so the stopped unit lists it. */
    private Result stopParts(Systemctl systemd, Steps steps) throws InterruptedException {
        Checked<UnitState> state = systemd.state(unit);
        if (state.isRefused()) {
            return steps.refused(state);
        }
        Checked<UnitParts> parts = UnitParts.of(systemd, runtime, unit, state.value());
        if (parts.isRefused()) {
            return steps.refused(parts);
        }
        for (String part : parts.value().names()) {
            Result stopped = stopUnit(systemd, steps, part);
            if (stopped.status() != Status.OK) {
                return stopped;
            }
        }
        return steps.ok();
    }

    /** The drop-in goes first: while the node's own unit stops, it would make the stop job wait for the node's exit. */
    private Result stopUnit(Systemctl systemd, Steps steps, String name) throws InterruptedException {
        order(systemd, steps, new DropIn(runtime, name)::remove);
        return systemd.stop(name);
    }

    /** A socket, timer or path unit that stays active would start the service again, and may have done so already. */
    private Result stopTriggers(Systemctl systemd, Steps steps) throws InterruptedException {
        Checked<UnitState> state = systemd.state(unit);
        if (state.isRefused()) {
            return steps.refused(state);
        }
        for (String trigger : state.value().triggeredBy()) {
            Checked<UnitState> before = systemd.state(trigger);
            if (!before.isRefused() && before.value().runs() && !new DropIn(runtime, trigger).exists()) {
                new StoppedTriggers(runtime, unit).add(trigger, steps);
            }
            Result stopped = stopUnit(systemd, steps, trigger);
            if (stopped.status() != Status.OK) {
                return stopped;
            }
        }
        return state.value().triggeredBy().isEmpty() ? steps.ok() : systemd.stop(unit);
    }

    /** systemd leaves a service running when the socket, timer or path unit that started it stops. */
    private Result stopTriggered(Systemctl systemd, Steps steps) throws InterruptedException {
        Checked<UnitState> state = systemd.state(unit);
        if (state.isRefused()) {
            return steps.refused(state);
        }
        for (String triggered : state.value().triggers()) {
            Result stopped = triggered.endsWith(UnitNames.SERVICE) ? stopUnit(systemd, steps, triggered) : steps.ok();
            if (stopped.status() != Status.OK) {
                return stopped;
            }
        }
        return steps.ok();
    }

    private Result monitor(Systemctl systemd, Steps steps, boolean probe) throws InterruptedException {
        Checked<UnitState> state = systemd.waitWhile(unit, probe ? UnitState::isWaiting : UnitState::isChanging);
        if (state.isRefused()) {
            return steps.refused(state);
        }
        UnitState now = state.value();
        if (now.runs()) {
            return withParts(systemd, steps, now);
        }
        if (probe && now.isChanging() && !now.isWaiting()) {
            return steps.ok();
        }
        boolean died = now.active().equals("failed") && !probe;
        return died || !now.isStopped()
                ? steps.failed(unit + " is " + now + "; see: journalctl -u " + unit)
                : withParts(systemd, steps, now);
    }

    private Result validate(Systemctl systemd, Steps steps) throws InterruptedException {
        Checked<UnitState> state = systemd.state(unit);
        if (state.isRefused() || !state.value().exists()) {
            return state.isRefused() ? steps.refused(state) : missing(steps);
        }
        return new BootCheck(systemd, unit)
                .finding(state.value().triggeredBy())
                .map(steps::failed)
                .orElseGet(steps::ok);
    }
}
