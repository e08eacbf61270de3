package org.systole.core.command.program;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.cib.settings.Literals;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;

/** The operation that {@code --operation} and {@code --interval} name, in the words of fail counts. */
final class FailedOperation {
    private FailedOperation() {}

    /** Such as {@code #monitor_10000}; empty where none is named. */
    static String named(Parsed words) throws UsageError {
        if (!words.has("operation")) {
            return "";
        }
        String interval = words.value("interval").orElse("0");
        Duration span = Literals.duration(interval)
                .orElseThrow(() -> new UsageError("--interval " + interval + " is not a duration such as 10s"));
        return "#" + words.need("operation") + "_" + span.toMillis();
    }

    /** Of these resources those with such a failure on the node, or on any; all where no operation is named. */
    static List<String> only(Session session, Optional<NodeId> node, List<String> resources) throws UsageError {
        String operation = named(session.words());
        return operation.isEmpty()
                ? resources
                : resources.stream()
                        .filter(r -> session.cluster().attributes().entrySet().stream()
                                .filter(n -> node.isEmpty() || n.getKey().equals(node.get()))
                                .anyMatch(n -> n.getValue().containsKey("fail-count-" + r + operation)))
                        .toList();
    }
}
