package org.systole.management.bean;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** {@code type=Logging}. */
record LoggingBean(Operator operator) implements LoggingMXBean {
    @Override
    public String levels() {
        return operator.run(command());
    }

    @Override
    public String setLevel(String logger, String level) {
        return operator.run(command(logger, level));
    }

    @Override
    public String dryRun(String verb, String argument) {
        Verbs.known(verb, "setLevel");
        return operator.dryRun(
                command(Objects.requireNonNullElse(argument, "").strip().split("\\s+", -1)));
    }

    private static List<String> command(String... operands) {
        for (String operand : operands) {
            if (operand == null || operand.isBlank() || operand.startsWith("-")) {
                throw new IllegalArgumentException("'" + operand + "' is neither a logger nor a log level.");
            }
        }
        return Stream.concat(Stream.of("systole", "log", "level"), Stream.of(operands))
                .toList();
    }
}
