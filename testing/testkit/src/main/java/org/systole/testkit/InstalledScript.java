package org.systole.testkit;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;

/**
 * An installed OCF script behind the agent interface, so that a test can make the same calls to a built-in agent and to
 * the script that it replaces.
 *
 * @param path the script, below {@code /usr/lib/ocf}
 * @param commands where the script runs
 */
public record InstalledScript(String path, CommandRunner commands) implements ResourceAgent {
    private static final Pattern PARAMETER = Pattern.compile("<parameter name=\"([^\"]+)\"");

    /** Declares no parameters: the script applies its own defaults. */
    @Override
    public Metadata metadata() {
        return new Metadata(path, List.of(), Map.of());
    }

    /** The names of the parameters in the script's own metadata. */
    public List<String> parameterNames() throws InterruptedException {
        String xml = commands.run(command("meta-data"), Duration.ofMinutes(1)).out();
        return PARAMETER.matcher(xml).results().map(match -> match.group(1)).toList();
    }

    @Override
    public Result run(Request request) throws InterruptedException {
        Map<String, String> variables = new TreeMap<>();
        request.parameters().forEach((name, value) -> variables.put("OCF_RESKEY_" + name, value));
        request.meta().forEach((name, value) -> variables.put("OCF_RESKEY_CRM_meta_" + name, value));
        boolean recurring = request.operation() == Operation.MONITOR && !request.probe();
        variables.put("OCF_RESKEY_CRM_meta_interval", recurring ? "10000" : "0");
        variables.put(
                "OCF_RESKEY_CRM_meta_timeout", Long.toString(request.timeout().toMillis()));
        variables.put("OCF_RESOURCE_INSTANCE", request.resource().value());
        variables.put("OCF_CHECK_LEVEL", Integer.toString(request.checkLevel()));
        Command.Completed completed = commands.run(
                command(request.operation().key()).environment(variables),
                request.timeout().multipliedBy(10));
        return Arrays.stream(Status.values())
                .filter(status -> status.code() == completed.exit())
                .findFirst()
                .map(status -> new Result(status, completed.err()))
                .orElseThrow(() -> new IllegalStateException("not an OCF exit code: " + completed.summary()));
    }

    private Command command(String action) {
        return Command.of(path, action).environment(Map.of("OCF_ROOT", "/usr/lib/ocf"));
    }
}
