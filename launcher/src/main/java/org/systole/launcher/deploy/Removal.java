package org.systole.launcher.deploy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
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
    private final Installed installed;
    private final boolean wasActive;
    private final List<Removal> users;
    private final CountDownLatch over = new CountDownLatch(1);
    private long since = System.nanoTime();
    private boolean ended;
    private boolean forced;
    private boolean finished;
    private Optional<String> problem = Optional.empty();

    private Removal(PlugInRuntime runtime, ActivePlugIn plugIn, boolean wasActive, List<Removal> users) {
        this.runtime = runtime;
        this.file = plugIn.file();
        this.installed = plugIn.installed();
        this.activation = plugIn.activation();
        this.wasActive = wasActive;
        this.users = users;
        this.thread = new Thread(this::run, "systole-undeploy-" + file.symbolicName());
        thread.setDaemon(true);
    }

    /** Begins to remove the bundles. A library is stopped after those that use it. */
    static List<Removal> start(PlugInRuntime runtime, Collection<ActivePlugIn> plugIns, boolean wereActive) {
        List<Removal> all = new ArrayList<>();
        for (ActivePlugIn plugIn :
                Dependencies.providersFirst(plugIns, ActivePlugIn::bundle).reversed()) {
            runtime.isolation().remove(plugIn.bundle());
            runtime.gate().close(plugIn.bundle());
            boolean mayServeAny =
                    !ServiceLoaderMediator.providedTypes(plugIn.bundle()).isEmpty();
            List<Removal> users = all.stream()
                    .filter(user -> mayServeAny || Dependencies.isWired(user.installed.bundle(), plugIn.bundle()))
                    .toList();
            all.add(new Removal(runtime, plugIn, wereActive, users));
        }
        all.forEach(removal -> removal.thread.start());
        return all;
    }

    private void run() {
        long begin = System.nanoTime();
        try {
            awaitTurn();
            uninstall(installed);
        } finally {
            over.countDown();
        }
        if (wasActive) {
            log.info(
                    "Removed {} after {} ms.",
                    file.nameAndVersion(),
                    Duration.ofNanos(System.nanoTime() - begin).toMillis());
        }
        runtime.onProgress().run();
    }

    private void awaitTurn() {
        while (true) {
            try {
                for (Removal user : users) {
                    user.over.await();
                }
                if (activation.isPresent()) {
                    activation.get().join();
                }
                return;
            } catch (InterruptedException e) {
                log.debug("Still waiting for the activation of {}.", file.label());
            }
        }
    }

    /** Whether the bundle has stopped, or has exceeded its limit. */
    boolean isOver() {
        return over.getCount() == 0;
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
                runtime.separation().prune();
            }
        } catch (BundleException | IllegalStateException e) {
            log.warn("SY-1911 Bundle {} was not removed cleanly.", file.symbolicName(), e);
        }
    }

    /** Enforces the time limit, and updates {@link #problem} and {@link #isFinished}. One thread at a time. */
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
        if (waitsForCalls() || !users.stream().allMatch(Removal::isOver)) {
            since = now;
        } else if (now - since > runtime.limit().toNanos()) {
            forced = true;
            thread.interrupt();
            runtime.gate().withdraw(installed);
            over.countDown();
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
