package org.systole.itests.policy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cli.comparison.NoPlanException;
import org.systole.cli.comparison.PacemakerSimulator;
import org.systole.cli.comparison.Schedulers;
import org.systole.cli.comparison.SimulationOutput;

/** Pacemaker 3.0's {@code crm_simulate}. Its output is cached in a directory, by program and input. */
record ReferenceScheduler(String program, Path cache) {
    Schedulers validating() {
        // The schema upgrade takes two thirds of a run, and most inputs do not need it.
        return new Schedulers(
                cib -> run(cib.with("validate-with", "pacemaker-4.0")).or(() -> run(cib)), ZoneOffset.UTC);
    }

    /** Faster, but its results need confirmation by {@link #validating}. */
    Schedulers unvalidated() {
        return new Schedulers(cib -> run(cib.with("validate-with", "none")), ZoneOffset.UTC);
    }

    private Optional<SimulationOutput> run(Element cib) {
        Path cached = cache.resolve(UUID.nameUUIDFromBytes((program + Xml.print(cib)).getBytes(StandardCharsets.UTF_8))
                .toString());
        try {
            if (!Files.exists(cached)) {
                Path file = Files.writeString(Files.createTempFile(cache, "output", ".txt"), output(cib));
                Files.move(file, cached, StandardCopyOption.ATOMIC_MOVE);
            }
            return Optional.of(Files.readString(cached))
                    .filter(text -> !text.isEmpty())
                    .map(SimulationOutput::parse);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String output(Element cib) throws IOException {
        String path = program.contains("/") ? Path.of(program).toAbsolutePath().toString() : program;
        try {
            return new PacemakerSimulator(List.of("env", "TZ=UTC", path), Duration.ofMinutes(2)).simulate(cib);
        } catch (NoPlanException e) {
            return "";
        }
    }
}
