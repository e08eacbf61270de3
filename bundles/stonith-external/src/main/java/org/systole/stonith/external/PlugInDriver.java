package org.systole.stonith.external;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.fencing.RebootingDriver;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Ticker;
import org.systole.stonith.external.Call.Answer;
import org.systole.support.Booleans;

/**
 * Fences by an external plug-in of cluster-glue: {@code PROGRAM OPERATION [HOST]}, parameters in its environment. The
 * protocol has no way to read an outlet, and plug-ins may ignore which host is meant: so the host must be one of those
 * they serve, and what they did is unknown unless the device takes their exit code for it.
 */
final class PlugInDriver implements RebootingDriver {
    private static final String HOST = "[A-Za-z0-9][A-Za-z0-9._:-]*";

    /** Names that would change how the program itself is run. */
    private static final String DANGEROUS =
            "PATH|IFS|ENV|SHELL|SHELLOPTS|BASHOPTS|PS4|HOME|BASH_.*|LD_.*|PYTHON.*|PERL.*|RUBY.*|HA_LOGTAG|SYSTOLE_.*";

    private final String type;
    private final Program program;
    private final CommandRunner runner;
    private final Ticker ticker;
    private final SelfDescription description;

    PlugInDriver(String type, Program program, CommandRunner runner, Ticker ticker) {
        this.type = type;
        this.program = program;
        this.runner = runner;
        this.ticker = ticker;
        this.description = new SelfDescription(
                type, program, command(Map.of(), "getinfo-xml"), Set.of(Trait.CANNOT_BE_READ), runner);
    }

    private Command command(Map<String, String> parameters, String... words) {
        Map<String, String> environment = new TreeMap<>(parameters);
        environment.put("PATH", "/usr/share/cluster-glue:" + System.getenv().getOrDefault("PATH", "/usr/bin:/bin"));
        environment.put("HA_LOGTAG", type);
        return Command.of(program.toString(), words).environment(environment);
    }

    @Override
    public Metadata metadata() {
        return description.metadata();
    }

    /** The list of hosts, one command for each host, and time to spare for ending the last. */
    @Override
    public Duration timeLimit(Request request) {
        return request.timeout().multipliedBy(Math.max(1, request.plugs().size()) + 2L);
    }

    @Override
    public Outcome fence(Request request) throws InterruptedException {
        return execute(request, false);
    }

    @Override
    public Outcome reboot(Request request) throws InterruptedException {
        return execute(request, true);
    }

    private Outcome execute(Request request, boolean reset) throws InterruptedException {
        String refusal = program.refusal();
        if (!refusal.isEmpty()) {
            return new Outcome.Failed(refusal, List.of());
        }
        try {
            Call call = new Call(request, runner, ticker);
            return switch (request.kind()) {
                case OFF -> turn(call, request, PowerState.OFF, reset || byReset(call));
                case ON -> turn(call, request, PowerState.ON, reset);
                case STATUS ->
                    new Outcome.Unknown(
                            type + " cannot report the state of an outlet: its protocol does not support that",
                            call.steps().soFar());
                case LIST -> list(call, request);
                case MONITOR -> monitor(call, request);
            };
        } catch (IllegalArgumentException e) {
            return new Outcome.Failed(e.getMessage(), List.of());
        }
    }

    private Answer run(Call call, Duration limit, String... words) throws InterruptedException {
        return call.run(type + " " + String.join(" ", words), command(environment(call.parameters()), words), limit);
    }

    private static Map<String, String> environment(Map<String, String> parameters) {
        Map<String, String> environment = new TreeMap<>();
        parameters.forEach((name, value) -> {
            if (Secrets.isOurs(name)) {
                return;
            }
            if (!name.matches("[A-Za-z_][A-Za-z0-9_]*") || name.matches(DANGEROUS) || value.indexOf('\0') >= 0) {
                throw new IllegalArgumentException("parameter " + name
                        + " cannot be passed to a plug-in, which takes its parameters as environment variables");
            }
            environment.put(name, value);
        });
        return environment;
    }

    private List<String> hosts(Request request, Call call) {
        List<String> hosts = request.plugs();
        if (hosts.isEmpty()) {
            String named = call.parameters().getOrDefault("plug", "");
            hosts = named.isBlank() ? List.of() : List.of(named.strip().split("\\s*,\\s*"));
        }
        if (hosts.isEmpty()) {
            throw new IllegalArgumentException("no plug is specified; a plug-in needs a host name");
        }
        for (String host : hosts) {
            if (!host.matches(HOST)) {
                throw new IllegalArgumentException("plug '" + host + "' is not a valid host name");
            }
        }
        return hosts;
    }

    private static List<String> words(String text) {
        return Arrays.stream(text.split("\\s+")).filter(word -> !word.isEmpty()).toList();
    }

    private Outcome turn(Call call, Request request, PowerState goal, boolean reset) throws InterruptedException {
        List<String> hosts = hosts(request, call);
        Answer served = run(call, request.timeout(), "gethosts");
        List<String> known = words(served.out());
        for (String host : hosts) {
            if (!served.ok() || known.stream().noneMatch(host::equalsIgnoreCase)) {
                return new Outcome.Failed(
                        "no command was sent, because "
                                + (served.ok() ? type + " controls " + known + " and not " + host : served.summary()),
                        call.steps().soFar());
            }
        }
        String operation = reset ? "reset" : operation(request, goal == PowerState.ON ? "on" : "off");
        SortedMap<String, PowerState> claimed = new TreeMap<>();
        for (String host : hosts) {
            Answer done = run(call, request.timeout(), operation, host);
            if (!done.ok()) {
                return new Outcome.Unknown(
                        done.summary() + "; the result cannot be verified" + advice(operation),
                        call.steps().soFar());
            }
            claimed.put(host, goal);
        }
        return Trust.judge(type, claimed, call);
    }

    /** The configured command for an action, in the words of plug-ins. */
    private static String operation(Request request, String action) {
        String command = new AgentSettings(request).command(action);
        return switch (command) {
            case "reboot" -> "reset";
            case "poweroff" -> "off";
            case "list" -> "gethosts";
            case "monitor" -> "status";
            case "metadata" -> "getinfo-xml";
            default -> command;
        };
    }

    private static String advice(String operation) {
        return operation.equals("off") ? " (a plug-in that supports only reset needs off-by-reset=true)" : "";
    }

    private static boolean byReset(Call call) {
        return Booleans.isTrue(call.parameters().getOrDefault("off-by-reset", ""));
    }

    private Outcome list(Call call, Request request) throws InterruptedException {
        Answer answer = run(call, request.timeout(), operation(request, "list"));
        SortedMap<String, PowerState> hosts = new TreeMap<>();
        SortedMap<String, String> names = new TreeMap<>();
        words(answer.out()).forEach(host -> {
            hosts.put(host, PowerState.OTHER);
            names.put(host, host);
        });
        if (!answer.ok() || hosts.isEmpty()) {
            return new Outcome.Failed(
                    answer.ok() ? type + " lists no hosts; check its parameters" : answer.summary(),
                    call.steps().soFar());
        }
        return new Outcome.Confirmed(hosts, call.steps().soFar()).named(names);
    }

    private Outcome monitor(Call call, Request request) throws InterruptedException {
        Answer answer = run(call, request.timeout(), operation(request, "monitor"));
        return answer.ok()
                ? new Outcome.Confirmed(new TreeMap<>(), call.steps().soFar())
                : new Outcome.Failed(answer.summary(), call.steps().soFar());
    }
}
