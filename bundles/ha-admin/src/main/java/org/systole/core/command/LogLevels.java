package org.systole.core.command;

import java.util.Optional;
import java.util.SortedMap;

/** The log levels of the node that answers. */
public interface LogLevels {
    /** By the prefix of a logger's name; the longest match counts. The empty prefix is always there. */
    SortedMap<String, String> all();

    /**
     * Changes the level of a prefix until the node's process ends.
     *
     * @param level the name of an SLF4J level; empty for the level that the process started with
     */
    void set(String prefix, Optional<String> level);
}
