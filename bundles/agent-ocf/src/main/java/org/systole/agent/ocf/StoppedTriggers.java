package org.systole.agent.ocf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.systole.api.agent.Steps;

/** The sockets, timers and path units that the stop of a service has stopped, until its next start in this boot. */
record StoppedTriggers(Path runtime, String service) {
    private Path file() {
        return runtime.resolve(".systole-triggers-" + service);
    }

    void add(String trigger, Steps steps) {
        try {
            Files.write(file(), List.of(trigger), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            steps.note("the next start will not restore " + trigger + ": " + e);
        }
    }

    List<String> take(Steps steps) {
        try {
            List<String> triggers = Files.exists(file()) ? Files.readAllLines(file()) : List.of();
            Files.deleteIfExists(file());
            return triggers;
        } catch (IOException e) {
            steps.note("cannot restore the units that trigger " + service + ": " + e);
            return List.of();
        }
    }
}
