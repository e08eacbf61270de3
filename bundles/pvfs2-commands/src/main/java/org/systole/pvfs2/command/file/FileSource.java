package org.systole.pvfs2.command.file;

import java.io.IOException;
import java.util.Optional;
import org.systole.core.command.session.Session;

/** Where a command reads the configuration files of PVFS2. */
@FunctionalInterface
public interface FileSource {
    byte[] read(String path) throws IOException;

    /** The caller's file, or else the cluster's, because a node that runs no server has no copy. */
    static FileSource localOrStored(Session session) {
        return path -> {
            try {
                return session.terminal().read(path);
            } catch (IOException e) {
                return stored(session, path).orElseThrow(() -> e);
            }
        };
    }

    /** Empty unless the caller is an administrator. */
    static Optional<byte[]> stored(Session session, String path) {
        return session.cluster()
                .sharedFiles()
                .flatMap(files -> files.stored().of(Pvfs2Server.normalized(path)))
                .flatMap(file -> file.current().content());
    }
}
