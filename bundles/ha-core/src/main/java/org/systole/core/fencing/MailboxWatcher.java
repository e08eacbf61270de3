package org.systole.core.fencing;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.MailboxDriver.Message;
import org.systole.api.fencing.MailboxDriver.Reading;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.registry.Offers;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;

/** Watches this node's fencing mailboxes: resets the machine when told, and guards the feeding of its watchdog. */
public final class MailboxWatcher {
    public static final long POLL_MILLIS = 500;

    private static final Logger LOG = LoggerFactory.getLogger(MailboxWatcher.class);
    private static final String LEASE_ATTRIBUTE = NodeRecord.PRIVATE + "mailbox-lease";

    /** Rules can enable a device, and the sbd daemon can start or end, without a configuration change. */
    public static final long REFRESH_MILLIS = 30_000;

    /** The node and its machine. Only {@link #reset} may block. */
    public interface Host {
        ClusterState state();

        /** This node's record, if the state shows its current incarnation as online. */
        Optional<NodeRecord> online();

        long monotonicMillis();

        /** The paths of the disks that the sbd daemon watches. */
        Set<String> daemonDisks();

        void setAttribute(String name, String value);

        void mailboxesChanged();

        /** A disk of this fence device has failed or recovered. */
        void deviceChanged(String device);

        void reset(Message message, String reason);
    }

    private final Host host;
    private final Offers<FencingDriver> drivers;
    private final Executor threads;
    private final Optional<Duration> watchdogTimeout;
    private final MailboxLeases leases;
    private final String leasePrefix = UUID.randomUUID() + ":";
    private final Map<MailboxPoller.Address, MailboxPoller> pollers = new ConcurrentHashMap<>();
    private final AtomicBoolean resetting = new AtomicBoolean();
    private final AtomicBoolean stale = new AtomicBoolean(true);
    private volatile MailboxDevices devices = MailboxDevices.NONE;
    private volatile SortedSet<String> offered = new TreeSet<>();
    private Map<String, Set<String>> failingDisks = Map.of();
    private Element configuration;
    private long refreshedAt;
    private boolean feeding;

    public MailboxWatcher(
            Host host, Offers<FencingDriver> drivers, Executor threads, Optional<Duration> watchdogTimeout) {
        this.host = host;
        this.drivers = drivers;
        this.threads = threads;
        this.watchdogTimeout = watchdogTimeout;
        this.leases = new MailboxLeases(watchdogTimeout.orElse(Duration.ZERO));
    }

    public void driversChanged() {
        stale.set(true);
    }

    /** Called by one thread at a time; on a node with a watchdog, every {@link #POLL_MILLIS}. */
    public void tick() {
        long now = host.monotonicMillis();
        // The set of mailboxes changes only while the node is online, when no sender waits for it.
        Optional<NodeRecord> online = host.online();
        if (online.isPresent() && followState()) {
            refresh(online.get().node(), now);
        }
        pollers.values().forEach(poller -> poller.poll(drivers, threads, this::binding, now, this::read));
        if (online.isPresent() && needsRenewal(now)) {
            host.setAttribute(LEASE_ATTRIBUTE, leasePrefix + now);
        }
        publish();
        reportChangedDevices(now);
    }

    /** A node that cannot read the disks cannot fence through them either, which only a device check records. */
    private void reportChangedDevices(long now) {
        Map<String, Set<String>> before = failingDisks;
        failingDisks = pollers.entrySet().stream()
                .filter(entry -> entry.getValue().problem(now).isPresent())
                .map(Map.Entry::getKey)
                .collect(Collectors.groupingBy(
                        address -> address.device().id(),
                        Collectors.mapping(MailboxPoller.Address::disk, Collectors.toSet())));
        Stream.concat(before.keySet().stream(), failingDisks.keySet().stream())
                .distinct()
                .filter(device -> !Objects.equals(before.get(device), failingDisks.get(device)))
                .forEach(host::deviceChanged);
    }

    private void publish() {
        if (updateOffer()) {
            host.mailboxesChanged();
        }
    }

