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
 * @param devices by which names this machine has the devices of the cluster's nodes
 */
record JoinWords(
        String token,
        Path base,
        Optional<String> node,
        boolean again,
        boolean worker,
        boolean workersKey,
        Map<String, String> devices) {
    static final int USAGE = 64;
    static final int CANNOT_READ = 66;
    static final int NO_ANSWER = 69;
    static final int CANNOT_WRITE = 73;
    static final int REFUSED = 77;

    static final Path BASE = Path.of("/var/lib/systole");

    static JoinWords parse(List<String> words) throws Stop {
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
            Path base = parsed.value("base")
                    .or(() -> Optional.ofNullable(System.getenv("SYSTOLE_BASE")))
                    .filter(name -> !name.isEmpty())
                    .map(name -> Path.of(name).toAbsolutePath().normalize())
                    .orElse(BASE);
            return new JoinWords(
                    parsed.operand(0, "the token"),
                    base,
                    parsed.value("node"),
                    parsed.has("again"),
                    parsed.has("worker"),
                    parsed.has("workers-key"),
                    devices);
        } catch (UsageError e) {
            throw wrong(e.withoutHelpHint());
        }
    }

    private static Stop wrong(String why) {
        return new Stop(USAGE, why + "; see: systole join --help");
    }
}
