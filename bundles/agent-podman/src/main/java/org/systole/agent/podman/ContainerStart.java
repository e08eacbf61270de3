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
    private static final Pattern TRANSPORT =
            Pattern.compile("docker://|(docker-archive|docker-daemon|oci|oci-archive|dir|containers-storage|sif):");

    /** As for the script, each of these files sets {@code drop_in_dependency} for all containers. */
    private static final List<String> DROP_IN_SWITCHES =
            List.of("etc/sysconfig/podman_drop_in", "etc/default/podman_drop_in");

    private final Container container;
    private final Podman podman;
    private final ContainerSettings settings;
    private final Steps steps;
    private final Deadline deadline;
    private final Path root;

    /** What {@code podman run} gets: the parameter, or the ID of what was pulled through a transport. */
    private String image;

    ContainerStart(Container container, Path root) {
        this.container = container;
        this.podman = container.podman();
        this.settings = podman.settings();
        this.steps = podman.steps();
        this.deadline = container.deadline();
        this.root = root;
        this.image = settings.image();
    }

    Result validate() throws InterruptedException {
        State state = container.state();
        Optional<Result> finding = obstacle(state, false)
                .or(() -> reused(state)
                        .filter(ContainerRecord::startsAtBoot)
                        .map(kept -> steps.failed(container.startsAtBoot(kept))));
        return finding.isPresent() ? finding.get() : validateVolumes();
    }

    /** It is a fault of the parameters and not of a node, so it must not hide what a check of a target finds. */
    private Result validateVolumes() throws InterruptedException {
        if (settings.isSet("reuse") || settings.request().checkLevel() > 0) {
            return steps.ok();
        }
        String format = "{{range $path, $_ := .Config.Volumes}}{{println $path}}{{end}}";
        Completed volumes = podman.run(deadline.left(), "image", "inspect", "--format", format, image);
        return volumes.out()
                .lines()
                .filter(path -> volumes.ok() && path.startsWith("/") && !settings.maps(path))
                .findFirst()
                .map(path -> steps.end(
                        Status.INVALID_PARAMETER,
                        "the image keeps data in the volume " + path + ", which would be empty after each start;"
                                + " add -v DIRECTORY:" + path + " to run_opts, or --tmpfs " + path
                                + " if the data is temporary"))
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
        if (state.isRunning() && needsDropIn()) {
            orderBeforeNode(state.own().orElseThrow().id());
        }
        return awaitHealth(state);
    }

    private boolean needsDropIn() {
        return settings.isSet("drop_in_dependency")
                || DROP_IN_SWITCHES.stream().map(root::resolve).anyMatch(Files::exists);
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
        Completed exists = podman.run(deadline.left(), "image", "exists", image);
        // podman cannot look up such a name.
        boolean hasTransport = TRANSPORT.matcher(image).lookingAt();
        if (exists.ok() || (exists.exit() != 1 && !hasTransport)) {
            return failure(exists, "cannot look up an image for " + container);
        }
        if (!settings.isSet("allow_pull")) {
            return Optional.of(steps.end(
                    Status.NOT_INSTALLED,
                    "image " + image + " is missing on this node; pull or load it, or set allow_pull=true"));
        }
        if (!mayPull) {
            return Optional.empty();
        }
        Completed pulled = podman.run(deadline.left(), "pull", "--quiet", image);
        if (pulled.ok() && hasTransport) {
            image = pulled.out().strip().lines().findFirst().orElse(image);
        }
        return failure(pulled, "cannot pull image " + image);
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
        Completed completed = podman.run(deadline.left(), settings.runCommand(image));
        // A power cut during a creation or removal leaves the name in podman's storage, but not in its database.
        Matcher holder = NAME_IN_USE.matcher(completed.err());
        if (!completed.ok() && holder.find()) {
            podman.run(deadline.left(), "rm", "--force", holder.group(1));
            return podman.run(deadline.left(), settings.runCommand(image));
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
        Path transientUnits = root.resolve("run/systemd/transient");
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
