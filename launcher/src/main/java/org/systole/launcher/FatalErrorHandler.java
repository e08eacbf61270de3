package org.systole.launcher;

import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles what no thread caught. An {@link InternalError} ends the process: the JVM is broken, or the core reports that
 * an essential thread has failed. Anything else is only logged, because it may come from a plug-in.
 */
final class FatalErrorHandler implements Thread.UncaughtExceptionHandler {
    /** {@code EX_OSERR} of {@code sysexits.h}: this process cannot go on, but a new one may. */
    static final int EXIT_CODE = 71;

    private static final Logger log = LoggerFactory.getLogger(FatalErrorHandler.class);

    private final IntConsumer halt;

    /** @param halt ends the process without starting a thread, which may be impossible */
    FatalErrorHandler(IntConsumer halt) {
        this.halt = halt;
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        if (!(failure instanceof InternalError)) {
            log.warn("SY-1914 Uncaught exception in thread {}.", thread.getName(), failure);
            return;
        }
        try {
            log.error(
                    "SY-1913 The process exits with {}, so that the other nodes can recover its resources: {}",
                    EXIT_CODE,
                    failure.getMessage(),
                    failure);
        } finally {
            halt.accept(EXIT_CODE);
        }
    }
}
