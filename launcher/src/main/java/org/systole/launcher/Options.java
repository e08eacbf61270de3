package org.systole.launcher;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.core.command.words.LocalSubcommands;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.launcher.deploy.Deployer;

/**
 * What {@code systole node} was told.
 *
 * @param home where the distribution is
 * @param base the node's directory
 * @param nodeName the node's name if it is not the machine's
 * @param witness whether the node only votes
 * @param minimal whether it loads only the core
 * @param drainLimit how long stopping in peace may take; after it the process ends with everything it still runs
 * @param plugInLimit how long a plug-in may take to start or to stop
 */
record Options(
        Path home,
        Path base,
        Optional<String> nodeName,
        boolean witness,
        boolean minimal,
        Duration drainLimit,
        Duration plugInLimit) {
    private static final Duration DRAIN_LIMIT = Duration.ofMinutes(20);

    /** @param words what stands behind {@code systole node} */
    static Options parse(Path home, List<String> words, Map<String, String> environment) throws Refusal {
        try {
            Parsed parsed = LocalSubcommands.NODE.parse(words);
            if (parsed.has("minimal") && !parsed.has("witness")) {
                throw new Refusal(Refusal.USAGE, "--minimal requires --witness, because resources need plug-ins");
            }
            String base = parsed.has("base")
                    ? parsed.need("base")
                    : environment.getOrDefault("SYSTOLE_BASE", "/var/lib/systole");
            return new Options(
                    home,
                    Path.of(base).toAbsolutePath().normalize(),
                    Optional.ofNullable(parsed.has("node") ? parsed.need("node") : environment.get("SYSTOLE_NODE")),
                    parsed.has("witness"),
                    parsed.has("minimal"),
                    drainLimit(environment),
                    plugInLimit(environment));
        } catch (UsageError e) {
            throw new Refusal(
                    Refusal.USAGE,
                    words.stream().anyMatch(word -> word.matches("(un)?(standby|maintenance)|attribute|utilization"))
                            ? "this runs a node; to change one, use systole standby, systole online, systole maintenance"
                                    + " or systole attribute"
                            : words.stream().anyMatch(word -> word.matches("list|show|status"))
                                    ? "this runs a node; to list the nodes, run: systole status"
                                    : e.getMessage());
        }
    }

    private static Duration plugInLimit(Map<String, String> environment) throws Refusal {
        String text = environment.getOrDefault("SYSTOLE_PLUGIN_LIMIT", "");
        if (text.isEmpty()) {
            return Deployer.DEFAULT_LIMIT;
        }
        if (!text.matches("[1-9][0-9]{0,3}")) {
            throw new Refusal(
                    Refusal.USAGE, "SYSTOLE_PLUGIN_LIMIT=" + text + " is not a number of seconds from 1 to 9999");
        }
        return Duration.ofSeconds(Integer.parseInt(text));
    }

    private static Duration drainLimit(Map<String, String> environment) throws Refusal {
        String text = environment.getOrDefault("SYSTOLE_STOP_LIMIT", "");
        try {
            return text.isEmpty() ? DRAIN_LIMIT : Duration.ofSeconds(Integer.parseUnsignedInt(text));
        } catch (NumberFormatException e) {
            throw new Refusal(Refusal.USAGE, "SYSTOLE_STOP_LIMIT=" + text + " is not a whole number of seconds");
        }
    }
}
