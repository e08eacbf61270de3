package org.systole.core.node;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.MailboxDriver.Message;
import org.systole.core.controller.event.Event;
import org.systole.core.fencing.FencingWorker;
import org.systole.core.fencing.MachineReset;
import org.systole.core.fencing.MailboxWatcher;
import org.systole.core.fencing.SbdWatch;
import org.systole.core.fencing.Watchdog;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.BackgroundTask;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.node.sync.ClockRounds;
import org.systole.core.registry.Offers;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.WatchdogSettings;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.thread.EssentialThread;
import org.systole.support.DaemonThreads;
import org.systole.support.PeriodicExecutor;

/** What lets other nodes fence this one without a power switch: its watchdog and its mailboxes on shared disks. */
final class LocalFencing implements NodeServices.Service, MailboxWatcher.Host, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalFencing.class);

    /** A node without a watchdog reads no mailbox. It only reports SBD devices that cannot fence it. */
    private static final Duration WITHOUT_WATCHDOG = Duration.ofSeconds(2);

    private final Supplier<NodeSnapshot> now;

    private final Dispatch dispatch;
    private final Runnable changed;
    private final Consumer<Event> controller;
    private final Offers<FencingDriver> drivers;
    private final FencingWorker fencing;
    private final Optional<Watchdog> watchdog;
    private final MailboxWatcher mailboxes;
    private final ExecutorService readers =
            Executors.newCachedThreadPool(DaemonThreads.factory("systole-mailbox-read"));
    private final ScheduledExecutorService timer = new PeriodicExecutor(EssentialThread.factory("systole-mailboxes"));

    LocalFencing(
            NodeSettings settings,
            PlugIns plugIns,
            Supplier<NodeSnapshot> now,
            Dispatch dispatch,
            Runnable changed,
            Consumer<Event> controller) {
        this.controller = controller;
        this.now = now;
        this.dispatch = dispatch;
        this.changed = changed;
        this.drivers = plugIns.drivers();
        this.fencing = plugIns.fencing();
        this.watchdog = settings.watchdog().map(device -> new Watchdog(device, changed));
        this.mailboxes =
                new MailboxWatcher(this, drivers, readers, settings.watchdog().map(WatchdogSettings::timeout));
    }

    /** A late poll can reset the machine, so it has a thread of its own. */
    private void startPolling() {
        var _ = timer.scheduleWithFixedDelay(this::tick, 0, MailboxWatcher.POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** An earlier process of this node may have published mailboxes. */
    private Optional<Duration> checkWithoutWatchdog() {
        boolean settled = online().filter(self -> self.mailboxes().isEmpty()).isPresent();
        tick();
        return Optional.of(settled ? Duration.ofMillis(MailboxWatcher.REFRESH_MILLIS) : WITHOUT_WATCHDOG);
    }

    private void followDrivers(NodeServices services, Runnable listener) {
        services.onStart(() -> drivers.listen(listener));
        services.onClose(() -> drivers.forget(listener));
    }

    private void tick() {
        try {
            mailboxes.tick();
        } catch (RuntimeException e) {
            LOG.error("SY-1514 The check of this node's SBD slots failed; retrying.", e);
        }
    }

    Optional<Watchdog> watchdog() {
        return watchdog;
    }

    SortedSet<String> mailboxes() {
        return mailboxes.offered();
    }

    void feedWatchdog() {
        watchdog.ifPresent(device -> mailboxes.feed(device::feed));
    }

    Stream<String> problems() {
        return Stream.concat(watchdog.flatMap(Watchdog::problem).stream(), mailboxes.problems().stream());
    }

    @Override
    public ClusterState state() {
        return now.get().state();
    }

    @Override
    public Optional<NodeRecord> online() {
        NodeSnapshot snapshot = now.get();
        NodeRecord self = snapshot.state().node(snapshot.self());
        return Optional.ofNullable(snapshot.view().members().get(self.node()))
                .filter(self::isLiving)
                .map(incarnation -> self);
    }

    @Override
    public long monotonicMillis() {
        return ClockRounds.monotonicMillis();
    }

    @Override
    public Set<String> daemonDisks() {
        return SbdWatch.local().paths();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the state shows the result
    public void setAttribute(String name, String value) {
        dispatch.submit(new Entry.SetAttribute(now.get().self(), name, Optional.of(value), state().time()));
    }

    @Override
    public void mailboxesChanged() {
        changed.run();
    }

    @Override
    public void deviceChanged(String device) {
        controller.accept(new Event.DeviceChanged(device));
    }

    @Override
    public void reset(Message message, String reason) {
        fencing.disable();
        LOG.error(
                "SY-1513 {}; its watchdog will reset it.", MachineReset.local().now(message, reason));
    }

    @Override
    public void close() {
        timer.shutdownNow();
        readers.shutdown(); // interrupting a read would block until the disk responds
    }

    @Override
    public void register(NodeServices services) {
        followDrivers(services, mailboxes::driversChanged);
        if (watchdog.isPresent()) {
            services.onStart(this::startPolling);
        } else {
            BackgroundTask task = services.task("systole-mailboxes", WITHOUT_WATCHDOG, this::checkWithoutWatchdog);
            followDrivers(services, task::request);
            services.onReplaced(() -> state().configuration(), task::request);
        }
        services.reportProblems(ProblemCode.FENCE_DEVICE, () -> problems().toList());
        services.onClose(this::close);
    }
}
