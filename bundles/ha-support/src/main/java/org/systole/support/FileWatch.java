package org.systole.support;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;
import static java.nio.file.StandardWatchEventKinds.OVERFLOW;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Calls a listener on its own thread: at the start, and when files or the entries of directories may have changed. The
 * paths need not exist. It sleeps until the kernel reports a change, and polls where the kernel cannot, as on NFS.
 */
public final class FileWatch implements AutoCloseable {
    /** Covers what nothing reports, such as a new mount or the target of a link in a directory. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

    /** Lets the writer finish. */
    private static final Duration SETTLE = Duration.ofMillis(100);

    /** The file systems that only this kernel writes. */
    private static final String LOCAL_TYPES =
            "ext[234]|xfs|btrfs|zfs|bcachefs|f2fs|tmpfs|ramfs|rootfs|overlay" + "|squashfs|erofs";

    private final Supplier<List<Path>> paths;
    private final Duration interval;
    private final Runnable listener;
    private final Callable<WatchService> kernel;
    private final Thread thread;
    private final Map<WatchKey, Predicate<Object>> names = new HashMap<>();
    private final Map<Object, Boolean> localDevices = new HashMap<>();
    private List<Path> polled = List.of();
    private FileChanges stamps = new FileChanges(polled);
    private volatile boolean closed;

    /**
     * @param paths asked again for each call of the listener
     * @param interval the least time between two calls, and the interval of polling
     * @param listener may block
     */
    public FileWatch(String threadName, Supplier<List<Path>> paths, Duration interval, Runnable listener) {
        this(threadName, paths, interval, listener, FileSystems.getDefault()::newWatchService);
    }

    FileWatch(
            String threadName,
            Supplier<List<Path>> paths,
            Duration interval,
            Runnable listener,
            Callable<WatchService> kernel) {
        this.paths = paths;
        this.interval = interval;
        this.listener = listener;
        this.kernel = kernel;
        this.thread = DaemonThreads.create(this::run, threadName);
    }

    public void start() {
        thread.start();
    }

    private void run() {
        Optional<WatchService> service = open();
        try {
            while (!closed) {
                try {
                    callAndWait(service);
                } catch (InterruptedException e) {
                    if (closed) {
                        return; // any other interrupt must not end the watch
                    }
                }
            }
        } finally {
            service.ifPresent(this::release);
        }
    }

    /** Empty if the user has no inotify instance left, or no thread can be started. */
    private Optional<WatchService> open() {
        try {
            return Optional.of(kernel.call());
        } catch (Exception | OutOfMemoryError e) {
            return Optional.empty();
        }
    }

    private void release(WatchService service) {
        try {
            service.close();
        } catch (IOException e) {
            thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
        }
    }

    /** The paths are watched before the listener reads them, so that no change falls between the two. */
    private void callAndWait(Optional<WatchService> service) throws InterruptedException {
        try {
            List<Path> watched = paths.get();
            boolean reported = service.isPresent() && register(service.get(), watched);
            listener.run();
            long called = System.nanoTime();
            if (closed || !watched.equals(paths.get())) {
                return;
            }
            if (!reported) {
                poll(watched, called);
            } else if (awaitEvent(service.get(), called)) {
                TimeUnit.NANOSECONDS.sleep(Math.max(SETTLE.toNanos(), called + interval.toNanos() - System.nanoTime()));
            }
        } catch (RuntimeException | Error failure) {
            if (!closed) {
                thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
                TimeUnit.NANOSECONDS.sleep(interval.toNanos());
            }
        }
    }

    /** Returns whether the kernel reports all changes of these paths. */
    private boolean register(WatchService service, List<Path> watched) {
        for (WatchKey key = service.poll(); key != null; key = service.poll()) {
            key.pollEvents();
            key.reset();
        }
        Set<WatchKey> outdated = new HashSet<>(names.keySet());
        names.clear();
        try {
            for (Path path : watched) {
                watchName(service, path.toAbsolutePath());
                if (Files.isDirectory(path)) {
                    watch(service, path, _ -> true);
                } else if (Files.isSymbolicLink(path)) {
                    watchName(service, path.toRealPath());
                }
            }
            return true;
        } catch (IOException e) {
            return false;
        } finally {
            outdated.removeAll(names.keySet());
            outdated.forEach(WatchKey::cancel);
        }
    }

    /** The kernel watches an inode, so only the nearest existing parent shows that a path was created or replaced. */
    private void watchName(WatchService service, Path path) throws IOException {
        Path parent = path.getParent();
        if (parent != null && Files.isDirectory(parent)) {
            watch(service, parent, path.getFileName()::equals);
        } else if (parent != null) {
            watchName(service, parent);
            if (Files.isDirectory(parent)) {
                watchName(service, path); // created meanwhile
            }
        }
    }

    private void watch(WatchService service, Path directory, Predicate<Object> wanted) throws IOException {
        Object device = Files.getAttribute(directory, "unix:dev");
        if (!localDevices.containsKey(device)) {
            localDevices.put(device, Files.getFileStore(directory).type().matches(LOCAL_TYPES));
        }
        if (!localDevices.get(device)) {
            throw new IOException("other machines can change " + directory);
        }
        names.merge(directory.register(service, ENTRY_CREATE, ENTRY_MODIFY, ENTRY_DELETE), wanted, Predicate::or);
    }

    private boolean awaitEvent(WatchService service, long called) throws InterruptedException {
        for (long left = left(called); left > 0; left = left(called)) {
            WatchKey key = service.poll(left, TimeUnit.NANOSECONDS);
            if (key != null) {
                Predicate<Object> wanted = names.getOrDefault(key, _ -> false);
                List<WatchEvent<?>> events = key.pollEvents();
                if (!key.reset()
                        || events.stream().anyMatch(e -> e.kind().equals(OVERFLOW) || wanted.test(e.context()))) {
                    return true;
                }
            }
        }
        return false;
    }

    private void poll(List<Path> watched, long called) throws InterruptedException {
        if (!watched.equals(polled)) {
            polled = watched;
            stamps = new FileChanges(watched);
        }
        do {
            TimeUnit.NANOSECONDS.sleep(interval.toNanos());
        } while (left(called) > 0 && !stamps.mayHaveChanged());
    }

    private static long left(long called) {
        return called + LONGEST_PAUSE.toNanos() - System.nanoTime();
    }

    /** Interrupts a call in progress, and does not wait for it. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
