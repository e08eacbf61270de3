package org.systole.cli.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.agent.ResourceAgent.Metadata;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.text.FileText;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.words.LocalSubcommands;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;

/**
 * What {@code systole agent} was told.
 *
 * @param open parameters that stood on the command line, where everybody can read them
 * @param all the parameters, those of the file too
 * @param repeat rounds of a measurement
 * @param timeout empty for the agent's own advice
 */
record AgentWords(
        String agent,
        String action,
        String resource,
        String node,
        Map<String, String> open,
        Map<String, String> all,
        Optional<Duration> timeout,
        int level,
        int repeat,
        boolean probe,
        boolean json,
        boolean force) {
    /** @param machine the machine's own name */
    static AgentWords parse(List<String> line, String machine, Terminal terminal) throws UsageError {
        Parsed words = LocalSubcommands.AGENT.parse(line);
        String agent = words.operand(0, "the agent, such as ocf:heartbeat:IPaddr2,");
        boolean lists = agent.equals("list") || agent.equals("describe");
        if (agent.equals("describe")) {
            words.operand(1, "the agent, such as IPaddr2,");
        }
        String action = lists ? agent : words.operand(1, "the action for " + agent + ", such as monitor,");
        if (words.operands().size() > 2) {
            throw new UsageError("'" + words.operands().get(2)
                    + "' is an unexpected argument; specify parameters as --param NAME=VALUE");
        }
        Map<String, String> open = new TreeMap<>();
        for (String pair : words.values("param")) {
            put(pair, "--param " + pair, open);
        }
        Map<String, String> all = fromFile(words, terminal);
        all.putAll(open);
        return new AgentWords(
                lists ? words.operands().stream().skip(1).findFirst().orElse("") : agent,
                action,
                words.value("resource").orElse("by_hand"),
                words.value("node").orElse(machine),
                open,
                all,
                timeout(words),
                number(words, "level", "0"),
                Math.max(1, number(words, "repeat", "5")),
                words.has("probe"),
                json(words),
                words.has("force"));
    }

    private static void put(String pair, String shown, Map<String, String> into) throws UsageError {
        if (!FileText.isIntact(pair)) {
            throw new UsageError(shown + " " + FileText.NOT_TEXT);
        }
        int equals = pair.indexOf('=');
        if (equals < 1) {
            throw new UsageError(shown + " is not of the form NAME=VALUE");
        }
        if (into.put(pair.substring(0, equals), pair.substring(equals + 1)) != null) {
            throw new UsageError("parameter " + pair.substring(0, equals) + " is given twice");
        }
    }

    private static Map<String, String> fromFile(Parsed words, Terminal terminal) throws UsageError {
        Map<String, String> read = new TreeMap<>();
        Optional<String> file = words.value("params-from");
        if (file.isEmpty()) {
            return read;
        }
        try {
            List<String> lines = FileText.lines(terminal.read(file.get()));
            for (int i = 0; i < lines.size(); i++) {
                if (!lines.get(i).isBlank() && !lines.get(i).startsWith("#")) {
                    put(lines.get(i).strip(), file.get() + ":" + (i + 1), read); // the line may hold a secret
                }
            }
            return read;
        } catch (IOException e) {
            throw new UsageError(e.getMessage());
        }
    }

    private static Optional<Duration> timeout(Parsed words) throws UsageError {
        Optional<String> given = words.value("timeout");
        if (given.isEmpty()) {
            return Optional.empty();
        }
        java.util.regex.Matcher parts =
                java.util.regex.Pattern.compile("([0-9]{1,7})(ms|s|min|m|h)?").matcher(given.get());
        if (!parts.matches() || Long.parseLong(parts.group(1)) == 0) {
            throw new UsageError(
                    "--timeout " + given.get() + " is not a positive duration, such as 20s, 500ms or 2min");
        }
        long number = Long.parseLong(parts.group(1));
        String unit = parts.group(2) == null ? "s" : parts.group(2);
        return Optional.of(
                switch (unit) {
                    case "ms" -> Duration.ofMillis(number);
                    case "s" -> Duration.ofSeconds(number);
                    case "h" -> Duration.ofHours(number);
                    default -> Duration.ofMinutes(number);
                });
    }

    private static int number(Parsed words, String option, String otherwise) throws UsageError {
        String number = words.value(option).orElse(otherwise);
        if (!number.matches("[0-9]{1,3}")) {
            throw new UsageError("--" + option + " " + number + " is not a number from 0 to 999");
        }
        return Integer.parseInt(number);
    }

    private static boolean json(Parsed words) throws UsageError {
        String form = words.value("output-as").orElse("text");
        if (!List.of("text", "json").contains(form)) {
            throw new UsageError("--output-as " + form + " is not supported; use text or json");
        }
        return form.equals("json");
    }

    /** Arguments of a process can be read by every user of the machine. */
    void keepSecretsOff(Metadata metadata) throws UsageError {
        for (Parameter parameter : metadata.parameters()) {
            if (parameter.secret() && open.containsKey(parameter.name())) {
                throw new UsageError(
                        "parameter " + parameter.name()
                                + " is secret, and all users can read a command's arguments; put it in a file and use --params-from FILE");
            }
        }
    }

    /** The names given, for messages. */
    List<String> names() {
        return List.copyOf(new TreeSet<>(all.keySet()));
    }

    AgentWords withAgent(String name) {
        return new AgentWords(name, action, resource, node, open, all, timeout, level, repeat, probe, json, force);
    }
}
