package org.systole.agent.podman;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.systole.agent.podman.ContainerProcesses.Snapshot;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.agent.Steps;
import org.systole.api.linux.ProcessTable;
import org.systole.api.process.Command;
import org.systole.api.process.Command.Completed;
import org.systole.api.process.Deadline;

/** The resource's container during one operation: its state according to podman and to the kernel. */
final class Container {
    static final Duration POLL = Duration.ofMillis(250);

    /** {@code podman commit} and backup tools pause a container briefly. */
    private static final Duration TOLERATED_PAUSE = Duration.ofSeconds(5);

    private final Podman podman;
    private final ProcessTable table;
    private final ContainerNames names;
    private final Deadline deadline;
    private final ContainerProcesses processes;

    /**
     * What is known at one moment.
     *
     * @param answer podman's record of any container with the resource's name
     * @param own that record, unless it describes an unrelated container
     */
    record State(Checked<Optional<ContainerRecord>> answer, Optional<ContainerRecord> own, Snapshot kernel) {
        boolean hasStatus(String status) {
            return own.filter(container -> container.status().equals(status)).isPresent();
        }

        boolean isRunning() {
            return hasStatus("running") && !kernel.inside().isEmpty();
        }

        /** Names are unique, so a container of unknown name is then another one. */
        boolean isFound() {
            return own.isPresent() || !kernel.inside().isEmpty();
        }

        /** Why the container may be running although it was not found. */
        Optional<String> doubt(Container container) {
            return kernel.unnamed().values().stream()
                    .filter(pid -> !isFound())
                    .findFirst()
                    .map(pid -> "cannot determine whether " + container + " is running: process " + pid
                            + " belongs to a container that has lost its conmon and that podman does not identify;"
                            + " repair podman or terminate that container");
        }
    }

    Container(Podman podman, ProcessTable table, ContainerNames names, Deadline deadline) {
        this.podman = podman;
        this.table = table;
        this.names = names;
        this.deadline = deadline;
        this.processes = new ContainerProcesses(table, names, podman.settings().name());
    }

    Podman podman() {
        return podman;
    }

    ProcessTable table() {
        return table;
    }

    Deadline deadline() {
        return deadline;
    }

    Snapshot processes() {
        return processes.read();
    }

    /** Leaves most of the remaining time to the caller, in case podman hangs. */
    State state() throws InterruptedException {
        try {
            names.load();
        } catch (IOException e) {
            podman.steps().note("cannot read the records of running containers: " + e);
        }
        State state = read();
        try {
            names.save();
        } catch (IOException e) {
            podman.steps().note("cannot record the process of " + this + ": " + e);
        }
        return state;
    }

    private State read() throws InterruptedException {
        Checked<Optional<ContainerRecord>> answer =
                podman.inspect(deadline.left().dividedBy(3));
        Optional<ContainerRecord> found = answer.isRefused() ? Optional.empty() : answer.value();
        Optional<ContainerRecord> own = found.filter(container -> !container.isUnrelatedTo(podman.settings()));
        found.map(ContainerRecord::id).ifPresent(own.isPresent() ? processes::include : processes::exclude);
        found.ifPresent(container -> names.add(container.id(), container.name()));
        State state = new State(answer, own, processes.read());
        if (state.isFound() || state.kernel().unnamed().isEmpty()) {
            return state;
        }
        Deadline lookup = deadline.within(deadline.left().dividedBy(2));
        for (String id : state.kernel().unnamed().keySet()) {
            podman.nameOf(id, lookup).ifPresent(name -> names.add(id, name));
        }
        return new State(answer, own, processes.read());
    }

    Result monitor() throws InterruptedException {
        State state = state();
        if (state.hasStatus("paused")) {
            deadline.earlierBy(deadline.left().dividedBy(2))
                    .within(TOLERATED_PAUSE)
                    .await(POLL, () -> !state().hasStatus("paused"));
            state = state();
        }
        Steps steps = podman.steps();
        if (state.isRunning()) {
            ContainerRecord container = state.own().orElseThrow();
            Optional<String> failure = healthFailure(container);
            if (failure.isPresent()) {
                return steps.failed(failure.get());
            }
            return container.startsAtBoot() ? steps.end(Status.DEGRADED, startsAtBoot(container)) : steps.ok();
        }
        if (state.answer().isRefused() && !state.kernel().inside().isEmpty()) {
            return steps.end(
                    Status.DEGRADED,
                    this + " is running, but " + state.answer().refusal().reason());
        }
        if (!state.kernel().all().isEmpty()) {
            return steps.failed(describe(state) + ", and has the processes "
                    + state.kernel().all());
        }
        Optional<String> doubt = state.doubt(this);
        return doubt.isPresent() ? steps.failed(doubt.get()) : steps.end(Status.NOT_RUNNING, describe(state));
    }

    /** The result of {@code monitor_cmd}, or else of podman's health check. It never decides whether it runs. */
    Optional<String> healthFailure(ContainerRecord container) throws InterruptedException {
        List<String> check = podman.settings().words("monitor_cmd");
        if (check.isEmpty()) {
            return container.unhealthy()
                    ? Optional.of(this + " is unhealthy; see: podman inspect " + container.name())
                    : Optional.empty();
        }
        Completed completed = podman.run(
                deadline.left(), Command.of("podman", "exec", container.id()).and(check.toArray(String[]::new)));
        return completed.ok()
                ? Optional.empty()
                : Optional.of("monitor_cmd failed in " + this + ": " + podman.summary(completed));
    }

    String describe(State state) {
        if (state.answer().isRefused()) {
            return this + " is not running; " + state.answer().refusal().reason();
        }
        return state.own()
                .map(container -> switch (container.status()) {
                    case "running" -> this + " has exited";
                    case "exited", "stopped" -> this + " has exited with code " + container.exitCode();
                    default -> this + " is " + container.status();
                })
                .orElse("podman has no " + this + " for this resource");
    }

    String startsAtBoot(ContainerRecord container) {
        return this + " has the restart policy " + container.restartPolicy()
                + ", so podman can start it at boot while it runs on another node; "
                + (podman.settings().isSet("reuse")
                        ? "remove the container while the resource is stopped"
                        : "create it again: systole resource restart "
                                + podman.settings().request().resource());
    }

    @Override
    public String toString() {
        return "container " + podman.settings().name();
    }
}
