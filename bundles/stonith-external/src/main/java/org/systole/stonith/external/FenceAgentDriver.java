package org.systole.stonith.external;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.systole.api.fencing.RebootingDriver;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Deadline;
import org.systole.api.process.Ticker;
import org.systole.stonith.external.Call.Answer;

/**
 * Fences by a fence agent: parameters on standard input, the answer in its exit code. What it says of its own success
 * is not believed: before an order the status must be readable, and after it the status must be what was ordered.
 * Protocol: FenceAgentAPI of the fence-agents project.
 */
final class FenceAgentDriver implements RebootingDriver {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    /** Exit code of a status that reads off. */
    private static final int READ_OFF = 2;

    private static final List<String> PLUG_NAMES = List.of("plug", "port");

    /** These register the target's key for the node that runs them, whether or not their metadata can be read. */
    private static final Set<String> RESERVATION_AGENTS = Set.of("fence_scsi", "fence_mpath");

    private final String type;
    private final Program program;
    private final CommandRunner runner;
    private final Ticker ticker;
    private final SelfDescription description;

    FenceAgentDriver(String type, Program program, CommandRunner runner, Ticker ticker) {
        this.type = type;
        this.program = program;
        this.runner = runner;
        this.ticker = ticker;
        Set<Trait> traits = RESERVATION_AGENTS.contains(type) ? Set.of(Trait.UNFENCES, Trait.ON_TARGET) : Set.of();
        this.description = new SelfDescription(type, program, command().input("action=metadata\n"), traits, runner);
    }

    private Command command() {
        return Command.of(program.toString());
    }

    @Override
    public Metadata metadata() {
        synchronized (description) { // the three results must belong to one run of the agent
            Metadata said = description.metadata();
            Set<Trait> traits = EnumSet.noneOf(Trait.class);
            traits.addAll(said.traits());
            // An agent whose metadata cannot be read is not known to cut power either.
            if (!description.declares("reboot")) {
                traits.add(Trait.OFF_ONLY);
            }
            if (!description.declares("status") && (description.declares("off") || description.declares("reboot"))) {
                traits.add(Trait.CANNOT_BE_READ);
            }
            if (description.timedOut() && !description.declares("reboot")) {
                traits.add(Trait.ON_TARGET); // it may be a reservation agent under another name
            }
            return new Metadata(said.shortDescription(), said.parameters(), traits);
        }
    }

    /** For each plug at most two commands and four readings, and the time in which the state is awaited. */
    @Override
    public Duration timeLimit(Request request) {
        Duration reading = new AgentSettings(request).statusTimeout();
        Duration perPlug = request.timeout().multipliedBy(2).plus(reading.multipliedBy(4));
        return perPlug.multipliedBy(Math.max(1, request.plugs().size())).plus(reading);
    }

    @Override
    public Outcome fence(Request request) throws InterruptedException {
        return execute(request, false);
    }

    @Override
    public Outcome reboot(Request request) throws InterruptedException {
        return execute(request, true);
    }

    private Outcome execute(Request request, boolean ownReboot) throws InterruptedException {
        String refusal = program.refusal();
        if (!refusal.isEmpty()) {
            return new Outcome.Failed(refusal, List.of());
        }
        try {
            Work work = new Work(request, new Call(request, runner, ticker));
            if (!ownReboot) {
                return work.carryOut();
            }
            return request.kind() == Kind.ON ? work.finishReboot() : work.reboot();
        } catch (IllegalArgumentException e) {
            return new Outcome.Failed(e.getMessage(), List.of());
        }
    }

    /** One request. */
    private final class Work {
        private final Request request;
        private final Call call;
        private final AgentMetadata said;
        private final AgentSettings settings;

        Work(Request request, Call call) {
            this.request = request;
            this.call = call;
            this.said = description.said();
            this.settings = new AgentSettings(request);
        }

        Outcome carryOut() throws InterruptedException {
            return switch (request.kind()) {
                case OFF -> turn("off", PowerState.OFF);
                case ON -> turn("on", PowerState.ON);
                case STATUS -> status();
                case LIST -> list();
                case MONITOR -> monitor();
            };
        }

