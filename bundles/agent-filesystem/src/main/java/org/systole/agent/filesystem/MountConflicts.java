package org.systole.agent.filesystem;

import java.nio.file.Path;
import java.util.Optional;
import org.systole.api.agent.Checked;
import org.systole.api.linux.Mount;
import org.systole.api.linux.MountTable;

/** Finds a mount that does not belong to a resource, and that its start would hide or its stop would remove. */
record MountConflicts(Call call) {
    Optional<String> find(Checked<Source> found, String point, MountTable table) {
        Settings settings = call.settings();
        ResourceMounts resource = ResourceMounts.of(call, found, point, table);
        Optional<Mount> own = table.at(point)
                .filter(mount -> resource.source().isRefused()
                        ? mount.source().equals(settings.device())
                        : resource.source().value().is(mount));
        if (own.isPresent()) {
            // The cluster adopts such a mount, unless it runs the resource on another node.
            return own.filter(_ -> settings.request().meta().containsKey("active_elsewhere") && resource.isExclusive())
                    .flatMap(this::outsideCluster);
        }
        Optional<String> inDirectory = table.mounts().stream()
                .filter(mount -> !isBanned() && isWithin(mount, point) && !isReleased(mount))
                // An NFS server's state is commonly mounted over the kernel's rpc_pipefs.
                .filter(mount -> mount.point().equals(point)
                        || mount.source().contains("/")
                        || call.records().hasOwner(mount))
                .findFirst()
                .map(mount -> "directory=" + settings.directory() + " of " + settings.resource()
                        + " holds another mount, " + mount.source() + " on " + mount.point()
                        + "; correct device or directory, or unmount that");
        if (inDirectory.isPresent() || !resource.isExclusive()) {
            return inDirectory;
        }
        // Resources that share a disk exclude each other when they start.
        return resource.source().value().mounts(table).stream().findFirst().flatMap(this::outsideCluster);
    }

    /** Whether the resource never starts on this node, so that only a mount of its disk matters here. */
    boolean isBanned() {
        return call.settings().request().meta().containsKey("banned");
    }

    private Optional<String> outsideCluster(Mount mount) {
        Settings settings = call.settings();
        return isReleased(mount) || call.records().hasOwner(mount)
                ? Optional.empty()
                : Optional.of("device=" + settings.device() + " of " + settings.resource() + " is mounted on "
                        + mount.point() + " outside the cluster; correct device, or unmount it");
    }

    /** Whether the same change stops the resource that has this mount. */
    private boolean isReleased(Mount mount) {
        return call.settings()
                .request()
                .meta()
                .getOrDefault("released_directories", "")
                .lines()
                .anyMatch(directory -> isWithin(mount, directory.strip()));
    }

    private static boolean isWithin(Mount mount, String directory) {
        return Path.of(mount.point()).startsWith(Path.of(directory).normalize());
    }
}
