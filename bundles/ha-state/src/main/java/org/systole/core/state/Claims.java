package org.systole.core.state;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Digest;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.ResourceRecord;

/**
 * What only one resource can have: an address or a device in the cluster, a directory on a node. While something runs
 * that is to give such a thing up, because it was deleted or is to have another one, nothing else starts with it.
 * Resources that are configured to share one do so.
 */
public final class Claims {
    /** The names under which agents take them, with the words for people. */
    private static final Map<String, String> NAMES =
            Map.of("ip", "the address", "device", "the device", "directory", "the directory");

    private static final Set<String> OF_THE_NODE = Set.of("directory");

    private Claims() {}

    /**
     * Who still has what a resource is to start with: a sentence for the first; empty where nobody has. A probe would
     * find the other one's on the node and take it for the resource's own.
     */
    public static Optional<String> refusal(ClusterState state, Intent intent) {
        Map<String, String> wanted = intent.definition().map(Claims::of).orElse(Map.of());
        return wanted.isEmpty()
                ? Optional.empty()
                : state.nodes().values().stream()
                        .filter(node -> !intent.isProbe() || node.node().equals(intent.node()))
                        .flatMap(node -> node.resources(Unusual.OUTDATED, state.facts()).entrySet().stream()
                                .filter(r -> !state.facts().sameResource(r.getKey(), intent.resource()))
                                .flatMap(r -> outdated(state.facts(), r.getKey(), r.getValue())
                                        .flatMap(d -> shared(
                                                wanted, of(d), node.node().equals(intent.node())))
                                        .filter(name -> !state.facts().keeps(r.getKey(), name, wanted.get(name)))
                                        .map(name -> r.getKey() + " on " + node.node() + " still has " + NAMES.get(name)
                                                + " " + wanted.get(name))))
                        .findFirst();
    }

    /** What it runs with, and what it is being started with. */
    private static Stream<Definition> definitions(ResourceRecord record) {
        return Stream.concat(
                record.definition().stream(), record.pending().flatMap(ResourceRecord.Pending::definition).stream());
    }

    /** Those of them that are not the configured one. Nearly all run as configured and give nothing up. */
    static Stream<Definition> outdated(ResourceFacts facts, ResourceId resource, ResourceRecord record) {
        return definitions(record)
                .filter(d -> facts.definition(resource).filter(d::equals).isEmpty());
    }

    private static Map<String, String> of(Definition definition) {
        Map<String, String> claims = new TreeMap<>();
        definition.parameters().forEach((name, value) -> {
            if (NAMES.containsKey(name)) {
                claims.put(name, plain(value));
            }
        });
        return claims;
    }

    /** A word for each thing that the definition takes from all other nodes. */
    public static Stream<String> clusterWide(Definition definition) {
        return of(definition).entrySet().stream()
                .filter(claim -> !OF_THE_NODE.contains(claim.getKey()))
                .map(claim -> Digest.ofParameters(Map.of(claim.getKey(), claim.getValue())));
    }

    private static Stream<String> shared(Map<String, String> wanted, Map<String, String> held, boolean sameNode) {
        return wanted.keySet().stream()
                .filter(name -> sameNode || !OF_THE_NODE.contains(name))
                .filter(name -> wanted.get(name).equals(held.get(name)));
    }

    /** An address without the length of its network, a path without a slash at its end. */
    static String plain(String value) {
        String text = value.strip();
        boolean path = text.startsWith("/");
        return path ? text.replaceFirst("(?<=.)/+$", "") : text.replaceFirst("/\\d+$", "");
    }
}
