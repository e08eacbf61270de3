package org.systole.core.fencing;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.MailboxDriver;
import org.systole.api.fencing.MailboxDriver.Reading;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.registry.Offers;

/** Polls one mailbox of this node, one read at a time, so that a disk that hangs holds up only one thread. */
final class MailboxPoller {
    private static final long SLOW_MILLIS = 3000;

    private final Address address;
    private volatile boolean busy;
    private volatile long beganAt;
    private volatile Duration messageWait = Duration.ZERO;
    private volatile Optional<String> id = Optional.empty();
    private volatile Optional<String> failure = Optional.of("it has not been read yet");

    /** A mailbox, with the longest time that a fencing through it may take. */
    record Address(Device device, String disk, String plug, Duration timeout) {}

    interface Listener {
        /** Returns why the mailbox is unusable, if it is. */
        Optional<String> read(Reading reading, long beganAt);
    }

    MailboxPoller(Address address) {
        this.address = address;
    }

    /** The lease is not held during a poll: a disk that hangs must not delay an update of the driver. */
    static Optional<MailboxDriver> driver(Offers<FencingDriver> drivers, String type) {
        return drivers.lease(type, Duration.ZERO).flatMap(lease -> {
            try (lease) {
                return lease.service() instanceof MailboxDriver driver ? Optional.of(driver) : Optional.empty();
            }
        });
    }

    /** Starts a read unless one is in progress. */
    void poll(
            Offers<FencingDriver> drivers, Executor threads, Supplier<Set<String>> armed, long now, Listener listener) {
        if (busy) {
            return;
        }
        busy = true;
        beganAt = now;
        try {
            threads.execute(() -> read(drivers, armed, listener));
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            failure = Optional.of("no thread is available to read it");
            busy = false;
        }
    }

    private void read(Offers<FencingDriver> drivers, Supplier<Set<String>> armed, Listener listener) {
        try {
            Reading reading = driver(drivers, address.device().type())
                    .orElseThrow(() -> new IOException("the driver is not deployed"))
                    .poll(address.device().parameters(), address.disk(), address.plug(), armed.get());
            id = Optional.of(reading.id());
            messageWait = reading.messageWait();
            failure = listener.read(reading, beganAt);
        } catch (IOException | InterruptedException | RuntimeException | LinkageError e) {
            failure = Optional.of(e instanceof IOException ? String.valueOf(e.getMessage()) : e.toString());
        } finally {
            busy = false;
        }
    }

    /** The id of the mailbox when it was last read. */
    Optional<String> id() {
        return id;
    }

    Optional<String> problem(long now) {
        return (busy && now - beganAt > SLOW_MILLIS ? Optional.of("it does not respond") : failure)
                .map(reason -> "cannot watch " + address.disk() + " of fence device "
                        + address.device().id() + ": " + reason)
                .or(this::shortTimeout);
    }

    private Optional<String> shortTimeout() {
        return address.timeout().compareTo(messageWait.plusSeconds(5)) >= 0
                ? Optional.empty()
                : Optional.of("fence device " + address.device().id() + " has a timeout of "
                        + address.timeout().toSeconds()
                        + " s, which is too short for its msgwait; set pcmk_off_timeout="
                        + (messageWait.toSeconds() + 10) + "s, and pcmk_reboot_timeout too if it is set");
    }
}
