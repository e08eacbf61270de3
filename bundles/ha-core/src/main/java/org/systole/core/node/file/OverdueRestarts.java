package org.systole.core.node.file;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.process.Deadline;
import org.systole.api.process.Ticker;
import org.systole.core.controller.event.UnmanagedResources;
import org.systole.core.state.ClusterState;
import org.systole.core.state.FileUpdate;
import org.systole.core.state.StoredFile;
import org.systole.core.state.report.SharedFileProblems;

/**
 * Completes the change of a shared file whose command has stored it for new resources, and was lost before it had
 * restarted the others. Not thread-safe.
 */
final class OverdueRestarts {
    /** A command that is alive requests the restarts within seconds. */
    static final Duration PATIENCE = Duration.ofSeconds(15);

    private final Ticker ticker;
    private final Map<String, Deadline> waits = new HashMap<>();

    /** One request for each version, so that an agent that misreports its version causes no endless restarts. */
    private final Map<String, StoredFile.Version> requested = new HashMap<>();

    private record Running(NodeId node, ResourceId resource, String version) {}

    OverdueRestarts(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Call it regularly. */
    Optional<FileUpdate> update(ClusterState state, String file, List<ResourceId> readers) {
        Optional<StoredFile> stored = state.files().of(file);
        Optional<FileUpdate> update = stored.filter(known -> !known.current().equals(requested.get(file)))
                .flatMap(known -> restarts(state, file, known, readers));
        if (update.isEmpty()) {
            waits.remove(file);
        } else if (waits.computeIfAbsent(file, _ -> Deadline.in(PATIENCE, ticker))
                .passed()) {
            waits.remove(file);
            requested.put(file, stored.orElseThrow().current());
            return update;
        }
        return Optional.empty();
    }

    /** Only if all readers run, some with the stored version and the others with one that it has replaced. */
    private static Optional<FileUpdate> restarts(
            ClusterState state, String file, StoredFile stored, List<ResourceId> readers) {
        List<Running> running = running(state, file);
        List<Running> outdated = running.stream()
                .filter(one -> !one.version().equals(stored.current().digest()))
                .toList();
        if (outdated.isEmpty()
                || outdated.size() == running.size()
                || !running.stream().map(Running::resource).toList().containsAll(readers)
                || outdated.stream()
                        .anyMatch(one -> !stored.knows(one.version())
                                || UnmanagedResources.isUnmanaged(state, one.node(), one.resource()))) {
            return Optional.empty();
        }
        List<ResourceId> restarted = outdated.stream().map(Running::resource).toList();
        return stored.current()
                .content()
                .map(content -> FileUpdate.of(file, stored.revision(), content, readers)
                        .restartingAllExcept(readers.stream()
                                .filter(reader -> !restarted.contains(reader))
                                .toList()));
    }

    private static List<Running> running(ClusterState state, String file) {
        return Stream.ofNullable(SharedFileProblems.reports(state).get(file))
                .flatMap(nodes -> nodes.entrySet().stream())
                .flatMap(node -> node.getValue().loaded().entrySet().stream()
                        .map(loaded -> new Running(
                                new NodeId(node.getKey()), new ResourceId(loaded.getKey()), loaded.getValue())))
                .toList();
    }
}
