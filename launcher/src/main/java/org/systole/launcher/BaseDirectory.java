package org.systole.launcher;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.systole.support.CommandLines;
import org.systole.support.DiskSpace;

/**
 * The node's directory, taken by this process: a lock keeps a second node out, a file tells the process id. The lock
 * goes with the process, however that ends.
 */
final class BaseDirectory implements AutoCloseable {
    private final Path base;
    private final FileChannel channel;
    private final FileLock lock;

    private BaseDirectory(Path base, FileChannel channel, FileLock lock) {
        this.base = base;
        this.channel = channel;
        this.lock = lock;
    }

    /** Takes the directory; makes what is missing below it, but not itself. */
    static BaseDirectory take(Path base) throws Refusal {
        if (!Files.isDirectory(base)) {
            throw new Refusal(
                    Refusal.CANNOT_CREATE,
                    base + " is not a directory; create it with: systole configure " + CommandLines.quote(base)
                            + " MCAST-ADDRESS KEY NODE...");
        }
        try {
            for (String part : new String[] {"deploy/cluster", "run", "var/log", "var/cache"}) {
                create(base, part);
            }
            return lock(base);
        } catch (AccessDeniedException e) {
            throw new Refusal(
                    Refusal.CANNOT_CREATE, "no permission to write " + e.getFile() + "; run the node as root");
        } catch (IOException e) {
            throw new Refusal(
                    Refusal.CANNOT_CREATE,
                    "cannot prepare " + base + ": " + e.getMessage()
                            + "; free disk space or repair the file system, and start the node again");
        }
    }

    /**
     * An operator may have removed the log files or the cache to make room, and a read-only boot image may lack {@code
     * deploy}. A node can start without them.
     */
    private static void create(Path base, String part) throws IOException {
        Path directory = base.resolve(part);
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            boolean readOnly = part.startsWith("deploy") && !Files.isWritable(base);
            if (directory.endsWith("run") || !(readOnly || DiskSpace.explains(e, directory))) {
                throw e;
            }
        }
    }

    /** Overwrites the file, because truncating it to nothing would give its block away. Only the lock is essential. */
    private static void write(FileChannel channel, Path base, String text) throws IOException {
        try {
            channel.write(StandardCharsets.US_ASCII.encode(text + "\n"), 0);
            channel.truncate(text.length() + 1L);
        } catch (IOException e) {
            if (!DiskSpace.explains(e, base.resolve("run"))) {
                throw e;
            }
        }
    }

    private static BaseDirectory lock(Path base) throws IOException, Refusal {
        Path file = base.resolve("run/systole.pid");
        FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        FileLock lock = channel.tryLock();
        if (lock == null) {
            String pid = Files.readString(file).strip();
            channel.close();
            throw new Refusal(
                    Refusal.BUSY,
                    "process " + pid + " is already running a node in " + base + "; stop it, or use another --base");
        }
        write(channel, base, Long.toString(ProcessHandle.current().pid()));
        return new BaseDirectory(base, channel, lock);
    }

    Path resolve(String part) {
        return base.resolve(part);
    }

    /** Lets go; the file with the process id stays, blank, because removing a locked file lets two in. */
    @Override
    public void close() throws IOException {
        write(channel, base, "");
        lock.release();
        channel.close();
    }
}
