package org.systole.core.command.program;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.cib.settings.Literals;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;

/** Selects the failures of one operation. Without an action, it selects all. */
record FailedOperation(Optional<String> action, Optional<String> interval) {
    /** The end of the name of its fail count, such as {@code #monitor_10000}; empty without an action. */
    String suffix(Session session) throws UsageError {
        if (action.isEmpty()) {
            return "";
        }
        String time = interval.orElse("0");
        Duration span = Literals.duration(time)
                .orElseThrow(() -> new UsageError(
                        session.wording("--interval ", "interval=") + time + " is not a duration such as 10s"));
        return "#" + action.get() + "_" + span.toMillis();
    }

    /** Those of the resources that have such a failure on the node, or on any node. */
    List<String> only(Session session, Optional<NodeId> node, List<String> resources) throws UsageError {
        String operation = suffix(session);
        return operation.isEmpty()
                ? resources
                : resources.stream()
                        .filter(r -> session.cluster().attributes().entrySet().stream()
                                .filter(n -> node.isEmpty() || n.getKey().equals(node.get()))
                                .anyMatch(n -> n.getValue().containsKey("fail-count-" + r + operation)))
                        .toList();
    }
}
