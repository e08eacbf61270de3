package org.systole.agent.pvfs2;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.systole.api.process.Bounded;
import org.systole.api.process.Deadline;
import org.systole.support.DaemonThreads;

/**
 * Pauses a server when one of its disks reaches the reserve. A writer can fill a disk between two monitors, so a thread
 * measures, and the more often the less is free. Only a monitor resumes the server.
 */
final class SpaceWatch implements AutoCloseable {
    /** While the server is paused, or its disk cannot be measured. */
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final ServerConfig config;
    private final ServerPause pause;
    private final Thread thread;
    private final Semaphore wakeUp = new Semaphore(0);
    private final AtomicReference<Optional<SpaceLeft>> overrun = new AtomicReference<>(Optional.empty());
    private volatile OptionalLong reserve;
    private volatile boolean pausing;
    private volatile boolean paused;

    private SpaceWatch(ServerConfig config, ServerPause pause, OptionalLong reserve) {
        this.config = config;
        this.pause = pause;
        this.reserve = reserve;
        this.paused = pause.isRecorded();
        this.thread = DaemonThreads.factory("pvfs2-space").newThread(this::watch);
    }

    static SpaceWatch start(ServerConfig config, ServerPause pause, OptionalLong reserve) {
        SpaceWatch watch = new SpaceWatch(config, pause, reserve);
        watch.thread.start();
        return watch;
    }

    /** Empty if the disks do not respond in time, which other checks report. */
    static List<SpaceLeft> measure(ServerConfig config, OptionalLong reserve, Duration limit)
            throws InterruptedException {
        return Bounded.run(limit, () -> measure(disksOf(config), reserve)).orElse(List.of());
    }

    private static List<SpaceLeft.Disk> disksOf(ServerConfig config) {
        try {
            return SpaceLeft.Disk.of(config);
        } catch (IOException e) {
            return List.of();
        }
    }

    private static List<SpaceLeft> measure(List<SpaceLeft.Disk> disks, OptionalLong reserve) {
        List<SpaceLeft> spaces = new ArrayList<>();
        try {
            for (SpaceLeft.Disk disk : disks) {
                spaces.add(disk.measure(reserve));
            }
            return List.copyOf(spaces);
        } catch (IOException e) {
            return List.of();
        }
    }

    private void watch() {
        List<SpaceLeft.Disk> disks = List.of();
        try {
            while (pause.machine().processes().lives(pause.server())) {
                disks = disks.isEmpty() ? disksOf(config) : disks;
                if (paused && pause.wasEndedByOthers()) {
                    paused = false;
                }
                OptionalLong used = reserve;
                List<SpaceLeft> spaces = measure(disks, used);
                if (!paused && used.equals(reserve) && spaces.stream().anyMatch(SpaceLeft::isAtReserve)) {
                    pauseServer(disks, used);
                }
                Duration wait = spaces.stream()
                        .map(SpaceLeft::safeFor)
                        .min(Comparator.naturalOrder())
                        .filter(_ -> !paused)
                        .orElse(RETRY);
                if (wakeUp.tryAcquire(wait.toMillis(), TimeUnit.MILLISECONDS)) {
                    wakeUp.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void pauseServer(List<SpaceLeft.Disk> disks, OptionalLong used) throws InterruptedException {
        pausing = true;
        boolean sent = pause.begin();
        // What counts is the space that was left when the signal arrived.
        measure(disks, used).stream()
                .filter(SpaceLeft::isFull)
                .findFirst()
                .ifPresent(full -> overrun.set(Optional.of(full)));
        paused = sent;
        pausing = false;
    }

    /** Takes a monitor's reserve and measurement. Returns whether it has resumed the server. */
    boolean update(OptionalLong configured, List<SpaceLeft> spaces, Duration limit) throws InterruptedException {
        reserve = configured;
        boolean resumes = paused && !spaces.isEmpty() && spaces.stream().noneMatch(SpaceLeft::isAtReserve) && resume();
        wakeUp.release();
        if (!paused && spaces.stream().anyMatch(SpaceLeft::isAtReserve)) {
            Deadline.in(limit, pause.machine().ticker()).await(Duration.ofMillis(5), () -> paused);
        }
        return resumes;
    }

    private boolean resume() throws InterruptedException {
        paused = !pause.end();
        return !paused;
    }

    boolean isPaused() {
        return pausing || paused;
    }

    /** The disk that was full before the server was paused. It is reported until the server has been resumed. */
    Optional<SpaceLeft> takeOverrun() {
        return isPaused() ? overrun.get() : overrun.getAndSet(Optional.empty());
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
