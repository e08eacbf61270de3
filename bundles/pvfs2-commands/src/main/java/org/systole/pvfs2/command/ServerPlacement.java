package org.systole.pvfs2.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.systole.core.command.words.UsageError;

/**
 * The preferred node of each PVFS2 server, and the nodes to which it may fail over.
 *
 * @param domains consecutive nodes, whose last ones are the spares
 * @param confined whether servers are probed and run only within their domain
 */
record ServerPlacement(List<List<String>> domains, int spares, boolean confined) {
    /** With more nodes, probing every server on every node would exhaust a voter's heap. */
    private static final int MAX_DOMAIN_SIZE = 32;

    /** Nodes that are left over join the last domain. The default size is all nodes, or pairs in a large cluster. */
    static ServerPlacement of(
            List<String> nodes, boolean wholeCluster, Optional<String> domainSize, Optional<String> spares)
            throws UsageError {
        int size = domainSize.isPresent()
                ? number("domain-size", domainSize.get(), 2, Math.min(MAX_DOMAIN_SIZE, nodes.size()))
                : nodes.size() > MAX_DOMAIN_SIZE ? 2 : nodes.size();
        int count = nodes.size() / size;
        List<List<String>> domains = IntStream.range(0, count)
                .mapToObj(index -> nodes.subList(index * size, index == count - 1 ? nodes.size() : (index + 1) * size))
                .toList();
        return new ServerPlacement(
                domains, number("spares", spares.orElse("0"), 0, size - 1), count > 1 || !wholeCluster);
    }

    private static int number(String option, String text, int min, int max) throws UsageError {
        if (!text.matches("\\d{1,4}") || Integer.parseInt(text) < min || Integer.parseInt(text) > max) {
            throw new UsageError("--" + option + " must be a number from " + min + " to " + max + " for these nodes");
        }
        return Integer.parseInt(text);
    }

    List<String> nodes() {
        return domains.stream().flatMap(List::stream).toList();
    }

    /** The arguments of {@code constraint location} for the server with this index. */
    List<String> arguments(int server) {
        List<String> active = domains.stream()
                .flatMap(domain -> domain.stream().limit(domain.size() - spares))
                .toList();
        String preferred = active.get(server % active.size());
        List<String> arguments = new ArrayList<>(List.of("prefers", preferred + "=100"));
        if (confined) {
            domains.stream()
                    .filter(domain -> domain.contains(preferred))
                    .flatMap(List::stream)
                    .filter(node -> !node.equals(preferred))
                    .forEach(node -> arguments.add(node + "=0"));
            arguments.add("resource-discovery=exclusive");
        }
        return arguments;
    }
}
