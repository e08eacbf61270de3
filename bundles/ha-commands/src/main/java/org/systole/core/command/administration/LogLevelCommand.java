package org.systole.core.command.administration;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.systole.core.command.ExitCode;
import org.systole.core.command.LogLevels;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;

/** {@code systole log level [LOGGER [LEVEL]]}: shows or changes the log levels of the node that answers. */
public final class LogLevelCommand {
    private static final String ROOT = "ROOT";
    private static final String DEFAULT = "DEFAULT";
    private static final List<String> LEVELS = List.of("ERROR", "WARN", "INFO", "DEBUG", "TRACE", DEFAULT);

    private LogLevelCommand() {}

    public static ExitCode run(Session session) throws Refusal, UsageError {
        List<String> operands = session.words().operands().stream().skip(2).toList();
        LogLevels levels = session.cluster()
                .logLevels()
                .orElseThrow(() -> new Refusal(ExitCode.NOT_CONNECTED, "Log levels exist only on a running node."));
        if (operands.isEmpty()) {
            return show(session, levels.all());
        }
        String prefix = prefix(operands.getFirst());
        if (operands.size() == 1) {
            return show(session, Map.of(prefix, effective(levels.all(), prefix)));
        }
        String level = operands.get(1).toUpperCase(Locale.ROOT);
        if (!LEVELS.contains(level)) {
            throw new UsageError(
                    "'" + operands.get(1) + "' is not a log level; use one of " + String.join(", ", LEVELS));
        }
        return set(session, levels, prefix, level);
    }

    private static String prefix(String logger) throws UsageError {
        if (LEVELS.contains(logger.toUpperCase(Locale.ROOT))) {
            throw new UsageError("name the logger before the level, such as: systole log level ROOT " + logger);
        }
        if (!logger.matches("[\\w.$-]{1,200}")) {
            throw new UsageError("'" + logger + "' is not the name of a logger; use a package, a class or ROOT");
        }
        return logger.equalsIgnoreCase(ROOT) ? "" : logger;
    }

    private static String name(String prefix) {
        return prefix.isEmpty() ? ROOT : prefix;
    }

    /** Of the prefixes of one name, the longest is sorted last. */
    private static String effective(SortedMap<String, String> levels, String logger) {
        return levels.get(
                levels.keySet().stream().filter(logger::startsWith).toList().getLast());
    }

    private static void addData(Session session, Map<String, String> levels) {
        session.data("loggers", levels.entrySet(), "name level", it -> List.of(name(it.getKey()), it.getValue()));
    }

    private static ExitCode show(Session session, Map<String, String> levels) {
        addData(session, levels);
        levels.forEach((prefix, level) -> session.println(name(prefix) + " " + level));
        return ExitCode.OK;
    }

    private static ExitCode set(Session session, LogLevels levels, String prefix, String level) throws Refusal {
        String subject =
                "The log level of " + name(prefix) + " on " + session.snapshot().self();
        session.effect().announce(List.of("log level " + name(prefix) + " " + level));
        session.data("changed", true);
        addData(session, Map.of(prefix, level));
        if (session.isDryRun()) {
            session.println(subject + " would be " + level + ".");
            return ExitCode.OK;
        }
        levels.set(prefix, Optional.of(level).filter(word -> !word.equals(DEFAULT)));
        session.record("done: log level " + name(prefix) + " " + level);
        session.println(subject + " is " + effective(levels.all(), prefix)
                + (level.equals(DEFAULT) ? "." : " until the node restarts."));
        return ExitCode.OK;
    }
}
