package org.systole.agent.podman;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.agent.podman.Container.State;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.agent.Steps;
import org.systole.api.process.Command;
import org.systole.api.process.Command.Completed;
import org.systole.api.process.Deadline;

/** Checks whether this node can start a container, and starts it. */
final class ContainerStart {
    private static final Pattern NAME_IN_USE = Pattern.compile("is already in use by \"?([0-9a-f]{64})");

    private final Container container;
    private final Podman podman;
    private final ContainerSettings settings;
    private final Steps steps;
    private final Deadline deadline;
    private final Path transientUnits;

    ContainerStart(Container container, Path transientUnits) {
        this.container = container;
        this.podman = container.podman();
        this.settings = podman.settings();
        this.steps = podman.steps();
        this.deadline = container.deadline();
        this.transientUnits = transientUnits;
    }

    Result validate() throws InterruptedException {
        State state = container.state();
        return obstacle(state, false)
                .or(() -> reused(state)
                        .filter(ContainerRecord::startsAtBoot)
                        .map(kept -> steps.failed(container.startsAtBoot(kept))))
                .orElseGet(steps::ok);
    }

    Result start() throws InterruptedException {
        State state = container.state();
        if (!state.isRunning()) {
            Optional<Result> obstacle = obstacle(state, true);
            if (obstacle.isPresent()) {
                return obstacle.get();
            }
            // A power cut leaves a record, and a reset of podman's storage leaves processes.
            Result stopped = new ContainerStop(container).stop(state);
            if (stopped.status() != Status.OK) {
                return stopped;
            }
            Completed launched = launch(reused(state));
            if (!launched.ok()) {
                return steps.failed("cannot start " + container + ": " + podman.summary(launched));
            }
            state = container.state();
        }
        if (state.isRunning() && settings.isSet("drop_in_dependency")) {
            orderBeforeNode(state.own().orElseThrow().id());
        }
        return awaitHealth(state);
    }

    private Optional<ContainerRecord> reused(State state) {
        return state.own().filter(kept -> settings.isSet("reuse"));
    }

    private Optional<Result> obstacle(State state, boolean mayPull) throws InterruptedException {
        if (state.answer().isRefused()) {
            return Optional.of(steps.refused(state.answer()));
        }
        if (state.own().isEmpty() && state.answer().value().isPresent()) {
            return Optional.of(steps.end(
                    Status.NOT_INSTALLED,
                    "this node has an unrelated " + container + " with the image "
                            + state.answer().value().get().image() + "; remove it, or set the parameter name"));
        }
        return reused(state).isPresent() ? Optional.empty() : missingImage(mayPull);
    }

    /** The exit code is not the script's "not configured", which would keep the resource off all nodes. */
    private Optional<Result> missingImage(boolean mayPull) throws InterruptedException {
        String image = settings.image();
        Completed exists = podman.run(deadline.left(), "image", "exists", image);
        if (exists.exit() != 1) {
            return failure(exists, "cannot look up an image for " + container);
        }
        if (!settings.isSet("allow_pull")) {
            return Optional.of(steps.end(
                    Status.NOT_INSTALLED,
                    "image " + image + " is missing on this node; pull or load it, or set allow_pull=true"));
        }
        return mayPull
                ? failure(podman.run(deadline.left(), "pull", "--quiet", image), "cannot pull image " + image)
                : Optional.empty();
    }

    private Optional<Result> failure(Completed completed, String what) {
        return completed.ok() ? Optional.empty() : Optional.of(steps.failed(what + ": " + podman.summary(completed)));
    }

    private Completed launch(Optional<ContainerRecord> reused) throws InterruptedException {
        if (!settings.mountPoints().isEmpty()) {
            Completed created = podman.run(
                    deadline.left(),
                    Command.of("mkdir", "-p", "--").and(settings.mountPoints().toArray(String[]::new)));
            if (!created.ok()) {
                return created;
            }
        }
        if (reused.isPresent()) {
            return podman.run(deadline.left(), "start", reused.get().id());
        }
        Completed completed = podman.run(deadline.left(), settings.runCommand());
        // A power cut during a creation or removal leaves the name in podman's storage, but not in its database.
        Matcher holder = NAME_IN_USE.matcher(completed.err());
        if (!completed.ok() && holder.find()) {
            podman.run(deadline.left(), "rm", "--force", holder.group(1));
            return podman.run(deadline.left(), settings.runCommand());
        }
        return completed;
    }

    private Result awaitHealth(State first) throws InterruptedException {
        Deadline lastCheck = deadline.earlierBy(deadline.left().dividedBy(5));
        Optional<String> failure = Optional.empty();
        for (State state = first; ; state = container.state()) {
            if (!state.isRunning()) {
                return steps.failed(
                        state.answer().isRefused()
                                ? failure.orElse(state.answer().refusal().reason())
                                : container.describe(state) + " after its start; check run_cmd and the image");
            }
            failure = container.healthFailure(state.own().orElseThrow());
            if (failure.isEmpty() || lastCheck.passed()) {
                return failure.map(steps::failed).orElseGet(steps::ok);
            }
            lastCheck.within(Container.POLL).await(Container.POLL, () -> false);
        }
    }

    /** At shutdown, systemd then stops the container's scopes only after the node has stopped its resources. */
    private void orderBeforeNode(String id) throws InterruptedException {
        if (!Files.isDirectory(transientUnits)) {
            return;
        }
        try {
            for (String scope : List.of("libpod-" + id, "libpod-conmon-" + id)) {
                if (Files.exists(transientUnits.resolve(scope + ".scope"))) {
                    Path directory = Files.createDirectories(transientUnits.resolve(scope + ".scope.d"));
                    Files.writeString(directory.resolve("50-systole.conf"), "[Unit]\nBefore=systole.service\n");
                }
            }
            podman.run(deadline.left().dividedBy(2), Command.of("systemctl", "daemon-reload"));
        } catch (IOException e) {
            steps.note("cannot order " + container + " before the node's unit: " + e);
        }
    }
}
