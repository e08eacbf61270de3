package org.systole.launcher.deploy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.framework.BundleException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uninstalls one bundle on a thread of its own, and reports what the bundle leaves behind. Time during which the core
 * waits for calls in progress does not count towards the limit, because each call has its own timeout.
 */
final class Removal {
    private static final Logger log = LoggerFactory.getLogger(Removal.class);

    /** Threads may take this long to end after their bundle has stopped. */
    private static final Duration THREAD_GRACE = Duration.ofSeconds(2);

    private static final String WAITS_FOR_CALLS = "org.systole.core.registry.";
    private static final int SHOWN_THREADS = 3;

    private final PlugInRuntime runtime;
    private final PlugInFile file;
    private final Optional<Activation> activation;
    private final Thread thread;
    private final Optional<Installed> installed;
    private long since = System.nanoTime();
    private boolean ended;
    private boolean forced;
    private boolean finished;
    private Optional<String> problem = Optional.empty();

    private Removal(PlugInRuntime runtime, PlugInFile file, Optional<Installed> bundle, Optional<Activation> origin) {
        this.runtime = runtime;
        this.file = file;
        this.installed = bundle;
        this.activation = origin;
        this.thread = new Thread(this::run, "systole-undeploy-" + file.symbolicName());
        thread.setDaemon(true);
    }

    /** Removes a version that was active; a shipped one has no activation. */
    static Removal ofActive(PlugInRuntime runtime, Installed plugIn, Optional<Activation> activation) {
        runtime.isolation().remove(plugIn.bundle());
        return new Removal(runtime, plugIn.file(), Optional.of(plugIn), activation).start();
    }

    /** Removes what a failed activation has installed, once its thread has ended. */
    static Removal ofFailed(PlugInRuntime runtime, Activation activation) {
        return new Removal(runtime, activation.file(), Optional.empty(), Optional.of(activation)).start();
    }

    private Removal start() {
        bundle().ifPresent(plugIn -> runtime.gate().close(plugIn.bundle()));
        thread.start();
        return this;
    }

    private Optional<Installed> bundle() {
        return installed.or(() -> activation.flatMap(Activation::installed));
    }

    private void run() {
        long begin = System.nanoTime();
        activation.ifPresent(Removal::awaitEnd);
        bundle().ifPresent(this::uninstall);
        if (installed.isPresent()) {
            log.info(
                    "Removed {} after {} ms.",
                    file.nameAndVersion(),
                    Duration.ofNanos(System.nanoTime() - begin).toMillis());
        }
        runtime.onProgress().run();
    }

    private static void awaitEnd(Activation activation) {
        while (true) {
            try {
                activation.join();
                return;
            } catch (InterruptedException e) {
                log.debug(
                        "Still waiting for the activation of {}.",
                        activation.file().label());
            }
        }
    }

    private void uninstall(Installed plugIn) {
        try {
            runtime.gate().close(plugIn.bundle());
            // Stopping first lets this thread clear an interrupt that was meant for the bundle's code.
            try {
                plugIn.bundle().stop();
            } finally {
                Thread.interrupted();
                plugIn.bundle().uninstall();
                runtime.gate().forget(plugIn.bundle());
                runtime.isolation().prune();
            }
        } catch (BundleException | IllegalStateException e) {
            log.warn("SY-1911 Bundle {} was not removed cleanly.", file.symbolicName(), e);
        }
    }

    /** Enforces the time limit, and updates {@link #problem} and {@link #isFinished}. Called by one thread. */
    void poll() {
        long now = System.nanoTime();
        if (thread.isAlive()) {
            pollRunning(now);
        } else if (!ended) {
            ended = true;
            since = now;
            problem = Optional.empty();
        } else if (now - since > THREAD_GRACE.toNanos()) {
            since = now;
            List<String> leaked = activation.map(a -> a.threads().alive()).orElse(List.of());
            finished = leaked.isEmpty();
            problem = finished ? Optional.empty() : Optional.of(describeLeak(leaked));
        }
    }

    private void pollRunning(long now) {
        if (forced) {
            return;
        }
        if (waitsForCalls()) {
            since = now;
        } else if (now - since > runtime.limit().toNanos()) {
            forced = true;
            thread.interrupt();
            bundle().ifPresent(runtime.gate()::withdraw);
            problem = Optional.of(file.label() + " did not stop within "
                    + runtime.limit().toSeconds()
                    + " s. Its services are not used; restart the node to end its thread");
        }
    }

    /** Whether the innermost code outside the JDK is the core's registry. */
    private boolean waitsForCalls() {
        return Stream.of(thread.getStackTrace())
                .filter(frame -> frame.getModuleName() == null)
                .findFirst()
                .filter(frame -> frame.getClassName().startsWith(WAITS_FOR_CALLS))
                .isPresent();
    }

    private String describeLeak(List<String> names) {
        String shown = String.join(", ", names.subList(0, Math.min(SHOWN_THREADS, names.size())));
        return file.label() + " was removed but left " + names.size() + (names.size() == 1 ? " thread" : " threads")
                + " running (" + RootCause.oneLine(shown) + "); restart the node to end them";
    }

    Optional<String> problem() {
        return problem;
    }

    /** Whether nothing is left of the bundle. */
    boolean isFinished() {
        return finished;
    }
}
