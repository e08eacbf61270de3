package org.systole.agent.podman;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.agent.Steps;
import org.systole.api.process.Command;
import org.systole.api.process.Command.Completed;
import org.systole.api.process.CommandRunner;

/** The programs that one operation runs. Steps name only the subcommand, because arguments may hold secrets. */
record Podman(CommandRunner commands, ContainerSettings settings, Steps steps) {
    Completed run(Duration limit, String... arguments) throws InterruptedException {
        return run(limit, Command.of("podman", arguments));
    }

    Completed run(Duration limit, Command command) throws InterruptedException {
        String step = String.join(" ", command.words().subList(0, 2));
        return steps.take("run " + step, () -> commands.run(command, limit));
    }

    String summary(Completed completed) {
        return settings.mask(completed.summary());
    }

    /** The record of the container with the resource's name; empty if there is none, refused if that is unknown. */
    Checked<Optional<ContainerRecord>> inspect(Duration limit) throws InterruptedException {
        Completed completed =
                run(limit, "container", "inspect", "--format", ContainerRecord.FORMAT, "--", settings.name());
        Optional<ContainerRecord> found = ContainerRecord.parse(completed.out());
        // podman also takes a name such as "db" for the beginning of other containers' IDs.
        if (completed.ok() && found.isPresent()) {
            return Checked.of(found.filter(container -> container.name().equals(settings.name())));
        }
        if (Stream.of("no such container", "more than one result").anyMatch(completed.err()::contains)) {
            return Checked.of(Optional.empty());
        }
        return completed.notInstalled()
                ? Checked.refused(Status.NOT_INSTALLED, "podman is not installed on this node; install it")
                : Checked.refused(
                        Status.GENERIC_ERROR,
                        "podman does not report the state of container " + settings.name() + ": " + summary(completed));
    }
}
