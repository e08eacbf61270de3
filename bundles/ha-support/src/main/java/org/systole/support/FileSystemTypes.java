package org.systole.support;

import java.util.List;

/** Which disks several nodes may mount at once, for the file system agent and for the verifier. */
public final class FileSystemTypes {
    /** Cluster file systems, and those that are never written. */
    private static final List<String> SHAREABLE =
            List.of("gfs", "gfs2", "ocfs2", "cvfs", "gpfs", "acfs", "iso9660", "squashfs", "erofs", "cramfs", "romfs");

    private FileSystemTypes() {}

    public static boolean isShareable(String type, List<String> mountOptions) {
        return SHAREABLE.contains(type) && !mountOptions.contains("lockproto=lock_nolock");
    }
}
