package org.systole.agent.podman;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.agent.Steps;
import org.systole.api.process.Command;
import org.systole.api.process.Command.Completed;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Deadline;

/** The programs that one operation runs. Steps name only the subcommand, because arguments may hold secrets. */
record Podman(CommandRunner commands, ContainerSettings settings, Steps steps) {
    /** Prints the name of container $0 from the index of podman's storage, which needs neither podman nor its locks. */
    private static final String STORED_NAME = """
            grep -ho '"id":"'$0'","names":\\["[^"]*' /var/lib/containers/storage/*-containers/*containers.json |
            sed 's/.*"//'""";

    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]*");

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

    /** The name of the container with this ID; empty if neither the storage nor podman reports it in time. */
    Optional<String> nameOf(String id, Deadline deadline) throws InterruptedException {
        Optional<String> stored = name(steps.take(
                "read podman's storage",
                () -> commands.run(
                        Command.of("sh", "-c", STORED_NAME, id), deadline.left().dividedBy(3))));
        return stored.isPresent()
                ? stored
                : name(run(deadline.left().dividedBy(2), "container", "inspect", "--format", "{{.Name}}", id));
    }

    private static Optional<String> name(Completed completed) {
        return Optional.of(completed.out().strip())
                .filter(name -> completed.ok() && NAME.matcher(name).matches());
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
