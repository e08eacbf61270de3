package org.systole.agent.filesystem;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.linux.Mount;
import org.systole.api.linux.MountTable;

/** Tells whether what is mounted is what should be, and, as deep as it is asked to look, whether it works. */
final class MountMonitor {
    static final int READ_LEVEL = 10;
    static final int WRITE_LEVEL = 20;

    /** Types that can only be read, so that this is no sign of trouble. */
    private static final List<String> ONLY_READ = List.of("squashfs", "iso9660", "erofs", "udf");

    private static final String LUSTRE = "lustre";

    private static final Duration STAT_LIMIT = Duration.ofSeconds(2);

    private final Call call;
    private final Probes probes;

    MountMonitor(Call call, Probes probes) {
        this.call = call;
        this.probes = probes;
    }

    Result monitor() throws InterruptedException {
        MountTable table = call.mounts();
        Checked<String> point = MountPoint.of(call, table);
        if (point.isRefused()) {
            return call.steps().refused(point);
        }
        Checked<Source> found = call.finder().find(call.settings(), table);
        ResourceMounts resource = ResourceMounts.of(call, found, point.value(), table);
        Optional<Mount> there = table.at(resource.point());
        Optional<Mount> mount = resource.atDirectory(table).stream().reduce((first, second) -> second);
        if (found.isRefused()) {
            return mount.isEmpty()
                    ? notRunning(found.refusal().reason())
                    : call.steps()
                            .failed(found.refusal().reason() + "; but "
                                    + mount.get().source() + " is mounted on " + resource.point());
        }
        Checked<Source> source = resource.source();
        if (mount.isEmpty()) {
            return resource.systemMount(table)
                    .map(this::systemDisk)
                    .orElseGet(() -> missing(source.value(), there, table));
        }
        call.records().keep(call.settings(), source.value(), mount.get());
        Optional<Result> cloned = CloneCheck.refusal(call, source.value(), mount.get());
        if (cloned.isPresent()) {
            return cloned.get();
        }
        return mount.equals(there)
                ? look(source.value(), mount.get())
                : call.steps()
                        .failed(call.settings().device() + " is mounted on " + point.value() + ", but "
                                + there.map(Mount::source).orElse("something") + " is mounted over it; unmount that");
    }

    /** No stop will free this disk, so the resource must not start on any node. */
    private Result systemDisk(Mount mount) {
        return call.steps()
                .end(
                        Status.NOT_CONFIGURED,
                        call.settings().device() + " is mounted on " + mount.point()
                                + ", which is a system mount point; correct device or directory, or unmount it there");
    }

    private Result missing(Source source, Optional<Mount> there, MountTable table) {
        List<Mount> elsewhere = source.isExclusive() ? source.mounts(table) : List.of();
        if (!elsewhere.isEmpty()) {
            return call.steps()
                    .failed(call.settings().device() + " is not mounted on "
                            + call.settings().directory()
                            + " but on " + elsewhere.stream().map(Mount::point).collect(Collectors.joining(", "))
                            + "; no other node may mount it until you stop the resource or unmount it there");
        }
        DetachedUse detached = new DetachedUse(call, source);
        if (source.isExclusive() && detached.exists()) {
            return call.steps().failed(detached.reason());
        }
        call.records().forget(call.settings());
        return notRunning(there.map(other -> other.source() + " is mounted there")
                .orElse(call.settings().device() + " is not mounted on "
                        + call.settings().directory()));
    }

    private Result notRunning(String reason) {
        return call.steps().end(Status.NOT_RUNNING, reason);
    }

    private Result look(Source source, Mount mount) throws InterruptedException {
        Optional<String> trouble = isShutDown(mount)
                ? Optional.of("has been shut down, as after a disk error; check the kernel log and the file system")
                : readOnly(mount);
        if (trouble.isEmpty() && call.settings().request().checkLevel() >= READ_LEVEL) {
            trouble = call.steps().take("read", () -> probes.read(call, source, mount));
        }
        if (trouble.isEmpty() && call.settings().request().checkLevel() >= WRITE_LEVEL) {
            trouble = call.steps().take("write and read back", () -> probes.write(call, mount));
        }
        String subject = call.settings().device() + " on " + mount.point() + " ";
        // Neither a restart nor a failover frees space, and the service may still read and delete files.
        Optional<String> warning = trouble.filter(Probes.FULL::equals);
        if (trouble.isPresent() && warning.isEmpty()) {
            return call.steps().failed(subject + trouble.get());
        }
        if (source.isExclusive() && mount.readOnly() && mustBeWritable(mount)) {
            warning = Optional.of("is read-only; if that is intended, set options=ro or check_read_only=false");
        }
        Result result =
                SanPaths.of(call, source).map(state -> judge(state, mount)).orElseGet(call.steps()::ok);
        if (result.status() != Status.OK || call.settings().request().probe()) {
            return result;
        }
        warning = warning.isPresent() ? warning.map(subject::concat) : new IoQueueing(call).shortfall(source);
        return warning.map(text -> call.steps().end(Status.DEGRADED, text)).orElse(result);
    }

    private boolean mustBeWritable(Mount mount) {
        // A Lustre server shows each of its targets as read-only.
        boolean meant = call.settings().options().contains("ro")
                || ONLY_READ.contains(mount.fsType())
                || mount.fsType().equals(LUSTRE)
                || call.settings().fsType().equals(LUSTRE);
        return !meant && call.settings().checksReadOnly();
    }

    /** Then nothing can be read either. XFS shows it only by failing a stat, which it answers from memory. */
    private boolean isShutDown(Mount mount) throws InterruptedException {
        if (!mount.fsType().equals("xfs")) {
            return mount.superOptions().contains("shutdown");
        }
        return call.accesses()
                .run(call.endBy().within(STAT_LIMIT).left(), () -> failsWithIoError(Path.of(mount.point())))
                .orElse(false);
    }

    private static boolean failsWithIoError(Path point) {
        try {
            Files.readAttributes(point, BasicFileAttributes.class);
            return false;
        } catch (IOException e) {
            return !(e instanceof NoSuchFileException || e instanceof AccessDeniedException);
        }
    }

    /** After an error, the kernel marks only the superblock as read-only. A remount marks the mount too. */
    private Optional<String> readOnly(Mount mount) {
        boolean afterError = mount.superOptions().contains("emergency_ro")
                || (mount.superOptions().contains("ro")
                        && !mount.options().contains("ro")
                        && !call.records().wasReadOnly(call.settings()));
        return afterError && mustBeWritable(mount)
                ? Optional.of("has become read-only, as after a disk error; check the kernel log and the file system")
                : Optional.empty();
    }

    /** While one path is left the data can be reached, so the resource works, but nothing more may happen. */
    private Result judge(SanPaths.State state, Mount mount) {
        String where = " of " + call.settings().device() + " on " + mount.point() + " (" + state.detail() + ")";
        if (state.paths() == 0) {
            return call.steps().failed("no path is known" + where);
        }
        String lost = state.lost().size() + " of " + state.paths() + " paths are lost" + where;
        if (state.lost().size() == state.paths()) {
            return call.steps()
                    .failed("all " + lost
                            + ", so the disk cannot be reached from this node; check the adapter, cable and switch");
        }
        return state.lost().isEmpty() ? call.steps().ok() : call.steps().end(Status.DEGRADED, lost);
    }
}
