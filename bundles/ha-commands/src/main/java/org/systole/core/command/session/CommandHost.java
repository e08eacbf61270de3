package org.systole.core.command.session;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.systole.core.command.password.PasswordDigest;
import org.systole.support.BootId;
import org.systole.support.ProcessId;
import org.systole.support.SimulatedMachine;

/** The clocks and processes of the machine on which a command runs, and the only way in which a command waits. */
public interface CommandHost {
    CommandHost SYSTEM = new CommandHost() {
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

        @Override
        public String bootId() throws IOException {
            return BootId.read(SimulatedMachine.proc());
        }

        @Override
        public boolean isRunning(String process) throws IOException {
            return ProcessId.isRunning(SimulatedMachine.proc(), process);
        }
    };

    /** Monotonic, like {@link System#nanoTime}. */
    long nanoTime();

    /** The machine's wall clock, which can differ from cluster time. */
    Instant machineTime();

    /** Is interrupted when the node stops. */
    void sleep(Duration time) throws InterruptedException;

    /** The form in which a user's password is stored. It takes this machine's randomness, and about a second. */
    default String digest(String password) {
        return PasswordDigest.of(password).text();
    }

    String bootId() throws IOException;

    /** Whether the process with this {@link ProcessId} still runs. */
    boolean isRunning(String process) throws IOException;
}
