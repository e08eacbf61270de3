package org.systole.core.command.pacemaker;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.report.OperationLine;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.core.command.ExitCode;
import org.systole.core.command.LocalAgents;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.core.state.Capabilities;

/**
 * Has the agent of a resource, or any agent, called on this node past the cluster: {@code --force-check --force-start}
 * and the like, and {@code --validate}. Output and exit code tell the agent's answer.
 */
final class AgentCalls {
    /** What there is to call, by the option that asks for it. */
    static final Map<String, Operation> TASKS = new TreeMap<>(Map.of(
            "force-check", Operation.MONITOR,
            "force-start", Operation.START,
            "force-stop", Operation.STOP,
            "force-promote", Operation.PROMOTE,
            "force-demote", Operation.DEMOTE,
            "validate", Operation.VALIDATE));

    private static final List<String> AGENT = List.of("class", "provider", "agent");
    private static final Duration USUAL = Duration.ofSeconds(20);

    private final Session session;
    private final Parsed words;
    private final String task;
    private final Operation operation;

    private AgentCalls(Session session, String task) {
        this.session = session;
        this.words = session.words();
        this.task = task;
        this.operation = TASKS.get(task);
    }

    static ExitCode run(Session session, String task) throws Refusal, UsageError {
        return new AgentCalls(session, task).run();
    }

    private ExitCode run() throws Refusal, UsageError {
        String self = session.snapshot().self().value();
        String node = CrmResource.node(session).orElse(self);
        if (!node.equals(self)) {
            throw new UsageError(
                    "--" + task + " calls the agent on the local node, " + self + "; run the command on " + node);
        }
        boolean agent = AGENT.stream().anyMatch(words::has);
        if (agent && words.has("resource")) {
            throw new UsageError("--resource cannot be combined with --class, --provider or --agent");
        }
        SortedMap<String, String> given = pairs(agent ? words.values("option") : words.operands());
        return agent ? ofAgent(given) : ofResource(given);
    }

