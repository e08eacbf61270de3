package org.systole.cli.agent;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.core.command.ExitCode;
import org.systole.core.command.check.AgentNames;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.LocalSubcommands;
import org.systole.core.command.words.UsageError;
import org.systole.core.executor.OperationLedger;
import org.systole.core.executor.OperationRunner;
import org.systole.core.registry.Offers;
import org.systole.launcher.PlugInHost;
import org.systole.launcher.Refusal;
import org.systole.support.Json;
import org.systole.support.Nearest;

/** {@code systole agent}: calls one agent on this machine without a node. Its exit code is the agent's. */
public final class AgentCommand {
    private static final String PROGRAM = "systole agent: ";

    /** Before the name of a script for which a native agent answers. */
    private static final String SET_ASIDE = "systole:native:";

    private static final List<String> OTHER_ACTIONS = List.of("check", "describe", "meta-data", "time");
    private static final List<String> ACTIVATING = List.of("check", "migrate_from", "promote", "start", "time");

    private final Offers<ResourceAgent> agents;
    private final AgentWords words;
    private final Terminal terminal;
    private final ActiveResources active;

    AgentCommand(Offers<ResourceAgent> agents, AgentWords words, Terminal terminal, ActiveResources active) {
        this.active = active;
        this.agents = agents;
        this.words = words;
        this.terminal = terminal;
    }

    /**
     * With the plug-ins of an installation.
     *
     * @param line the words behind {@code systole agent}
     * @param home where the distribution is
     * @param base the directory of a node, if there is one
     * @param machine the machine's own name
     * @return the exit code
     */
    public static int run(
            List<String> line,
            Path home,
            Optional<Path> base,
            String machine,
            Terminal terminal,
            ActiveResources active) {
        if (line.isEmpty() || line.contains("--help")) {
            terminal.out(LocalSubcommands.AGENT.help());
            return line.isEmpty() ? ExitCode.USAGE.number() : ExitCode.OK.number();
        }
        try {
            AgentWords words = AgentWords.parse(line, machine, terminal);
            try (PlugInHost host = PlugInHost.open(home, base, ResourceAgent.class)) {
                host.problems().forEach(problem -> terminal.err(PROGRAM + problem + "\n"));
                Offers<ResourceAgent> offers = new Offers<>("Agent", ResourceAgent.TYPE);
                host.services(ResourceAgent.class).forEach(found -> offers.add(found.service(), found.properties()));
                return new AgentCommand(offers, words, terminal, active).run();
            }
        } catch (UsageError e) {
            terminal.err(PROGRAM + e.getMessage() + "\n");
            return ExitCode.USAGE.number();
        } catch (Refusal e) {
            terminal.err(PROGRAM + e.getMessage() + "\n");
            return e.code();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.ERROR.number();
        }
    }

    int run() throws UsageError, InterruptedException {
        if (words.action().equals("list")) {
            return list();
        }
        Optional<Operation> operation = Operation.of(words.action());
        if (operation.isEmpty() && !OTHER_ACTIONS.contains(words.action())) {
            List<String> actions = actions();
            throw new UsageError("unknown action '" + words.action() + "'; valid actions: " + String.join(", ", actions)
                    + "." + DidYouMean.hint(words.action(), actions));
        }
        if (!AgentTemplate.covers(agents.types(), words.agent())) {
            List<String> matches =
                    words.action().equals("describe") ? AgentNames.matching(words.agent(), agents.types()) : List.of();
            if (matches.size() > 1) {
                throw new UsageError("the name is ambiguous; specify " + String.join(" or ", matches));
            }
            if (matches.size() == 1) {
                return new AgentCommand(agents, words.withAgent(matches.get(0)), terminal, active).run();
            }
            terminal.err(
                    PROGRAM + "unknown agent " + words.agent() + "."
                            + Nearest.to(words.agent(), agents.types())
                                    .map(near -> " Did you mean '" + near + "'?")
                                    .orElse("")
                            + " Run 'systole agent list' to see the installed agents; to add one, copy it to a deploy directory\n");
            return Status.NOT_INSTALLED.code();
        }
        try (OperationRunner runner = new OperationRunner(agents, OperationLedger.none())) {
            Calls calls = new Calls(words, agents, runner);
            Optional<String> conflict = ACTIVATING.contains(words.action()) && !words.force()
                    ? active.conflict(words.agent(), calls.metadata().parameters(), words.all())
                    : Optional.empty();
            if (conflict.isPresent()) {
                terminal.err(PROGRAM + "nothing was started, because " + conflict.get()
                        + ". Add --force only if it cannot run twice.\n");
                return ExitCode.UNSAFE.number();
            }
            words.keepSecretsOff(calls.metadata());
            return operation.isPresent() ? call(calls, operation.get()) : other(calls);
        }
    }

