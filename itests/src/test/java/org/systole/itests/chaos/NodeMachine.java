package org.systole.itests.chaos;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.systole.itests.fencing.WatchdogDevice;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;
import org.systole.testbed.NodeProcess;
import org.systole.testbed.Programs;

/** What a real machine gives a node: a watchdog, a clock, and an init system that starts Systole at each boot. */
final class NodeMachine implements AutoCloseable {
    static final String WATCHDOG = "/var/lib/systole/watchdog";
    static final Duration WATCHDOG_TIMEOUT = Duration.ofSeconds(10);

    private static final String CLOCK = "/var/tmp/clock-offset";

    /** Only the time of day jumps. Without the last setting, libfaketime makes the JVM's timed waits spin. */
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "LD_PRELOAD", "/usr/$LIB/faketime/libfaketimeMT.so.1",
            "FAKETIME_TIMESTAMP_FILE", CLOCK,
            "FAKETIME_CACHE_DURATION", "1",
            "FAKETIME_DONT_FAKE_MONOTONIC", "1",
            "NO_FAKE_STAT", "1",
            "FAKETIME_FORCE_MONOTONIC_FIX", "0");

    private final Bed bed;
    private final String name;
    private final LogDisks disks;
    private final WatchdogDevice watchdog;
    private final AtomicInteger resets = new AtomicInteger();
    private OptionalLong initialized = OptionalLong.empty();
    private boolean restoreAtBoot;
    private boolean bootsAfterReset = true;

    NodeMachine(Bed bed, String name, LogDisks disks) throws IOException {
        this.bed = bed;
        this.name = name;
        this.disks = disks;
        this.watchdog = WatchdogDevice.install(bed.inside(name, WATCHDOG), WATCHDOG_TIMEOUT, this::reset);
        setClockOffset(0);
    }

    /** Starts Systole if the machine has booted since the last call. */
    synchronized void initialize() {
        OptionalLong boot = bed.pid1(name);
        if (boot.isEmpty() || boot.equals(initialized)) {
            return;
        }
        initialized = boot;
        watchdog.stop();
        try {
            disks.mount(name, boot.getAsLong());
            disableSharedMemory(boot.getAsLong());
            if (restoreAtBoot) {
                disks.restore(name);
                restoreAtBoot = false;
            }
            bed.startNodeInBoot(name, boot.getAsLong(), ENVIRONMENT);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (BedException | AssertionError e) {
            // Expected if the node is fenced while it boots. Its process 1 is then the last to end.
            await("a power cut explains " + e).until(() -> !bed.pid1(name).equals(boot));
        }
    }

    /** Otherwise libfaketime shares a semaphore, and a child that is killed while it holds it blocks all later ones. */
    private static void disableSharedMemory(long pid1) {
        Programs.require(List.of(
                "nsenter",
                "-t",
                Long.toString(pid1),
                "-m",
                "mount",
                "-n",
                "-t",
                "tmpfs",
                "-o",
                "ro",
                "none",
                "/dev/shm"));
    }

    /** Switches the machine on if it is off, and restarts Systole if that has ended. */
    synchronized void ensureRunning() {
        if (bed.pid1(name).isEmpty()) {
            bed.boot(name);
        } else if (bed.pid1(name).equals(initialized)
                && bed.nodeProcess(name).filter(NodeProcess::isAlive).isEmpty()) {
            bed.startNode(name, ENVIRONMENT);
        }
    }

    synchronized void powerCut(boolean restore) {
        restoreAtBoot |= restore;
        disks.thaw(name); // the kernel cannot kill a process that waits for a frozen file system
        bed.powerCut(name);
        watchdog.stop();
    }

    private synchronized void reset() {
        resets.incrementAndGet();
        powerCut(false);
        if (bootsAfterReset) {
            bed.boot(name);
        }
    }

    /** A machine that stays off cannot end its fencing by rejoining. */
    synchronized void stayOffAfterReset() {
        bootsAfterReset = false;
    }

    /** How often the watchdog has reset the machine. */
    int resets() {
        return resets.get();
    }

    boolean isWatchdogRunning() {
        return watchdog.runs();
    }

    void setClockOffset(long seconds) throws IOException {
        Path next = Files.writeString(bed.inside(name, CLOCK + ".new"), "%+d\n".formatted(seconds));
        Files.move(next, bed.inside(name, CLOCK), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() {
        watchdog.close();
    }
}
