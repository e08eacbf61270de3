package org.systole.launcher.deploy;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the changes of one directory as the kernel announces them, until its thread is interrupted. */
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
        try (WatchService changes = FileSystems.getDefault().newWatchService()) {
            directory.register(
                    changes,
                    StandardWatchEventKinds.ENTRY_CREATE,
                    StandardWatchEventKinds.ENTRY_MODIFY,
                    StandardWatchEventKinds.ENTRY_DELETE);
            while (true) {
                onChange.run(); // the first call covers changes before the registration
                WatchKey key = changes.take();
                key.pollEvents(); // a key with pending events would be returned again at once
                key.reset();
            }
        } catch (InterruptedException e) {
            log.debug("Stopped watching {}.", directory);
        } catch (IOException e) {
            log.info("Polling {}, because the kernel does not report changes: {}", directory, e.toString());
        }
    }
}
