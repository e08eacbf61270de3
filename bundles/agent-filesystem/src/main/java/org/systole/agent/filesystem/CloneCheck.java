package org.systole.agent.filesystem;

import java.util.Optional;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.linux.Mount;
import org.systole.api.process.Command;
import org.systole.support.FileSystemTypes;

/** Refuses, as an instance of a clone, a disk whose file system only one machine may mount. */
final class CloneCheck {
    private CloneCheck() {}

    /** Checks a disk before it is mounted. */
    static Optional<Result> refusal(Call call, Source source) throws InterruptedException {
        if (!applies(call.settings(), source)) {
            return Optional.empty();
        }
        String type = call.settings().fsType();
        return checkType(call, type.isEmpty() ? detect(call, source) : type);
    }

    /** Checks a disk that is mounted already. The kernel knows its type, so the disk is not read. */
    static Optional<Result> refusal(Call call, Source source, Mount mount) {
        return applies(call.settings(), source) ? checkType(call, mount.fsType()) : Optional.empty();
    }

    private static boolean applies(Settings settings, Source source) {
        return settings.isCloned() && !settings.forcesClones() && source.isExclusive();
    }

    private static Optional<Result> checkType(Call call, String type) {
        Settings settings = call.settings();
        if (FileSystemTypes.isShareable(type, settings.options())) {
            return Optional.empty();
        }
        return Optional.of(call.steps()
                .end(
                        Status.NOT_CONFIGURED,
                        settings.resource() + " is in a clone, but " + settings.device() + " ("
                                + (type.isEmpty() ? "unknown type" : type)
                                + ") is corrupted if several nodes mount it; remove it from the clone, or set"
                                + " force_clones=true if each node has its own disk"));
    }

    /** Reads the disk itself, not the cache of blkid; empty if the type is unknown. */
    private static String detect(Call call, Source source) throws InterruptedException {
        Command.Completed completed = call.run(
                Command.of("blkid", "-p", "-s", "TYPE", "-o", "value", source.path()),
                call.endBy().left());
        return completed.ok() ? completed.out().strip() : "";
    }
}
