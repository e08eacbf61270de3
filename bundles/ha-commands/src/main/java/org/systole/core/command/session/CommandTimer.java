package org.systole.core.command.session;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** The clocks of the machine on which a command runs, and the only way in which a command waits for time to pass. */
public interface CommandTimer {
    CommandTimer SYSTEM = new CommandTimer() {
        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public Instant machineTime() {
            return Instant.now();
        }

        @Override
        public void sleep(Duration time) throws InterruptedException {
            TimeUnit.NANOSECONDS.sleep(time.toNanos());
        }
    };

    /** Monotonic, like {@link System#nanoTime}. */
    long nanoTime();

    /** The machine's wall clock, which can differ from cluster time. */
    Instant machineTime();

    /** Is interrupted when the node stops. */
    void sleep(Duration time) throws InterruptedException;
}
