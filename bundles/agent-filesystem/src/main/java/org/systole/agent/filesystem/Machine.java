package org.systole.agent.filesystem;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.systole.api.linux.MountTable;
import org.systole.api.linux.ProcessTable;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Ticker;

/**
 * The node the agent works on: what a test may put something else for.
 *
 * @param sys where the kernel tells of its devices, ordinarily {@code /sys}
 * @param others who beside this mount namespace still uses a file system, for a message; empty for nobody
 * @param records which mount each resource has
 * @param programs whether the program with this name is installed
 */
record Machine(
        ProcessTable processes,
        Supplier<MountTable> mounts,
        CommandRunner commands,
        Ticker ticker,
        Path sys,
        Function<Source, Optional<String>> others,
        MountRecords records,
        Predicate<String> programs) {
    Machine(
            ProcessTable processes,
            Supplier<MountTable> mounts,
            CommandRunner commands,
            Ticker ticker,
            Path sys,
            Function<Source, Optional<String>> others,
            MountRecords records) {
        this(processes, mounts, commands, ticker, sys, others, records, Machine::isInstalled);
    }

    /** {@code mount} finds its helpers in {@code /sbin}, whatever the search path is. */
    private static boolean isInstalled(String program) {
        return Stream.of((System.getenv().getOrDefault("PATH", "/bin:/usr/bin") + ":/sbin").split(":", -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }

    static Machine local() {
        ProcessTable processes = ProcessTable.local();
        return new Machine(
                processes,
                MountTable::read,
                CommandRunner.local(),
                Ticker.system(),
                Path.of("/sys"),
                new OtherNamespaces(processes)::user,
                new MountRecords(Path.of("/run/systole-filesystem")));
    }
}
