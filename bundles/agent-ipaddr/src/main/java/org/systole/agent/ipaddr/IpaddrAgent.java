package org.systole.agent.ipaddr;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.systole.agent.ipaddr.Iproute.Look;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ShowsLife;
import org.systole.api.agent.Steps;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Deadline;
import org.systole.api.process.Ticker;

/**
 * An IP address that moves between nodes. Takes the parameters of the OCF agent IPaddr2, also under the name IPaddr.
 * Needs iproute2 and the right to change addresses.
 */
@Component(
        service = ResourceAgent.class,
        immediate = true, // announcements go on when nobody holds the service, which would end a delayed component
        property = {ResourceAgent.TYPE + "=ocf:heartbeat:IPaddr", ResourceAgent.TYPE + "=ocf:heartbeat:IPaddr2"})
public final class IpaddrAgent implements ResourceAgent, ShowsLife {
    private static final Metadata METADATA = new Metadata(
            "A floating IP address that moves between nodes and is announced to its neighbours",
            Settings.PARAMETERS,
            Map.of(
                    Operation.START, Duration.ofSeconds(20),
                    Operation.STOP, Duration.ofSeconds(20),
                    Operation.MONITOR, Duration.ofSeconds(20),
                    Operation.VALIDATE, Duration.ofSeconds(20)));

    /** In OCF 1.1, {@code validate-all} checks the local host only at this level. */
    private static final int HOST_CHECK_LEVEL = 10;

    private final CommandRunner commands;
    private final Ticker ticker;
    private final Records records;
    private final Announcer announcer = new Announcer();
    private final ConflictWatch conflicts;
    private final Glance glance = new Glance();

    /** The device that each address would have been added to when a monitor last found it absent. Only a hint. */
    private final Map<Address, String> expectedDevices = new ConcurrentHashMap<>();

    @Activate
    public IpaddrAgent() {
        this(CommandRunner.local(), Ticker.system(), Path.of("/run/systole-ipaddr"));
    }

    /** @param records a directory that is emptied when the machine boots */
    IpaddrAgent(CommandRunner commands, Ticker ticker, Path records) {
        this.commands = commands;
        this.ticker = ticker;
        this.conflicts = new ConflictWatch(ticker);
        this.records = new Records(records);
    }

    /** Ends announcements under way; addresses stay where they are. */
    @Deactivate
    public void close() {
        announcer.close();
        conflicts.close();
    }

    @Override
    public Metadata metadata() {
        return METADATA;
    }

    @Override
    public Result run(Request request) throws InterruptedException {
        Settings settings = Settings.of(request);
        Optional<Result> refusal = METADATA.refusal(request).or(settings::problem);
        if (refusal.isEmpty()
                && request.operation() != Operation.VALIDATE // which receives no clone attributes
                && (request.operation() == Operation.START || settings.lacksInstance())) {
            refusal = CloneCheck.refusal(settings);
        }
        if (refusal.isPresent()) {
            return unconfigured(request, settings, refusal.get());
        }
        boolean lost = settings.namespace().isMissing() && concernsThisHost(request);
        return lost ? withoutNamespace(request, settings) : carryOut(request, settings);
    }

    /** An ordinary validation accepts a device or a namespace that exists only on other nodes. */
    private static boolean concernsThisHost(Request request) {
        return request.operation() != Operation.VALIDATE || request.checkLevel() >= HOST_CHECK_LEVEL;
    }

    @Override
    public BooleanSupplier signOfLife(Request request) {
        Settings settings = Settings.of(request);
        if (!settings.namespace().name().isEmpty()) {
            return () -> true;
        }
        Address address = settings.address();
        return () -> glance.isHere(address);
    }

