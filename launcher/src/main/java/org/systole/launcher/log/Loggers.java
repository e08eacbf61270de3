package org.systole.launcher.log;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;

/** The loggers of a process, and their levels, which can change while it runs. Thread-safe. */
public final class Loggers implements ILoggerFactory {
    /** What the file has in any case: details of Systole, but for those of each message between the nodes. */
    private static final Threshold KEPT =
            Threshold.parse("INFO,org.systole=DEBUG,org.systole.core.transport=INFO,org.systole.core.replication=INFO");

    private final Map<String, LineLogger> loggers = new ConcurrentHashMap<>();
    private final LogSink sink;
    private final Threshold initial;
    private Threshold current;

    Loggers(LogSink sink, Threshold initial) {
        this.sink = sink;
        this.initial = initial;
        this.current = initial;
    }

    @Override
    public Logger getLogger(String name) {
        LineLogger known = loggers.get(name);
        return known == null ? create(name) : known;
    }

    private synchronized Logger create(String name) {
        return loggers.computeIfAbsent(name, _ -> new LineLogger(name, current.of(name), KEPT.of(name), sink));
    }

    /** The levels by the prefix of a logger's name. The empty prefix has the level of all others. */
    public synchronized SortedMap<String, String> levels() {
        SortedMap<String, String> levels =
                new TreeMap<>(Map.of("", current.general().name()));
        current.byPrefix().forEach((prefix, level) -> levels.put(prefix, level.name()));
        return levels;
    }

    /** Without a level, returns to the one that the process started with. */
    public synchronized void setLevel(String prefix, Optional<String> level) {
        current = level.map(word -> current.with(prefix, Threshold.level(word)))
                .orElseGet(() -> current.restore(prefix, initial));
        loggers.forEach((name, logger) -> logger.showFrom(current.of(name)));
    }
}
