package org.systole.core.node.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.model.SharedFileReport;
import org.systole.core.state.StoredFile;
import org.systole.core.state.StoredFiles;

/** Writes the stored version of shared files on this node. Thread-safe; a file that hangs delays no other. */
public final class SharedFileInstaller {
    private static final Logger LOG = LoggerFactory.getLogger(SharedFileInstaller.class);

    private final Map<Path, Copy> copies = new ConcurrentHashMap<>();

    /** What this process remembers of a file. It is also the file's lock. */
    private static final class Copy {
        /** The revision that it has dealt with. An earlier version that appears afterwards is an operator's edit. */
        private long revision;

        private boolean hasFailed;
    }

    /**
     * Replaces a missing or superseded file, and leaves an edit alone.
     *
     * @param found the version that the file had a moment ago
     * @return the version that it has now; unknown if it cannot be replaced
     */
    String refresh(Path file, String found, Supplier<StoredFiles> files, NodeId self) {
        Copy copy = copies.computeIfAbsent(file, _ -> new Copy());
        synchronized (copy) {
            Optional<StoredFile> stored = files.get().of(file.toString());
            if (stored.flatMap(known -> known.current().base64()).isEmpty()) {
                copy.revision = 0;
                return found;
            }
            StoredFile known = stored.get();
            String version = found.equals(known.current().digest()) ? found : FileVersions.read(file);
            boolean isSuperseded = copy.revision != known.revision()
                    && known.superseded().contains(version)
                    && !known.sparedNode().equals(Optional.of(self));
            if (version.equals(SharedFileReport.MISSING) || isSuperseded) {
                return write(file, known, copy).isEmpty() ? known.current().digest() : SharedFileReport.UNKNOWN;
            }
            copy.revision = known.revision();
            return version;
        }
    }

    /** Replaces any other content, because a resource is about to read the file. Returns the cause of a failure. */
    Optional<String> enforce(Path file, Supplier<StoredFiles> files) {
        Copy copy = copies.computeIfAbsent(file, _ -> new Copy());
        synchronized (copy) {
            return files.get()
                    .of(file.toString())
                    .filter(stored ->
                            !FileVersions.read(file).equals(stored.current().digest()))
                    .flatMap(stored -> write(file, stored, copy));
        }
    }

    private static Optional<String> write(Path file, StoredFile stored, Copy copy) {
        try {
            byte[] content = stored.current().content().orElseThrow(() -> new IOException("it has not arrived"));
            FileReplacement.install(file, content, stored::knows);
            LOG.info("Wrote {} of {}.", stored.current(), file);
            copy.revision = stored.revision();
            copy.hasFailed = false;
            return Optional.empty();
        } catch (IOException e) {
            String failure = "cannot write the cluster's version of " + file + ": " + e;
            if (!copy.hasFailed) {
                LOG.warn("SY-1419 This node {}. Resources that read the file cannot start here.", failure);
            }
            copy.hasFailed = true;
            return Optional.of(failure);
        }
    }
}
