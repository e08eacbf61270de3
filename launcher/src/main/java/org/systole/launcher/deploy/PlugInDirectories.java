package org.systole.launcher.deploy;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Where the plug-ins of a process are.
 *
 * @param local a node's {@code deploy} directory
 * @param cluster where the plug-ins of the cluster are stored
 * @param shipped the plug-ins of the distribution
 * @param markers where activations in progress are recorded; without it, nothing is quarantined
 */
public record PlugInDirectories(Optional<Path> local, Optional<Path> cluster, Path shipped, Optional<Path> markers) {
    /** The directories of the node in {@code base}. */
    public static PlugInDirectories ofNode(Path base, Path shipped) {
        return new PlugInDirectories(
                Optional.of(base.resolve("deploy")),
                Optional.of(base.resolve("var/plugins")),
                shipped,
                Optional.of(base.resolve("var/quarantine")));
    }
}