    private void refresh(NodeId self, long now) {
        ClusterState state = host.state();
        if (!stale.getAndSet(false)
                && state.configuration().equals(configuration)
                && now - refreshedAt < REFRESH_MILLIS) {
            return;
        }
        configuration = state.configuration();
        refreshedAt = now;
        MailboxDevices found = MailboxDevices.of(self, state, drivers);
        Set<String> daemonDisks = found.addresses().isEmpty() ? Set.of() : host.daemonDisks();
        if (!daemonDisks.isEmpty()) {
            found = found.leftToDaemon(daemonDisks);
        }
        devices = watchdogTimeout.isPresent() ? found : found.withoutWatchdog();
        pollers.keySet().retainAll(devices.addresses());
        devices.addresses().forEach(address -> pollers.computeIfAbsent(address, MailboxPoller::new));
    }

    /** Returns whether this process may publish mailboxes. */
    private synchronized boolean followState() {
        host.online().ifPresent(self -> {
            leases.reconcile(
                    self.mailboxes(),
                    pollers.values().stream()
                            .flatMap(poller -> poller.id().stream())
                            .collect(Collectors.toSet()));
            String lease = self.attributes().getOrDefault(LEASE_ATTRIBUTE, "");
            if (lease.startsWith(leasePrefix) && lease.matches("[^:]*:-?\\d{1,18}")) {
                leases.wasOnlineAt(Long.parseLong(lease.substring(leasePrefix.length())));
            }
        });
        return leases.isStarted();
    }

    private synchronized Set<String> binding() {
        return leases.binding();
    }

    private synchronized boolean needsRenewal(long now) {
        return leases.needsRenewal(now);
    }

    private synchronized boolean updateOffer() {
        SortedSet<String> before = offered;
        offered = leases.offered();
        return !offered.equals(before);
    }

    private Optional<String> read(Reading reading, long beganAt) {
        if (reading.message() != Message.NONE) {
            reset(reading.message(), "its slot on the shared disk holds a fencing message");
        }
        boolean usable;
        synchronized (this) {
            // No sender can rely on a mailbox that is not published yet, however long its allocation took.
            usable = leases.read(reading, binding().contains(reading.id()) ? beganAt : host.monotonicMillis());
        }
        publish();
        return usable
                ? Optional.empty()
                : Optional.of(
                        "msgwait is " + reading.messageWait().toSeconds()
                                + " s, but this node's watchdog needs at least "
                                + leases.shortestMessageWait().toSeconds()
                                + " s. Shorten the watchdog's timeout, or initialize the disk again with sbd -4 SECONDS create");
    }

    private void reset(Message message, String reason) {
        if (resetting.compareAndSet(false, true)) {
            host.reset(message, reason);
        }
    }

    /** Feeds the watchdog if no sender can be waiting for this node's reset. Called on the controller's thread. */
    public void feed(Runnable watchdog) {
        long before = host.monotonicMillis();
        boolean wasFeeding = feeding;
        feeding = mayFeed();
        if (feeding) {
            watchdog.run();
            if (host.monotonicMillis() - before > MailboxLeases.MARGIN_MILLIS / 2 && !mayFeed()) {
                reset(Message.RESET, "it was paused while it fed its watchdog, and may have missed a fencing message");
            }
        } else if (wasFeeding && !resetting.get()) {
            LOG.error("SY-1512 This node cannot read its SBD disks, and the cluster does not confirm that it is online."
                    + " It no longer feeds its watchdog.");
        }
    }

    private synchronized boolean mayFeed() {
        return followState() && !resetting.get() && leases.mayFeed(host.monotonicMillis());
    }

    /** The ids of the mailboxes to publish. */
    public SortedSet<String> offered() {
        return offered;
    }

    public List<String> problems() {
        long now = host.monotonicMillis();
        return Stream.concat(
                        devices.problems().stream(),
                        pollers.values().stream().flatMap(poller -> poller.problem(now).stream()))
                .distinct()
                .sorted()
                .toList();
    }
}
