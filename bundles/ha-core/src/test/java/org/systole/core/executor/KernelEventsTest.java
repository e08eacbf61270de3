package org.systole.core.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.process.Command;
import org.systole.core.executor.KernelEvents.Kind;

class KernelEventsTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final long SELF = ProcessHandle.current().pid();

    private final List<Kind> heard = new CopyOnWriteArrayList<>();

    /** Answers the program that listens. */
    private ProcessHandle listen(KernelEvents kernel) {
        List<ProcessHandle> others = ProcessHandle.current().children().toList();
        kernel.listen(heard::add);
        ProcessHandle program = ProcessHandle.current()
                .children()
                .filter(p -> !others.contains(p))
                .findFirst()
                .orElseThrow();
        await().atMost(SOON).until(() -> !heard.isEmpty());
        heard.clear();
        return program;
    }

    @Test
    void vouchesForAProcessUntilItEnds() throws Exception {
        Process daemon = new ProcessBuilder("sleep", "600").start();
        try (KernelEvents kernel = new KernelEvents("/usr/bin/perl")) {
            listen(kernel);
            kernel.watch(daemon.pid());
            kernel.watch(Integer.MAX_VALUE); // there is none, which is told after the first was taken in
            await().atMost(SOON).until(() -> heard.remove(Kind.PROCESS_ENDED));
            assertThat(kernel.vouchesFor(Integer.MAX_VALUE)).isFalse();
            assertThat(kernel.vouchesFor(daemon.pid())).isTrue();

            daemon.destroyForcibly();
            await().atMost(SOON).until(() -> heard.contains(Kind.PROCESS_ENDED));
            assertThat(kernel.vouchesFor(daemon.pid())).isFalse();
        } finally {
            daemon.destroyForcibly();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ip link set lo up", "ip address add 127.0.0.9/8 dev lo", "mount -t tmpfs own /mnt"})
    void tellsOfDevicesAddressesAndMounts(String change) throws Exception {
        assumeTrue(Command.of("unshare", "-n", "-m", "true").run(SOON).ok(), "needs namespaces");
        try (KernelEvents kernel = new KernelEvents("/usr/bin/unshare", "-n", "-m", "/usr/bin/perl")) {
            Command inside = Command.of(
                    "nsenter", "-n", "-m", "-t", String.valueOf(listen(kernel).pid()));
            assertThat(inside.and(change.split(" ")).run(SOON).ok()).isTrue();
            await().atMost(SOON).until(() -> heard.contains(Kind.NETWORK_OR_MOUNTS_CHANGED));
        }
    }

    @Test
    void vouchesForNothingWhenItsProgramIsKilled() {
        try (KernelEvents kernel = new KernelEvents("/usr/bin/perl")) {
            ProcessHandle program = listen(kernel);
            kernel.watch(SELF);
            assertThat(kernel.vouchesFor(SELF)).isTrue();
            program.destroyForcibly();
            await().atMost(SOON).until(() -> !kernel.vouchesFor(SELF));
        }
    }

    @Test
    void itsProgramEndsWithIt() {
        ProcessHandle program;
        try (KernelEvents kernel = new KernelEvents("/usr/bin/perl")) {
            program = listen(kernel);
        }
        await().atMost(SOON).until(() -> !program.isAlive());
    }

    @Test
    void leavesProcessesToPollingIfItsThreadCannotBeStarted() {
        ThreadFactory exhausted = task -> {
            throw new OutOfMemoryError("unable to create native thread");
        };
        try (KernelEvents kernel = new KernelEvents(exhausted, "/usr/bin/perl")) {
            kernel.listen(heard::add);
            kernel.watch(SELF);

            assertThat(kernel.vouchesFor(SELF)).isFalse();
        }
    }
}
