package org.systole.core.node.file;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.process.Ticker;
import org.systole.core.command.SharedFiles;
import org.systole.core.model.SharedFileReport;
import org.systole.core.node.operation.AgentAttributes;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.FileUpdate;
import org.systole.core.state.LogLevel;
import org.systole.core.state.StoredFile;
import org.systole.core.state.report.SharedFileProblems;

/**
 * Stores the version of a shared file that all its running resources have read, and lists new resources among its
 * readers. Every voter does this, because any of them may lack the agent; the coordinator accepts the first request.
 */
public final class SharedFileAdoption implements NodeServices.Service {
    private static final Duration SUBMIT_LIMIT = Duration.ofSeconds(10);

    private final Supplier<NodeSnapshot> now;
    private final LocalSharedFiles local;
    private final SharedFiles files;
    private final AgentAttributes.Cluster cluster;
    private final OverdueRestarts overdue = new OverdueRestarts(Ticker.system());
    private CompletableFuture<?> submitted = CompletableFuture.completedFuture(null);

    public SharedFileAdoption(
            Supplier<NodeSnapshot> now, LocalSharedFiles local, SharedFiles files, AgentAttributes.Cluster cluster) {
        this.now = now;
        this.local = local;
        this.files = files;
        this.cluster = cluster;
    }

    @Override
    public void register(NodeServices services) {
        local.afterRefresh(this::adopt);
    }

    private void adopt() {
        ClusterState state = now.get().state();
        if (submitted.isDone() && state.level() >= LogLevel.STORED_FILES) {
            submitted = CompletableFuture.allOf(local.allReaders().entrySet().stream()
                    .flatMap(file -> update(state, file.getKey(), file.getValue(), files)
                            .or(() -> overdue.update(state, file.getKey(), file.getValue()))
                            .stream())
                    .map(update -> cluster.submit(new Verb.StoreFile(update, "the running resources"), SUBMIT_LIMIT))
                    .toArray(CompletableFuture<?>[]::new));
        }
    }

    static Optional<FileUpdate> update(ClusterState state, String file, List<ResourceId> readers, SharedFiles files) {
        Optional<StoredFile> stored = state.files().of(file);
        if (stored.isPresent()) {
            return stored.filter(known -> !known.readers().containsAll(readers))
                    .map(known -> FileUpdate.of(
                                    file,
                                    known.revision(),
                                    known.current().content().orElseThrow(),
                                    Stream.concat(known.readers().stream(), readers.stream())
                                            .toList())
                            .superseding(List.of(), known.sparedNode()));
        }
        Map<String, SharedFileReport> reports =
                SharedFileProblems.reports(state).get(file);
        List<String> versions = Stream.ofNullable(reports)
                .flatMap(nodes -> nodes.values().stream())
                .flatMap(report -> report.loaded().values().stream())
                .filter(version -> !version.equals(SharedFileReport.UNKNOWN))
                .distinct()
                .toList();
        return versions.size() != 1
                ? Optional.empty()
                : source(state, reports, versions.getFirst())
                        .flatMap(node -> files.loaded(node, file, versions.getFirst()))
                        .map(content -> FileUpdate.of(file, 0, content, readers));
    }

    /** A worker is trusted less than a voter, so it supplies no file that a voter needs. */
    private static Optional<NodeId> source(ClusterState state, Map<String, SharedFileReport> reports, String version) {
        boolean voterNeedsIt = reports.entrySet().stream()
                .anyMatch(node -> node.getValue().needed() && !state.isWorker(new NodeId(node.getKey())));
        return reports.entrySet().stream()
                .filter(node -> node.getValue().installed().equals(version)
                        || node.getValue().loaded().containsValue(version))
                .map(node -> new NodeId(node.getKey()))
                .filter(node -> !voterNeedsIt || !state.isWorker(node))
                .min(Comparator.comparing(state::isWorker));
    }
}
