package org.systole.core.alert;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.Notifier;
import org.systole.api.notify.Notifier.Delivery;
import org.systole.api.notify.Notifier.Request;
import org.systole.cib.Element;
import org.systole.cib.view.Alert;
import org.systole.cib.view.rule.RuleContext;
import org.systole.cib.view.rule.RuleZone;
import org.systole.core.alert.RemoteNotifiers.Attempt;
import org.systole.core.command.TestMessages.Told;
import org.systole.core.model.Position;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.registry.Offers;
import org.systole.core.state.KeptSecrets;
import org.systole.support.DaemonThreads;

/**
 * Delivers events as the {@code <alerts>} section says. The path of an alert whose last part is the type of a deployed
 * notifier is delivered by it; its instance attributes are the notifier's parameters. Any other absolute path is an
 * alert agent, which {@link AlertAgents} runs.
 *
 * <p>Every node keeps the events of the log until it hears that they were told; only the coordinator sends them.
 */
public final class AlertWorker implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AlertWorker.class);

    private static final Duration SHUTDOWN_GRACE = Duration.ofSeconds(3);

    /** How long a test message may take, including its wait behind others. */
    public static final Duration TEST_LIMIT = Duration.ofSeconds(40);

    /** An event that has waited this long, in addition to its digest, is a problem. */
    static final Duration OVERDUE = Duration.ofMinutes(1);

    /** A single shorter pause is ordinary rate limiting, and is not logged. */
    private static final int NOTABLE_PAUSE_SECONDS = 10;

    private final LocalNotifiers notifiers;
    private final Map<String, Courier> couriers = new ConcurrentHashMap<>();
    private final Marks marks = new Marks();
    private final AtomicLong sequence = new AtomicLong();
    private final ScheduledThreadPoolExecutor checkThread = newThread("systole-alert-checks");
    private final AlertChecks checks = new AlertChecks(checkThread);
    private volatile RuleZone zone = RuleZone.of(ZoneId.systemDefault());
    private volatile BooleanSupplier coordinating = () -> false;
    private volatile Runnable progress = () -> {};
    private volatile RemoteNotifiers remote = RemoteNotifiers.NONE;
    private volatile boolean closed;

    public AlertWorker(Offers<Notifier> notifiers) {
        this.notifiers = new LocalNotifiers(notifiers);
    }

    /** The notifiers of this node. */
    public LocalNotifiers notifiers() {
        return notifiers;
    }

    /** Sets where a message goes whose notifier this node lacks. */
    public void forwardTo(RemoteNotifiers others) {
        this.remote = others;
    }

    /**
     * Takes part in a cluster.
     *
     * @param sends whether it is up to this node to send what follows from the log; see {@link #resume}
     * @param onProgress called when {@link #marks} may have changed; must only queue
     */
    public void join(BooleanSupplier sends, Runnable onProgress) {
        this.coordinating = sends;
        this.progress = onProgress;
    }

    /** It has become up to this node to send. */
    public void resume() {
        couriers.values().forEach(Courier::wake);
    }

    /** Up to where each recipient was told, for other nodes and for this one's next start. Holds no address. */
    public String marks() {
        return marks.text();
    }

    /** Takes in {@link #marks} from elsewhere. */
    public void takeMarks(String text) {
        marks.take(text);
        couriers.values().forEach(courier -> courier.outbox.forgetTold());
    }

    /**
     * Has it checked which alerts this node cannot deliver. Never waits.
     *
     * @param clusterZone in which rules read dates from now on
     * @return when to call it again, apart from changes of the configuration and the notifiers
     */
    public Optional<Duration> check(Element configuration, RuleZone clusterZone) {
        zone = clusterZone;
        return checks.update(destinations(configuration, Instant.now()), notifiers.types(), System.nanoTime());
    }

    /** What the last {@link #check} found, for this node to publish. */
    public Set<String> faults() {
        return checks.faults();
    }

    /** The recipients to which deliveries fail or are overdue. */
    public List<Problem> problems() {
        return problems(System.nanoTime());
    }

    List<Problem> problems(long now) {
        return couriers.values().stream()
                .flatMap(courier -> courier.problem(now).stream())
                .toList();
    }

    /** Adds a listener for changes of {@link #faults}; it must only queue. */
    public void onFaultsChanged(Runnable listener) {
        checks.onChange(listener);
    }

    /** Queues what only this node knows for every notifier of the configuration; never waits. */
    public void announce(ClusterEvent event, Element configuration) {
        queueLocally(event, configuration, false);
    }

    /** Queues the result of an operation of this node for every alert agent, to run here; never waits. */
    public void announceToAgents(ClusterEvent event, Element configuration) {
        queueLocally(event, configuration, true);
    }

    private void queueLocally(ClusterEvent event, Element configuration, boolean forAgents) {
        long number = sequence.incrementAndGet();
        destinations(configuration, event.time()).stream()
                .filter(destination -> destination.isAgent() == forAgents)
                .forEach(destination -> courier(destination).add(event, "", Optional.empty(), number));
    }

    /**
     * Queues the events of an entry, as every node does; never waits.
     *
     * @param cluster whose log it is
     * @param events for notifiers
     * @param agentEvents for alert agents
     * @param configuration after the entry
     */
    public void logged(
            String cluster,
            Position position,
            List<ClusterEvent> events,
            List<ClusterEvent> agentEvents,
            Element configuration) {
        if (events.isEmpty() && agentEvents.isEmpty()) {
            return;
        }
        Instant time = (events.isEmpty() ? agentEvents : events).get(0).time();
        long first = sequence.getAndAdd(agentEvents.size()) + 1;
        Set<String> gone = new TreeSet<>(couriers.keySet());
        for (Destination destination : destinations(configuration, time)) {
            gone.remove(destination.name());
            Courier courier = courier(destination);
            List<ClusterEvent> its = destination.isAgent() ? agentEvents : events;
            for (int number = 0; number < its.size(); number++) {
                Mark mark = new Mark(position.term(), position.index(), number);
                courier.add(its.get(number), cluster + " " + destination.name(), Optional.of(mark), first + number);
            }
        }
        gone.forEach(name -> couriers.remove(name).outbox.clear());
    }

    private List<Destination> destinations(Element configuration, Instant time) {
        return Destination.allOf(Alert.allOf(configuration, RuleContext.at(time, zone)), notifiers.types());
    }

    private Courier courier(Destination destination) {
        Courier courier = couriers.computeIfAbsent(destination.name(), name -> new Courier(destination));
        courier.sendTo(destination);
        return courier;
    }

    /** Empties the outbox of one recipient, on a thread that is there only while there is something to do. */
    private final class Courier {
        private final Outbox outbox = new Outbox(marks);
        private final AtomicBoolean woken = new AtomicBoolean();
        private final ScheduledThreadPoolExecutor thread;
        private final DeliveryRetries retries = new DeliveryRetries();
        private volatile Destination destination;

        /** Of the thread alone. */
        private final RequestedPause requested = new RequestedPause();

        /** For the digest that is being collected, or the end of a pause. Of the thread alone. */
        private Future<?> alarm = CompletableFuture.completedFuture(null);

        Courier(Destination destination) {
            this.destination = destination;
            this.thread = newThread("systole-alert-" + destination.alert().id());
        }

        /** A changed alert may have another receiver, which has not asked for a pause. */
        void sendTo(Destination changed) {
            if (!changed.equals(destination)) {
                destination = changed;
                thread.execute(requested::reset);
                thread.execute(retries::reset);
                wake();
            }
        }

        void add(ClusterEvent event, String key, Optional<Mark> mark, long number) {
            if (destination.wants(event)) {
                Optional<ClusterEvent> dropped =
                        outbox.add(new Outbox.Item(PlainText.of(event), key, mark, System.nanoTime(), number));
                if (mark.isEmpty() || coordinating.getAsBoolean()) {
                    dropped.ifPresent(lost -> {
                        log.warn("SY-1601 Alert {} is too slow; event {} was dropped.", alert(), lost.id());
                        retries.lost("its queue is full", System.nanoTime());
                    });
                    wake();
                }
            }
        }

        private String alert() {
            return destination.alert().id();
        }

        void wake() {
            if (!closed && !woken.getAndSet(true)) {
                thread.execute(this::sendNext);
            }
        }

        private void sendNext() {
            woken.set(false);
            alarm.cancel(false);
            outbox.next(coordinating.getAsBoolean(), digest(), System.nanoTime())
                    .ifPresentOrElse(this::send, retries::endRetries);
        }

        private Duration digest() {
            return destination.isAgent()
                    ? Duration.ZERO
                    : destination.recipient().digest();
        }

        private void send(Outbox.Message message) {
            long now = System.nanoTime();
            long waitNanos = Math.max(message.waitNanos(), Math.max(requested.nanosLeft(now), retries.nanosLeft(now)));
            if (waitNanos > 0) {
                alarm = thread.schedule(this::wake, waitNanos, TimeUnit.NANOSECONDS);
                return;
            }
            if (deliver(message, message.isCoordinators() ? coordinating : () -> true)) {
                requested.reset();
                retries.endRetries();
                outbox.settle(message);
                progress.run();
            }
            wake();
        }

        /** Whether the matter is settled; if not, it is left for after a pause, or to the next coordinator. */
        private boolean deliver(Outbox.Message message, BooleanSupplier ours) {
            ClusterEvent event = message.event();
            Delivery delivery = attempt(
                            event, destination, message.items().get(0).sequence())
                    .delivery();
            if (delivery instanceof Delivery.Delivered) {
                retries.reset();
                return true;
            }
            if (closed || !ours.getAsBoolean()) {
                return false;
            }
            if (delivery instanceof Delivery.Refused refused) {
                log.warn("SY-1602 Alert {} rejected event {}: {}", alert(), event.id(), refused.reason());
                // A notifier may be older than these kinds, and this problem would cause the next such event.
                if (event.kind() != ClusterEvent.Kind.PROBLEM_RAISED
                        && event.kind() != ClusterEvent.Kind.PROBLEM_CLEARED) {
                    retries.lost(refused.reason(), System.nanoTime());
                }
                return true;
            }
            return !retry(event, (Delivery.TryAgain) delivery);
        }

        private boolean retry(ClusterEvent event, Delivery.TryAgain again) {
            boolean first = !retries.isRetrying();
            boolean inTime = retries.failed(again.reason(), System.nanoTime());
            if (!again.after().isZero()) {
                beginPause(event, again);
                return true;
            }
            if (first) {
                log.info("Alert {} failed for event {}, and is retried: {}", alert(), event.id(), again.reason());
            } else if (!inTime) {
                log.warn(
                        "SY-1603 Alert {} dropped event {} after an hour of retries: {}",
                        alert(),
                        event.id(),
                        again.reason());
                retries.lost(again.reason(), System.nanoTime());
            }
            return inTime;
        }

        /** Only the coordinator sends to notifiers regularly, so only it can tell whether one still loses events. */
        Optional<Problem> problem(long now) {
            return retries.problem(now)
                    .filter(cause -> destination.isAgent() || retries.isRetrying() || coordinating.getAsBoolean())
                    .or(() -> overdue(now))
                    .filter(cause -> destination.isEnabled())
                    .map(cause -> ProblemCode.ALERT_FAILING.of(alert(), "alert " + alert() + " " + cause));
        }

        private Optional<String> overdue(long now) {
            long due = now - OVERDUE.plus(digest()).toNanos();
            return outbox.queuedBefore(coordinating.getAsBoolean(), due) == 0
                    ? Optional.empty()
                    : Optional.of("is overdue: an event has waited for more than a minute for "
                            + destination.alert().path());
        }

        /** One attempt, after the message that is being sent. If it succeeds, a failing real event is tried again. */
        CompletableFuture<Told> test(TestAlert test) {
            Attempt late =
                    Attempt.local(new Delivery.TryAgain("timed out waiting for the notifier, which is still busy"));
            return CompletableFuture.supplyAsync(() -> attemptWithQueue(test), thread)
                    .completeOnTimeout(test.result(destination, late), TEST_LIMIT.toSeconds(), TimeUnit.SECONDS)
                    .thenApply(told -> test.withQueue(
                            told,
                            outbox.queuedBefore(coordinating.getAsBoolean(), System.nanoTime()),
                            retries.retryReason()
                                    .or(() -> overdue(System.nanoTime()).map(any -> "they are overdue"))));
        }

        private Told attemptWithQueue(TestAlert test) {
            Attempt attempt = attemptUnlessPaused(test.event(destination));
            Told told = test.result(destination, attempt);
            if (attempt.delivery() instanceof Delivery.Delivered) {
                Optional<String> lost = retries.takeLoss(System.nanoTime());
                if (retries.isRetrying()) {
                    retries.endPause();
                    sendNext();
                }
                return retries.takeLoss(System.nanoTime())
                        .or(() -> lost)
                        .map(reason -> test.withLoss(told, reason))
                        .orElse(told);
            }
            return told;
        }

        private Attempt attemptUnlessPaused(ClusterEvent event) {
            Duration left = Duration.ofNanos(requested.nanosLeft(System.nanoTime()));
            return left.isZero()
                    ? attempt(event, destination, sequence.incrementAndGet())
                    : Attempt.local(new Delivery.TryAgain(
                            "the recipient asked for a pause, which ends in " + (left.toSeconds() + 1) + " s"));
        }

        private void beginPause(ClusterEvent event, Delivery.TryAgain again) {
            boolean repeated = requested.isRequested();
            long seconds = requested.begin(again.after(), System.nanoTime()).toSeconds();
            if (repeated || seconds >= NOTABLE_PAUSE_SECONDS) {
                log.warn(
                        "SY-1610 Alert {} delays event {} by {} s at the recipient's request: {}",
                        alert(),
                        event.id(),
                        seconds,
                        again.reason());
            }
        }
    }

    /** Sends a test message from this node, once, and waits for the results. */
    public List<Told> test(Element configuration, String whom, boolean really) {
        return test(configuration, whom, really, "");
    }

    /** @param sender this node's name, for the results */
    public List<Told> test(Element configuration, String whom, boolean really, String sender) {
        TestAlert test = new TestAlert(Instant.now(), whom, sender);
        List<CompletableFuture<Told>> all = destinations(configuration, test.time()).stream()
                .filter(test::isFor)
                .map(d -> really && d.isEnabled()
                        ? courier(d).test(test)
                        : CompletableFuture.completedFuture(d.isEnabled() ? test.dryRun(d) : test.disabled(d)))
                .toList();
        return all.stream().map(CompletableFuture::join).toList();
    }

    private static ScheduledThreadPoolExecutor newThread(String name) {
        ScheduledThreadPoolExecutor queue = new ScheduledThreadPoolExecutor(1, DaemonThreads.factory(name));
        queue.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        queue.setRemoveOnCancelPolicy(true);
        queue.setKeepAliveTime(10, TimeUnit.SECONDS);
        queue.allowCoreThreadTimeOut(true);
        return queue;
    }

    private Attempt attempt(ClusterEvent event, Destination destination, long number) {
        Optional<String> missing =
                KeptSecrets.firstMissing(destination.recipient().parameters());
        if (missing.isPresent()) {
            return Attempt.local(new Delivery.TryAgain("its secret " + missing.get() + " is not stored"));
        }
        try {
            Optional<Attempt> elsewhere = destination.isAgent()
                    ? remote.runAgent(destination.name(), destination.request(event), number)
                    : Optional.empty();
            if (elsewhere.isPresent()) {
                return elsewhere.get();
            }
            return destination.isAgent()
                    ? Attempt.local(AlertAgents.run(destination.alert().path(), destination.recipient(), event, number))
                    : callNotifier(event, destination);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Attempt.local(new Delivery.Refused("the node is stopping"));
        }
    }

    /** Makes one attempt for a witness. What is run depends only on this node's configuration. */
    public Delivery attemptFor(Element configuration, String destination, ClusterEvent event, long number) {
        return destinations(configuration, Instant.now()).stream()
                .filter(known -> known.name().equals(destination))
                .findFirst()
                .map(known -> attempt(event, known, number).delivery())
                .orElseGet(() -> new Delivery.TryAgain("the recipient is not in that node's configuration"));
    }

    private Attempt callNotifier(ClusterEvent event, Destination destination) throws InterruptedException {
        String type = destination.alert().notifierType();
        Request request = destination.request(event);
        Optional<Delivery> local = notifiers.deliver(destination.name(), type, request);
        if (local.isPresent()) {
            return Attempt.local(local.get());
        }
        return remote.deliver(destination.name(), type, request)
                .orElseGet(() -> Attempt.local(new Delivery.TryAgain("no notifier '" + type
                        + "' is deployed on any reachable node; available notifiers: " + notifiers.types()
                        + "; copy its bundle to the deploy directory")));
    }

    @Override
    public void close() {
        checkThread.shutdownNow();
        awaitAgents();
        closed = true;
        couriers.values().forEach(courier -> courier.thread.shutdownNow());
    }

    /** The last operations of a node are its stops, and no other node would report them to the agents. */
    private void awaitAgents() {
        long deadline = System.nanoTime() + SHUTDOWN_GRACE.toNanos();
        try {
            for (Courier courier : couriers.values()) {
                if (courier.destination.isAgent()) {
                    courier.outbox.awaitLocalItems(deadline);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
