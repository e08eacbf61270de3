package org.systole.core.executor;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.support.DaemonThreads;

/**
 * Hears from the kernel that a process has ended (pidfd), or that a device, an address (netlink) or a mount has
 * changed. Java can wait for none of these, so a small program in perl does, which ends with this process. Without
 * it, or on a kernel that does not tell, nothing is vouched for, and whoever asks has to look. Thread-safe.
 */
final class KernelEvents implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(KernelEvents.class);

    /** What was heard. */
    enum Kind {
        PROCESS_ENDED,
        NETWORK_OR_MOUNTS_CHANGED
    }

    private final List<String> perl;
    private final ThreadFactory threads;
    private final Timers writer = Timers.system("systole-kernel-asks");
    private final Set<Long> living = ConcurrentHashMap.newKeySet();
    private Process program;
    private volatile boolean over;

    /** @param perl the words that run it */
    KernelEvents(String... perl) {
        this(DaemonThreads.factory("systole-kernel-events"), perl);
    }

    KernelEvents(ThreadFactory threads, String... perl) {
        this.threads = threads;
        this.perl = List.of(perl);
    }

    /**
     * Begins to listen, unless it has.
     *
     * @param heard must only queue
     */
    synchronized void listen(Consumer<Kind> heard) {
        if (program != null || over) {
            return;
        }
        try (InputStream script = KernelEvents.class.getResourceAsStream("events.pl")) {
            List<String> words = new ArrayList<>(perl);
            words.addAll(List.of("-e", new String(script.readAllBytes(), StandardCharsets.US_ASCII)));
            ProcessBuilder builder = new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.DISCARD);
            builder.environment().clear();
            Process begun = builder.start();
            program = begun;
            threads.newThread(() -> read(begun, heard)).start();
        } catch (IOException | OutOfMemoryError e) { // the latter if no thread can be started
            giveUp(e.toString());
        }
    }

    private void read(Process from, Consumer<Kind> heard) {
        try (BufferedReader lines = from.inputReader(StandardCharsets.US_ASCII)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.isEmpty()) {
                    heard.accept(Kind.NETWORK_OR_MOUNTS_CHANGED);
                } else {
                    living.remove(Long.valueOf(line));
                    heard.accept(Kind.PROCESS_ENDED);
                }
            }
            giveUp("the helper process exited");
        } catch (IOException | RuntimeException e) {
            giveUp(e.toString());
        }
    }

    /** Has the end of this process told. */
    synchronized void watch(long pid) {
        if (program != null && !over && living.add(pid)) {
            Process to = program;
            writer.after(Duration.ZERO, () -> write(to, pid));
        }
    }

    private void write(Process to, long pid) {
        try {
            to.getOutputStream().write((pid + "\n").getBytes(StandardCharsets.US_ASCII));
            to.getOutputStream().flush();
        } catch (IOException e) {
            giveUp(e.toString());
        }
    }

    /** Whether the process is watched, and its end was not told. */
    boolean vouchesFor(long pid) {
        return !over && living.contains(pid);
    }

    private synchronized void giveUp(String why) {
        if (!over) {
            log.debug("Cannot receive kernel events; polling instead: {}", why);
            close();
        }
    }

    @Override
    public synchronized void close() {
        over = true;
        writer.close();
        if (program != null) {
            program.toHandle().destroyForcibly();
        }
    }
}