    private ExitCode ofAgent(SortedMap<String, String> parameters) throws Refusal, UsageError {
        if (operation != Operation.VALIDATE && operation != Operation.MONITOR) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "--" + task
                            + " requires a configured resource, so that the cluster"
                            + " knows what is running: specify one with -r.");
        }
        String provider = words.value("provider").map(p -> p + ":").orElse("");
        String name = words.need("class") + ":" + provider + words.need("agent");
        if (session.cluster().describe(name).isEmpty()) {
            throw new UsageError(name + " is not a known resource");
        }
        Definition definition = new Definition(name, parameters);
        return call("", new ResourceId("test"), definition, new TreeMap<>(), USUAL);
    }

    private ExitCode ofResource(SortedMap<String, String> overrides) throws Refusal, UsageError {
        String given = words.need("resource");
        ResourceTree tree = new ResourceTree(session.cib());
        Element element = tree.resource(given);
        String id = element.name().equals("primitive") ? given : onlyOne(element);
        Primitive primitive = Configuration.of(
                        session.cib(),
                        EvaluationTime.of(
                                session.clock().instant(), session.clock().getZone()))
                .primitive(new ResourceId(id))
                .orElseThrow(() -> new Refusal(ExitCode.NO_SUCH_OBJECT, "There is no resource '" + id + "'."));
        if (primitive.fencing()) {
            throw new Refusal(
                    ExitCode.UNIMPLEMENTED,
                    "Operation " + task + " for " + given + " (" + primitive.agent()
                            + ") could not be executed (Error: Manual execution of the stonith standard is"
                            + " unsupported); to check the device, run: systole fencing drill");
        }
        if (primitive.unique() && !id.matches(".*:\\d+")) {
            throw new UsageError("the instances of " + id + " are globally unique; specify one, such as " + id + ":0");
        }
        overrides.forEach((name, value) -> session.println(
                "Overriding the cluster configuration for '" + given + "' with '" + name + "' = '" + value + "'"));
        Duration recommended = Capabilities.of(session.snapshot()
                        .agents()
                        .getOrDefault(session.snapshot().self(), new TreeSet<>()))
                .recommendedTimeout(primitive.agent(), operation.key());
        Duration limit = primitive.operation(operation.key(), Duration.ZERO).timeout(recommended);
        return call(given, new ResourceId(id), primitive.definition(), overrides, limit);
    }

    private String onlyOne(Element resource) throws Refusal {
        List<String> inside = ResourceTree.primitivesIn(resource);
        if (resource.name().equals("group") || inside.size() != 1) {
            throw new Refusal(
                    ExitCode.UNIMPLEMENTED,
                    "Sorry, the " + task + " option doesn't support group resources; members: "
                            + String.join(", ", inside));
        }
        return inside.get(0);
    }

    private ExitCode call(
            String shown, ResourceId resource, Definition with, SortedMap<String, String> overrides, Duration limit)
            throws Refusal, UsageError {
        if (words.has("dry-run") && operation != Operation.VALIDATE && operation != Operation.MONITOR) {
            session.println("Dry run, nothing was done.\nThe agent " + with.agent() + " would be called on "
                    + session.snapshot().self() + ": " + operation.key() + " " + resource);
            return ExitCode.OK;
        }
        Duration patience = session.patience(limit);
        LocalAgents.Outcome outcome = execute(
                new LocalAgents.Call(operation, resource, with, overrides, level(), patience, words.has("force")));
        String what = "Operation " + task + (shown.isEmpty() ? "" : " for " + shown) + " (" + with.agent() + ") ";
        if (!outcome.remark().isEmpty()) {
            session.remark(outcome.remark());
        }
        return switch (outcome.end()) {
            case DONE -> answered(what, shown, with, overrides, outcome);
            case TIMED_OUT ->
                throw new Refusal(
                        ExitCode.ERROR,
                        what
                                + "could not be executed (Timed Out: Resource agent did not exit within specified timeout, "
                                + patience.toSeconds() + "s" + reason(": ", outcome) + ")");
            case MISSING ->
                throw new Refusal(
                        ExitCode.NOT_INSTALLED,
                        what + "could not be executed (Not installed" + reason(": ", outcome) + ")");
            case REFUSED ->
                throw new Refusal(
                        ExitCode.UNSAFE,
                        "It is not safe to " + operation.key() + " " + shown + " here: " + outcome.reason());
            case NO_NODE ->
                throw new Refusal(
                        ExitCode.NOT_CONNECTED,
                        "calling an agent requires the local node; to call one without a node, use systole agent TYPE");
        };
    }

    private static String reason(String before, LocalAgents.Outcome outcome) {
        return outcome.reason().isEmpty() ? "" : before + outcome.reason();
    }

    private ExitCode answered(
            String what,
            String shown,
            Definition with,
            SortedMap<String, String> overrides,
            LocalAgents.Outcome outcome) {
        String code = String.valueOf(outcome.rc());
        String[] agent = with.agent().split(":", 3);
        Element action = Element.of("resource-agent-action", "action", task, "class", agent[0])
                .with("type", agent[agent.length - 1]);
        Element named = shown.isEmpty() ? action : action.with("rsc", shown);
        Element over = Element.of("overrides")
                .withChildren(overrides.entrySet().stream()
                        .map(o -> Element.of("override", "name", o.getKey(), "value", o.getValue(), "rsc", shown))
                        .toList());
        Element status = Element.of("agent-status", "code", code, "message", OperationLine.rcText(outcome.rc()))
                .with("execution_code", "0")
                .with("execution_message", "complete");
        Element answer = (agent.length == 3 ? named.with("provider", agent[1]) : named)
                .and(over)
                .and(outcome.reason().isEmpty() ? status : status.with("reason", outcome.reason()));
        session.answer(
                what + "returned " + code + " (" + OperationLine.rcText(outcome.rc()) + reason(": ", outcome) + ")",
                outcome.reason().isEmpty() ? answer : answer.and(said(code, outcome.reason())));
        return ExitCode.of(outcome.rc()).orElse(ExitCode.ERROR);
    }

    /** As a script writes on its standard error, where programs look for it. */
    private static Element said(String code, String reason) {
        return Element.of("command", "code", code)
                .and(Element.of("output", "source", "stderr", "text()", "ocf-exit-reason:" + reason + "\n"));
    }

    private int level() throws UsageError {
        String given = words.value(task).orElse("");
        if (!given.matches("\\d{0,3}")) {
            throw new UsageError("invalid check level '" + given + "'; use a number such as 10");
        }
        return given.isEmpty() ? 0 : Integer.parseInt(given);
    }

    /** Parameters given as {@code NAME=VALUE}. */
    static SortedMap<String, String> pairs(List<String> given) throws UsageError {
        SortedMap<String, String> pairs = new TreeMap<>();
        for (String word : given) {
            int equals = word.indexOf('=');
            if (equals < 1) {
                throw new UsageError("'" + word + "' is not a NAME=VALUE parameter such as ip=192.0.2.7");
            }
            pairs.put(word.substring(0, equals), word.substring(equals + 1));
        }
        return pairs;
    }

    private LocalAgents.Outcome execute(LocalAgents.Call call) {
        LocalAgents.Outcome outcome = session.cluster().agents().run(call);
        if (call.changes()) {
            session.record("agent called: " + outcome.end() + " " + outcome.rc() + " " + outcome.reason());
        }
        return outcome;
    }
}
