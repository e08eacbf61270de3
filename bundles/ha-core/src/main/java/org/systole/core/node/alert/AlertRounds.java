package org.systole.core.node.alert;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.api.notify.ClusterEvent;
import org.systole.cib.view.rule.RuleZone;
import org.systole.core.alert.AlertWorker;
import org.systole.core.controller.AlertAgentEvents;
import org.systole.core.controller.ClusterEvents;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.ClusterState;
import org.systole.core.state.ClusterZone;
import org.systole.core.state.secret.SecretReferences;
import org.systole.support.AtomicFile;
import org.systole.support.AtomicFile.Durability;
import org.systole.support.DaemonThreads;
import org.systole.support.DeferredTask;
import org.systole.support.PeriodicExecutor;

/**
 * Has each event of the log told once, whoever coordinates. Every node reads the same events off the entries. The
 * coordinator sends them and lets the others know how far it has come; a new one first asks what they have heard.
 * Nothing of the cluster waits for it, and without alerts it does nothing.
 */
public final class AlertRounds implements NodeServices.Service, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AlertRounds.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** The shortest time between two rounds. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final AlertWorker worker;
    private final Path file;
    private final Supplier<NodeSnapshot> now;
    private final Supplier<Leadership> leadership;
    private final Dispatch dispatch;
    private final AlertForwarding forwarding;
    private final ScheduledThreadPoolExecutor thread =
            new PeriodicExecutor(DaemonThreads.factory("systole-alerts"), new ThreadPoolExecutor.DiscardPolicy());
    private final DeferredTask round = new DeferredTask(thread, this::round);

    /** The term in which this node has heard the others, and sends. */
    private volatile long sending = -1;

    // All of the thread alone.
    private final StandstillNews news;
    private final Map<Incarnation, String> passedOn = new HashMap<>();
    private final Set<NodeId> underWay = new TreeSet<>();
    private long asked = -1;

    // Guarded by this.
    private String kept = "";
    private boolean warned;

    /** @param leadership as the log knows it, which is ahead of the snapshot */
    public AlertRounds(
            AlertWorker worker,
            Path base,
            Supplier<NodeSnapshot> now,
            Supplier<Leadership> leadership,
            Dispatch dispatch) {
        this.worker = worker;
        this.file = base.resolve("var/alerts.told");
        this.now = now;
        this.leadership = leadership;
        this.dispatch = dispatch;
        this.forwarding = new AlertForwarding(worker, new ClusterPeers(now, dispatch));
        this.news = new StandstillNews(worker::announce);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Sends test messages, and answers the deliveries and tests of other nodes. */
    public AlertForwarding forwarding() {
        return forwarding;
    }

    /** Before the log is read, whose old entries are applied once more. */
    public void start() {
        try {
            if (Files.exists(file)) {
                worker.takeMarks(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            trouble(e);
        }
        worker.forwardTo(forwarding);
        worker.join(() -> leads(sending), () -> {
            thread.execute(this::passOn);
            changed();
        });
        worker.notifiers().onChange(this::changed);
    }

    /** The status, the marks or the notifiers may have changed. Never waits. */
    public void changed() {
        round.runWithin(INTERVAL);
    }

    private void round() {
        NodeSnapshot snapshot = now.get();
        ClusterState state = snapshot.state();
        news.look(snapshot);
        Optional<Duration> nextCheck = worker.check(
                SecretReferences.withAlertSecrets(state),
                RuleZone.of(ClusterZone.of(state).orElse(ZoneOffset.UTC)));
        nextCheck.ifPresent(delay -> round.runWithin(delay.compareTo(INTERVAL) > 0 ? delay : INTERVAL));
        if (hasAlerts(state)) {
            takeOver();
            passOn();
            keep();
        }
        if (news.isCounting()) {
            round.runWithin(INTERVAL);
        }
    }

    private boolean leads(long term) {
        Leadership present = leadership.get();
        return present.self() && present.term() == term;
    }

    static boolean hasAlerts(ClusterState state) {
        return !state.configuration().childOrEmpty("alerts").children().isEmpty();
    }

    /** An entry was applied; only queues.  */
    public void applied(Position position, long time, ClusterState before, ClusterState after) {
        if (!hasAlerts(before) && !hasAlerts(after)) {
            return;
        }
        boolean keeps = !after.isWorker(now.get().self());
        AlertAgentEvents forAgents = new AlertAgentEvents(before, after, position, preciseTime(time));
        thread.execute(() -> {
            announceOperations(forAgents, after);
            List<ClusterEvent> events = events(position, time, before, after);
            List<ClusterEvent> agentEvents = forAgents.ofCluster();
            if (keeps && !(events.isEmpty() && agentEvents.isEmpty())) {
                worker.logged(
                        after.clusterId(), position, events, agentEvents, SecretReferences.withAlertSecrets(after));
                takeOver();
            }
        });
    }

    /** The log has whole seconds. For an entry that was just written, this node's clock supplies the fraction. */
    private static Instant preciseTime(long seconds) {
        Instant present = Instant.now();
        return Math.abs(present.getEpochSecond() - seconds) <= 2 ? present : Instant.ofEpochSecond(seconds);
    }

    /** Only the operations of this node's present life: those of earlier ones come again when the log is replayed. */
    private void announceOperations(AlertAgentEvents events, ClusterState after) {
        NodeSnapshot present = now.get();
        Incarnation life = present.view().members().get(present.self());
        if (after.node(present.self()).incarnation().filter(i -> i.equals(life)).isPresent()) {
            events.operationsOn(present.self())
                    .forEach(event -> worker.announceToAgents(event, SecretReferences.withAlertSecrets(after)));
        }
    }

    private static List<ClusterEvent> events(Position position, long time, ClusterState before, ClusterState after) {
        List<ClusterEvent> events = new ArrayList<>(ClusterEvents.between(before, after, position, time));
        if (!after.coordinator().equals(before.coordinator())) {
            after.coordinator()
                    .ifPresent(node -> events.add(new ClusterEvent(
                            position + "." + events.size(),
                            Instant.ofEpochSecond(time),
                            ClusterEvent.Kind.COORDINATOR_CHANGED,
                            node.value(),
                            "",
                            node + " is now the coordinator",
                            "",
                            Map.of())));
        }
        // Last, so that the other events have the numbers that earlier versions give them.
        events.addAll(new AlertAgentEvents(before, after, position, Instant.ofEpochSecond(time)).attributes());
        return events;
    }

    private Map<NodeId, Incarnation> others() {
        NodeSnapshot present = now.get();
        Map<NodeId, Incarnation> others = present.fullMembers();
        others.remove(present.self());
        return others;
    }

    private void takeOver() {
        long term = leadership.get().term();
        if (asked != term && leads(term)) {
            asked = term;
            CompletableFuture.allOf(others().keySet().stream()
                            .map(node -> exchange(node, worker.marks()))
                            .toArray(CompletableFuture<?>[]::new))
                    .thenRunAsync(
                            () -> {
                                sending = Math.max(sending, term);
                                worker.resume();
                            },
                            thread);
        } else if (leads(sending)) {
            worker.resume();
        }
    }

    /** To each node that lacks the newest marks, one message at a time. Who does not answer is asked again. */
    private void passOn() {
        if (asked < 0) {
            return;
        }
        String marks = worker.marks();
        Map<NodeId, Incarnation> others = others();
        passedOn.keySet().retainAll(others.values());
        others.forEach((node, life) -> {
            if (!marks.equals(passedOn.getOrDefault(life, "")) && underWay.add(node)) {
                exchange(node, marks)
                        .thenAcceptAsync(
                                answered -> {
                                    underWay.remove(node);
                                    if (answered) {
                                        passedOn.put(life, marks);
                                        passOn();
                                    }
                                },
                                thread);
            }
        });
    }

    /** Whether the node answered; never fails. */
    private CompletableFuture<Boolean> exchange(NodeId node, String marks) {
        return dispatch.ask(node, Dispatch.ALERTS, marks.getBytes(StandardCharsets.UTF_8), TIMEOUT)
                .handle((answer, failure) -> {
                    if (failure == null) {
                        worker.takeMarks(new String(answer, StandardCharsets.UTF_8));
                    } else {
                        log.debug("{} did not report which alerts were sent: {}", node, failure.toString());
                    }
                    changed();
                    return failure == null;
                });
    }

    /** Takes another node's marks, and answers with this one's. */
    public byte[] answer(byte[] marks) {
        worker.takeMarks(new String(marks, StandardCharsets.UTF_8));
        changed();
        return worker.marks().getBytes(StandardCharsets.UTF_8);
    }

    private synchronized void keep() {
        String marks = worker.marks();
        if (marks.equals(kept)) {
            return;
        }
        try {
            Files.createDirectories(file.getParent());
            Path fresh = file.resolveSibling("alerts.told.new");
            AtomicFile.write(file, fresh, marks.getBytes(StandardCharsets.UTF_8), Durability.DATA);
            kept = marks;
            warned = false;
        } catch (IOException e) {
            trouble(e);
        }
    }

    private synchronized void trouble(IOException e) {
        if (!warned) {
            log.warn("SY-1607 Cannot record which alerts were sent ({}); some may be sent twice.", e.toString());
        }
        warned = true;
    }

    @Override
    public void close() {
        thread.shutdown();
        keep();
    }

    @Override
    public void register(NodeServices services) {
        services.onStart(this::start);
        services.onQuery(Dispatch.ALERTS, this::answer);
        services.onRequest(AlertForwarding.KIND, (from, body) -> forwarding.answer(body));
        services.reportProblems(worker::problems);
        services.onClose(this::close);
    }
}
