package org.systole.core.state.machine;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.Unusual;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.ResourceRecord;

/** Decides when duplicate address detection is reliable for the start of an IP address, and when it is unnecessary. */
public final class AddressStarts {
    private static final long MAX_MOVE_SECONDS = 2;

    private AddressStarts() {}

    /** Two nodes that check for an address at the same time would both find it free. */
    static Optional<String> refusal(ClusterState state, Intent intent) {
        if (!intent.operation().equals("start")) {
            return Optional.empty();
        }
        return intent.definition()
                .or(() -> state.facts().definition(intent.resource()))
                .flatMap(AddressStarts::address)
                .flatMap(address -> state.nodes().values().stream()
                        .flatMap(node -> node.resources(Unusual.STARTING, state.facts()).entrySet().stream())
                        .filter(other -> !state.facts().sameResource(other.getKey(), intent.resource()))
                        .filter(other -> address(other.getValue()).equals(Optional.of(address)))
                        .map(other -> other.getKey() + " is being started with the same address " + address)
                        .findFirst());
    }

    /**
     * The node from which the pending start takes over an address in a planned move. That node has just stopped it,
     * with the same parameters and without any failure, and no other resource may have the address.
     */
    public static Optional<NodeId> movedFrom(ClusterState state, NodeId target, ResourceId resource) {
        ResourceRecord here = state.node(target).resources().get(resource);
        if (here == null
                || !here.isStarting()
                || address(here).isEmpty()
                || !state.facts().exclusive(resource)) {
            return Optional.empty();
        }
        Intent start = here.pending().orElseThrow().intent();
        boolean failed = state.nodes().values().stream()
                .flatMap(node -> history(node, resource))
                .anyMatch(line -> !line.asExpected());
        return state.nodes().values().stream()
                .filter(node -> !failed && !node.node().equals(target))
                .filter(node -> history(node, resource)
                        .anyMatch(line -> line.operation().equals("stop")
                                && line.digest().equals(start.digest())
                                && state.time() - line.at() <= MAX_MOVE_SECONDS))
                .map(NodeRecord::node)
                .findFirst()
                .filter(source -> !isUsedByAnother(state, resource, address(here)));
    }

    private static Stream<OperationRecord> history(NodeRecord node, ResourceId resource) {
        return Stream.ofNullable(node.resources().get(resource)).flatMap(record -> record.history().values().stream());
    }

    private static boolean isUsedByAnother(ClusterState state, ResourceId resource, Optional<String> address) {
        return state.nodes().values().stream()
                .flatMap(node -> node.resources().entrySet().stream())
                .filter(other ->
                        !other.getKey().equals(resource) && !other.getValue().certainlyInactive())
                .anyMatch(other -> address(other.getValue()).equals(address));
    }

    private static Optional<String> address(ResourceRecord record) {
        return record.pending()
                .flatMap(ResourceRecord.Pending::definition)
                .or(record::definition)
                .flatMap(AddressStarts::address);
    }

    private static Optional<String> address(Definition definition) {
        return definition.agent().endsWith(":IPaddr2") || definition.agent().endsWith(":IPaddr")
                ? Optional.ofNullable(definition.parameters().get("ip"))
                        .map(ip -> ip.strip().split("/", -1)[0].toLowerCase(Locale.ROOT))
                : Optional.empty();
    }
}