    private static List<String> actions() {
        SortedSet<String> all = new TreeSet<>(OTHER_ACTIONS);
        Arrays.stream(Operation.values()).map(Operation::key).forEach(all::add);
        return List.copyOf(all);
    }

    private int list() {
        List<String> found = agents.types().stream()
                .filter(type -> !type.startsWith(SET_ASIDE))
                .filter(type -> words.agent().isEmpty() || (type + ":").startsWith(words.agent() + ":"))
                .toList();
        if (words.json()) {
            terminal.out(line(found));
        } else {
            found.forEach(type -> terminal.out(type + remark(type) + "\n"));
        }
        if (found.isEmpty()) {
            terminal.err(PROGRAM + "no agent matches " + words.agent() + ":...\n");
        }
        return found.isEmpty() ? Status.NOT_INSTALLED.code() : 0;
    }

    /** Which of the two answers, where a plug-in and a script have one name. */
    private String remark(String type) {
        if (agents.types().contains(SET_ASIDE + type)) {
            return "\tnative; the script of that name is not used";
        }
        return agents.shadowing().contains(type) ? "\tscript; the native agent is not used" : "";
    }

    private int call(Calls calls, Operation operation) {
        Answer answer = calls.call(operation, words.probe(), List.of());
        if (words.json()) {
            Map<String, Object> json =
                    Json.object("agent", words.agent(), "resource", words.resource(), "node", words.node());
            json.putAll(answer.json());
            terminal.out(line(json));
        } else {
            terminal.out(words.agent() + " " + answer.text());
        }
        return answer.exit();
    }

    private static String line(Object json) {
        return Json.PLAIN.write(json) + "\n";
    }

    private int other(Calls calls) throws InterruptedException {
        return switch (words.action()) {
            case "check" -> check(calls);
            case "time" -> time(calls);
            default -> describe(calls);
        };
    }

    private int describe(Calls calls) throws InterruptedException {
        if (words.json()) {
            terminal.out(MetadataText.json(words.agent(), calls.metadata()));
        } else {
            terminal.out(
                    words.action().equals("describe")
                            ? MetadataText.text(words.agent(), calls.metadata())
                            : calls.xml());
        }
        return 0;
    }

    private int time(Calls calls) {
        Timing timing = new Timing(calls);
        Optional<Answer> wrong = timing.run(words.repeat());
        if (wrong.isPresent()) {
            terminal.err(PROGRAM + "the measurement failed: " + wrong.get().text());
            return wrong.get().exit() == 0 ? 1 : wrong.get().exit();
        }
        Map<String, Object> json = Json.object("agent", words.agent(), "rounds", words.repeat());
        json.putAll(timing.json());
        terminal.out(words.json() ? line(json) : timing.text());
        return 0;
    }

    private int check(Calls calls) {
        List<Map<String, Object>> printed = new ArrayList<>();
        List<Answer> answers = new Conformance(calls, answer -> {
                    printed.add(answer.json());
                    if (!words.json()) {
                        terminal.out(answer.text());
                    }
                })
                .run();
        long wrong = answers.stream().filter(answer -> !answer.asExpected()).count();
        if (words.json()) {
            terminal.out(line(Json.object(
                    "agent", words.agent(), "action", "check", "exit", wrong == 0 ? 0 : 1, "calls", printed)));
        } else {
            terminal.out(
                    wrong == 0
                            ? words.agent() + " passed the check: " + answers.size()
                                    + " calls returned the expected result.\n"
                            : words.agent() + " failed the check: " + wrong + " of " + answers.size()
                                    + " calls returned an unexpected result"
                                    + (answers.size() <= Conformance.LOOKS ? "; nothing was started" : "") + ".\n");
        }
        return wrong == 0 ? 0 : 1;
    }
}