        /** The outlets; one without a name where the agent serves a single node, or its parameters say which. */
        private List<String> plugs() {
            if (!request.plugs().isEmpty()) {
                return request.plugs();
            }
            Map<String, String> given = call.parameters();
            String named = given.getOrDefault("plug", given.getOrDefault("port", ""));
            if (named.isBlank() && said.needsPlug()) {
                throw new IllegalArgumentException(
                        "no plug is specified, and " + type + " needs one; map the node to an"
                                + " outlet of the device, as in pcmk_host_map=\"node2:3\", or set parameter plug");
            }
            return List.of(named);
        }

        private Answer run(String action, String plug, Duration limit) throws InterruptedException {
            String what = type + " " + action + (plug.isEmpty() ? "" : " of plug " + plug);
            return call.run(what, command().input(input(action, plug)), limit);
        }

        private String input(String action, String plug) {
            SortedMap<String, String> lines = new TreeMap<>();
            call.parameters().forEach((name, value) -> {
                if (!Secrets.isOurs(name)) {
                    lines.put(name, value);
                }
            });
            if (!plug.isEmpty()) {
                plugParameter().ifPresent(parameter -> {
                    if (PLUG_NAMES.contains(parameter)) {
                        PLUG_NAMES.forEach(lines::remove);
                    }
                    lines.put(parameter, plug);
                });
                lines.putIfAbsent("nodename", plug);
            }
            if (liftsOwnTimeouts(action)) {
                lines.putIfAbsent("disable_timeout", "true");
            }
            StringBuilder text = new StringBuilder("action=" + action + "\n");
            lines.forEach((name, value) ->
                    text.append(name).append('=').append(line(name, value)).append('\n'));
            return text.toString();
        }

        /**
         * An agent's default timeouts would end it before the configured one. They stay where the configuration sets
         * them, and for queries of a device without any timeout, so that an unreachable device fails early.
         */
        private boolean liftsOwnTimeouts(String action) {
            boolean switches = (request.kind() == Kind.OFF || request.kind() == Kind.ON) && !action.equals("status");
            return said.takes("disable_timeout")
                    && !settings.hasTimeout("(power|login|shell)")
                    && (switches || settings.hasTimeout("(pcmk_[a-z]+|stonith)"));
        }

        /** The parameter that names the outlet; empty where the agent takes none. */
        private Optional<String> plugParameter() {
            String set = call.parameters().getOrDefault("pcmk_host_argument", "");
            if (!set.isBlank()) {
                return Optional.of(set).filter(name -> !name.equals("none"));
            }
            boolean named = said.takes("plug") || said.takes("port");
            return named || said.parameters().isEmpty()
                    ? Optional.of(said.takes("port") && !said.takes("plug") ? "port" : "plug")
                    : Optional.empty();
        }

        private String line(String name, String value) {
            if ((name + value).matches("(?s).*[\\r\\n\\x00].*") || name.contains("=")) {
                throw new IllegalArgumentException("parameter " + name.replaceAll("\\s+", " ")
                        + " contains a line break, which fence agents do not accept");
            }
            // Agents take one pair of quotes off.
            return value.matches("\".*\"") ? "\"" + value + "\"" : value;
        }

        /** The agent's own status where it has one: pcmk_status_action often names a command that reads nothing. */
        private Answer read(String plug) throws InterruptedException {
            return run(said.can("status") ? "status" : settings.command("status"), plug, settings.statusTimeout());
        }

        private boolean isReadable() {
            return said.actions().isEmpty()
                    || said.can("status")
                    || (!settings.command("status").equals("status") && !Trust.isAccepted(call));
        }

        private static PowerState state(Answer answer) {
            return answer.ok() ? PowerState.ON : answer.exit() == READ_OFF ? PowerState.OFF : PowerState.OTHER;
        }

