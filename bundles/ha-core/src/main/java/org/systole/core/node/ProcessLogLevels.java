package org.systole.core.node;

import java.util.Optional;
import java.util.SortedMap;
import org.systole.boot.NodeProcess;
import org.systole.core.command.LogLevels;

/** Gives commands the log levels of the launcher. */
record ProcessLogLevels(NodeProcess process) implements LogLevels {
    @Override
    public SortedMap<String, String> all() {
        return process.logLevels();
    }

    @Override
    public void set(String prefix, Optional<String> level) {
        process.setLogLevel(prefix, level);
    }
}
