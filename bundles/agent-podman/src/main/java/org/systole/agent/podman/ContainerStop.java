package org.systole.agent.podman;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.systole.agent.podman.Container.State;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.Steps;
import org.systole.api.linux.ProcessId;
import org.systole.api.process.Command.Completed;
import org.systole.api.process.Deadline;

/** Stops a container with podman, or else with signals. Only the process table decides whether that succeeded. */
final class ContainerStop {
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration MAX_RESERVE = Duration.ofSeconds(10);
    private static final Duration CONMON_GRACE = Duration.ofSeconds(3);

    private final Container container;
    private final Podman podman;
    private final Steps steps;
    private final Deadline deadline;

    ContainerStop(Container container) {
        this.container = container;
        this.podman = container.podman();
        this.steps = podman.steps();
        this.deadline = container.deadline();
    }

    Result stop() throws InterruptedException {
        return stop(container.state());
    }

    Result stop(State state) throws InterruptedException {
        Duration reserve = Collections.min(List.of(MAX_RESERVE, deadline.left().dividedBy(2)));
        Deadline graceEnds =
                podman.settings().isSet("force_kill") ? deadline.within(Duration.ZERO) : deadline.earlierBy(reserve);
        if (!stopWithPodman(state, graceEnds, reserve.dividedBy(2))) {
            List<ProcessId> main = container.processes().main();
            main.forEach(container.table()::terminate);
            steps.take("send SIGTERM", () -> graceEnds.await(POLL, () -> areGone(main)));
        }
        if (!steps.take("confirm that no process is left", this::killAll)) {
            return steps.failed(container + " still has the processes "
                    + container.processes().all() + " after SIGKILL; they may be blocked on a device");
        }
        Optional<String> doubt = state.doubt(container);
        if (doubt.isPresent()) {
            return steps.failed(doubt.get());
        }
        if (state.own().isPresent()) {
            cleanUp(state.own().get().id());
        }
        return steps.ok();
    }

    private boolean stopWithPodman(State state, Deadline graceEnds, Duration extra) throws InterruptedException {
        if (state.own().isEmpty() || state.kernel().inside().isEmpty()) {
            return false;
        }
        String id = state.own().get().id();
        if (state.hasStatus("paused")) {
            podman.run(extra.dividedBy(2), "unpause", id);
        }
        Duration grace = graceEnds.left();
        return podman.run(grace.plus(extra), "stop", "--time=" + grace.toSeconds(), id)
                .ok();
    }

    private boolean areGone(List<ProcessId> processes) {
        return processes.stream().noneMatch(container.table()::lives);
    }

    /**
     * Kills what is in the container. Its conmon gets a moment to record the exit and release the network. Then
     * everything is killed together, because conmon applies a restart policy.
     */
    private boolean killAll() throws InterruptedException {
        deadline.earlierBy(deadline.left().dividedBy(2)).within(CONMON_GRACE).await(POLL, this::killInside);
        // One pass over the process table can miss a process that forks and exits meanwhile, so there are two.
        return deadline.await(
                POLL, () -> killRemaining() && container.processes().all().isEmpty());
    }

    /** Spares conmon, without which podman cannot reuse the container. Returns whether conmon has exited too. */
    private boolean killInside() {
        ContainerProcesses.Snapshot now = container.processes();
        now.inside().forEach(container.table()::kill);
        return now.all().isEmpty();
    }

    /** Returns whether nothing was left to kill. */
    private boolean killRemaining() {
        List<ProcessId> left = container.processes().all();
        left.forEach(container.table()::kill);
        return left.isEmpty();
    }

    /** A record that remains does no harm: the next start removes it. Its volumes are never removed. */
    private void cleanUp(String id) throws InterruptedException {
        Duration limit = deadline.left().dividedBy(2);
        Completed completed = podman.settings().isSet("reuse")
                ? podman.run(limit, "stop", "--time=0", "--ignore", id)
                : podman.run(limit, "rm", "--force", "--ignore", id);
        if (!completed.ok()) {
            steps.note("podman did not clean up: " + podman.summary(completed));
        }
    }
}
