package org.systole.core.alert;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.Notifier;
import org.systole.api.notify.Notifier.Delivery;
import org.systole.api.notify.Notifier.Request;
import org.systole.cib.Element;
import org.systole.cib.view.Text;
import org.systole.core.command.TestMessages.Told;
import org.systole.core.registry.Offers;
import org.systole.core.registry.Offers.Lease;
import org.systole.core.replication.ReplicatedLog.Position;

/**
 * Delivers events as the {@code <alerts>} section says. The path of an alert whose last part is the type of a deployed
 * notifier is delivered by it; its instance attributes are the notifier's parameters.
 *
 * <p>Every node keeps the events of the log until it hears that they were told; only the coordinator sends them.
 */
public final class AlertWorker implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AlertWorker.class);

    private static final int TRIES = 5;
    private static final Duration LONGEST_DIGEST = Duration.ofDays(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

    /** So many seconds a test message may wait behind others, and be sent. */
    private static final int LONGEST = 40;

    private final Offers<Notifier> notifiers;
    private final Map<String, Courier> couriers = new ConcurrentHashMap<>();
    private final Marks marks = new Marks();
    private volatile BooleanSupplier coordinating = () -> false;
    private volatile Runnable progress = () -> {};
    private volatile boolean closed;

    public AlertWorker(Offers<Notifier> notifiers) {
        this.notifiers = notifiers;
    }

    /**
     * Whom to tell, by which notifier.
     *
     * @param digest what happens within this time comes as one message
     */
    record Recipient(
            String alert,
            String id,
            String type,
            String value,
            Map<String, String> parameters,
            List<Selection> selections,
            Duration digest) {
        boolean wants(ClusterEvent event) {
            return selections.stream().allMatch(s -> s.takes(event));
        }

        String name() {
            return alert + " " + id;
        }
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

    /** Queues what only this node knows for every recipient of the configuration; never waits. */
    public void announce(ClusterEvent event, Element configuration) {
        recipients(configuration).forEach(recipient -> courier(recipient).add(event, "", Optional.empty()));
    }

    /**
     * Queues the events of an entry, as every node does; never waits.
     *
     * @param cluster whose log it is
     * @param configuration after the entry
     */
    public void logged(String cluster, Position position, List<ClusterEvent> events, Element configuration) {
        Set<String> gone = new TreeSet<>(couriers.keySet());
        for (Recipient recipient : recipients(configuration)) {
            gone.remove(recipient.name());
            Courier courier = courier(recipient);
            courier.recipient = recipient;
            for (int number = 0; number < events.size(); number++) {
                Mark mark = new Mark(position.term(), position.index(), number);
                courier.add(events.get(number), cluster + " " + recipient.name(), Optional.of(mark));
            }
        }
        gone.forEach(name -> couriers.remove(name).outbox.clear());
    }

    private Courier courier(Recipient recipient) {
        return couriers.computeIfAbsent(recipient.name(), name -> new Courier(recipient));
    }

    /** Empties the outbox of one recipient, on a thread that is there only while there is something to do. */
    private final class Courier {
        private final Outbox outbox = new Outbox(marks);
        private final AtomicBoolean woken = new AtomicBoolean();
        private final ScheduledThreadPoolExecutor thread;
        private volatile Recipient recipient;

        /** For the digest that is being collected. Of the thread alone. */
        private Future<?> alarm = CompletableFuture.completedFuture(null);

        Courier(Recipient recipient) {
            this.recipient = recipient;
            this.thread = newThread("systole-alert-" + recipient.alert());
        }

        void add(ClusterEvent event, String key, Optional<Mark> mark) {
            if (recipient.wants(event)) {
                Optional<ClusterEvent> dropped =
                        outbox.add(new Outbox.Item(PlainText.of(event), key, mark, System.nanoTime()));
                if (mark.isEmpty() || coordinating.getAsBoolean()) {
                    dropped.ifPresent(lost -> log.warn(
                            "SY-1601 Alert {} is too slow; event {} is not delivered.", recipient.alert(), lost.id()));
                    wake();
                }
            }
        }

        void wake() {
            if (!closed && !woken.getAndSet(true)) {
                thread.execute(this::sendNext);
            }
        }

        private void sendNext() {
            woken.set(false);
            alarm.cancel(false);
            outbox.next(coordinating.getAsBoolean(), recipient.digest(), System.nanoTime())
                    .ifPresent(this::send);
        }

        private void send(Outbox.Message message) {
            if (message.waitNanos() > 0) {
                alarm = thread.schedule(this::wake, message.waitNanos(), TimeUnit.NANOSECONDS);
                return;
            }
            if (deliver(message.event(), recipient, message.isCoordinators() ? coordinating : () -> true)) {
                outbox.settle(message);
                progress.run();
            }
            wake();
        }
    }

    /** Tells recipients something that did not happen, once, and waits for what comes of it. */
    public List<Told> test(Element configuration, String whom, boolean really) {
        Instant now = Instant.now();
        ClusterEvent event = new ClusterEvent(
                "test." + now.toEpochMilli(),
                now,
                ClusterEvent.Kind.CONFIGURATION_CHANGED, // a kind that every notifier knows
                "",
                "",
                "This is a test message of the cluster",
                "Nothing has happened. Somebody wanted to see whether messages come.",
                Map.of("test", "yes"));
        List<CompletableFuture<Told>> all = recipients(configuration).stream()
                .filter(r -> whom.isEmpty() || whom.equals(r.value()) || whom.equals(r.alert()))
                .map(r -> really
                        ? CompletableFuture.supplyAsync(() -> attempt(event, r), courier(r).thread)
                                .completeOnTimeout(
                                        new Delivery.TryAgain("others still wait to be told"),
                                        LONGEST,
                                        TimeUnit.SECONDS)
                                .thenApply(d -> told(r, d))
                        : CompletableFuture.completedFuture(new Told(r.alert(), r.value(), true, "would be told")))
                .toList();
        return all.stream().map(CompletableFuture::join).toList();
    }

    private static Told told(Recipient recipient, Delivery delivery) {
        boolean delivered = delivery instanceof Delivery.Delivered;
        String outcome = delivered
                ? "delivered"
                : delivery instanceof Delivery.Refused refused
                        ? "refused: " + refused.reason()
                        : "not delivered, and would be tried again: " + ((Delivery.TryAgain) delivery).reason();
        return new Told(recipient.alert(), recipient.value(), delivered, outcome);
    }

    private static ScheduledThreadPoolExecutor newThread(String name) {
        ScheduledThreadPoolExecutor queue = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        });
        queue.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        queue.setRemoveOnCancelPolicy(true);
        queue.setKeepAliveTime(10, TimeUnit.SECONDS);
        queue.allowCoreThreadTimeOut(true);
        return queue;
    }

    static List<Recipient> recipients(Element configuration) {
        List<Recipient> all = new ArrayList<>();
        configuration.childOrEmpty("alerts").children("alert").forEach(alert -> {
            String path = alert.attribute("path", "");
            String type = path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf(':')) + 1);
            Map<String, String> shared = attributes(alert);
            List<Element> recipients = alert.children("recipient").toList();
            if (recipients.isEmpty()) {
                all.add(new Recipient(
                        alert.id(), "", type, "", shared, List.of(Selection.of(alert)), digest(alert, alert)));
            }
            for (Element recipient : recipients) {
                Map<String, String> own = new TreeMap<>(shared);
                own.putAll(attributes(recipient));
                all.add(new Recipient(
                        alert.id(),
                        recipient.id(),
                        type,
                        recipient.attribute("value", ""),
                        own,
                        List.of(Selection.of(alert), Selection.of(recipient)),
                        digest(alert, recipient)));
            }
        });
        return all;
    }

    private static Duration digest(Element alert, Element recipient) {
        String own = Selection.meta(recipient, "digest");
        Duration wished = Text.span(own.isEmpty() ? Selection.meta(alert, "digest") : own, Duration.ZERO);
        return wished.compareTo(LONGEST_DIGEST) > 0 ? LONGEST_DIGEST : wished;
    }

    private static Map<String, String> attributes(Element element) {
        Map<String, String> all = new TreeMap<>();
        element.children("instance_attributes")
                .flatMap(i -> i.children("nvpair"))
                .forEach(n -> all.putIfAbsent(n.attribute("name", ""), n.attribute("value", "")));
        return all;
    }

    /** Whether the matter is settled; if not, it is left to the next coordinator. */
    private boolean deliver(ClusterEvent event, Recipient recipient, BooleanSupplier ours) {
        Duration pause = FIRST_PAUSE;
        for (int attempt = 1; attempt <= TRIES; attempt++) {
            Delivery delivery = attempt(event, recipient);
            if (delivery instanceof Delivery.Delivered) {
                return true;
            }
            if (closed || !ours.getAsBoolean()) {
                return false;
            }
            if (delivery instanceof Delivery.Refused refused) {
                log.warn("SY-1602 Alert {} refused event {}: {}", recipient.alert(), event.id(), refused.reason());
                return true;
            }
            String reason = ((Delivery.TryAgain) delivery).reason();
            log.debug("Alert {} failed for event {}, try {}: {}", recipient.alert(), event.id(), attempt, reason);
            if (attempt == TRIES) {
                log.warn(
                        "SY-1603 Alert {} gave event {} up after {} tries: {}",
                        recipient.alert(),
                        event.id(),
                        TRIES,
                        reason);
            } else if (!rest(pause) || !ours.getAsBoolean()) {
                return false;
            }
            pause = pause.multipliedBy(2);
        }
        return true;
    }

    private static boolean rest(Duration pause) {
        try {
            TimeUnit.MILLISECONDS.sleep(pause.toMillis());
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private Delivery attempt(ClusterEvent event, Recipient recipient) {
        Optional<Lease<Notifier>> lease = notifiers.lease(recipient.type(), TIMEOUT);
        if (lease.isEmpty()) {
            return new Delivery.Refused("no notifier '" + recipient.type() + "' is deployed; there are "
                    + notifiers.types() + "; drop its bundle into the deploy directory");
        }
        try (Lease<Notifier> held = lease.get()) {
            Map<String, String> parameters = new TreeMap<>();
            for (Parameter p : held.service().parameters()) {
                if (!p.defaultValue().isEmpty()) {
                    parameters.put(p.name(), p.defaultValue());
                }
            }
            parameters.putAll(recipient.parameters());
            return held.service().deliver(new Request(event, recipient.value(), parameters, TIMEOUT));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Delivery.Refused("the node is being stopped");
        } catch (IncompatibleClassChangeError e) {
            return new Delivery.Refused(
                    "the notifier is older than events of kind " + event.kind().key());
        } catch (RuntimeException e) {
            log.error("SY-1604 Notifier {} failed; this is a mistake in it.", recipient.type(), e);
            return new Delivery.Refused(
                    "the notifier ended with " + e.getClass().getName());
        }
    }

    @Override
    public void close() {
        closed = true;
        couriers.values().forEach(courier -> courier.thread.shutdownNow());
    }
}
