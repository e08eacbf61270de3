package org.systole.core.node.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodePlugins;
import org.systole.core.plugin.PluginSet;

/**
 * Activates jars through the launcher, and lifts its quarantine where that is justified. The launcher quarantines a jar
 * after any death of the process during its activation, including a power failure. Used by one thread.
 */
final class JarActivator {
    private static final Logger log = LoggerFactory.getLogger(JarActivator.class);

    /** After how many interrupted activations a jar is still tried. */
    enum Retry {
        /** The rollout that was interrupted is still in progress. */
        NEVER(0),
        /** Other nodes run the jar. It may still end this node, so it must not be tried at every start. */
        ONCE(1),
        /** An administrator has asked for it again. */
        ALWAYS(Long.MAX_VALUE);

        private final long interruptions;

        Retry(long interruptions) {
            this.interruptions = interruptions;
        }
    }

    private final NodePlugins launcher;
    private final Path directory;

    /** @param directory has a file for each jar, which grows by one byte with each activation until one ends */
    JarActivator(NodePlugins launcher, Path directory) {
        this.launcher = launcher;
        this.directory = directory;
    }

    /** @param jars those of the set */
    NodePlugins.Outcome activate(PluginSet set, List<Path> jars, Retry retry) throws InterruptedException {
        List<Path> attempts = jars.stream()
                .map(jar -> directory.resolve(jar.getFileName() + ".attempts"))
                .toList();
        long interruptions = 0;
        try {
            for (Path file : attempts) {
                Files.createDirectories(directory);
                Files.write(
                        file,
                        new byte[] {'.'},
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND,
                        StandardOpenOption.DSYNC);
                interruptions = Math.max(interruptions, Files.size(file) - 1);
            }
        } catch (IOException e) {
            return new NodePlugins.Outcome(false, "cannot record the activation: " + e);
        }
        if (interruptions > 0 && interruptions <= retry.interruptions) {
            log.info("Trying {} again; the node's process ended during the last attempt.", set.describe());
            set.names().forEach(launcher::liftQuarantine);
        }
        NodePlugins.Outcome outcome = launcher.change(jars, set.removed());
        // Otherwise the files stay, so that a later request knows of the quarantine.
        if (outcome.succeeded() || interruptions <= retry.interruptions) {
            attempts.forEach(JarStore::discard);
        }
        return outcome;
    }
}
