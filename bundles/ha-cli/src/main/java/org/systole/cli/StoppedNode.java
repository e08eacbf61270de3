package org.systole.cli;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.systole.api.model.NodeId;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.NodeReports;
import org.systole.core.model.Leadership;
import org.systole.core.report.NodeFolder;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;

/** A node that does not run: nothing is known of the cluster, and its files can be given away. */
final class StoppedNode implements ClusterAccess {
    private final NodeId self;
    private final NodeFolder folder;

    StoppedNode(Path base, String name) {
        this.self = new NodeId(name);
        this.folder = NodeFolder.stopped(base);
    }

    @Override
    public Snapshot snapshot() {
        Snapshot none = new NoCluster().snapshot();
        return new Snapshot(
                self,
                none.cib(),
                Leadership.NONE,
                false,
                none.present(),
                none.plan(),
                none.agents(),
                none.fencing(),
                none.problems());
    }

    @Override
    public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
        return new NoCluster().submit(verb, timeout);
    }

    @Override
    public NodeReports reports() {
        return new NodeReports() {
            @Override
            public SortedMap<NodeId, CompletableFuture<Part>> ask(Set<NodeId> nodes, Wanted wanted) {
                Part part = new Part(folder.files(wanted), "");
                return new TreeMap<>(Map.of(self, CompletableFuture.completedFuture(part)));
            }

            @Override
            public UnaryOperator<String> masking() {
                return folder.masking();
            }
        };
    }
}
