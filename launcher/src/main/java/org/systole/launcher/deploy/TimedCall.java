package org.systole.launcher.deploy;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodePlugins.State;

/** Runs the code of plug-ins on a thread of its own, which the caller gives up after a time limit. */
final class TimedCall {
    private static final Logger log = LoggerFactory.getLogger(TimedCall.class);

    private final Thread thread;
    private final CompletableFuture<Optional<Failure>> result = new CompletableFuture<>();

    /** Starts the call. */
    TimedCall(String name, ClassLoader loader, Callable<Optional<Failure>> work) {
        thread = new Thread(() -> run(work), name);
        thread.setDaemon(true);
        thread.setContextClassLoader(loader);
        thread.start();
    }

    private void run(Callable<Optional<Failure>> work) {
        try {
            result.complete(work.call());
        } catch (Exception | Error e) {
            // An Error of a plug-in must not reach the handler that ends the process.
            log.debug("{} failed.", thread.getName(), e);
            result.complete(Optional.of(Failure.of(RootCause.of(e))));
        }
    }

    /**
     * Waits for the result, and interrupts the call at the limit.
     *
     * @param subject such as "its activation"
     */
    Optional<Failure> await(Duration limit, String subject) throws InterruptedException {
        if (!thread.join(limit)) {
            String place = Stream.of(thread.getStackTrace())
                    .filter(PlugInThreads::isPlugInCode)
                    .findFirst()
                    .map(frame -> "; it was in " + frame)
                    .orElse("");
            String cause = subject + " did not finish within " + limit.toSeconds() + " s" + place;
            result.complete(Optional.of(new Failure(State.FAILED, cause, Failure.Retry.NEVER)));
            thread.interrupt();
        }
        return result.join();
    }

    /** Waits until the thread has ended, which code that ignores the interrupt can prevent. */
    void join() throws InterruptedException {
        thread.join();
    }
}
