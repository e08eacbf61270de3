package org.systole.agent.filesystem;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.linux.Mount;
import org.systole.api.linux.MountTable;
import org.systole.api.linux.ProcessTable;
import org.systole.api.process.Command;
import org.systole.api.process.Deadline;

/**
 * Unmounts a file system from wherever this node has it, with everything mounted in it, the last first. The next node
 * mounts it as soon as this says so; one forgotten bind mount would be two nodes writing to one disk.
 */
final class MountStop {
    private static final Duration NAMESPACE_GRACE = Duration.ofSeconds(3);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Call call;
    private final Settings settings;

    MountStop(Call call) {
        this.call = call;
        this.settings = call.settings();
    }

    Result stop() throws InterruptedException {
        Deadline endBy = call.endBy();
        Checked<String> found = settings.hasDirectory() ? MountPoint.of(call, call.mounts()) : Checked.of("");
        String point = found.isRefused() ? settings.directory() : found.value();
        if (!endBy.await(POLL, () -> mountCommand(point).isEmpty())) {
            return call.steps()
                    .failed("an earlier mount of " + point + " has not finished and may still succeed (process "
                            + mountCommand(point).map(String::valueOf).orElse("gone")
                            + "); check the disk or the server");
        }
        MountTable table = call.mounts();
        ResourceMounts resource = ResourceMounts.of(call, point, table);
        if (found.isRefused() && !resource.isExclusive() && resource.all(table).isEmpty()) {
            return call.steps().refused(found);
        }
        if (belongsToAnotherResource(resource, table)) {
            return call.steps().ok();
        }
        Optional<String> trouble = resource.doubtful(table).map(mount -> doubt(resource, mount));
        trouble = trouble.isPresent() ? trouble : unmountAll(resource, endBy);
        trouble = trouble.isPresent() ? trouble : remainingUse(resource, table, endBy);
        if (trouble.isPresent()) {
            return call.steps().failed(trouble.get());
        }
        call.records().forget(settings);
        return call.steps().ok();
    }

    /** This resource has never had the disk. The claim of the other one keeps it from starting on another node. */
    private boolean belongsToAnotherResource(ResourceMounts resource, MountTable table) {
        return resource.atDirectory(table).isEmpty()
                && call.records().recall(settings).isEmpty()
                && resource.all(table).stream().anyMatch(mount -> call.records().hasOtherOwner(mount, settings));
    }

    /** The private view of a validation can hold the disk, and the node cannot interrupt {@code systole agent}. */
    private void endValidations(Source source) {
        ProcessTable processes = call.machine().processes();
        OtherNamespaces namespaces = new OtherNamespaces(processes);
        for (long pid : processes.pids()) {
            processes
                    .stat(pid)
                    .filter(stat -> stat.name().equals("unshare")
                            && processes.commandLine(pid).contains("private-view")
                            && namespaces.hasMounted(pid, source))
                    .ifPresent(stat -> processes.kill(stat.id()));
        }
    }

    /** A mount that waits in the kernel survives the timeout of its start. */
    private Optional<Long> mountCommand(String point) {
        ProcessTable processes = call.machine().processes();
        return processes.pids().stream()
                .filter(pid -> processes
                        .stat(pid)
                        .filter(stat ->
                                stat.name().equals("mount") || stat.name().startsWith("mount."))
                        .isPresent())
                .filter(pid -> !point.isEmpty() && processes.commandLine(pid).indexOf(point) > 1)
                .findFirst();
    }

    private String doubt(ResourceMounts resource, Mount mount) {
        return resource.source().refusal().reason() + "; " + mount.source() + " on " + mount.point()
                + " may be a system mount and stays mounted: correct device, or unmount it manually";
    }

    private Optional<String> unmountAll(ResourceMounts resource, Deadline endBy) throws InterruptedException {
        while (true) {
            MountTree tree = new MountTree(call.mounts());
            List<Mount> ours = resource.all(tree.table());
            if (ours.isEmpty()) {
                return Optional.empty();
            }
            Mount last = ours.get(ours.size() - 1);
            Mount target = tree.unmountOrder(last).get(0);
            if (!tree.isVisible(target)) {
                return Optional.of(target.source() + " on " + target.point() + " is hidden by a later mount on a"
                        + " directory above it, which does not belong to " + settings.resource() + "; unmount that");
            }
            if (!target.equals(last) && settings.options().contains("rbind")) {
                // Otherwise the unmount would propagate to the origin of the bind mount.
                call.run(Command.of("mount", "--make-rslave", last.point()), endBy.left());
            }
            Optional<String> trouble = new Unmount(call, target).unmount(endBy);
            if (trouble.isPresent()) {
                return trouble;
            }
        }
    }

    /** Nobody is ended for these: what runs in a container, or on the system's disk, is not for a resource to end. */
    private Optional<String> remainingUse(ResourceMounts resource, MountTable before, Deadline endBy)
            throws InterruptedException {
        if (!resource.isExclusive()) {
            return Optional.empty();
        }
        Optional<Mount> system = resource.systemMount(before);
        if (system.isPresent()) {
            // If the resource was not mounted, it is stopped; the monitor keeps it from starting elsewhere.
            return system.filter(mount -> !mount.point().equals("/"))
                    .filter(mount -> !resource.atDirectory(before).isEmpty())
                    .map(mount -> settings.device() + " is still mounted on " + mount.point()
                            + ", which is a system mount point; unmount it there, or correct device");
        }
        Source source = resource.source().value();
        endBy.within(NAMESPACE_GRACE).await(POLL, () -> {
            boolean isFree = call.machine().others().apply(source).isEmpty();
            if (!isFree) {
                endValidations(source);
            }
            return isFree;
        });
        Optional<String> container = call.machine().others().apply(source);
        if (container.isPresent()) {
            return Optional.of(settings.device() + " is unmounted here, but still mounted in the mount namespace of "
                    + container.get() + "; stop that process, or share the mount with it (propagation slave)");
        }
        DetachedUse detached = new DetachedUse(call, source);
        return endBy.await(POLL, () -> !detached.exists()) ? Optional.empty() : Optional.of(detached.reason());
    }
}
