package org.systole.cli;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ExitCode;
import org.systole.core.command.FencingTools;
import org.systole.core.model.Leadership;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;

/**
 * For programs that need no cluster: an empty one that refuses every change.
 *
 * @param fencing what is known of fencing drivers without a node
 * @param metadata that of each resource agent
 */
record NoCluster(FencingTools fencing, Function<String, Optional<String>> metadata) implements ClusterAccess {
    NoCluster() {
        this(FencingTools.NONE, agent -> Optional.empty());
    }

    @Override
    public Optional<String> describe(String agent) {
        return metadata.apply(agent);
    }

    @Override
    public Snapshot snapshot() {
        return new Snapshot(
                new NodeId("localhost"),
                Element.of("cib").and(Element.of("configuration")).and(Element.of("status")),
                Leadership.NONE,
                false,
                new TreeSet<>(),
                Optional.empty(),
                new TreeMap<>(),
                List.of(),
                List.of());
    }

    @Override
    public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
        return CompletableFuture.completedFuture(
                new Answer.Refused(ExitCode.NOT_CONNECTED.number(), "This command needs a running node."));
    }
}
