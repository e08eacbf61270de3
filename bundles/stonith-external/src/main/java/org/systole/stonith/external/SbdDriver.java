package org.systole.stonith.external;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.api.agent.ResourceAgent.Step;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Ticker;
import org.systole.stonith.external.Call.Answer;

/**
 * Devices of type {@code fence_sbd}. The program leaves an order in the node's mailbox on a shared disk, and reads back
 * that it lies there, which says nothing of the node. So the time that the disk's header promises ({@code msgwait}) is
 * waited for after each order, and only a node that was known to read its mailbox is then taken to be off.
 */
final class SbdDriver implements FencingDriver {
    /** Told by the core: the disks, by the uuid of their header, on which sbd watched the node, blanks between. */
    private static final String WATCHED = "disks-watched-by-sbd";

    private static final Pattern MSGWAIT = Pattern.compile("(?m)^Timeout \\(msgwait\\)\\s*:\\s*(\\d{1,5})\\s*$");
    private static final Pattern UUID = Pattern.compile("(?m)^UUID\\s*:\\s*(\\S+)\\s*$");

    /** What leaving the order may take, on top of the msgwait for which {@code sbd message} itself waits. */
    private static final Duration ORDER = Duration.ofSeconds(5);

    private final FencingDriver agent;
    private final CommandRunner runner;
    private final Ticker ticker;

    SbdDriver(FencingDriver agent, CommandRunner runner, Ticker ticker) {
        this.agent = agent;
        this.runner = runner;
        this.ticker = ticker;
    }

    /** What the header of a disk says. */
    private record Disk(String path, String uuid, Duration msgwait) {}

    @Override
    public Metadata metadata() {
        return agent.metadata();
    }

    /** Reading the headers and waiting for msgwait each take less than the timeout. */
    @Override
    public Duration timeLimit(Request request) {
        return agent.timeLimit(request).plus(request.timeout().multipliedBy(2));
    }

    @Override
    public Outcome fence(Request request) throws InterruptedException {
        Map<String, String> parameters = new TreeMap<>(request.parameters());
        String watched = parameters.getOrDefault(WATCHED, "");
        parameters.remove(WATCHED);
        if (request.kind() != Kind.OFF) {
            return agent.fence(new Request(request.kind(), request.plugs(), parameters, request.timeout()));
        }
        try {
            return off(
                    new Request(Kind.OFF, request.plugs(), parameters, request.timeout()),
                    new TreeSet<>(Arrays.asList(watched.split(" "))));
        } catch (IllegalArgumentException e) {
            return new Outcome.Failed("no command was sent: " + e.getMessage(), List.of());
        }
    }

    private Outcome off(Request request, TreeSet<String> watched) throws InterruptedException {
        Call call = new Call(request, runner, ticker);
        List<Disk> disks = disks(call, request.timeout().dividedBy(4));
        Duration msgwait =
                disks.stream().map(Disk::msgwait).max(Duration::compareTo).orElseThrow();
        if (request.timeout().compareTo(msgwait.plus(ORDER)) < 0) {
            throw new IllegalArgumentException("msgwait of the disk is " + msgwait.toSeconds()
                    + " s, but the timeout is only "
                    + request.timeout().toSeconds() + " s; set pcmk_off_timeout="
                    + msgwait.plus(ORDER.multipliedBy(2)).toSeconds() + "s, and pcmk_reboot_timeout too if it is set");
        }
        Outcome left = agent.fence(request);
        if (!(left instanceof Outcome.Confirmed)) {
            return left;
        }
        // An agent that finds the message there already returns at once, so its own wait is not counted on.
        ticker.pause(msgwait);
        List<Step> steps = new ArrayList<>(call.steps().soFar());
        steps.addAll(left.steps());
        steps.add(new Step("waited for msgwait", msgwait));
        List<String> unwatched = disks.stream()
                .filter(disk -> !watched.contains(disk.uuid()))
                .map(Disk::path)
                .toList();
        return unwatched.isEmpty()
                ? new Outcome.Confirmed(left.observed(), steps)
                : new Outcome.Unknown(
                        "the fencing message was written to the slot of " + request.plugs() + " on " + unwatched
                                + ", but since its last boot the node has not reported that sbd reads that disk"
                                + " with an open watchdog; start sbd on every node before the cluster",
                        steps);
    }

    private List<Disk> disks(Call call, Duration limit) throws InterruptedException {
        String given = call.parameters().getOrDefault("devices", "").strip();
        if (given.isEmpty()) {
            throw new IllegalArgumentException("parameter devices is not set; specify the disk that sbd uses");
        }
        String sbd = call.parameters().getOrDefault("sbd_path", "").strip();
        List<Disk> disks = new ArrayList<>();
        for (String path : given.split("\\s*,\\s*")) {
            Answer answer = call.run(
                    "sbd dump of " + path,
                    Command.of(sbd.isEmpty() ? "/usr/sbin/sbd" : sbd, "-d", path, "dump"),
                    limit);
            Matcher msgwait = MSGWAIT.matcher(answer.out());
            Matcher uuid = UUID.matcher(answer.out());
            if (!answer.ok() || !msgwait.find() || !uuid.find()) {
                throw new IllegalArgumentException("the header of " + path + " cannot be read: " + answer.summary());
            }
            disks.add(new Disk(path, uuid.group(1), Duration.ofSeconds(Long.parseLong(msgwait.group(1)))));
        }
        return disks;
    }
}