    private Result withoutNamespace(Request request, Settings settings) {
        String missing = "network_namespace=" + settings.namespace().name() + " of " + request.resource()
                + " does not exist on this node";
        if (request.operation() != Operation.STOP && request.operation() != Operation.MONITOR) {
            return new Result(Status.NOT_INSTALLED, missing + "; create it, or correct the name");
        }
        Optional<Long> process =
                records.recall(request).flatMap(had -> NetworkNamespace.processWith(settings.address()));
        if (process.isPresent()) {
            return Result.failed(missing + ", but the namespace of process " + process.get() + " still has "
                    + settings.address() + "; stop that process");
        }
        records.forget(request);
        return request.operation() == Operation.STOP ? Result.ok() : Result.notRunning(missing);
    }

    private CommandRunner commands(Settings settings) {
        return settings.namespace().enter(commands);
    }

    /**
     * Without its address a resource cannot be looked for. What it had here since the machine booted is removed; where
     * it had none, there is nothing to stop.
     */
    private Result unconfigured(Request request, Settings settings, Result refusal) throws InterruptedException {
        boolean stop = request.operation() == Operation.STOP;
        boolean probe = request.operation() == Operation.MONITOR && request.probe();
        boolean byHand = request.meta().containsKey(Request.ONCE); // one name for all
        if (settings.hasAddress() && !settings.lacksInstance() || byHand || !stop && !probe) {
            return refusal;
        }
        Optional<String> recorded = records.recall(request);
        if (recorded.isPresent() && stop) {
            return run(with(request, recorded.get()));
        }
        if (recorded.isPresent() || !records.isReliable()) {
            return refusal;
        }
        return stop ? Result.ok() : Result.notRunning("the resource has no address on this node; " + refusal.reason());
    }

    private Result carryOut(Request request, Settings settings) throws InterruptedException {
        Deadline deadline = Deadline.in(request.timeout(), ticker);
        Steps steps = new Steps(ticker);
        return switch (request.operation()) {
            case START -> start(settings, deadline, steps);
            case STOP -> stop(settings, deadline, steps);
            case MONITOR -> monitor(settings, deadline, steps);
            case VALIDATE -> validate(settings, deadline, steps);
            case PROMOTE, DEMOTE, RELOAD, NOTIFY, MIGRATE_TO, MIGRATE_FROM ->
                new Result(
                        Status.UNIMPLEMENTED,
                        "the IP address agent does not support "
                                + request.operation().key());
        };
    }

    private Result start(Settings settings, Deadline deadline, Steps steps) throws InterruptedException {
        records.keep(settings.request(), settings.address().toString());
        Result result = new AddressStart(settings, commands(settings), announcer, deadline, steps)
                .start(expectedDevices.getOrDefault(settings.address(), ""));
        if (result.status() != Status.OK) {
            return result;
        }
        Checked<Boolean> lvs = lvs(settings, deadline).start();
        return lvs.isRefused() ? steps.refused(lvs) : result;
    }

    private Result stop(Settings settings, Deadline deadline, Steps steps) throws InterruptedException {
        conflicts.forget(settings.address());
        Result result = new AddressStop(settings, commands(settings), announcer, deadline, steps).stop();
        if (result.status() != Status.OK) {
            return result;
        }
        records.forget(settings.request());
        lvs(settings, deadline).stop().ifPresent(steps::note);
        if (settings.isOn("flush_routes")) {
            Checked<Boolean> flushed = new Iproute(commands(settings), deadline)
                    .change(
                            "cannot flush the route cache",
                            Command.of("ip", settings.address().family(), "route", "flush", "cache"));
            steps.note(flushed.isRefused() ? flushed.refusal().reason() : "flushed the route cache");
        }
        return steps.ok();
    }

    private LvsSupport lvs(Settings settings, Deadline deadline) {
        return new LvsSupport(settings, new Iproute(commands(settings), deadline), records.below("loopback"));
    }

    private static Request with(Request request, String ip) {
        Map<String, String> parameters = new TreeMap<>(request.parameters());
        parameters.put("ip", ip);
        parameters.remove("unique_clone_address"); // the record includes the instance number
        return request.with(parameters);
    }

