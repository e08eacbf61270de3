package org.systole.api.agent;

import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * An agent whose resources read a file that must be identical on all nodes. The cluster stores the version that the
 * resources first run with, and writes it on a node before it starts or reloads one there. It reports local edits, and
 * resources that run with different versions.
 */
@ConsumerType
public interface SharedConfiguration {
    /**
     * Names the file of a resource. Every node in the resource's scope calls it after a change of the configuration,
     * whether or not the resource runs there. It must answer from the request alone, without any I/O.
     *
     * @param request a validation with the resource's parameters
     * @return empty if the parameters name no such file
     */
    Optional<Declaration> sharedFile(ResourceAgent.Request request);

    /**
     * A file that must be identical on all nodes.
     *
     * @param file its absolute path
     * @param loadedCopy where the agent keeps a copy of the version that the running resource has read. While the
     *     resource runs and this copy is missing, the cluster reports the version as unknown
     * @param command a subcommand of {@code systole} that checks and applies a changed file. For any other text, the
     *     remedy is {@code systole file apply}
     */
    record Declaration(Path file, Path loadedCopy, String command) {
        public Declaration {
            if (!file.isAbsolute() || !loadedCopy.isAbsolute()) {
                throw new IllegalArgumentException(file + " and " + loadedCopy + " must be absolute paths");
            }
            Objects.requireNonNull(command);
        }
    }
}