        private Outcome status() throws InterruptedException {
            SortedMap<String, PowerState> observed = new TreeMap<>();
            for (String plug : plugs()) {
                Answer answer = run(settings.command("status"), plug, request.timeout());
                if (state(answer) == PowerState.OTHER) {
                    return new Outcome.Failed(answer.summary(), call.steps().soFar());
                }
                observed.put(key(plug), state(answer));
            }
            return new Outcome.Confirmed(observed, call.steps().soFar());
        }

        private String key(String plug) {
            return plug.isEmpty() ? type : plug;
        }

        private Outcome turn(String action, PowerState goal) throws InterruptedException {
            List<String> plugs = plugs();
            String command = settings.command(action);
            boolean readable = isReadable();
            if (readable) {
                for (String plug : plugs) {
                    Answer before = read(plug);
                    if (state(before) == PowerState.OTHER) {
                        return unreadable(before);
                    }
                }
            }
            List<String> refusals = order(command, plugs);
            if (!readable) {
                return trust(plugs, goal, refusals);
            }
            if (!command.equals(action) && said.can(action)) {
                // The configured command may be one that never reads as the goal, such as reboot.
                SortedMap<String, PowerState> observed = readAll(plugs);
                if (refusals.isEmpty() && all(observed, goal)) {
                    return new Outcome.Confirmed(observed, call.steps().soFar());
                }
                refusals = order(action, plugs);
            }
            return readBack(plugs, goal, refusals);
        }

        private Outcome unreadable(Answer status) {
            return new Outcome.Failed(
                    "no command was sent, because the state cannot be read: " + status.summary(),
                    call.steps().soFar());
        }

        /** A power switch reads as on again after its reboot, so only the exit code shows that it has worked. */
        Outcome reboot() throws InterruptedException {
            List<String> plugs = plugs();
            if (!isReadable()) {
                return trust(plugs, PowerState.OFF, order("reboot", plugs));
            }
            for (String plug : plugs) {
                Answer before = read(plug);
                if (state(before) == PowerState.OTHER) {
                    return unreadable(before);
                }
            }
            List<String> refusals = order("reboot", plugs);
            if (!refusals.isEmpty()) {
                // A broken machine cannot be switched on, and some devices refuse to reboot one that is off.
                return readBack(plugs, PowerState.OFF, said.can("off") ? order("off", plugs) : refusals);
            }
            SortedMap<String, PowerState> observed = readAll(plugs);
            if (all(observed, PowerState.OFF)) {
                return new Outcome.Confirmed(observed, call.steps().soFar());
            }
            observed.replaceAll((plug, state) -> PowerState.OFF);
            call.steps().note("unverified: " + type + " is not known to cut power, so it ran its own reboot");
            return new Outcome.Confirmed(observed, call.steps().soFar()).unverified();
        }

        /** A plug that is on again is skipped: its machine may have rejoined. */
        Outcome finishReboot() throws InterruptedException {
            List<String> plugs = plugs();
            if (!isReadable()) {
                return trust(plugs, PowerState.ON, order("reboot", plugs));
            }
            List<String> off = new ArrayList<>();
            for (String plug : plugs) {
                if (state(read(plug)) == PowerState.OFF) {
                    off.add(plug);
                }
            }
            List<String> refusals = order("reboot", off);
            SortedMap<String, PowerState> observed = readAll(plugs);
            return refusals.isEmpty()
                    ? new Outcome.Confirmed(observed, call.steps().soFar())
                    : new Outcome.Unknown(
                            String.join("; ", refusals), call.steps().soFar(), observed);
        }

        /** Gives the command for each plug, and returns what the agent said where it failed. */
        private List<String> order(String command, List<String> plugs) throws InterruptedException {
            List<String> refusals = new ArrayList<>();
            for (String plug : plugs) {
                Answer ordered = run(command, plug, request.timeout());
                if (!ordered.ok()) {
                    refusals.add(ordered.summary());
                }
            }
            return refusals;
        }

