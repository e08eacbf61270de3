package org.systole.stonith.sbd;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.systole.api.agent.ResourceAgent.Step;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.FencingDriver.PowerState;
import org.systole.api.fencing.FencingDriver.Request;
import org.systole.api.fencing.MailboxDriver;
import org.systole.api.fencing.MailboxDriver.Message;
import org.systole.api.process.Deadline;
import org.systole.api.process.Ticker;
import org.systole.stonith.sbd.ParallelDisks.Results;
import org.systole.stonith.sbd.SbdDisk.Mailbox;

/** One fencing: write the message to a majority of the disks, wait for msgwait, and check that it is still there. */
final class SbdFencing {
    /** The least time that a request's timeout must leave for I/O. */
    private static final Duration IO_TIME = Duration.ofSeconds(5);

    private final Request request;
    private final List<SbdDisk> disks;
    private final ParallelDisks parallel;
    private final Ticker ticker;
    private final String target;
    private final int quorum;
    private final int daemonDisks;
    private final List<String> armed;

    SbdFencing(Request request, List<SbdDisk> disks, ParallelDisks parallel, Ticker ticker, List<Path> defaultsFiles) {
        if (request.plugs().size() != 1) {
            throw new IllegalArgumentException(
                    "a node has exactly one slot, but its plugs are " + request.plugs() + "; correct pcmk_host_map");
        }
        this.request = request;
        this.disks = disks;
        this.parallel = parallel;
        this.ticker = ticker;
        this.target = request.plugs().get(0);
        this.armed = List.of(request.parameter(MailboxDriver.ARMED).split(" "));
        int reported = (int)
                armed.stream().filter(id -> !id.isEmpty() && !id.contains("/")).count();
        // A target does not report a disk while its watcher is down, but the daemon uses it again when it returns.
        this.daemonDisks = reported == 0 ? 0 : Math.max(reported, SbdParameters.daemonDiskCount(defaultsFiles));
        // The daemon survives the loss of a minority of its own disks, whichever disks the device lists.
        this.quorum = quorum(Math.max(disks.size(), daemonDisks));
    }

    static int quorum(int disks) {
        return disks / 2 + 1;
    }

    Outcome run() throws InterruptedException {
        if (quorum > disks.size()) {
            return new Outcome.Failed(
                    "no message was written to " + target + ": its sbd daemon watches " + daemonDisks
                            + " disks; list all of them in the parameter devices",
                    List.of());
        }
        ticker.pause(SbdParameters.delay(request));
        Deadline deadline = Deadline.in(request.timeout(), ticker);
        Results<Mailbox> found = parallel.run(disks, quorum, request.timeout().dividedBy(4), this::find);
        if (!isMajority(found)) {
            return new Outcome.Failed("no message was written: " + shortfall(found), List.of());
        }
        Duration wait = Collections.max(found.values().values().stream()
                .map(box -> box.layout().messageWait())
                .toList());
        if (request.timeout().compareTo(wait.plus(IO_TIME)) < 0) {
            return new Outcome.Failed(
                    "no message was written: msgwait is " + wait.toSeconds() + " s, but the timeout is only "
                            + request.timeout().toSeconds() + " s; set pcmk_off_timeout=" + (wait.toSeconds() + 10)
                            + "s, and pcmk_reboot_timeout too if it is set",
                    List.of());
        }
        Results<Mailbox> written = parallel.run(
                found.values().keySet(),
                quorum,
                deadline.earlierBy(wait).left(),
                disk -> check(disk.write(found.values().get(disk), SbdParameters.message(request))));
        if (!isMajority(written)) {
            return new Outcome.Unknown("the message may not have been written: " + shortfall(written), List.of());
        }
        ticker.pause(wait);
        List<Step> steps = List.of(new Step("wrote the message and waited for msgwait", wait));
        if (!isInCluster()) {
            return new Outcome.Unknown(
                    "the message was written, but only a cluster knows whether " + target + " watches its slot", steps);
        }
        Results<Mailbox> kept = parallel.run(written.values().keySet(), quorum, deadline.left(), this::checkAfterWait);
        return isMajority(kept)
                ? new Outcome.Confirmed(new TreeMap<>(Map.of(target, PowerState.OFF)), steps)
                : new Outcome.Unknown("the message cannot be read back after msgwait: " + shortfall(kept), steps);
    }

    private boolean isInCluster() {
        return request.parameters().containsKey(MailboxDriver.ARMED);
    }

    private Mailbox find(SbdDisk disk) throws IOException {
        Mailbox mailbox = disk.mailbox(target);
        if (isInCluster() && !armed.contains(mailbox.id(quorum)) && !isWatchedByDaemon(mailbox)) {
            throw new IOException(target + " is not known to watch it with a running watchdog");
        }
        return mailbox;
    }

    /** A node on which the sbd daemon runs publishes only the UUID. */
    private boolean isWatchedByDaemon(Mailbox mailbox) {
        return armed.contains(mailbox.layout().uuid().toString());
    }

    /**
     * The daemon erases its mailbox when the machine boots, whereas {@code sbd message} leaves the name of its sender.
     * Systole clears a slot only after the node has rejoined.
     */
    private Mailbox checkAfterWait(SbdDisk disk) throws IOException {
        Mailbox mailbox = find(disk);
        return isWatchedByDaemon(mailbox) && mailbox.slot().sender().isEmpty() ? mailbox : check(mailbox);
    }

    private static Mailbox check(Mailbox mailbox) throws IOException {
        if (mailbox.slot().message() == Message.NONE) {
            throw new IOException("the message was overwritten");
        }
        return mailbox;
    }

    /** Several paths to one disk count once. */
    private boolean isMajority(Results<Mailbox> results) {
        return results.values().values().stream()
                        .map(box -> box.layout().uuid())
                        .distinct()
                        .count()
                >= quorum;
    }

    private String shortfall(Results<Mailbox> results) {
        return "fencing needs " + quorum + " of " + disks.size() + " disks; "
                + (results.errors().isEmpty() ? "some of the paths lead to the same disk" : results.errors());
    }
}
