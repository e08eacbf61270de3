package org.systole.stonith.sbd;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.osgi.service.component.annotations.Component;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.MailboxDriver;
import org.systole.api.process.Ticker;

/** Fences a node by a message on shared disks. A plug is the name of a slot, which is off while it holds a message. */
@Component(
        service = FencingDriver.class,
        property = {FencingDriver.TYPE + "=fence_sbd", FencingDriver.TYPE + "=external/sbd"})
public final class SbdDriver implements MailboxDriver {
    private final BlockAccess access;
    private final Ticker ticker;
    private final List<Path> defaultsFiles;
    private final ParallelDisks parallel = new ParallelDisks();

    public SbdDriver() {
        this(new DirectBlockAccess(), Ticker.system(), SbdParameters.DEFAULTS_FILES);
    }

    SbdDriver(BlockAccess access, Ticker ticker, List<Path> defaultsFiles) {
        this.defaultsFiles = defaultsFiles;
        this.access = access;
        this.ticker = ticker;
    }

    @Override
    public Metadata metadata() {
        return new Metadata("Fencing by a message on one to three shared disks (SBD)", SbdParameters.ALL);
    }

    @Override
    public List<String> disks(Map<String, String> parameters) {
        return SbdParameters.disks(parameters, defaultsFiles);
    }

    @Override
    public Reading poll(Map<String, String> parameters, String path, String plug, Set<String> armed)
            throws IOException, InterruptedException {
        int quorum = SbdFencing.quorum(disks(parameters).size());
        SbdDisk disk = new SbdDisk(access, path);
        SbdDisk.Mailbox mailbox = disk.findOrAllocate(plug);
        if (mailbox.slot().message() != Message.NONE && !armed.contains(mailbox.id(quorum))) {
            mailbox = disk.write(mailbox, Message.NONE);
        }
        return new Reading(
                mailbox.id(quorum),
                quorum,
                mailbox.layout().messageWait(),
                mailbox.slot().message());
    }

    @Override
    public Duration timeLimit(Request request) {
        return request.timeout().plus(SbdParameters.delay(request)).plusSeconds(1);
    }

    @Override
    public Outcome fence(Request request) throws InterruptedException {
        try {
            List<SbdDisk> disks = disks(request.parameters()).stream()
                    .map(path -> new SbdDisk(access, path))
                    .toList();
            return switch (request.kind()) {
                case OFF -> new SbdFencing(request, disks, parallel, ticker, defaultsFiles).run();
                case ON -> switchOn(request);
                case STATUS, LIST, MONITOR -> inspect(request, disks);
            };
        } catch (IllegalArgumentException e) {
            return new Outcome.Failed(e.getMessage(), List.of());
        }
    }

    /** After a reset the machine boots by itself. Its message stays, because another sender may rely on it. */
    private static Outcome switchOn(Request request) {
        if (!Boolean.parseBoolean(request.parameter(REBOOT))) {
            return new Outcome.Failed(
                    "SBD cannot switch a machine on; a node clears its slot when it rejoins", List.of());
        }
        SortedMap<String, PowerState> states = new TreeMap<>();
        request.plugs().forEach(plug -> states.put(plug, PowerState.ON));
        return new Outcome.Confirmed(states, List.of()).unverified();
    }

    private Outcome inspect(Request request, List<SbdDisk> disks) throws InterruptedException {
        int quorum = SbdFencing.quorum(disks.size());
        ParallelDisks.Results<SbdLayout> read =
                parallel.run(disks, quorum, request.timeout().dividedBy(2), SbdDisk::readAll);
        Collection<SbdLayout> layouts = read.values().values();
        if (layouts.size() < quorum) {
            return new Outcome.Failed(read.errors(), List.of());
        }
        if (layouts.stream().map(SbdLayout::uuid).distinct().count() < layouts.size()) {
            return new Outcome.Failed("some of the paths lead to the same disk; list each disk once", List.of());
        }
        List<String> names = request.kind() == Kind.LIST ? owners(layouts) : request.plugs();
        SortedMap<String, PowerState> states = new TreeMap<>();
        for (String name : names) {
            if (layouts.stream().allMatch(layout -> layout.slotOf(name).isEmpty())) {
                return new Outcome.Failed(
                        "there is no slot for " + name + "; the slots are " + new TreeSet<>(owners(layouts)),
                        List.of());
            }
            long messages = layouts.stream()
                    .flatMap(layout -> layout.slotOf(name).stream())
                    .filter(slot -> slot.message() != Message.NONE)
                    .count();
            states.put(name, messages >= quorum ? PowerState.OFF : PowerState.ON);
        }
        return new Outcome.Confirmed(states, List.of());
    }

    private static List<String> owners(Collection<SbdLayout> layouts) {
        return layouts.stream()
                .flatMap(layout -> layout.slots().stream())
                .filter(SbdLayout.Slot::used)
                .map(SbdLayout.Slot::owner)
                .toList();
    }
}
