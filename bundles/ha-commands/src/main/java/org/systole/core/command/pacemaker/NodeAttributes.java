package org.systole.core.command.pacemaker;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.NodeAttribute;
import org.systole.core.command.session.CallerEnvironment;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.core.state.NodeRecord;

/** What {@code crm_attribute} and {@code crm_master} do with attributes of a node. */
final class NodeAttributes {
    private final Session session;
    private final Parsed words;
    private final boolean untilReboot;
    private final String scope;

    /** @param lifetime unless the command line names one */
    NodeAttributes(Session session, String lifetime) throws UsageError {
        this.session = session;
        this.words = session.words();
        this.untilReboot = untilReboot(words, lifetime);
        this.scope = untilReboot ? "status" : "nodes";
    }

    /**
     * How much a resource should be promoted on the node.
     *
     * @param resource empty for the one whose agent calls
     */
    static ExitCode promotion(Session session, Optional<String> resource) throws Refusal, UsageError {
        String of = resource.or(() -> CallerEnvironment.resource(session.terminal()))
                .orElseThrow(() -> new UsageError("no resource is specified, and $OCF_RESOURCE_INSTANCE is not set"));
        return new NodeAttributes(session, "reboot").run("master-" + of);
    }

    static boolean untilReboot(Parsed words, String defaultLifetime) throws UsageError {
        String asked = words.value("lifetime").orElse(defaultLifetime);
        if (!asked.equals("reboot") && !asked.equals("forever")) {
            throw new UsageError("lifetime '" + asked + "' is neither reboot nor forever");
        }
        return asked.equals("reboot");
    }

    /** The node that the command line names, or else the local one. */
    static String node(Session session) {
        Parsed words = session.words();
        return words.value("node")
                .or(() -> words.value("uname"))
                .orElse(session.snapshot().self().value());
    }

    static Pattern pattern(Parsed words) throws UsageError {
        try {
            return Pattern.compile(words.need("pattern"));
        } catch (PatternSyntaxException e) {
            throw new UsageError(
                    "--pattern " + e.getPattern() + " is not a valid regular expression: " + e.getDescription());
        }
    }

    static NodeAttribute attribute(Session session, String name) throws Refusal {
        return new NodeAttribute(
                session, node(session), name, session.words().has("utilization"), CrmAttribute.filter(session));
    }

    /** With the attributes that the command line names. */
    ExitCode run() throws Refusal, UsageError {
        if (words.has("utilization") && untilReboot) {
            throw new UsageError("utilization attributes are permanent; --lifetime reboot is not supported");
        }
        boolean changes = words.has("update") || words.has("delete");
        if (words.has("pattern")) {
            return alike(changes);
        }
        return changes || words.has("name") ? run(words.need("name")) : print(names(Pattern.compile(""), false));
    }

    private ExitCode run(String name) throws Refusal {
        NodeAttribute attribute = attribute(session, name);
        if (words.has("update")) {
            return attribute.set(words.value("update").orElse(""), untilReboot);
        }
        if (words.has("delete")) {
            return attribute.forget(untilReboot);
        }
        return untilReboot
                ? CrmAttribute.print(session, scope, name, attribute.transientValue())
                : CrmAttribute.print(session, scope, attribute.selection());
    }

    private ExitCode alike(boolean changes) throws Refusal, UsageError {
        if (changes && !untilReboot) {
            throw new UsageError("--pattern can change only transient attributes; add -l reboot");
        }
        List<String> names = names(pattern(words), changes);
        if (!changes) {
            return print(names);
        }
        for (String name : names) {
            run(name);
        }
        return ExitCode.OK;
    }

    private List<String> names(Pattern pattern, boolean changes) throws Refusal {
        return attribute(session, "").all(untilReboot).keySet().stream()
                .filter(name -> !name.startsWith(NodeRecord.PRIVATE))
                .filter(name -> !changes || !NodeRecord.isClusters(name))
                .filter(name -> pattern.matcher(name).find())
                .toList();
    }

    private ExitCode print(List<String> names) throws Refusal {
        if (names.isEmpty()) {
            throw new Refusal(ExitCode.NO_SUCH_OBJECT, "The node has no such attribute in " + scope + ".");
        }
        SortedMap<String, String> values = attribute(session, "").all(untilReboot);
        for (String name : names) {
            CrmAttribute.print(session, scope, name, Optional.of(values.getOrDefault(name, "")));
        }
        return ExitCode.OK;
    }
}
