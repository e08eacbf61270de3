package org.systole.pvfs2.command.file;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.process.Bounded;
import org.systole.api.process.Command;
import org.systole.pvfs2.support.Pvfs2Programs;

/**
 * What a machine provides for PVFS2 servers. For one thread and one command.
 *
 * @param hasProgram takes an absolute path or a name
 * @param generation of the server program that is found without {@code server_path}
 * @param resolver the addresses of a host, which are none for an unknown one; empty if the resolver does not respond
 */
public record Pvfs2Installation(
        Predicate<String> hasProgram,
        Supplier<Generation> generation,
        Function<String, Optional<Set<String>>> resolver) {
    /** A remedy suggests the first address of a host. */
    private static final Comparator<String> IPV4_FIRST =
            Comparator.comparing((String address) -> address.contains(":")).thenComparing(Comparator.naturalOrder());

    private static final Duration LIMIT = Duration.ofSeconds(3);

    /** How the program is told which server it is. */
    enum Generation {
        /** Up to PVFS2 2.6. */
        SERVER_FILE,
        ALIAS,
        UNKNOWN
    }

    public static Pvfs2Installation local() {
        Pvfs2Programs programs = Pvfs2Programs.installed();
        Map<String, Generation> generations = new TreeMap<>();
        Map<String, Optional<Set<String>>> hosts = new TreeMap<>();
        return new Pvfs2Installation(
                program -> programs.find(program).isPresent(),
                () -> programs.server("")
                        .map(path -> generations.computeIfAbsent(path, Pvfs2Installation::readGeneration))
                        .orElse(Generation.UNKNOWN),
                // After one timeout, no further host is looked up.
                host -> hosts.containsValue(Optional.<Set<String>>empty())
                        ? Optional.empty()
                        : hosts.computeIfAbsent(host, Pvfs2Installation::resolve));
    }

    private static Generation readGeneration(String program) {
        try {
            Command.Completed help = Command.of(program, "-h").run(LIMIT);
            if (Pvfs2Programs.takesAlias(help.out() + help.err())) {
                return Generation.ALIAS;
            }
            return help.ok() ? Generation.SERVER_FILE : Generation.UNKNOWN;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Generation.UNKNOWN;
        }
    }

    private static Optional<Set<String>> resolve(String host) {
        try {
            return Bounded.run(LIMIT, () -> lookUp(host));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static Set<String> lookUp(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host))
                    .map(InetAddress::getHostAddress)
                    .collect(Collectors.toCollection(() -> new TreeSet<>(IPV4_FIRST)));
        } catch (UnknownHostException e) {
            return new TreeSet<>();
        }
    }
}
