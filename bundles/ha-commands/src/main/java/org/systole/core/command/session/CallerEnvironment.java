package org.systole.core.command.session;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The environment of whoever runs a command: agents are told there which resource they are called for. Linux has it as
 * a file of the caller, so that it comes by the way that all files do.
 */
public final class CallerEnvironment {
    private static final String FILE = "/proc/self/environ";

    private CallerEnvironment() {}

    /** The resource whose agent calls; empty for everybody else. */
    public static Optional<String> resource(Terminal terminal) {
        return value(terminal, "OCF_RESOURCE_INSTANCE").filter(id -> !id.isEmpty());
    }

    /** The value of a variable; empty where it is not set. */
    public static Optional<String> value(Terminal terminal, String name) {
        try {
            String all = new String(terminal.read(FILE), StandardCharsets.UTF_8);
            return Stream.of(all.split("\0"))
                    .filter(line -> line.startsWith(name + "="))
                    .map(line -> line.substring(name.length() + 1))
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty(); // who calls by another way than a shell has none
        }
    }
}
