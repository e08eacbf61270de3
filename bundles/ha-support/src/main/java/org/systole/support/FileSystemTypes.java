package org.systole.support;

import java.util.List;

/** Which disks several nodes may mount at once, for the file system agent, the verifier and the status. */
public final class FileSystemTypes {
    /** Cluster file systems, and those that are never written. */
    private static final List<String> SHAREABLE =
            List.of("gfs", "gfs2", "ocfs2", "cvfs", "gpfs", "acfs", "iso9660", "squashfs", "erofs", "cramfs", "romfs");

    private static final String DISKLESS_TYPE = "nfs4?|tmpfs|ramfs|overlay|fuse([.].*)?|bind";
    private static final String LOCAL_TYPE = "ext[234]|xfs|btrfs|jfs|reiserfs|f2fs|vfat|exfat|ntfs3?";
    private static final String DISK_NAME = "/dev/.*|-[LU].*|(LABEL|UUID|PARTLABEL|PARTUUID|ID)=.*";

    private FileSystemTypes() {}

    /** Whether these parameters mount a disk that a second machine would corrupt. The type may be empty. */
    public static boolean isForOneMachine(String type, String device, List<String> mountOptions) {
        if (mountOptions.contains("bind") || mountOptions.contains("rbind") || type.matches(DISKLESS_TYPE)) {
            return false;
        }
        if (SHAREABLE.contains(type)) {
            return !isShareable(type, mountOptions);
        }
        return type.matches(LOCAL_TYPE) || device.matches(DISK_NAME) || mountOptions.contains("loop");
    }

    public static boolean isShareable(String type, List<String> mountOptions) {
        return SHAREABLE.contains(type) && !mountOptions.contains("lockproto=lock_nolock");
    }
}
