package org.systole.agent.podman;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.process.Command;
import org.systole.support.Booleans;
import org.systole.support.Redaction;
import org.systole.support.SecretRule;

/** The parameters of one call, interpreted as the script agent does. */
record ContainerSettings(Request request) {
    static final List<Parameter> PARAMETERS = List.of(
            Parameter.required("image", "The image from which the container is created."),
            Parameter.optional("name", "", "The container's name; by default the resource's ID."),
            Parameter.optional("allow_pull", "false", "Whether a start pulls an image that the node does not have."),
            Parameter.optional("run_opts", "", "Options for podman run, separated by spaces and without quoting."),
            Parameter.optional("run_cmd", "", "The container's command; by default that of the image."),
            Parameter.optional("mount_points", "", "Directories that a start creates, separated by commas."),
            Parameter.optional("monitor_cmd", "", "A health check that runs in the container and must exit with 0."),
            Parameter.optional("force_kill", "false", "Whether a stop kills the container immediately."),
            Parameter.optional("reuse", "false", "Whether a stopped container is started again, unchanged."),
            Parameter.optional(
                    "drop_in_dependency", "false", "Whether systemd leaves the container to the node at shutdown."));

    private static final List<String> COMMAND_LINES = List.of("run_opts", "run_cmd", "monitor_cmd");
    private static final Pattern VARIABLE = Pattern.compile("(--env=|-e=?|)(\\w+)=(.*)");
    private static final Pattern NAMED_VALUE = Pattern.compile("([\\w.-]+)[= ](?=(\\S+))");

    /** The script accepts command lines that span several lines. */
    static ContainerSettings of(Request request) {
        Map<String, String> values = new TreeMap<>(request.parameters());
        values.replaceAll(
                (name, value) -> (COMMAND_LINES.contains(name) ? value.replaceAll("[\\p{Cc} ]+", " ") : value).strip());
        return new ContainerSettings(request.with(values));
    }

    String name() {
        String name = request.parameter("name");
        return name.isEmpty() ? request.resource().value().replace(':', '-') : name;
    }

    String image() {
        return request.parameter("image");
    }

    boolean isSet(String flag) {
        return Booleans.isTrue(request.parameter(flag));
    }

    List<String> words(String parameter) {
        return split(parameter, " ");
    }

    List<String> mountPoints() {
        return split("mount_points", "[,\\s]");
    }

    /** Whether {@code run_opts} says what is mounted at a path that the image declares as a volume. */
    boolean maps(String volume) {
        String path = Pattern.quote(volume.replaceFirst("/+$", "")) + "/*";
        return Pattern.compile(" (?:(?:-v[ =]?|--volume[ =])[^ :]+:" + path + "[: ]"
                        + "|--tmpfs[ =]" + path + "[: ]"
                        + "|--mount[ =](?:\\S*,)?(?:target|dst|dest|destination)=" + path + "[, ]"
                        + "|--volumes-from[ =]|--image-volume[ =](?:tmpfs|ignore) )")
                .matcher(" " + request.parameter("run_opts") + " ")
                .find();
    }

    private List<String> split(String parameter, String separator) {
        return Arrays.stream(request.parameter(parameter).split(separator))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** Why no container can be started with these parameters. */
    Optional<Result> refusal() {
        if (!name().matches("[a-zA-Z0-9][\\w.-]*")) {
            return invalid(name() + " is not a valid container name; set name to letters, digits, '_', '.' and '-',"
                    + " beginning with a letter or digit");
        }
        if (!image().matches("[^-\\s]\\S*")) {
            return invalid("image must be one image name, such as localhost/web:1; put options into run_opts");
        }
        if (NAMED_VALUE
                .matcher(request.parameter("run_opts"))
                .results()
                .anyMatch(option ->
                        option.group(1).equals("--name") && !option.group(2).equals(name()))) {
            return invalid("run_opts contains --name, so the cluster could not find the container; use the parameter"
                    + " name instead");
        }
        if (!request.parameter("name").isEmpty()
                && request.meta().getOrDefault("globally_unique", "").equals("true")
                && !request.meta().getOrDefault("clone_node_max", "1").equals("1")) {
            return Optional.of(new Result(
                    Status.NOT_CONFIGURED,
                    "several instances on one node cannot share the container name " + name() + "; remove name"));
        }
        return Optional.empty();
    }

    /** A flag that is neither true nor false. It counts as false. */
    Optional<Result> invalidFlag() {
        return Stream.of("allow_pull", "force_kill", "reuse", "drop_in_dependency")
                .filter(flag -> Booleans.isInvalid(request.parameter(flag)))
                .findFirst()
                .flatMap(flag -> invalid(flag + "=" + request.parameter(flag) + " is invalid; use true or false"));
    }

    private static Optional<Result> invalid(String reason) {
        return Optional.of(new Result(Status.INVALID_PARAMETER, reason));
    }

    /**
     * The first arguments are those of the script; {@link ContainerRecord} recognizes them. Secret variables are passed
     * in podman's environment, because every user can read its arguments.
     */
    Command runCommand(String image) {
        List<String> arguments = new ArrayList<>(List.of("run", "-d", "--name=" + name(), "--pull=never"));
        Map<String, String> secrets = new TreeMap<>();
        for (String word : words("run_opts")) {
            Matcher variable = VARIABLE.matcher(word);
            boolean followsOption = List.of("-e", "--env").contains(arguments.get(arguments.size() - 1));
            if (variable.matches()
                    && followsOption == variable.group(1).isEmpty()
                    && SecretRule.containsSecret("", word)) {
                secrets.put(variable.group(2), variable.group(3));
                arguments.add(variable.group(1) + variable.group(2));
            } else {
                arguments.add(word);
            }
        }
        if (arguments.stream().anyMatch(word -> word.startsWith("--restart"))) {
            // The last one counts. After a power cut, podman would start the container that now runs elsewhere.
            arguments.add("--restart=no");
        }
        if (arguments.stream().anyMatch(word -> word.matches("--rm(=.*)?"))) {
            // podman would delete the anonymous volumes with the container. The stop removes only the container.
            arguments.add("--rm=false");
        }
        arguments.add(image);
        arguments.addAll(words("run_cmd"));
        return Command.of("podman", arguments.toArray(String[]::new)).environment(secrets);
    }

    /** Hides the secrets of the command lines, which podman and health checks repeat in their messages. */
    String mask(String message) {
        return Redaction.ofParameters(request.parameters()).text(message);
    }
}
