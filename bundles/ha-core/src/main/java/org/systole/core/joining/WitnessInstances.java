package org.systole.core.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.systole.api.text.FileText;
import org.systole.core.joining.Join.Stop;
import org.systole.core.settings.BadSettings;
import org.systole.core.settings.HaCf;
import org.systole.core.transport.Ports;
import org.systole.support.InputLimit;

/**
 * The instances of {@code systole-witness@.service} on this machine. Their ports are read from their settings, because
 * an instance may be stopped, and opens some ports only on demand.
 *
 * @param root the parent of their directories
 * @param ownNode the directory of the machine's regular node, if it has one
 */
record WitnessInstances(Path root, Path ownNode) {
    static final WitnessInstances LOCAL = new WitnessInstances(Path.of("/var/lib/systole-witness"), JoinWords.BASE);

    private static final int FIRST_UNPRIVILEGED_PORT = 1024;
    private static final int DEFAULT_PORT = 3335;
    private static final int LAST_PORT = 65_535 - Ports.WORKERS;
    private static final List<Integer> OFFSETS = List.of(0, Ports.BESIDE, Ports.JOINING, Ports.WORKERS);

    /** One network of another node on this machine. */
    private record Use(Path directory, HaCf.Medium medium) {
        boolean collides(String address, int port) {
            // A multicast line does not say which address the node uses.
            boolean sameAddress = !(medium instanceof HaCf.Medium.Unicast unicast)
                    || unicast.addresses().contains(address);
            return sameAddress && OFFSETS.contains(Math.abs(port - portOf(medium)));
        }
    }

    static String unit(String instance) {
        return "systole-witness@" + instance;
    }

    Path directory(String instance) {
        return root.resolve(instance);
    }

    /** An existing directory belongs to the instance's user, so root must not write into it. */
    void requireNew(String instance) throws Stop {
        if (Files.exists(directory(instance), LinkOption.NOFOLLOW_LINKS)) {
            throw new Stop(
                    JoinWords.CANNOT_WRITE,
                    directory(instance) + " already exists; choose another name, or stop that instance and delete its"
                            + " data as in docs/how-to/witness.md");
        }
    }

    /** @param addresses of the new instance, one for each network */
    void requireFreePorts(HaCf settings, List<String> addresses) throws Stop {
        List<Use> uses = uses();
        for (int network = 0; network < addresses.size(); network++) {
            HaCf.Medium medium = settings.media().get(network);
            String address = addresses.get(network);
            int port = portOf(medium);
            Optional<Use> other = collision(uses, address, port);
            if (other.isEmpty() && port >= FIRST_UNPRIVILEGED_PORT) {
                continue;
            }
            String free = IntStream.rangeClosed(DEFAULT_PORT, LAST_PORT)
                    .filter(candidate -> addresses.stream()
                            .allMatch(own -> collision(uses, own, candidate).isEmpty()))
                    .mapToObj(candidate -> " to " + candidate)
                    .findFirst()
                    .orElse("");
            boolean byAddress = medium instanceof HaCf.Medium.Unicast && port >= FIRST_UNPRIVILEGED_PORT;
            throw new Stop(
                    JoinWords.REFUSED,
                    "the cluster's port " + port
                            + other.map(use -> " collides on " + address + " with port " + portOf(use.medium()) + " of "
                                            + use.directory())
                                    .orElse(" needs root, which a witness does not have")
                            + ". Change the cluster's port" + free
                            + (byAddress ? ", or choose another address of this machine with --address" : "")
                            + "; see docs/how-to/witness.md");
        }
    }

    private static Optional<Use> collision(List<Use> uses, String address, int port) {
        return uses.stream().filter(use -> use.collides(address, port)).findFirst();
    }

    private static int portOf(HaCf.Medium medium) {
        return medium instanceof HaCf.Medium.Unicast unicast ? unicast.port() : ((HaCf.Medium.Multicast) medium).port();
    }

    private List<Use> uses() throws Stop {
        List<Path> directories = new ArrayList<>(List.of(ownNode));
        if (Files.isDirectory(root)) {
            try (Stream<Path> entries = Files.list(root)) {
                entries.sorted().forEach(directories::add);
            } catch (IOException e) {
                throw new Stop(JoinWords.CANNOT_READ, root + " cannot be read (" + e + "); run this as root");
            }
        }
        return directories.stream()
                .flatMap(directory -> media(directory.resolve("ha.cf")).stream().map(m -> new Use(directory, m)))
                .toList();
    }

    /** A node without valid settings cannot start, and must not keep others from joining. */
    private static List<HaCf.Medium> media(Path file) {
        try {
            return Files.isRegularFile(file)
                    ? HaCf.parse(file.toString(), FileText.lines(InputLimit.SETTINGS.read(file)))
                            .media()
                    : List.of();
        } catch (IOException | BadSettings e) {
            return List.of();
        }
    }
}
