package org.systole.agent.filesystem;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.systole.api.linux.Mount;

/**
 * Finds out whether the kernel still has the file system of a resource open although no mount shows it, as after
 * {@code umount -l}. The kernel lists open ext2 to ext4, XFS, F2FS and btrfs file systems in sysfs.
 */
record DetachedUse(Call call, Source source) {
    /** Only for a disk that the resource had mounted here: nodes in containers share one kernel. */
    boolean exists() {
        return call.records()
                .recall(call.settings())
                .map(MountRecords.Recorded::mount)
                .filter(mount -> source.wholeDisk().is(mount))
                .filter(mount -> source.wholeDisk().mounts(call.mounts()).isEmpty())
                .filter(this::isOpen)
                .isPresent();
    }

    String reason() {
        return call.settings().device()
                + " is not mounted but still in use by the kernel, as after umount -l or in a frozen file system;"
                + " stop the processes that have files open on it";
    }

    private boolean isOpen(Mount mount) {
        Path sys = call.machine().sys();
        String number = BlockDevice.number(Path.of(mount.source())).orElse(mount.device());
        try {
            Path name = sys.resolve("dev/block/" + number).toRealPath().getFileName();
            if (!mount.fsType().equals("btrfs")) {
                String driver = mount.fsType().startsWith("ext") ? "ext4" : mount.fsType();
                return Files.exists(sys.resolve("fs").resolve(driver).resolve(name));
            }
            try (Stream<Path> all = Files.list(sys.resolve("fs/btrfs"))) {
                return all.anyMatch(one -> Files.exists(one.resolve("devices").resolve(name)));
            }
        } catch (IOException e) {
            return false; // the disk is gone, so nothing reaches it any more
        }
    }
}
