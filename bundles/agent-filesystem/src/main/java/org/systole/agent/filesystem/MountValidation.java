package org.systole.agent.filesystem;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.linux.MountTable;

/** The operation {@code validate-all}. Failover targets repeat it often, so it ordinarily starts no program. */
final class MountValidation {
    /** In OCF 1.1, {@code validate-all} checks the local host only at this level. */
    private static final int HOST_CHECK_LEVEL = 10;

    /** A check that was just canceled may have left an access to a sound disk. */
    private static final Duration EARLIER_LIMIT = Duration.ofSeconds(1);

    private static final Duration POLL = Duration.ofMillis(50);

    /** By device and directory. */
    private final Map<List<String>, PendingAccesses> unfinished = new ConcurrentHashMap<>();

    /** A disk that queues its I/O holds one check, not one more each minute. */
    Result validate(Call call) throws InterruptedException {
        Settings settings = call.settings();
        if (settings.request().checkLevel() < HOST_CHECK_LEVEL) {
            return check(call, false);
        }
        List<String> key = List.of(settings.device(), settings.directory());
        PendingAccesses earlier = unfinished.get(key);
        if (earlier != null && !call.endBy().within(EARLIER_LIMIT).await(POLL, earlier::haveEnded)) {
            return call.steps()
                    .failed("device=" + settings.device() + " of " + settings.resource()
                            + " or its mount point does not respond: an earlier check is still waiting for it;"
                            + " check the disk and its paths");
        }
        try {
            return check(call, true);
        } finally {
            unfinished.put(key, call.accesses());
            unfinished.values().removeIf(PendingAccesses::haveEnded);
        }
    }

    /** The device may exist only on other nodes, so only a check of this host needs it. */
    private static Result check(Call call, boolean ofHost) throws InterruptedException {
        MountTable table = call.mounts();
        Checked<String> point = MountPoint.of(call, table);
        if (ofHost && point.isRefused()) {
            return call.steps().refused(point);
        }
        if (ofHost && table.at(point.value()).isEmpty() && MountPoint.isOtherFile(call, point.value())) {
            return MountPoint.notADirectory(call, MountPoint.OTHER_FILE);
        }
        Checked<Source> source = call.finder().find(call.settings(), table);
        MountConflicts conflicts = new MountConflicts(call);
        Optional<String> conflict = point.isRefused() ? Optional.empty() : conflicts.find(source, point.value(), table);
        if (conflict.isPresent()) {
            return call.steps().end(Status.INVALID_PARAMETER, conflict.get());
        }
        if (conflicts.isBanned()) {
            return call.steps().ok();
        }
        if (!call.machine().programs().test("mount")) {
            return call.steps().end(Status.NOT_INSTALLED, "the program mount is missing; install util-linux (mount)");
        }
        if (!ofHost) {
            return source.isRefused() ? call.steps().ok() : queueing(call, source.value());
        }
        if (source.isRefused()) {
            return call.steps().refused(source);
        }
        Optional<String> missing = NetworkMountProgram.missing(call);
        if (missing.isPresent()) {
            return call.steps().end(Status.NOT_INSTALLED, missing.get());
        }
        Result disk = source.value().kind() == Source.Kind.BLOCK
                ? new DiskCheck(call, source.value()).check(table)
                : call.steps().ok();
        return disk.status() == Status.OK ? queueing(call, source.value()) : disk;
    }

    private static Result queueing(Call call, Source source) throws InterruptedException {
        return new IoQueueing(call)
                .shortfall(source)
                .map(reason -> call.steps().end(Status.INVALID_PARAMETER, reason))
                .orElseGet(call.steps()::ok);
    }
}
