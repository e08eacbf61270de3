package org.systole.core.node.crash;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.plugin.ClusterPlugins;
import org.systole.core.plugin.PluginFile;
import org.systole.core.state.ClusterState;
import org.systole.core.status.PluginCrash;
import org.systole.core.status.PluginCrash.Evidence;

/** The crashes that this node knows: those in the configuration, and those on their way there. Thread-safe. */
final class CrashRecords {
    /** How long a crash is kept that suspends nothing, or that cannot be stored. */
    static final Duration MEMORY = Duration.ofHours(1);

    private static final Logger log = LoggerFactory.getLogger(CrashRecords.class);

    private final Map<String, PluginCrash> unstored = new LinkedHashMap<>();

    /** A late report of one of these must not undo an operator's {@code plugin resume}. */
    private final Set<String> seen = new HashSet<>();

    private List<PluginCrash> stored = List.of();
    private volatile List<PluginCrash> all = List.of();

    synchronized void add(Collection<PluginCrash> crashes) {
        for (PluginCrash crash : crashes) {
            if (crash.evidence() == Evidence.SILENCE) {
                unstored.put("silent " + crash.id(), crash);
                log.info("Noted for a few minutes: {}.", crash.describe());
            } else if (seen.add(crash.id())) {
                unstored.put(crash.id(), crash);
                log.error("SY-1620 A plug-in may have ended a node: {}.", crash.describe());
            }
        }
        update();
    }

    /** Takes the value of the cluster option. */
    synchronized void stored(String option) {
        stored = PluginCrash.parse(option);
        for (PluginCrash crash : stored) {
            seen.add(crash.id());
            unstored.remove(crash.id());
        }
        update();
    }

    synchronized void expire(long now) {
        unstored.values()
                .removeIf(crash -> now - crash.time()
                        > (crash.evidence() == Evidence.SILENCE ? SuspensionRules.SILENCE_MEMORY : MEMORY).toSeconds());
        update();
    }

    private void update() {
        all = Stream.concat(stored.stream(), unstored.values().stream()).toList();
    }

    List<PluginCrash> all() {
        return all;
    }

    /** Those that the coordinator has yet to store. */
    synchronized List<PluginCrash> unstored() {
        return unstored.values().stream()
                .filter(crash -> crash.evidence() != Evidence.SILENCE)
                .toList();
    }

    synchronized boolean isStored(List<PluginCrash> crashes) {
        return stored.equals(crashes);
    }

    /** What the option should hold. A new crash is always stored first, which ends the reports of other nodes. */
    synchronized List<PluginCrash> wanted(ClusterState state, SuspensionRules rules) {
        return Stream.concat(stored.stream().filter(crash -> !isObsolete(crash, state, rules)), unstored().stream())
                .toList();
    }

    private static boolean isObsolete(PluginCrash crash, ClusterState state, SuspensionRules rules) {
        boolean old = rules.now() - crash.time() > MEMORY.toSeconds();
        boolean deleted = state.configuration()
                .descendants()
                .noneMatch(element -> element.id().equals(crash.subject()));
        return (old && (deleted || !rules.suspends(crash))) || isReplaced(crash, state);
    }

    /** Whether the plug-in was updated or removed on every node, including those that are down. */
    private static boolean isReplaced(PluginCrash crash, ClusterState state) {
        Collection<ClusterPlugins.Inventory> inventories =
                state.plugins().inventories().values();
        return !crash.checksum().isEmpty()
                && state.plugins().inventories().containsKey(new NodeId(crash.node()))
                && inventories.stream()
                        .flatMap(inventory -> inventory.files().stream())
                        .filter(file -> file.isActive() || file.state().equals("starting"))
                        .map(PluginFile::sha256)
                        .noneMatch(sha256 -> sha256.startsWith(crash.checksum()));
    }
}
