package org.systole.core.command.pacemaker;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.rule.Score;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;
import org.systole.core.request.Verb;

/** {@code crm_failcount}: how often a resource failed on a node. */
public final class CrmFailcount implements Command {
    @Override
    public Syntax syntax() {
        return new Syntax(
                "crm_failcount",
                "shows or clears the fail count of a resource on a node",
                List.of("-r RESOURCE [-N NODE] -G [-n OPERATION [-I INTERVAL]]", "-r RESOURCE [-N NODE] -D"),
                List.of(
                        Option.value('r', "resource", "RESOURCE", "the resource")
                                .alias("resource-id"),
                        Option.flag('G', "query", "print the count").alias("get-value"),
                        Option.flag('D', "delete", "clear the resource's failures on the node")
                                .alias("delete-attr"),
                        Option.value('v', "update", "0", "same as --delete").alias("attr-value"),
                        Option.value('N', "node", "NODE", "the node; default: the local node")
                                .alias("node-uname"),
                        Option.value('U', "uname", "NODE", "same as --node (Heartbeat's spelling)"),
                        Option.value('n', "operation", "OPERATION", "failures of this operation only"),
                        Option.value('I', "interval", "INTERVAL", "the interval of that operation"),
                        Option.flag('q', "quiet", "print the value only"),
                        Option.flag('Q', "quiet", "same as -q (older spelling)"),
                        Common.LONG_TIMEOUT,
                        Common.REASON,
                        Common.DRY_RUN,
                        Option.ignored('i', "attr-id", "ID"),
                        Option.ignored('l', "lifetime", "TIME"),
                        Common.VERBOSE),
                List.of("crm_failcount -r server1 -N node2 -G", "crm_failcount -r server1 -N node2 -D"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        String resource = words.need("resource");
        NodeId node = session.node(NodeAttributes.node(session));
        if (!words.value("update").orElse("0").equals("0")) {
            throw new UsageError("a fail count can only be set to 0");
        }
        if (words.has("delete") || words.has("update")) {
            return session.submit(new Verb.CleanUp(new ResourceId(resource), Optional.of(node), session.origin()));
        }
        String counted = "fail-count-" + resource + CrmResource.operation(words).suffix(session);
        SortedMap<String, String> attributes = session.cluster().attributes().getOrDefault(node, new TreeMap<>());
        int count = attributes.entrySet().stream()
                .filter(a -> a.getKey().equals(counted) || a.getKey().startsWith(counted + "#"))
                .map(Map.Entry::getValue)
                .mapToInt(value -> Score.of(value, 0))
                .reduce(0, Score::add);
        String text = Score.text(count);
        session.println(words.has("quiet") ? text : "scope=status  name=" + counted + " value=" + text);
        return ExitCode.OK;
    }
}
