package org.systole.simulator.story;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.cluster.SimulatedCluster;

/**
 * A command as in {@code root@node1$ systole batch <<< FIRST LINE ;; SECOND LINE}. Single quotes enclose an argument.
 *
 * @param input the standard input
 */
public record CommandLine(String user, NodeId node, List<String> arguments, String input) {
    private static final Pattern TEXT = Pattern.compile("([\\w.-]+)@([\\w.-]+)\\$ (.*?)(?: <<< (.*))?");
    private static final Pattern ARGUMENT = Pattern.compile("'([^']*)'|\\S+");

    /** Empty if the text is not a command. */
    public static Optional<CommandLine> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        List<String> arguments = ARGUMENT.matcher(parts.group(3))
                .results()
                .map(argument -> argument.group(1) == null ? argument.group() : argument.group(1))
                .toList();
        String input = parts.group(4) == null ? "" : parts.group(4).replace(" ;; ", "\n") + "\n";
        return Optional.of(new CommandLine(parts.group(1), new NodeId(parts.group(2)), arguments, input));
    }

    /** The same with one more argument. */
    public CommandLine with(String argument) {
        return new CommandLine(
                user,
                node,
                Stream.concat(arguments.stream(), Stream.of(argument)).toList(),
                input);
    }

    public Shell.Result run(SimulatedCluster cluster) {
        return new Shell(cluster).run(node, user, arguments, input);
    }
}
