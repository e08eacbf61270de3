package org.systole.core.node.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Pvfs2Server;
import org.systole.core.model.NodeRanges;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.support.InputLimit;
import org.systole.support.Pvfs2Parser;
import org.systole.support.Pvfs2Setting;

/**
 * Reports the servers that this node's running PVFS2 servers expect, and that no resource runs. That happens when a
 * configuration is restored from before a server was added.
 */
public final class MissingPvfs2Servers implements NodeServices.Service {
    private static final Logger LOG = LoggerFactory.getLogger(MissingPvfs2Servers.class);
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    private final Supplier<NodeSnapshot> now;
    private final LocalSharedFiles files;
    private volatile List<Problem> problems = List.of();

    public MissingPvfs2Servers(Supplier<NodeSnapshot> now, LocalSharedFiles files) {
        this.now = now;
        this.files = files;
    }

    @Override
    public void register(NodeServices services) {
        services.repeat("systole-pvfs2-servers", INTERVAL, () -> {
            Map<Path, Path> copies = files.loadedCopies();
            problems = copies.isEmpty() ? List.of() : find(now.get().state().view(), copies);
        });
        services.reportProblems(() -> problems);
    }

    /** @param loadedCopies for each shared file, where the version is that a running resource has read */
    static List<Problem> find(Configuration configuration, Map<Path, Path> loadedCopies) {
        List<Problem> found = new ArrayList<>();
        loadedCopies.forEach((file, copy) -> {
            if (!Pvfs2Server.allOf(configuration, file.toString()).isEmpty()) {
                read(copy)
                        .map(text -> Pvfs2Parser.parse(file.toString(), text).aliases().stream()
                                .map(Pvfs2Setting::value)
                                .toList())
                        .map(aliases -> Pvfs2Server.withoutResource(configuration, aliases))
                        .filter(missing -> !missing.isEmpty())
                        .ifPresent(missing -> found.add(problem(file, missing)));
            }
        });
        return List.copyOf(found);
    }

    private static Problem problem(Path file, List<String> missing) {
        return ProblemCode.PVFS2_SERVER_MISSING.of(
                file,
                "no resource runs " + NodeRanges.list(missing, ", ") + " of " + file
                        + ", and no client can start without every server");
    }

    /** The problem {@code shared-file} reports a copy that cannot be read. */
    private static Optional<String> read(Path copy) {
        try {
            return Files.isRegularFile(copy)
                    ? Optional.of(new String(InputLimit.SETTINGS.read(copy), UTF_8))
                    : Optional.empty();
        } catch (IOException e) {
            LOG.debug("Cannot read {}", copy, e);
            return Optional.empty();
        }
    }
}
