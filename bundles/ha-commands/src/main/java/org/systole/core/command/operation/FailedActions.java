package org.systole.core.command.operation;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport.Failure;
import org.systole.cib.report.OperationLine;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.state.codec.CibRendering;

/** Selects and describes the failed operations that have been neither cleaned up nor expired. */
public final class FailedActions {
    private FailedActions() {}

    /** Returns all of them, the newest first. */
    public static List<Failure> newestFirst(Snapshot snapshot) {
        return snapshot.report().failures().stream()
                .sorted(Comparator.comparingLong((Failure f) -> f.operation().at())
                        .reversed())
                .toList();
    }

    /** Returns those that are not only kept for display after a restart or a retry. */
    public static List<Failure> unrecovered(Snapshot snapshot) {
        Set<List<String>> recovered = snapshot.cib()
                .childOrEmpty("status")
                .descendants()
                .filter(line -> line.attribute(CibRendering.DISPLAY_ONLY).isPresent())
                .map(FailedActions::key)
                .collect(Collectors.toSet());
        return snapshot.report().failures().stream()
                .filter(f -> !recovered.contains(List.of(f.node(), f.operation().id())))
                .toList();
    }

    private static List<String> key(Element line) {
        return List.of(line.attribute("on_node", ""), line.id());
    }

    /** Such as {@code not running} or {@code timed out}. */
    public static String result(OperationLine operation) {
        return operation.status() == 0
                ? operation.rcText()
                : operation.statusText().toLowerCase(Locale.ROOT);
    }

    /** The result, followed by the agent's reason if it gave one. */
    public static String resultAndReason(OperationLine operation) {
        return result(operation) + (operation.reason().isEmpty() ? "" : ", " + operation.reason());
    }
}