    private Result monitor(Settings settings, Deadline deadline, Steps steps) throws InterruptedException {
        Checked<Look> look = steps.take(
                "list devices and routes",
                () -> new Iproute(commands(settings), deadline).look(settings.address(), List.of()));
        if (look.isRefused()) {
            return steps.refused(look);
        }
        List<Holding> holdings = Holding.of(settings, look.value().links());
        if (holdings.isEmpty()) {
            Checked<Place> place =
                    Place.choose(settings, look.value().links(), look.value().towards());
            expectedDevices.put(
                    settings.address(), place.isRefused() ? "" : place.value().device());
            return steps.end(Status.NOT_RUNNING, "address " + settings.address() + " is not on this node");
        }
        if (!settings.request().meta().containsKey(Request.ONCE)) {
            records.keep(settings.request(), settings.address().toString());
        }
        Holding holding = holdings.get(0);
        Optional<String> trouble = trouble(settings, holding, look.value());
        if (trouble.isPresent()) {
            return steps.failed(trouble.get());
        }
        if (!Link.hasCarrier(holding.device(), look.value().links())) {
            announcer.defer(settings.address());
            conflicts.forget(settings.address());
            return steps.ok();
        }
        return settings.request().probe() ? steps.ok() : refresh(settings, holding, look.value(), deadline, steps);
    }

    /** The part of a recurring monitor that concerns the other hosts on the link. */
    private Result refresh(Settings settings, Holding holding, Look look, Deadline deadline, Steps steps)
            throws InterruptedException {
        int count =
                announcer.takeDeferred(settings.address()) ? settings.announcements() : settings.refreshAnnouncements();
        new AddressStart(settings, commands(settings), announcer, deadline, steps).announce(holding.device(), count);
        if (!settings.asksNetwork() || settings.isOnLoopback()) {
            return steps.ok();
        }
        Place place = new Place(holding.device(), holding.address().prefix());
        return conflicts
                .otherHost(settings, place, new Neighbours(commands(settings), look.links()), deadline)
                .map(host -> steps.end(
                        Status.DEGRADED,
                        host + " also answers for address " + settings.address() + " on " + place.device()
                                + ", so it would not start after a failure; if the network itself answers, set"
                                + " nodad=true, or else find that host"))
                .orElseGet(steps::ok);
    }

    private static Optional<String> trouble(Settings settings, Holding holding, Look look) {
        if (!settings.nic().isEmpty() && !holding.device().equals(settings.device(look.links()))) {
            return Optional.of(
                    "address " + settings.address() + " is on " + holding.device() + ", not on nic=" + settings.nic());
        }
        if (holding.address().marks().contains("dadfailed")) {
            return Optional.of("address " + settings.address()
                    + " is unusable: the kernel detected another host with the same address");
        }
        return Place.deadLink(settings, holding.device(), look.links())
                .or(() -> SourceRoutes.missing(settings, look.ours()))
                .map(why -> "address " + settings.address() + " is on this node, but " + why);
    }

    private Result validate(Settings settings, Deadline deadline, Steps steps) throws InterruptedException {
        Optional<Integer> edge = settings.prefix().filter(settings::isBroadcast);
        if (edge.isPresent()) {
            return new Result(
                    Status.INVALID_PARAMETER,
                    "ip=" + settings.address() + " of " + settings.request().resource()
                            + " is the broadcast address of its subnet, which no host can have (/" + edge.get()
                            + "); correct ip or cidr_netmask");
        }
        boolean checksHost = concernsThisHost(settings.request());
        Checked<Look> look =
                new Iproute(checksHost ? commands(settings) : commands, deadline).look(settings.address(), List.of());
        if (look.isRefused()) {
            return steps.refused(look);
        }
        if (!checksHost || !Holding.of(settings, look.value().links()).isEmpty()) {
            return steps.ok();
        }
        Checked<Place> place =
                Place.choose(settings, look.value().links(), look.value().towards());
        return place.isRefused() ? steps.refused(place) : steps.ok();
    }
}
