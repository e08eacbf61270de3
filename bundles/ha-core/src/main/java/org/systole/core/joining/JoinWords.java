package org.systole.core.joining;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.core.command.words.LocalSubcommands;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.core.joining.Join.Stop;

/**
 * What {@code systole join} was told.
 *
 * @param token as written: itself, {@code -} or {@code @FILE}
 * @param node a name other than the machine's own
 * @param again whether the machine may have been a node, whose settings are set aside
 * @param witness the instance of the witness unit that will run the node
 * @param addresses the local addresses to use; empty to choose them by the routes
 * @param devices by which names this machine has the devices of the cluster's nodes
 */
record JoinWords(
        String token,
        Path base,
        Optional<String> node,
        boolean again,
        boolean worker,
        boolean workersKey,
        Optional<String> witness,
        List<String> addresses,
        Map<String, String> devices) {
    static final int USAGE = 64;
    static final int CANNOT_READ = 66;
    static final int NO_ANSWER = 69;
    static final int CANNOT_WRITE = 73;
    static final int REFUSED = 77;

    static final Path BASE = Path.of("/var/lib/systole");

    static JoinWords parse(List<String> words, WitnessInstances instances) throws Stop {
        try {
            Parsed parsed = LocalSubcommands.JOIN.parse(words);
            Map<String, String> devices = new LinkedHashMap<>();
            for (String pair : parsed.values("interface")) {
                String[] names = pair.split("=", -1);
                if (names.length != 2 || names[0].isEmpty() || names[1].isEmpty()) {
                    throw wrong("--interface takes THEIRS=OURS, such as eth1=ens4");
                }
                devices.put(names[0], names[1]);
            }
            if (parsed.has("workers-key") && !parsed.has("worker")) {
                throw wrong("--workers-key requires --worker; a voter needs the cluster key");
            }
            if (parsed.has("workers-key") && parsed.has("cluster-key")) {
                throw wrong("--workers-key and --cluster-key cannot be combined");
            }
            if (parsed.has("cluster-key") && !parsed.has("worker")) {
                throw wrong("--cluster-key requires --worker; a voter always gets the cluster key");
            }
            Path base = parsed.value("base")
                    .or(() -> Optional.ofNullable(System.getenv("SYSTOLE_BASE")))
                    .filter(name -> !name.isEmpty())
                    .map(name -> Path.of(name).toAbsolutePath().normalize())
                    .orElse(BASE);
            Optional<String> witness = witness(parsed);
            if (parsed.has("address") && parsed.has("worker")) {
                throw wrong("--address does not apply to a worker, which listens on no port");
            }
            return new JoinWords(
                    parsed.operand(0, "the token"),
                    witness.map(instances::directory).orElse(base),
                    parsed.value("node"),
                    parsed.has("again"),
                    parsed.has("worker"),
                    parsed.has("worker") && !parsed.has("cluster-key"),
                    witness,
                    parsed.values("address"),
                    devices);
        } catch (UsageError e) {
            throw wrong(e.withoutHelpHint());
        }
    }

    private static Optional<String> witness(Parsed parsed) throws Stop {
        Optional<String> instance = parsed.value("witness");
        if (instance.isEmpty()) {
            return instance;
        }
        // The name becomes part of a user name, which has at most 31 characters.
        if (!instance.get().matches("[a-z0-9][a-z0-9-]{0,22}")) {
            throw wrong("--witness takes a name for the instance, of at most 23 lowercase letters, digits and hyphens");
        }
        for (String other : List.of("base", "worker", "again")) {
            if (parsed.has(other)) {
                throw wrong("--witness and --" + other + " cannot be combined");
            }
        }
        return instance;
    }

    private static Stop wrong(String why) {
        return new Stop(USAGE, why + "; see: systole join --help");
    }
}
