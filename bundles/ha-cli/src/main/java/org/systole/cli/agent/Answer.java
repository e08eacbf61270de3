package org.systole.cli.agent;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.core.executor.OperationRunner;
import org.systole.support.Json;
import org.systole.support.SkippedValidation;

/**
 * What an agent answered to one call.
 *
 * @param expected answers that a check takes for right; empty where nobody checks
 */
record Answer(Operation operation, OperationRunner.Outcome outcome, List<Status> expected) {
    Answer {
        expected = List.copyOf(expected);
    }

    Result result() {
        return outcome.result();
    }

    boolean asExpected() {
        return outcome.end() == OperationRunner.End.DONE && (expected.contains(result().status()) || isSkipped());
    }

    private boolean isSkipped() {
        return operation == Operation.VALIDATE && SkippedValidation.is(exit(), result().reason());
    }

    int exit() {
        return result().status().code();
    }

    static String shown(Status status) {
        return status.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " (" + status.code() + ")";
    }

    /** One line, then the steps. */
    String text() {
        String verdict = expected.isEmpty() || isSkipped()
                ? ""
                : asExpected()
                        ? "as expected  "
                        : "FAILED, expected "
                                + expected.stream().map(Answer::shown).collect(Collectors.joining(" or ")) + "  ";
        String reason = result().reason().isEmpty() ? "" : ": " + result().reason();
        StringBuilder text = new StringBuilder(verdict + operation.key() + " " + shown(result().status()) + " in "
                + millis(outcome.took()) + " ms" + reason + "\n");
        result().steps().forEach(step -> text.append("    %7s ms  %s%n".formatted(millis(step.took()), step.what())));
        return text.toString();
    }

    Map<String, Object> json() {
        Map<String, Object> json = Json.object(
                "action", operation.key(),
                "exit", exit(),
                "status", result().status().name().toLowerCase(Locale.ROOT),
                "end", outcome.end().name().toLowerCase(Locale.ROOT),
                "reason", result().reason(),
                "millis", new Json.Raw(millis(outcome.took())));
        if (!expected.isEmpty()) {
            // The released output has a space after each comma of this array.
            json.put(
                    "expected",
                    new Json.Raw(expected.stream().map(Status::code).toList().toString()));
            json.put("right", asExpected());
        }
        json.put(
                "steps",
                result().steps().stream()
                        .map(step -> Json.object("what", step.what(), "millis", new Json.Raw(millis(step.took()))))
                        .toList());
        return json;
    }

    private static String millis(Duration time) {
        return String.format(Locale.ROOT, "%.1f", time.toNanos() / 1e6);
    }
}