        private Outcome readBack(List<String> plugs, PowerState goal, List<String> refusals)
                throws InterruptedException {
            Deadline patience = Deadline.in(settings.statusTimeout(), ticker);
            SortedMap<String, PowerState> observed = readAll(plugs);
            Duration pause = FIRST_PAUSE;
            while (refusals.isEmpty() && !all(observed, goal) && patience.left().compareTo(pause) > 0) {
                call.pause(pause);
                pause = pause.multipliedBy(2).compareTo(LONGEST_PAUSE) < 0 ? pause.multipliedBy(2) : LONGEST_PAUSE;
                observed = readAll(plugs);
            }
            if (refusals.isEmpty() && all(observed, goal)) {
                return new Outcome.Confirmed(observed, call.steps().soFar());
            }
            PowerState contrary = goal == PowerState.OFF ? PowerState.ON : PowerState.OFF;
            String reason = (refusals.isEmpty()
                            ? type + " reported that it switched " + shown(goal)
                            : String.join("; ", refusals))
                    + ", and afterwards " + shown(observed);
            return observed.containsValue(contrary)
                    ? new Outcome.Failed(reason, call.steps().soFar(), observed)
                    : new Outcome.Unknown(reason, call.steps().soFar(), observed);
        }

        private SortedMap<String, PowerState> readAll(List<String> plugs) throws InterruptedException {
            SortedMap<String, PowerState> observed = new TreeMap<>();
            for (String plug : plugs) {
                observed.put(key(plug), state(read(plug)));
            }
            return observed;
        }

        /** Formats plug states for a message, such as "outlet 3 is off". */
        private String shown(SortedMap<String, PowerState> observed) {
            return observed.entrySet().stream()
                    .map(plug -> (plug.getKey().equals(type) ? "the device" : "outlet " + plug.getKey()) + " is "
                            + shown(plug.getValue()))
                    .collect(Collectors.joining(", "));
        }

        private static String shown(PowerState state) {
            return switch (state) {
                case ON -> "on";
                case OFF -> "off";
                case OTHER -> "in an unknown state";
            };
        }

        private static boolean all(SortedMap<String, PowerState> observed, PowerState goal) {
            return observed.values().stream().allMatch(state -> state == goal);
        }

        private Outcome trust(List<String> plugs, PowerState goal, List<String> refusals) {
            if (!refusals.isEmpty()) {
                return new Outcome.Unknown(
                        String.join("; ", refusals), call.steps().soFar());
            }
            SortedMap<String, PowerState> claimed = new TreeMap<>();
            plugs.forEach(plug -> claimed.put(key(plug), goal));
            return Trust.judge(type, claimed, call);
        }

        private Outcome list() throws InterruptedException {
            String command = settings.command("list");
            boolean withStates = command.equals("list") && said.can("list-status");
            Answer answer = run(withStates ? "list-status" : command, "", request.timeout());
            if (!answer.ok()) {
                return new Outcome.Failed(answer.summary(), call.steps().soFar());
            }
            SortedMap<String, PowerState> states = new TreeMap<>();
            SortedMap<String, String> names = new TreeMap<>();
            for (String line : answer.out().lines().filter(l -> !l.isBlank()).toList()) {
                String[] words = line.strip().split("\\s*,\\s*");
                states.put(words[0], words.length > 2 && withStates ? word(words[2]) : PowerState.OTHER);
                names.put(words[0], words.length > 1 ? words[1] : "");
            }
            return new Outcome.Confirmed(states, call.steps().soFar()).named(names);
        }

        private static PowerState word(String state) {
            return switch (state.toLowerCase(java.util.Locale.ROOT)) {
                case "on" -> PowerState.ON;
                case "off" -> PowerState.OFF;
                default -> PowerState.OTHER;
            };
        }

        private Outcome monitor() throws InterruptedException {
            Answer answer = run(settings.command("monitor"), "", request.timeout());
            return answer.ok() || answer.exit() == READ_OFF
                    ? new Outcome.Confirmed(new TreeMap<>(), call.steps().soFar())
                    : new Outcome.Failed(answer.summary(), call.steps().soFar());
        }
    }
}
