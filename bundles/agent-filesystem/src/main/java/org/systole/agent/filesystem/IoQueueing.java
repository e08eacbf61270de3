package org.systole.agent.filesystem;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.api.process.Command;

/**
 * Whether a multipath device holds back I/O for long enough while it has no path, for a service that does not survive
 * an I/O error. It never prevents a start, because the service is no safer while it is down.
 */
record IoQueueing(Call call) {
    /** A meta attribute, because a changed parameter would restart the service. */
    private static final String REQUIRED = "io-queue-seconds";

    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Pattern POLLING_INTERVAL = Pattern.compile("(?m)^\\s*polling_interval \"?([1-9][0-9]{0,5})");
    private static final int DEFAULT_POLLING_SECONDS = 5;

    /** Why the device does not meet the requirement. Empty if there is none, or it is no multipath device. */
    Optional<String> shortfall(Source source) throws InterruptedException {
        String value = call.settings().request().meta().getOrDefault(REQUIRED.replace('-', '_'), "");
        if (!value.matches("[1-9][0-9]{0,8}") || source.kind() != Source.Kind.BLOCK) {
            return Optional.empty();
        }
        DiskTree disks = new DiskTree(call.machine().sys());
        Optional<String> multipath = disks.multipath(disks.disk(source.device()));
        return multipath.isEmpty() ? Optional.empty() : shortfall(multipath.get(), Long.parseLong(value));
    }

    private Optional<String> shortfall(String name, long required) throws InterruptedException {
        Command.Completed table = run("dmsetup", "table", "/dev/" + name);
        if (table.timedOut()) {
            return Optional.empty(); // the next check asks again
        }
        String subject =
                "the multipath device " + name + " of " + call.settings().resource();
        if (!table.ok()) {
            return Optional.of("cannot tell whether " + subject + " queues I/O: " + table.summary()
                    + (table.notStarted() ? "; install dmsetup" : ""));
        }
        boolean queues = table.out().contains(" queue_if_no_path");
        // Only multipathd ends the queueing, after the number of path checks that it shows as "12 chk".
        Matcher limit = Pattern.compile("(?m)^" + Pattern.quote(name) + " +([0-9]{1,9}) chk")
                .matcher(
                        queues
                                ? run("multipathd", "show", "maps", "raw", "format", "%d %Q")
                                        .out()
                                : "");
        if (queues && !limit.find()) {
            return Optional.empty();
        }
        Matcher polling =
                POLLING_INTERVAL.matcher(run("multipathd", "show", "config").out());
        long interval = polling.find() ? Long.parseLong(polling.group(1)) : DEFAULT_POLLING_SECONDS;
        long seconds = queues ? Long.parseLong(limit.group(1)) * interval : 0;
        return seconds >= required
                ? Optional.empty()
                : Optional.of(subject + " fails I/O " + (queues ? seconds + " s after" : "as soon as")
                        + " its last path is lost, but must queue it for " + required + " s (" + REQUIRED + "); in"
                        + " /etc/multipath.conf, set no_path_retry to " + Math.ceilDiv(required, interval)
                        + " or to queue, and run: multipathd reconfigure");
    }

    private Command.Completed run(String program, String... arguments) throws InterruptedException {
        return call.run(
                Command.of(program, arguments), call.endBy().within(LIMIT).left());
    }
}
