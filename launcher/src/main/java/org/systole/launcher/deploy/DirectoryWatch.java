package org.systole.launcher.deploy;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;
import static java.nio.file.StandardWatchEventKinds.OVERFLOW;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the changes of one directory as the kernel announces them, until its thread is interrupted. The kernel
 * watches an inode and not a name, so the parent is watched too, for a directory that replaces this one.
 */
final class DirectoryWatch implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(DirectoryWatch.class);

    private final Path directory;
    private final Runnable onChange;

    DirectoryWatch(Path directory, Runnable onChange) {
        this.directory = directory;
        this.onChange = onChange;
    }

    @Override
    public void run() {
        try {
            while (true) {
                watchUntilReplaced();
            }
        } catch (InterruptedException e) {
            log.debug("Stopped watching {}.", directory);
        } catch (IOException e) {
            log.info("Polling {}, because the kernel does not report changes: {}", directory, e.toString());
        }
    }

    private void watchUntilReplaced() throws IOException, InterruptedException {
        try (WatchService changes = FileSystems.getDefault().newWatchService()) {
            WatchKey parent = directory.toAbsolutePath().getParent().register(changes, ENTRY_CREATE);
            try {
                directory.register(changes, ENTRY_CREATE, ENTRY_MODIFY, ENTRY_DELETE);
            } catch (NoSuchFileException | NotDirectoryException e) {
                log.debug("Waiting for the directory {} to be created.", directory);
            }
            onChange.run(); // covers changes before the registration
            while (true) {
                WatchKey key = changes.take();
                List<WatchEvent<?>> events = key.pollEvents();
                key.reset();
                if (!key.equals(parent)) {
                    onChange.run();
                } else if (events.stream().anyMatch(this::mayHaveCreatedDirectory)) {
                    return;
                }
            }
        }
    }

    private boolean mayHaveCreatedDirectory(WatchEvent<?> event) {
        return event.kind().equals(OVERFLOW) || directory.getFileName().equals(event.context());
    }
}
