package org.systole.stonith.apc;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.osgi.service.component.ComponentContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.ResourceAgent.Step;
import org.systole.api.agent.Steps;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.process.Deadline;
import org.systole.api.process.Ticker;
import org.systole.strip.Strip;
import org.systole.strip.StripRequest;
import org.systole.strip.Trouble;
import org.systole.strip.terminal.KnownHostKeys;
import org.systole.strip.terminal.Terminal;
import org.systole.support.DaemonThreads;

/**
 * Fences by APC strips: rack PDUs of both generations, MasterSwitch and MasterSwitch plus. Takes the parameters of
 * {@code fence_apc_snmp}, so that a device configured for that program works unchanged under its name.
 */
@Component(
        service = FencingDriver.class,
        property = {FencingDriver.TYPE + "=apc", FencingDriver.TYPE + "=fence_apc_snmp"})
public final class ApcDriver implements FencingDriver {
    /** So many questions find out what a strip is; each has the whole login timeout to be answered in. */
    private static final int QUESTIONS = 4;

    /** How long logging out and closing the connection may take. */
    private static final Duration SSH_FAREWELL = Duration.ofMillis(2500);

    /** A firewall that drops SSH must not slow down every check. */
    private static final Duration UNREACHABLE_PAUSE = Duration.ofMinutes(50);

    private static final Logger log = LoggerFactory.getLogger(ApcDriver.class);

    private final Ticker ticker;
    private final Map<String, Deadline> unreachablePauses = new ConcurrentHashMap<>();
    private volatile KnownHostKeys hostKeys = KnownHostKeys.of(Optional.empty());

    public ApcDriver() {
        this(Ticker.system());
    }

    ApcDriver(Ticker ticker) {
        this.ticker = ticker;
    }

    @Activate
    void activate(ComponentContext context) {
        String base = context.getBundleContext().getProperty("systole.base");
        hostKeys = KnownHostKeys.of(Optional.ofNullable(base));
    }

    @Override
    public Metadata metadata() {
        return new Metadata("APC switched rack PDUs and MasterSwitches", Device.PARAMETERS);
    }

    @Override
    public Duration timeLimit(Request request) {
        return StripRequest.timeLimit(request);
    }

    @Override
    public Outcome fence(Request request) throws InterruptedException {
        Deadline deadline = Deadline.in(request.timeout(), ticker).earlierBy(SSH_FAREWELL);
        AtomicReference<Device> read = new AtomicReference<>();
        Outcome outcome = serve(request, read::set);
        if (outcome instanceof Outcome.Confirmed confirmed
                && (request.kind() == Kind.STATUS || request.kind() == Kind.LIST)) {
            List<Step> steps = new ArrayList<>(confirmed.steps());
            fallbackRefusal(read.get(), deadline)
                    .ifPresent(reason ->
                            steps.add(new Step("warning: the SSH fallback cannot be used: " + reason, Duration.ZERO)));
            return new Outcome.Confirmed(confirmed.observed(), steps, confirmed.names(), confirmed.verified());
        }
        return outcome;
    }

    /** Otherwise the host key would first be learned or compared when SNMP has just failed. */
    private Optional<String> fallbackRefusal(Device device, Deadline deadline) throws InterruptedException {
        if (device.snmp().isEmpty() || device.ssh().isEmpty() || deadline.passed()) {
            return Optional.empty();
        }
        Device.Ssh ssh = device.ssh().get();
        Deadline pause = unreachablePauses.get(ssh.login().toString());
        if (pause == null || pause.passed()) {
            try {
                Terminal.checkHostKey(ssh.login(), hostKeys, deadline.within(ssh.loginTimeout()));
            } catch (Trouble e) {
                if (e.kind() == Trouble.Kind.REFUSED) {
                    return Optional.of(e.getMessage());
                }
                unreachablePauses.put(ssh.login().toString(), Deadline.in(UNREACHABLE_PAUSE, ticker));
                log.debug("Cannot check the SSH host key of {}: {}", device.address(), e.getMessage());
            }
        }
        return Optional.empty();
    }

    /** Reading the parameters can run programs, so the device is passed on instead of being read twice. */
    private Outcome serve(Request request, Consumer<Device> read) throws InterruptedException {
        return StripRequest.serve(request, Device.PARAMETERS, ticker, steps -> {
            Device device = Device.of(request.parameters());
            read.accept(device);
            Duration login = device.snmp()
                    .map(way -> way.loginTimeout().multipliedBy(QUESTIONS))
                    .orElse(Duration.ZERO)
                    .plus(device.ssh().map(Device.Ssh::loginTimeout).orElse(Duration.ZERO));
            return new StripRequest.Device(
                    deadline -> {
                        Strip strip = opening(device, steps).open(deadline);
                        return device.unit()
                                .<Strip>map(unit -> new OneUnit(unit, strip))
                                .orElse(strip);
                    },
                    login,
                    device.powerTimeout(),
                    device.powerWait(),
                    device.ssh().isPresent() ? SSH_FAREWELL : Duration.ZERO);
        });
    }

    private StripRequest.Opening opening(Device device, Steps steps) {
        Optional<StripRequest.Opening> snmp = device.snmp()
                .map(way -> deadline -> SnmpStrip.open(resolve(device.address(), deadline), way, deadline));
        Optional<StripRequest.Opening> ssh = device.ssh()
                .map(way -> deadline -> ConsoleStrip.open(way.login(), hostKeys, way.loginTimeout(), ticker, deadline));
        if (snmp.isPresent() && ssh.isPresent()) {
            return deadline -> FallbackStrip.open(snmp.get(), ssh.get(), steps, deadline);
        }
        return snmp.or(() -> ssh).orElseThrow();
    }

    /** A name is looked up on a thread of its own, because a look-up cannot be interrupted. */
    private static InetAddress resolve(String name, Deadline deadline) throws Trouble, InterruptedException {
        CompletableFuture<InetAddress> found = new CompletableFuture<>();
        DaemonThreads.start(
                () -> {
                    try {
                        found.complete(InetAddress.getByName(name));
                    } catch (UnknownHostException e) {
                        found.completeExceptionally(e);
                    }
                },
                "resolve-" + name);
        try {
            return found.get(Math.max(1, deadline.left().toMillis()), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new Trouble(
                    Trouble.Kind.SILENT,
                    "the host name " + name + " of the device cannot be resolved; set ip to its IP address instead");
        }
    }
}
