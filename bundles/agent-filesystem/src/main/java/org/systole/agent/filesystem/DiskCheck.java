package org.systole.agent.filesystem;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.linux.MountTable;
import org.systole.support.SkippedValidation;

/** Whether this node can read a block device, which another node may have mounted. */
record DiskCheck(Call call, Source source) {
    /** Longer than multipath ordinarily takes to give up a path and use the next. */
    private static final Duration READ_LIMIT = Duration.ofSeconds(10);

    /** Java's direct I/O reads whole pages, and this is a multiple of every common page size. */
    private static final int BLOCK_BYTES = 64 * 1024;

    /** The text of EBADE, which Linux returns for a reservation conflict. */
    private static final String RESERVED = "Invalid exchange";

    Result check(MountTable table) throws InterruptedException {
        DiskTree disks = new DiskTree(call.machine().sys());
        String disk = disks.disk(source.device());
        Optional<String> unreachable = lostPaths()
                .or(() -> disks.multipath(disk)
                        .filter(disks::hasNoWorkingPath)
                        .map(multipath -> "has no working path (" + multipath + ")"));
        if (unreachable.isPresent()) {
            return failed(unreachable.get());
        }
        if (source.wholeDisk().mounts(table).isEmpty()) {
            // A secondary refuses to be opened, or else keeps its peer from becoming primary while it is open.
            if (disks.liesOnDrbd(disk)) {
                return unchecked("is on DRBD, which only the primary can read");
            }
            if (disks.isStandby(disk)) {
                return unchecked("is a standby path");
            }
        }
        Duration limit = call.endBy().within(READ_LIMIT).left();
        Optional<Optional<String>> read =
                call.steps().take("read", () -> call.accesses().run(limit, this::read));
        return read.isEmpty()
                ? failed("does not respond to a read within " + limit.toMillis() + " ms")
                : read.get().map(this::unreadable).orElseGet(call.steps()::ok);
    }

    /** What would fail the monitor after a start. One path is enough for a failover. */
    private Optional<String> lostPaths() throws InterruptedException {
        return SanPaths.of(call, source)
                .filter(state -> state.lost().size() == state.paths())
                .map(state -> "has no working path (" + state.detail() + ")");
    }

    /** The error, if there is one. */
    private Optional<String> read() {
        try (FileChannel channel = FileChannel.open(Path.of(source.path()), StandardOpenOption.READ, direct())) {
            return channel.read(ByteBuffer.allocate(BLOCK_BYTES), 0) > 0
                    ? Optional.empty()
                    : Optional.of("its size is 0");
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** A disk that reports a reservation has been reached, and the takeover includes the reservation. */
    Result unreadable(String error) {
        return error.endsWith(RESERVED) ? unchecked("is reserved by another host") : failed("cannot be read: " + error);
    }

    private Result failed(String what) {
        return call.steps().failed(subject() + what + "; check the disk, and this node's adapter, cable and switch");
    }

    private Result unchecked(String why) {
        return call.steps().end(Status.UNIMPLEMENTED, SkippedValidation.reason(subject() + why));
    }

    private String subject() {
        return "device=" + call.settings().device() + " of " + call.settings().resource() + " ";
    }

    /** Looked up by name, because the compiler's warning about this class cannot be suppressed. */
    private static OpenOption direct() {
        try {
            return (OpenOption)
                    Class.forName("com.sun.nio.file.ExtendedOpenOption", true, ClassLoader.getPlatformClassLoader())
                            .getField("DIRECT")
                            .get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This Java runtime has no direct I/O (module jdk.unsupported)", e);
        }
    }
}
