package org.systole.agent.pvfs2;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;

/** Remembers which resources without a process are started. Neither a start nor a stop can fail. */
final class StartMarks {
    private static final Logger log = LoggerFactory.getLogger(StartMarks.class);

    private final Path directory;
    private final Set<String> started = ConcurrentHashMap.newKeySet();

    /** @param directory gets one file for each instance that is started, until the machine boots */
    StartMarks(Path directory) {
        this.directory = directory;
    }

    static String name(Request request) {
        return (request.node() + "-" + request.resource()).replaceAll("[^\\w.:-]", "_");
    }

    Result state(Request request) {
        return started.contains(name(request)) || Files.exists(directory.resolve(name(request)))
                ? Result.ok()
                : Result.notRunning("it has not been started on this node since the machine booted");
    }

    /** A process that comes after this one should know; where that cannot be written down, this one does. */
    Result start(Request request) {
        started.add(name(request));
        try {
            Files.createDirectories(directory);
            Files.write(directory.resolve(name(request)), List.of());
        } catch (IOException e) {
            log.info(
                    "Cannot write the state file of {}; only this process records that it is started: {}",
                    name(request),
                    e.toString());
        }
        return Result.ok();
    }

    Result stop(Request request) {
        started.remove(name(request));
        try {
            Files.deleteIfExists(directory.resolve(name(request)));
        } catch (IOException e) {
            log.info("Cannot remove the state file of {}: {}", name(request), e.toString());
        }
        return Result.ok();
    }
}
