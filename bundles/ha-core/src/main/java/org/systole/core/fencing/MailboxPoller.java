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
import org.systole.core.registry.CallResult;
import org.systole.core.registry.Offers;
import org.systole.core.registry.PluginCall;

/** Polls one mailbox of this node, one read at a time, so that a disk that hangs holds up only one thread. */
final class MailboxPoller {
    private static final long SLOW_MILLIS = 3000;
    private static final String NO_DRIVER = "the driver is not deployed";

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
            Set<String> ids = armed.get();
            Optional<CallResult<Poll>> result = prepare(drivers, ids).map(PluginCall::run);
            Poll poll = result.flatMap(CallResult::value)
                    .orElseGet(() -> Poll.failed(
                            result.map(r -> "the driver " + r.reason()).orElse(NO_DRIVER)));
            poll.reading().ifPresent(reading -> {
                id = Optional.of(reading.id());
                messageWait = reading.messageWait();
            });
            failure = poll.reading().isPresent()
                    ? listener.read(poll.reading().get(), beganAt)
                    : Optional.of(poll.failure());
        } catch (RuntimeException e) {
            failure = Optional.of(e.toString());
        } finally {
            busy = false;
        }
    }

    private record Poll(Optional<Reading> reading, String failure) {
        static Poll failed(String reason) {
            return new Poll(Optional.empty(), reason);
        }
    }

    /**
     * The lease is not held during a poll: a disk that hangs must not delay an update of the driver. A poll has no
     * deadline, because interrupting it would block until the disk responds.
     */
    private Optional<PluginCall<Poll>> prepare(Offers<FencingDriver> drivers, Set<String> armed) {
        return drivers.lease(address.device().type(), Duration.ZERO).map(lease -> {
            try (lease) {
                return lease.prepare("poll", address.device().id(), driver -> poll(driver, armed));
            }
        });
    }

    private Poll poll(FencingDriver driver, Set<String> armed) throws InterruptedException {
        if (!(driver instanceof MailboxDriver mailboxes)) {
            return Poll.failed(NO_DRIVER);
        }
        try {
            Reading reading = mailboxes.poll(address.device().parameters(), address.disk(), address.plug(), armed);
            return new Poll(Optional.of(reading), "");
        } catch (IOException e) {
            return Poll.failed(String.valueOf(e.getMessage()));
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
