package org.systole.core.node.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodePlugins;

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

    NodePlugins.Outcome activate(String name, Path jar, Retry retry) throws InterruptedException {
        Path attempts = directory.resolve(jar.getFileName() + ".attempts");
        long interruptions;
        try {
            Files.createDirectories(directory);
            Files.write(
                    attempts,
                    new byte[] {'.'},
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND,
                    StandardOpenOption.DSYNC);
            interruptions = Files.size(attempts) - 1;
        } catch (IOException e) {
            return new NodePlugins.Outcome(false, "cannot record the activation: " + e);
        }
        NodePlugins.Outcome outcome = launcher.activate(jar);
        if (!outcome.succeeded() && interruptions > retry.interruptions) {
            return outcome; // the file stays, so that a later request knows of the quarantine
        }
        if (!outcome.succeeded() && interruptions > 0) {
            log.info("Trying the plug-in {} again; the node's process ended during its last activation.", name);
            launcher.remove(name);
            outcome = launcher.activate(jar);
        }
        try {
            Files.delete(attempts);
        } catch (IOException e) {
            log.debug("Cannot delete {}.", attempts, e);
        }
        return outcome;
    }
}
