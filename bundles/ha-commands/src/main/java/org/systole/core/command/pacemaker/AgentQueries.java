package org.systole.core.command.pacemaker;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.UsageError;

/** Which agents the nodes offer, and what they say of themselves. */
final class AgentQueries {
    /** What nodes say beside the names of their agents. */
    private static final String OF_THE_NODE = "systole:";

    private AgentQueries() {}

    private static Map<String, TreeSet<String>> offered(Session session) {
        Map<String, TreeSet<String>> agents = new TreeMap<>();
        session.snapshot()
                .agents()
                .forEach((node, all) -> all.stream()
                        .filter(a -> !a.startsWith(OF_THE_NODE))
                        .forEach(a ->
                                agents.computeIfAbsent(a, x -> new TreeSet<>()).add(node.value())));
        return agents;
    }

    private static Stream<String[]> names(Session session) {
        return offered(session).keySet().stream().map(a -> a.split(":", 3));
    }

    /** Who answers to a name that both a plug-in and a script have, by node where they differ; empty for any other. */
    private static String chosen(Session session, String agent) {
        List<String> natives = having(session, OF_THE_NODE + "native:" + agent);
        List<String> scripts = having(session, OF_THE_NODE + "script:" + agent);
        if (natives.isEmpty() && scripts.isEmpty()) {
            return "";
        }
        if (scripts.isEmpty()) {
            return "\tnative; the script of that name is not used";
        }
        return natives.isEmpty()
                ? "\tscript; the native agent is not used"
                : "\tnative on " + String.join(" ", natives) + ", script on " + String.join(" ", scripts);
    }

    private static List<String> having(Session session, String mark) {
        return session.snapshot().agents().entrySet().stream()
                .filter(e -> e.getValue().contains(mark))
                .map(e -> e.getKey().value())
                .toList();
    }

    /** All agents and who has them; of one class, or class and provider, the types alone, as programs read them. */
    static ExitCode agents(Session session) throws Refusal {
        Optional<String> of = session.words()
                .value("list-agents")
                .filter(a -> !a.isEmpty())
                .or(() -> session.words().operands().stream().findFirst());
        Map<String, TreeSet<String>> agents = offered(session);
        // A service is listed once, without its suffix.
        List<String> withSuffix = agents.keySet().stream()
                .filter(a -> a.endsWith(".service") && agents.containsKey(a.substring(0, a.lastIndexOf('.'))))
                .toList();
        withSuffix.forEach(agents::remove);
        of.ifPresent(prefix -> agents.keySet().removeIf(a -> !(a + ":").startsWith(prefix + ":")));
        if (agents.isEmpty()) {
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    "No node has such an agent."
                            + DidYouMean.hint("", List.copyOf(offered(session).keySet())));
        }
        if (of.isPresent()) {
            agents.keySet().stream()
                    .map(a -> a.substring(a.lastIndexOf(':') + 1))
                    .distinct()
                    .sorted(String.CASE_INSENSITIVE_ORDER)
                    .forEach(session::println);
            return ExitCode.OK;
        }
        int everywhere = session.snapshot().agents().size();
        agents.forEach((agent, nodes) -> session.println(agent
                + (nodes.size() == everywhere ? "" : "\tonly on " + String.join(" ", nodes))
                + chosen(session, agent)));
        return ExitCode.OK;
    }

    static ExitCode standards(Session session) {
        names(session).map(a -> a[0]).distinct().forEach(session::println);
        return ExitCode.OK;
    }

    static ExitCode providers(Session session) {
        names(session).filter(a -> a.length == 3).map(a -> a[1]).distinct().forEach(session::println);
        return ExitCode.OK;
    }

    /** The providers that have an OCF agent of that type. */
    static ExitCode alternatives(Session session) throws Refusal, UsageError {
        String type = session.words().need("list-ocf-alternatives");
        List<String> found = names(session)
                .filter(a -> a.length == 3 && a[2].equals(type))
                .map(a -> a[1])
                .toList();
        if (found.isEmpty()) {
            throw new Refusal(ExitCode.NO_SUCH_OBJECT, "No provider has an OCF agent " + type + ".");
        }
        found.forEach(session::println);
        return ExitCode.OK;
    }

    /** What an agent says of itself, as OCF writes it. */
    static ExitCode metadata(Session session) throws Refusal, UsageError {
        String agent = session.words().need("show-metadata");
        Optional<String> said = session.cluster().describe(agent);
        if (said.isEmpty()) {
            TreeSet<String> nodes = offered(session).getOrDefault(agent, new TreeSet<>());
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    nodes.isEmpty()
                            ? "There is no agent '" + agent + "'."
                                    + DidYouMean.hint(
                                            agent, List.copyOf(offered(session).keySet()))
                            : "This node has no agent '" + agent + "'; run the command on " + String.join(" or ", nodes)
                                    + ".");
        }
        session.print(said.get().endsWith("\n") ? said.get() : said.get() + "\n");
        return ExitCode.OK;
    }
}
