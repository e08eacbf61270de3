package org.systole.core.command.pacemaker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.systole.api.model.NodeId;
import org.systole.cib.change.Increment;
import org.systole.cib.settings.Literals;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.ChangeSubmitter;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;
import org.systole.core.request.Verb;
import org.systole.core.state.NodeRecord;

/** {@code attrd_updater}: by which agents set attributes of nodes that end with the node's life. */
public final class AttrdUpdater implements Command {
    private static final List<String> TASKS =
            List.of("update", "update-both", "update-delay", "query", "delete", "refresh");

    @Override
    public Syntax syntax() {
        return new Syntax(
                "attrd_updater",
                "shows and changes transient node attributes, which are cleared when the node reboots",
                List.of(
                        "-n NAME [-N NODE] -U VALUE | -D [-d DELAY] [-p]",
                        "-n NAME [-N NODE] -B VALUE -d DELAY",
                        "-n NAME -Q [-N NODE | -A]"),
                List.of(
                        Option.value('n', "name", "NAME", "the attribute name"),
                        Option.value('P', "pattern", "REGEX", "all attributes whose name matches"),
                        Option.value('U', "update", "VALUE", "set the value; value++ and value+=N increment it"),
                        Option.value('v', "update", "VALUE", "same as -U (older spelling)"),
                        Option.value('B', "update-both", "VALUE", "set the value and the delay"),
                        Option.flag('Y', "update-delay", "set the delay"),
                        Option.flag('Q', "query", "print the value"),
                        Option.flag('D', "delete", "delete the attribute"),
                        Option.flag('R', "refresh", "ignored (for compatibility)"),
                        Option.value('d', "delay", "SECONDS", "how long to wait for changes from other nodes"),
                        Option.value('N', "node", "NODE", "the node; default: the local node"),
                        Option.flag('A', "all", "with --query: all nodes"),
                        Option.flag('p', "private", "do not write a new attribute to the CIB"),
                        Option.value('l', "lifetime", "TIME", "ignored; the lifetime is always reboot"),
                        Option.value('s', "set", "SET", "ignored; there is only one set"),
                        Option.flag('q', "quiet", "ignored; changes print nothing"),
                        Option.ignored('S', "section", "SECTION"),
                        Common.VERBOSE),
                List.of("attrd_updater -n pingd -U 100 -d 5", "attrd_updater -n pingd -Q -A"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        List<String> tasks = words.given(TASKS);
        if (tasks.size() != 1) {
            throw new UsageError("specify exactly one command: -U VALUE, -B VALUE, -Y, -D, -Q or -R");
        }
        String task = tasks.get(0);
        if (task.equals("refresh")) {
            return ExitCode.OK;
        }
        if (!words.has("pattern")) {
            words.need("name");
        }
        String node = words.value("node")
                .filter(n -> !n.isEmpty())
                .orElse(session.snapshot().self().value());
        NodeId of = session.node(node);
        if (task.equals("query")) {
            return query(session, of);
        }
        boolean needsDelay = task.startsWith("update-");
        if (needsDelay && !words.has("delay")) {
            throw new UsageError("--" + task + " requires -d SECONDS");
        }
        for (String name : names(session, of)) {
            change(session, of, name);
        }
        return ExitCode.OK;
    }

    private static void change(Session session, NodeId node, String name) throws Refusal, UsageError {
        Parsed words = session.words();
        Optional<String> before = Optional.ofNullable(of(session, node).get(name));
        Optional<String> asked = words.value("update").or(() -> words.value("update-both"));
        Optional<String> value = words.has("update-delay") ? before : asked.map(v -> Increment.resolve(v, before));
        new ChangeSubmitter(session)
                .take(new Verb.TakeAttribute(
                        node, name, value, session.origin(), delay(words), asked.flatMap(Increment::parse)));
    }

    private static Optional<Duration> delay(Parsed words) throws UsageError {
        if (!words.has("delay")) {
            return Optional.empty();
        }
        String given = words.need("delay");
        return Optional.of(Literals.duration(given)
                .orElseThrow(() -> new UsageError("--delay " + given + " is not a duration such as 5s")));
    }

    private static SortedMap<String, String> of(Session session, NodeId node) {
        return session.cluster().attributes().getOrDefault(node, new TreeMap<>());
    }

    /** As the cluster keeps them: whether an attribute is private is decided when it is new. */
    private static List<String> names(Session session, NodeId node) throws UsageError {
        Parsed words = session.words();
        if (words.has("pattern")) {
            Pattern pattern = NodeAttributes.pattern(words);
            return of(session, node).keySet().stream()
                    .filter(name -> words.has("query") || !NodeRecord.isClusters(name))
                    .filter(name -> pattern.matcher(shown(name)).find())
                    .toList();
        }
        String name = words.need("name");
        boolean known = session.cluster().attributes().values().stream().anyMatch(all -> all.containsKey(name));
        boolean hidden = session.cluster().attributes().values().stream()
                .anyMatch(all -> all.containsKey(NodeRecord.PRIVATE + name));
        return List.of(hidden || words.has("private") && !known ? NodeRecord.PRIVATE + name : name);
    }

    private static String shown(String name) {
        return name.startsWith(NodeRecord.PRIVATE) ? name.substring(NodeRecord.PRIVATE.length()) : name;
    }

    private static ExitCode query(Session session, NodeId node) throws Refusal, UsageError {
        List<String> lines = new ArrayList<>();
        List<NodeId> nodes = session.words().has("all")
                ? List.copyOf(session.cluster().attributes().keySet())
                : List.of(node);
        for (NodeId one : nodes) {
            SortedMap<String, String> values = of(session, one);
            for (String name : names(session, one)) {
                if (values.containsKey(name)) {
                    lines.add("name=\"" + shown(name) + "\" host=\"" + one + "\" value=\"" + values.get(name) + "\"");
                }
            }
        }
        if (lines.isEmpty()) {
            throw new Refusal(ExitCode.NO_SUCH_OBJECT, "No such attribute is set.");
        }
        lines.forEach(session::println);
        return ExitCode.OK;
    }
}
