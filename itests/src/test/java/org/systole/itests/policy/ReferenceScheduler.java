package org.systole.itests.policy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.systole.testbed.Programs;

/** Pacemaker 3.0's {@code crm_simulate}. Its output is cached in a directory, by program and input. */
record ReferenceScheduler(String program, Path cache) {
    /** Empty if Pacemaker rejects the CIB or cannot execute its own plan. */
    Optional<SimulationOutput> simulate(Tag cib) {
        // The schema upgrade takes two thirds of a run, and most inputs do not need it.
        return run(cib.copy().with("validate-with", "pacemaker-4.0")).or(() -> run(cib));
    }

    /** A faster run, whose result needs confirmation by {@link #simulate}. */
    Optional<SimulationOutput> simulateUnvalidated(Tag cib) {
        return run(cib.copy().with("validate-with", "none"));
    }

    private Optional<SimulationOutput> run(Tag cib) {
        String xml = cib.xml();
        Path cached = cache.resolve(UUID.nameUUIDFromBytes((program + xml).getBytes(StandardCharsets.UTF_8))
                .toString());
        try {
            if (!Files.exists(cached)) {
                Path file = Files.writeString(Files.createTempFile(cache, "input", ".xml"), xml);
                Files.move(Files.writeString(file, output(file)), cached, StandardCopyOption.ATOMIC_MOVE);
            }
            return Optional.of(Files.readString(cached))
                    .filter(text -> text.contains("Revised Cluster Status:"))
                    .map(SimulationOutput::parse);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String output(Path input) {
        Programs.Ended ended = Programs.run(
                Duration.ofMinutes(2),
                List.of("env", "TZ=UTC", "CIB_shadow_dir=" + cache, program, "-S", "-x", input.toString()),
                "");
        return ended.exit() == 0 && !ended.text().contains("An invalid transition was produced") ? ended.output() : "";
    }
}
